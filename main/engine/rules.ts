import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import { type Lsn, RULES, type Rules } from '../paxos';

/** The engine's safety-critical decisions. Mutation tests break one rule at a time, and check that the error is detected. */
export interface EngineRules extends Rules {
  /** A message may be sent only once the journal is durable up to `after`, the last record that the message depends on. */
  maySend(after: Lsn, durable: Lsn): boolean;
  /** A snapshot from another kiosk may be installed only once it has been saved to disk. */
  mayInstallSnapshot(saved: boolean): boolean;
  /** The response to an offline request may be sent only once the ledger is durable up to `after`, the last record that it depends on. */
  mayRespond(after: number, durable: number): boolean;
  /** A reserve may be settled only once every record written to the ledger is durable (Barbará and Garcia-Molina, 1992). */
  maySettle(written: number, durable: number): boolean;
  /** If the ledger may have lost sales from a reserve, the kiosk may return that reserve only if it has no tickets left. */
  mayReturnLostReserve(isEmpty: boolean): boolean;
  /** An offline kiosk may print a sale's tickets only if it owns the sale. */
  mayPrintOffline(isOwner: boolean): boolean;
  /** A kiosk may act as the owner of a sale only if its ledger is known to have all of the sale's print records. */
  mayActAsOwner(isComplete: boolean): boolean;
  /** The owner of a sale may cancel it only if its ledger shows no attempt to print that sale. */
  mayCancel(isClaimed: boolean): boolean;
  /** Returns the in-flight commands that an offline decision must treat as already applied. The correct rule returns all of them. */
  selectInFlight(commands: readonly Command[]): readonly Command[];
  /** A scan may be sent to the leader only if no other scan of the same ticket at this kiosk is waiting for its result. */
  maySendScan(isOtherWaiting: boolean): boolean;
  /** Whether a command must be journaled before it is sent, so that after a crash the kiosk still knows that it is in flight. */
  mustJournalBeforeSending(command: Command): boolean;
  /** A client may be told that its command had no effect only if the command is not in flight. */
  mayRefuse(isInFlight: boolean): boolean;
  /**
   * A kiosk must stop selling, even offline, if the members disagree on the state and neither side has a majority. `by` lists the members
   * whose state differs from this kiosk's.
   */
  isDisputed(by: readonly KioskId[]): boolean;
}

export const ENGINE_RULES: EngineRules = {
  ...RULES,
  maySend: (after, durable) => after <= durable,
  mayInstallSnapshot: (saved) => saved,
  mayRespond: (after, durable) => after <= durable,
  maySettle: (written, durable) => written <= durable,
  mayReturnLostReserve: (isEmpty) => isEmpty,
  mayPrintOffline: (isOwner) => isOwner,
  mayActAsOwner: (isComplete) => isComplete,
  mayCancel: (isClaimed) => !isClaimed,
  selectInFlight: (commands) => commands,
  maySendScan: (isOtherWaiting) => !isOtherWaiting,
  mustJournalBeforeSending: (command) => ['print', 'cancel', 'admit'].includes(command.op) && !('offline' in command),
  mayRefuse: (isInFlight) => !isInFlight,
  isDisputed: (by) => by.length > 0,
};
