import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import { type Lsn, RULES, type Rules } from '../paxos';

/** The engine's safety-critical decisions. Mutation tests break one rule at a time, and check that the error is detected. */
export interface EngineRules extends Rules {
  /** Whether a message may be sent: only once the journal records that it depends on, up to `after`, are durable. */
  maySend(after: Lsn, durable: Lsn): boolean;
  /** Whether the application may be restored from another kiosk's snapshot: only once that snapshot is on disk. */
  mayInstall(saved: boolean): boolean;
  /** Whether a response may be sent: only once the ledger records that it reveals, up to `after`, are durable. */
  mayRespond(after: number, durable: number): boolean;
  /** Whether a closed reserve may be given back: only once the whole ledger is durable (Barbará and Garcia-Molina, 1992). */
  maySettle(written: number, durable: number): boolean;
  /** Whether a kiosk may return a reserve whose sales may be missing from its ledger: only if the reserve has no ticket numbers left. */
  mayEndLost(isEmpty: boolean): boolean;
  /** Whether an offline kiosk may claim a sale's tickets for printing: only if it owns the sale. */
  mayPrintOffline(isOwner: boolean): boolean;
  /** Whether a kiosk may act as the owner of a sale: only if its ledger still records every print of that sale. */
  actsAsOwner(isComplete: boolean): boolean;
  /** Whether the owner of a sale may propose to cancel it: only if its ledger has no print claim for that sale. */
  mayCancel(isClaimed: boolean): boolean;
  /** Selects the in-flight commands that the kiosk must treat as applied when it decides a command offline. The rule is to select all. */
  countsInFlight(commands: readonly Command[]): readonly Command[];
  /** Whether a scan may be sent to the leader: only if no other scan of the same ticket at this kiosk is waiting for its result. */
  maySendScan(isOtherWaiting: boolean): boolean;
  /** Whether a command must be journaled before it is sent, so that after a crash the kiosk still knows that it is in flight. */
  journalsFirst(command: Command): boolean;
  /** Whether a client may be told that nothing was done: only if its command is not in flight. */
  mayRefuse(isInFlight: boolean): boolean;
  /** Whether this kiosk must stop selling, even offline, because the members in `by` have a different state and no side has a majority. */
  isDisputed(by: readonly KioskId[]): boolean;
  /** Whether the leader may add or readmit a kiosk: never one that is stolen. */
  mayAdd(isStolen: boolean): boolean;
  /** Whether a kiosk may be added at its own request: only while it is joining. Otherwise a delayed request could undo its removal. */
  mayAddItself(isJoining: boolean): boolean;
}

export const ENGINE_RULES: EngineRules = {
  ...RULES,
  maySend: (after, durable) => after <= durable,
  mayInstall: (saved) => saved,
  mayRespond: (after, durable) => after <= durable,
  maySettle: (written, durable) => written <= durable,
  mayEndLost: (isEmpty) => isEmpty,
  mayPrintOffline: (isOwner) => isOwner,
  actsAsOwner: (isComplete) => isComplete,
  mayCancel: (isClaimed) => !isClaimed,
  countsInFlight: (commands) => commands,
  maySendScan: (isOtherWaiting) => !isOtherWaiting,
  journalsFirst: (command) => ['print', 'cancel', 'admit'].includes(command.op) && !('offline' in command),
  mayRefuse: (isInFlight) => !isInFlight,
  isDisputed: (by) => by.length > 0,
  mayAdd: (isStolen) => !isStolen,
  mayAddItself: (isJoining) => isJoining,
};
