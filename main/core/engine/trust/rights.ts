/** Who is believed: for everything that one kiosk can say to another, the standing that the speaker and the listener need. */
import type { Message } from '../../formats/messages';

/** What a peer is to this kiosk. `Peers` derives it from the keyring and the epochs, anew for every message. Who votes is left to Paxos. */
export const STANDINGS = [
  /** Its key is known, and its log has all of this kiosk's epochs. It can do everything that a kiosk can. */
  'known',
  /** Its key is known, but its log does not reach this kiosk's newest epoch. It may not know of a revocation. */
  'behind',
  /** Its key is known, but its epochs contradict this kiosk's. Somebody has deceived one of the two, or a disk has lost entries. */
  'diverged',
  /** It, or this kiosk, was retired while the link was open. The link closes a moment later. */
  'leaving',
  'revoked',
  'unknown',
] as const;
export type Standing = (typeof STANDINGS)[number];

/** A message, or something that a kiosk says when a link opens or is refused. */
export type Statement = Message['t'] | 'hello' | 'remembered-votes' | 'refusal';

export interface Rights {
  /** The standings from which the statement is believed. */
  readonly from: readonly Standing[];
  /** The standings to which it may be said. */
  readonly to: readonly Standing[];
  /** Set if it also passes between kiosks whose state hashes differ. Nothing else does, so that neither log grows by the other's entries. */
  readonly crossesForks?: true;
}

const CURRENT = ['known'] as const;
const SAME_LOG = [...CURRENT, 'behind'] as const;
const READERS = [...SAME_LOG, 'leaving'] as const;

export const RIGHTS: Readonly<Record<Statement, Rights>> = {
  hello: { from: [...SAME_LOG, 'diverged'], to: [...SAME_LOG, 'diverged'], crossesForks: true },
  epochs: { from: [...READERS, 'diverged'], to: [...READERS, 'diverged'], crossesForks: true },

  // Each of these can stop a kiosk, or its sales from the reserve.
  'remembered-votes': { from: SAME_LOG, to: SAME_LOG },
  refusal: { from: SAME_LOG, to: SAME_LOG },

  // Of the heartbeat of a kiosk that is leaving or forked, only its progress is believed; see `Peers.reduceStatus`.
  ping: { from: READERS, to: READERS, crossesForks: true },
  pong: { from: READERS, to: READERS, crossesForks: true },

  // A kiosk that is behind may vote for what a leader proposes, but contributes no values and no ballots until it has caught up. Its
  // promise is then taken whole or not at all, because leaving out an entry would break P2c of "Paxos Made Simple".
  prepare: { from: CURRENT, to: SAME_LOG },
  promise: { from: CURRENT, to: SAME_LOG },
  accept: { from: CURRENT, to: SAME_LOG },
  accepted: { from: SAME_LOG, to: SAME_LOG },
  reject: { from: CURRENT, to: SAME_LOG },
  commit: { from: CURRENT, to: READERS },
  barrier: { from: CURRENT, to: SAME_LOG },
  'barrier-ack': { from: SAME_LOG, to: SAME_LOG },
  'hand-over': { from: CURRENT, to: SAME_LOG },
  sign: { from: CURRENT, to: SAME_LOG },

  // This is the row of every command, including those that set a PIN or a reset code. The kiosk at which one is entered checks the
  // permission or the code. A command must also come from the kiosk that it names; see `Peers.listProvedCommands`.
  forward: { from: SAME_LOG, to: SAME_LOG },
  read: { from: SAME_LOG, to: SAME_LOG },
  'read-index': { from: CURRENT, to: SAME_LOG },

  // Any known key may serve the log, because a voter that was off takes the later voters for kiosks without a vote. A kiosk that is
  // leaving gets it only up to its retirement.
  'log-request': { from: READERS, to: SAME_LOG },
  'log-page': { from: CURRENT, to: READERS },
  'snapshot-request': { from: SAME_LOG, to: SAME_LOG },
  'snapshot-page': { from: CURRENT, to: SAME_LOG },
  'history-request': { from: SAME_LOG, to: SAME_LOG },
  'history-page': { from: SAME_LOG, to: SAME_LOG },

  // A key is checked against its list's id, so anybody may bring one. Whoever gets it can try all student numbers.
  'list-key-request': { from: CURRENT, to: SAME_LOG },
  'list-key': { from: SAME_LOG, to: CURRENT },

  report: { from: SAME_LOG, to: SAME_LOG, crossesForks: true },
  addresses: { from: SAME_LOG, to: SAME_LOG },
};
