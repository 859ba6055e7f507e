import { type LogEntryView, toLoggedCommand } from '../../../shared/api/log';
import { formatBallot } from '../../../shared/ballot';
import { listKiosksIn } from '../../../shared/domain/site/keys';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { ALPHA } from '../../paxos';

/** Returns the public form of an entry, for `show` and the window. It contains no PIN hashes or ticket secrets. */
export function toLogEntryView(entry: AppliedEntry): LogEntryView {
  const { slot, value } = entry;
  const base = { slot, ballot: formatBallot(entry.ballot), kind: toClientKind(value.kind) };
  const members = 'members' in value ? value.members.map(({ node }) => node) : [];
  switch (value.kind) {
    case 'bootstrap':
      return { ...base, commands: [], members, events: value.events.map(({ id, capacity }) => ({ id, capacity })), inForce: slot };
    case 'no-op':
      return { ...base, commands: [] };
    case 'version':
      return { ...base, commands: [], version: value.version };
    case 'recovery': {
      const listRevoked = (state: 'retired' | 'stolen') => {
        const kiosks = listKiosksIn(value.keys, state);
        return kiosks.length === 0 ? {} : { [state]: kiosks };
      };
      return {
        ...base,
        commands: [],
        members,
        generation: value.generation,
        at: value.at,
        inForce: slot + 1,
        ...(value.unseen === undefined ? {} : { unseen: value.unseen }),
        ...listRevoked('retired'),
        ...listRevoked('stolen'),
      };
    }
    case 'batch':
      return { ...base, commands: value.commands.map((command, index) => toLoggedCommand(command, entry.results[index]!)) };
    case 'configuration':
      return {
        ...base,
        commands: [toLoggedCommand(value.command, entry.results[0]!)],
        members,
        // A refused or duplicate configuration, such as one proposed while another was pending, never takes effect.
        ...(entry.results[0]!.ok && !entry.results[0]!.duplicate ? { inForce: slot + ALPHA } : {}),
      };
  }
}

/** The client's JSON and the screens call the bootstrap entry `founding`. */
export function toClientKind<Kind extends string>(kind: Kind): Exclude<Kind, 'bootstrap'> | 'founding' {
  return kind === 'bootstrap' ? 'founding' : (kind as Exclude<Kind, 'bootstrap'>);
}
