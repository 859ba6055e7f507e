import { canonicalJson } from '../../main/lib/hash';
import { ALPHA } from '../../main/paxos';
import type * as api from '../../shared/api/log';
import type { KioskId, Slot } from '../../shared/ballot';
import type { Findings } from './findings';

type AnyKey<Union> = Union extends unknown ? keyof Union : never;
type AnyValue<Union, Key> = Union extends unknown ? (Key extends keyof Union ? Union[Key] : never) : never;
type Merged<Union> = Pick<Union, keyof Union> & { readonly [Key in Exclude<AnyKey<Union>, keyof Union>]?: AnyValue<Union, Key> };

/** A command in the output of `show --json`. The checkers don't trust a kiosk to send the right fields, so any of them may be missing. */
export type LoggedCommand = Omit<Merged<api.LoggedCommand>, 'result'> & { readonly result: Merged<api.LoggedCommand['result']> };
export type LogEntryView = Omit<api.LogEntryView, 'commands'> & { readonly commands: readonly LoggedCommand[] };

export interface LogDump {
  readonly kiosk: KioskId;
  /** The number of this dump among those of the same kiosk, starting at 1. */
  readonly sequence: number;
  /** Whether the dump must contain the whole log. If false, any prefix of the log is accepted. */
  readonly complete: boolean;
  readonly entries: readonly LogEntryView[];
}

/** Checks that the dumps have no gaps, agree with each other, and never shrink. Returns the entries of the longest. */
export function compareDumps(dumps: readonly LogDump[], findings: Findings): readonly LogEntryView[] {
  const longest = [...dumps].sort((a, b) => b.entries.length - a.entries.length)[0]?.entries ?? [];
  const signatures = longest.map(fingerprintEntry);
  for (const { kiosk, sequence, complete, entries } of dumps) {
    const name = `dump ${sequence} of kiosk ${kiosk}`;
    const gapIndex = entries.findIndex(({ slot }, index) => slot !== index + 1);
    if (gapIndex >= 0) findings.add('log-gap', `${name} lacks slot ${gapIndex + 1}`, entries[gapIndex]);
    const mismatchIndex = entries.findIndex((entry, index) => fingerprintEntry(entry) !== signatures[index]);
    if (mismatchIndex >= 0)
      findings.add(
        'log-diverged',
        `${name} has another entry in slot ${mismatchIndex + 1}`,
        entries[mismatchIndex],
        longest[mismatchIndex],
      );
    if (complete && entries.length < longest.length)
      findings.add('log-behind', `${name} ends at slot ${entries.length} of ${longest.length}`);
    if (dumps.some((earlier) => earlier.kiosk === kiosk && earlier.sequence < sequence && earlier.entries.length > entries.length))
      findings.add('log-shrank', `${name} ends at slot ${entries.length}, but an earlier one was longer`);
  }
  return longest;
}

/** Returns the part of an entry that must be the same at every kiosk, as text. The ballot may differ. */
export function fingerprintEntry({ ballot: _, ...entry }: LogEntryView): string {
  return canonicalJson(entry);
}

/**
 * Checks that each membership configuration equals the previous one with its change applied, and that it was chosen only after the previous
 * configuration had come into force.
 */
export function checkMembership(entries: readonly LogEntryView[], findings: Findings): void {
  let members = entries[0]?.members ?? [];
  let inForce: Slot = 0;
  for (const entry of entries.filter(({ kind }) => kind === 'configuration')) {
    // If two leaders each proposed a change, the second one has no effect.
    if (entry.slot < inForce && entry.inForce === undefined) continue;
    const nextMembers = entry.members ?? [];
    const expected = applyChange(members, entry.commands[0]?.change ?? '');
    if (expected?.sort().join() !== [...nextMembers].sort().join())
      findings.add('wrong-members', `slot ${entry.slot} changes the members from ${members} to ${nextMembers}`, entry);
    if (entry.slot < inForce || entry.inForce !== entry.slot + ALPHA)
      findings.add('wrong-members', `the change in slot ${entry.slot} is chosen or takes effect at the wrong time`, entry);
    members = nextMembers;
    inForce = entry.inForce ?? entry.slot;
  }
}

/** Returns the members after a change such as `add 4`, or null if the change is impossible. */
function applyChange(members: readonly KioskId[], change: string): KioskId[] | null {
  const [kind, id] = change.split(' ');
  const kiosk = Number(id);
  if (members.includes(kiosk) === (kind === 'add')) return null;
  if (kind === 'add') return [...members, kiosk];
  if (kind === 'remove') return members.length > 1 ? members.filter((member) => member !== kiosk) : null;
  return kind === 'address' ? [...members] : null;
}
