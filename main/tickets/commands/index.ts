import type { Command } from '../../../shared/commands';
import { canonicalJson } from '../../hash';
import { admit } from './admit';
import { buy } from './buy';
import { change } from './change';
import { clerk } from './clerk';
import { event } from './event';
import type { CommandHandler } from './handler';
import { hold } from './hold';
import { payment } from './payment';
import { confirm, print } from './print';
import { importSale, lend, settle, writeOff } from './reserve';
import { cancel, voidSale } from './reversal';

/** The handler of each command. The compiler checks that none is missing. */
const HANDLERS: { readonly [Op in Command['op']]: CommandHandler<Extract<Command, { op: Op }>> } = {
  admit,
  buy,
  cancel,
  change,
  clerk,
  confirm,
  event,
  hold,
  import: importSale,
  lend,
  payment,
  print,
  settle,
  shift: { fingerprint: ({ action }) => [action], apply: ({ shifts }, command, slot) => shifts.apply(slot, command) },
  void: voidSale,
  'write-off': writeOff,
};

export function findHandler({ op }: Command): CommandHandler<Command> {
  return HANDLERS[op];
}

/** Returns a text that is equal for two commands if they ask for the same thing, whoever issued them, where and when. */
export function commandFingerprint(command: Command): string {
  return canonicalJson([command.op, ...findHandler(command).fingerprint(command)]);
}
