import type { LogEntryView } from '../../shared/api/log';
import { messages } from '../messages';

/** Returns what the row of an entry says, or null if that is the text of one of its commands. */
export function describeEntry(entry: LogEntryView): string | null {
  const texts = messages.log;
  const [command] = entry.commands;
  const members = (entry.members ?? []).join(' ');
  switch (entry.kind) {
    case 'no-op':
      return texts.noOp;
    case 'founding':
      return texts.bootstrap(members, entry.events?.length ?? 0);
    case 'configuration':
      // A refused or repeated change never comes into force.
      if (entry.inForce === undefined) return null;
      return texts.configuration(texts.change(command?.op === 'change' ? command.change : ''), members, entry.inForce);
    case 'recovery':
      return texts.recovery(members);
    case 'version':
      return texts.version(entry.version ?? 0);
    case 'batch':
      return command === undefined ? texts.time : null;
  }
}
