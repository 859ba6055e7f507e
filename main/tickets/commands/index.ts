import type { Command } from '../../../shared/commands';
import { canonicalJson } from '../../../shared/hash';
import { admit } from './admit';
import { buy } from './buy';
import { cancel } from './cancel';
import { change } from './change';
import { clerk } from './clerk';
import { confirm } from './confirm';
import { event } from './event';
import type { CommandHandler } from './handler';
import { hold } from './hold';
import { lend } from './lend';
import { payment } from './payment';
import { print } from './print';
import { importSale, settle } from './settle';
import { voidSale } from './void';
import { writeOff } from './writeOff';

/** The handler of each command. The compiler checks that none is missing. */
const MEANINGS: { readonly [Op in Command['op']]: CommandHandler<Extract<Command, { op: Op }>> } = {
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
  return MEANINGS[op];
}

/** Returns a text that is equal for two commands if they ask for the same thing, whoever issued them, where and when. */
export function commandFingerprint(command: Command): string {
  return canonicalJson([command.op, ...findHandler(command).fingerprint(command)]);
}
