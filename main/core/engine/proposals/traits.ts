/** How each kind of command is treated on its way into the log. A new command does not compile until it has a row here. */
import type { Command } from '../../../../shared/commands';

interface Traits {
  /**
   * When the command's kiosk journals it, so that after a crash it still knows that the command is in flight.
   * - `deferred`: when it is sent, without waiting for the disk.
   * - `before-sending`: it waits for the disk, even at the leader.
   * - `at-once`: also before it is sent, but even if no leader can be reached. It is then in flight, and outlasts its client.
   */
  readonly journal: 'deferred' | 'before-sending' | 'at-once';
  /**
   * Whether it is resent after a restart, for which its record must not be deferred. It is then also sent while the kiosk is far behind,
   * and after its client's timeout. Any other command waits until its client asks again.
   */
  readonly resumesAfterRestart: boolean;
  /** Whether all kiosks are told at once that it is chosen. Otherwise only its own kiosk is, and that may count the votes itself. */
  readonly isAnnouncedToAll: boolean;
  /** Whether it may change the result of an earlier command in its batch. */
  readonly mayChangeOtherResults: boolean;
  /** Whether a recovery leaves it out unless somebody may have been told that it succeeded; see `Forwarder.planRecovery`. */
  readonly isDroppedByRecovery: boolean;
  /** Whether the leader may hold it back. Its wait is then no sign of a stalled log, and no customer waits for it. */
  readonly mayWaitAtLeader: boolean;
  /** Whether the leader holds it back until another kiosk has caught up. It is then not refused just because that takes long. */
  readonly waitsForNewcomer: boolean;
}

/** A command's `op`, or one of two special cases that have a row of their own. */
type Kind = Command['op'] | 'add-member' | 'offline-report';

const USUAL: Traits = {
  journal: 'deferred',
  resumesAfterRestart: false,
  isAnnouncedToAll: true,
  mayChangeOtherResults: true,
  isDroppedByRecovery: false,
  mayWaitAtLeader: false,
  waitsForNewcomer: false,
};

const TRAITS: Readonly<Record<Kind, Traits>> = {
  // Only its own kiosk waits for a buy. Any other command is announced to all kiosks at once, so that a client that retries a buy at
  // another kiosk sees whether the sale has been cancelled or voided.
  buy: { ...USUAL, isAnnouncedToAll: false, mayChangeOtherResults: false, isDroppedByRecovery: true },
  hold: { ...USUAL, isDroppedByRecovery: true },

  // Without a record of these, the kiosk could restart offline, and print or admit a ticket that the log has already printed, admitted or
  // cancelled. An offline report needs no record, because the ledger has it.
  print: { ...USUAL, journal: 'before-sending' },
  admit: { ...USUAL, journal: 'before-sending' },
  cancel: { ...USUAL, journal: 'at-once', resumesAfterRestart: true },
  'offline-report': USUAL,

  change: { ...USUAL, mayWaitAtLeader: true },
  // It needs a record even at the leader, where it may wait outside the log.
  'add-member': { ...USUAL, journal: 'before-sending', resumesAfterRestart: true, mayWaitAtLeader: true, waitsForNewcomer: true },

  clerk: USUAL,
  bank: USUAL,
  confirm: USUAL,
  enrol: USUAL,
  event: USUAL,
  import: USUAL,
  lend: USUAL,
  list: USUAL,
  merge: USUAL,
  package: USUAL,
  paid: USUAL,
  payment: USUAL,
  recount: USUAL,
  replace: USUAL,
  'reset-code': USUAL,
  settle: USUAL,
  shift: USUAL,
  site: USUAL,
  stolen: USUAL,
  update: USUAL,
  void: USUAL,
  withhold: USUAL,
  'write-off': USUAL,
};

export function getTraits(command: Command): Traits {
  if ('offline' in command) return TRAITS['offline-report'];
  return TRAITS[command.op === 'change' && command.change.kind === 'add' ? 'add-member' : command.op];
}
