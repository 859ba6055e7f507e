import { z } from 'zod';
import { clerk } from './clerks/clerk.format';
import { resetCode } from './clerks/resetCode.format';
import type { CommandDefinition, EntryDefinition } from './definition';
import { event } from './events/event.format';
import { hold } from './events/hold.format';
import { ticketPackage } from './events/package.format';
import { admit } from './gate/admit.format';
import { attendance } from './gate/attendance';
import { list, listPreview, lists } from './gate/list.format';
import { verify } from './gate/verify';
import { importLedger } from './handIn/import.format';
import { merge } from './handIn/merge.format';
import { bank } from './money/bank.format';
import { deposit } from './money/deposit';
import { deposits } from './money/deposits';
import { payment } from './money/payment.format';
import { recount } from './money/recount.format';
import { shift } from './money/shift.format';
import { shifts } from './money/shifts';
import { lend } from './reserves/lend.format';
import { settle } from './reserves/settle.format';
import { withhold } from './reserves/withhold.format';
import { writeOff } from './reserves/writeOff.format';
import { buy } from './sales/buy.format';
import { cancel } from './sales/cancel.format';
import { confirm } from './sales/confirm.format';
import { paid } from './sales/paid.format';
import { passList, passListPreview } from './sales/passList';
import { print } from './sales/print.format';
import { refunds } from './sales/refunds';
import { replace } from './sales/replace.format';
import { reprint } from './sales/reprint';
import { voidSale } from './sales/void.format';
import { pickUp, willCall } from './sales/willCall';
import { backups } from './site/backups';
import { plug, unplug } from './site/cable';
import { addKiosk, change, retire } from './site/change.format';
import { clock } from './site/clock';
import { exit, help, stop } from './site/control';
import { enrol } from './site/enrol.format';
import { invite } from './site/invite';
import { recover } from './site/recover';
import { show } from './site/show';
import { site } from './site/site.format';
import { status } from './site/status';
import { stolen } from './site/stolen.format';
import { trace } from './site/trace';
import { update } from './site/update.format';

export const COMMANDS = [
  buy,
  cancel,
  voidSale,
  refunds,
  payment,
  hold,
  willCall,
  pickUp,
  passList,
  passListPreview,
  print,
  confirm,
  paid,
  reprint,
  replace,
  admit,
  verify,
  clock,
  list,
  listPreview,
  lists,
  event,
  ticketPackage,
  clerk,
  resetCode,
  site,
  shift,
  shifts,
  recount,
  deposit,
  deposits,
  bank,
  attendance,
  show,
  status,
  trace,
  invite,
  addKiosk,
  retire,
  change,
  stolen,
  importLedger,
  writeOff,
  withhold,
  recover,
  backups,
  update,
  unplug,
  plug,
  stop,
  exit,
  help,
] as const;
export const LOGGED_COMMANDS = [...COMMANDS.filter((definition) => 'commandSchema' in definition), enrol, lend, merge, settle];

const [firstSchema, ...otherSchemas] = LOGGED_COMMANDS.map((definition) => definition.commandSchema);
export const commandSchema = z.discriminatedUnion('op', [firstSchema!, ...otherSchemas]);
/** A command: the form in which a request is stored in the log. */
export type Command = z.infer<typeof commandSchema>;
/** The fields that every command has. */
export type CommandBase = Pick<Command, 'requestId' | 'kiosk' | 'clerk' | 'issued' | 'at' | 'approver'>;

type KnownDefinition = (typeof COMMANDS)[number];
export type AnyLoggedCommandDefinition = (typeof LOGGED_COMMANDS)[number];

/** The response to each request, unless it is refused. */
export type ResponsesByOp = { [Definition in KnownDefinition as Definition['op']]: NonNullable<Definition['response']['type']> };
/** The union of all responses except refusals. */
export type OkResponse = ResponsesByOp[keyof ResponsesByOp];

const definitionsByOp: ReadonlyMap<string, CommandDefinition> = new Map(COMMANDS.map((definition) => [definition.op, definition]));
const loggedDefinitionsByOp: ReadonlyMap<string, EntryDefinition> = new Map(
  LOGGED_COMMANDS.map((definition) => [definition.op, definition]),
);

/** Returns the definition for `op`. Call its functions only with requests of that `op`; the compiler can't check this. */
export function findDefinition(op: KnownDefinition['op']): CommandDefinition {
  return definitionsByOp.get(op)!;
}

export function findLoggedDefinition(op: AnyLoggedCommandDefinition['op']): EntryDefinition {
  return loggedDefinitionsByOp.get(op)!;
}

/** Reports whether a command changes the state of the site. Only requests for such commands have an `id` field. */
export function changesState(op: string): boolean {
  return 'id' in (definitionsByOp.get(op)?.requestSchema.shape ?? {});
}
