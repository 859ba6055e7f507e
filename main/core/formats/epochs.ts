/**
 * An epoch starts at each entry that changes who is believed: a new key, a revocation, a change of members, and the slot at which new members
 * take over. Kiosks compare their epochs to find out whether one of them has missed such an entry, or was given a false one.
 */
import { z } from 'zod';
import type { Slot } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { MembershipEntry } from '../../paxos';

/** A site needs about four epochs for each kiosk that it ever has, and two for each change of an address. */
export const EPOCHS_MAX = 3_000;
/** A log may use this many for any change. The rest suffice to retire every number and mark it as stolen, and for recoveries. */
export const FREE_EPOCHS = 2_400;

export const epochSchema = z.strictObject({
  slot: z.int().min(1),
  /** A digest of the log up to that slot, and of the kiosks and clerks that the state then had. */
  hash: z.string().max(64),
});
export type Epoch = z.infer<typeof epochSchema>;

/** A kiosk's epochs, oldest first, and its last applied slot. */
export const epochListSchema = z.object({ applied: z.int().min(0), epochs: z.array(epochSchema).max(EPOCHS_MAX).readonly() });
export type EpochList = z.infer<typeof epochListSchema>;

/** Says which log a keyring was copied from, and how far. */
export const logMarkSchema = z.strictObject({
  /** The hash of the epoch of that log's last recovery, or '' if it had none. Its generation would not do, because two logs can have the same. */
  id: epochSchema.shape.hash,
  epochs: epochListSchema.shape.epochs,
});
export type LogMark = z.infer<typeof logMarkSchema>;

/** Returns a log's mark, or null if it has no epoch. */
export function markLog({ epochs, memberships }: Pick<EpochList, 'epochs'> & { memberships: readonly MembershipEntry[] }): LogMark | null {
  const recovery = memberships.findLast(({ kind }) => kind === 'recovery');
  const id = epochs.find(({ slot }) => slot === recovery?.slot)?.hash ?? '';
  // A false log can have too many. The keyring could then not be saved, and a restart would forget its thefts.
  return epochs.length === 0 ? null : { id, epochs: epochs.slice(0, EPOCHS_MAX).map(({ slot, hash }) => ({ slot, hash })) };
}

/** Reports whether a command may start an epoch. It does if it changes what the log says about the kiosks. */
export function mayStartEpoch(command: Command): boolean {
  if (command.op === 'import') return command.keys !== undefined;
  return command.op === 'enrol' || command.op === 'stolen' || (command.op === 'change' && command.change.kind !== 'leader');
}

/** Reports whether a log may only revoke keys from now on. With more than `EPOCHS_MAX` epochs, no kiosk could read another's hello. */
export function isOutOfEpochs({ epochs }: Pick<EpochList, 'epochs'>): boolean {
  return epochs.length >= FREE_EPOCHS;
}

/** How another kiosk's log relates to this one's. If one is behind the other, `slot` starts the first epoch that it lacks. */
export interface Relation {
  readonly kind: 'equal' | 'behind' | 'ahead' | 'diverged';
  readonly slot: Slot;
}

export function countCommonEpochs(ours: Pick<EpochList, 'epochs'>, theirs: Pick<EpochList, 'epochs'>): number {
  const index = ours.epochs.findIndex(({ slot, hash }, at) => slot !== theirs.epochs[at]?.slot || hash !== theirs.epochs[at].hash);
  return index === -1 ? ours.epochs.length : index;
}

/** Two logs have diverged if one has an epoch in a slot that the other has applied without it. */
export function compareEpochs(ours: EpochList, theirs: EpochList): Relation {
  const common = countCommonEpochs(ours, theirs);
  const ourNext = ours.epochs[common]?.slot ?? Number.POSITIVE_INFINITY;
  const theirNext = theirs.epochs[common]?.slot ?? Number.POSITIVE_INFINITY;
  const slot = Math.min(ourNext, theirNext);
  if (ourNext <= theirs.applied || theirNext <= ours.applied) return { kind: 'diverged', slot };
  if (common < ours.epochs.length) return { kind: 'behind', slot };
  return { kind: common < theirs.epochs.length ? 'ahead' : 'equal', slot };
}
