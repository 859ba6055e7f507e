/** Who is believed: for everything that one kiosk can say to another, the standing that the speaker and the listener need. */
import type { Message } from '../log/messages';

/** What a peer is to this kiosk. `Peers` derives it from the keyring and the log, anew for every message. */
export const STANDINGS = [
  /** It votes now, or will once a committed configuration is in force. */
  'member',
  /** A member whose log does not reach this kiosk's newest epoch. It may not know of a theft or a retirement. */
  'behind',
  /** Its log contradicts this kiosk's, so somebody has deceived one of the two. */
  'diverged',
  /** It is listed in the site file, or joining by a committed entry. */
  'learner',
  /** A member that has lost its data, and has not been readmitted. Whoever was there may have given it its log. */
  'rejoining',
  /** It would be `retired` or `vouched`, but a member's request to add it is in flight. */
  'invited',
  /** Its key is not pinned, but signed by a kiosk in good standing. Or it is retired, and `add_kiosk` at this cut-off kiosk names it. */
  'vouched',
  /** It was retired while the link was open. The link closes a moment later. */
  'leaving',
  /** A recovery has left it behind for good. It may still be selling from the old log. */
  'dropped',
  /** It was removed, or its enrolment was withdrawn. */
  'retired',
  'stolen',
  /** Its key is from before the site was restored from a backup. */
  'lost',
  'unknown',
] as const;
export type Standing = (typeof STANDINGS)[number];

/** A message, or something that a kiosk says when a link opens or is refused. */
export type Statement = Message['t'] | 'hello' | 'log-status' | 'remembered-votes' | 'you-are-barred' | 'you-run-twice';

export interface Rights {
  /** The standings from which the statement is believed. */
  readonly from: readonly Standing[];
  /**
   * The standings from which it is believed only while this kiosk is cut off (`ProgressMonitor.isCutOff`), and only if they show epochs that
   * it lacks. They may have become members while this kiosk was off. A kiosk that is replaying history believes a learner sooner.
   */
  readonly fromIfCutOff?: readonly Standing[];
  /** The standings to which it may be said. */
  readonly to: readonly Standing[];
}

const MEMBERS = ['member', 'behind'] as const;
const PROPOSERS = [...MEMBERS, 'learner', 'rejoining'] as const;
const READERS = [...PROPOSERS, 'invited'] as const;
const LINKED = [...READERS, 'leaving', 'diverged'] as const;
const NEWCOMERS = ['learner', 'invited', 'vouched'] as const;

export const RIGHTS: Readonly<Record<Statement, Rights>> = {
  // A peer whose hello is not believed gets no link, and only learns why.
  hello: { from: LINKED, fromIfCutOff: ['vouched'], to: [...LINKED, 'vouched'] },
  epochs: { from: LINKED, fromIfCutOff: ['vouched'], to: [...LINKED, 'vouched'] },

  // Each of these can stop a kiosk, or its sales from the reserve.
  // Everybody is told which log this kiosk has. A recovery may have missed that a learner has become a member.
  'log-status': { from: [...PROPOSERS, 'diverged', 'dropped', 'lost'], to: STANDINGS },
  'remembered-votes': { from: MEMBERS, to: [...READERS, 'vouched'] },
  'you-are-barred': { from: MEMBERS, to: [...READERS, 'leaving', 'dropped', 'retired', 'stolen'] },
  'you-run-twice': { from: MEMBERS, to: READERS },

  // Of a heartbeat that does not come from a member, only the sender's progress is believed; see `Peers.reduceStatus`.
  ping: { from: [...READERS, 'leaving'], fromIfCutOff: ['vouched'], to: [...READERS, 'leaving', 'vouched'] },
  pong: { from: [...READERS, 'leaving'], fromIfCutOff: ['vouched'], to: [...READERS, 'leaving', 'vouched'] },

  // A member that is behind may vote for what a leader proposes, but contributes no values and no ballots until it has caught up. Its
  // promise is then taken whole or not at all, because leaving out an entry would break P2c of "Paxos Made Simple".
  prepare: { from: ['member'], to: MEMBERS },
  promise: { from: ['member'], to: MEMBERS },
  accept: { from: ['member'], to: READERS },
  accepted: { from: MEMBERS, to: MEMBERS },
  reject: { from: ['member'], to: MEMBERS },
  commit: { from: ['member'], to: [...READERS, 'leaving'] },
  barrier: { from: ['member'], to: MEMBERS },
  'barrier-ack': { from: MEMBERS, to: MEMBERS },
  'hand-over': { from: ['member'], to: MEMBERS },
  sign: { from: ['member'], to: MEMBERS },

  // This is the row of every command, including those that set a PIN or a reset code. The kiosk at which one is entered checks the
  // permission or the code. A command must also come from the kiosk that it names; see `Peers.listProvedCommands`.
  forward: { from: PROPOSERS, to: MEMBERS },
  invited: { from: ['member'], to: MEMBERS },
  read: { from: PROPOSERS, to: MEMBERS },
  'read-index': { from: ['member'], to: PROPOSERS },

  // A kiosk that is leaving gets the log only up to its removal. A vouched kiosk gives no snapshot, because a snapshot could claim that the
  // kiosk was enrolled before its signer was retired. It serves its archive instead, which shows the order.
  'log-request': { from: [...READERS, 'leaving'], to: [...READERS, 'vouched'] },
  'log-page': { from: ['member'], fromIfCutOff: NEWCOMERS, to: [...READERS, 'leaving'] },
  'archive-request': { from: READERS, to: [...READERS, 'vouched'] },
  'snapshot-request': { from: READERS, to: READERS },
  'snapshot-page': { from: ['member'], fromIfCutOff: ['learner', 'invited'], to: READERS },
  'history-request': { from: READERS, to: MEMBERS },
  'history-page': { from: MEMBERS, to: READERS },

  report: { from: PROPOSERS, to: PROPOSERS },
  addresses: { from: PROPOSERS, to: READERS },
};
