import type { Command } from '../../../shared/commands';
import { canonicalJson } from '../../lib/hash';
import { clerk, resetCode } from './clerks/commands/clerk';
import { event } from './events/commands/event';
import { hold } from './events/commands/hold';
import { ticketPackage } from './events/commands/package';
import { admit } from './gate/commands/admitGroup';
import { list } from './gate/commands/list';
import { merge } from './handIn/merge';
import type { CommandHandler } from './handler';
import { bank } from './money/commands/bank';
import { payment } from './money/commands/payment';
import { recount, shift } from './money/commands/shift';
import { importSale, lend, settle, writeOff } from './reserves/commands/reserve';
import { withhold } from './reserves/commands/withhold';
import { buy } from './sales/commands/buy';
import { paid } from './sales/commands/paid';
import { confirm, print } from './sales/commands/print';
import { replace } from './sales/commands/replace';
import { cancel, voidSale } from './sales/commands/reversal';
import { change } from './site/commands/change';
import { enrol, stolen } from './site/commands/roster';
import { site } from './site/commands/site';
import { update } from './site/commands/update';

/** The handler of each command. The compiler checks that none is missing. */
export const HANDLERS = {
  admit,
  bank,
  buy,
  cancel,
  change,
  clerk,
  confirm,
  enrol,
  event,
  hold,
  import: importSale,
  lend,
  list,
  merge,
  package: ticketPackage,
  paid,
  payment,
  print,
  recount,
  replace,
  'reset-code': resetCode,
  settle,
  shift,
  site,
  stolen,
  update,
  void: voidSale,
  withhold,
  'write-off': writeOff,
} as const satisfies { [Op in Command['op']]: CommandHandler<Extract<Command, { op: Op }>> };

export function findHandler({ op }: Command): CommandHandler<Command> {
  return HANDLERS[op];
}

/** Returns a string that is the same for two commands that ask for the same thing, regardless of who issued them, where or when. */
export function commandFingerprint(command: Command): string {
  return canonicalJson([command.op, ...findHandler(command).fingerprint(command)]);
}
