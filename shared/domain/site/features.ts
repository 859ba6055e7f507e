// The page loads this file at start-up, so it must not import schemas.

/**
 * The command version from which a log has each feature. An entry never changes, because stored logs are replayed by it. The rules for a
 * new one are under "Versions" in docs/protocol.md.
 */
export const FEATURES = {
  /** `recount` corrects the count of a closed shift. */
  recounts: 3,

  /** Holds follow an event to an earlier start, and a revalidated event frees the places of removed codes. */
  eventFollowUps: 4,
  /** A package sells a price that has the same name but another id. Before, only the id counts. */
  namesakes: 4,
  /** An undo restores the hold that the sale came from, and a refund can say that the payment failed. */
  reversals: 4,
  /** A sale can be kept for pick-up. */
  pickUps: 4,
  /** A sale can be paid by check, or put on invoice. */
  bankChecks: 4,
  /** A safe drop is its own kind of cash movement. */
  safeDrops: 4,
  /** One `admit` can stand for several tickets. */
  groups: 4,
  /** The log keeps a manager's answer that a guest list is not for an event. */
  declinedLists: 4,
  /** `withhold` takes numbers in doubt off sale. */
  withholding: 4,
  /** `merge` enters the facts of a hand-in. */
  merges: 4,

  /** A package's lines have the names of their prices. */
  priceNames: 5,
  /** The entries of a group move to other tickets; see `countedEntries.ts`. */
  countedEntries: 5,
  /** Every gate takes the oldest list that has a code, and a scan can say that its code is on another one. */
  oldestList: 5,
  /** A code can have an alias: its spelling with a number format. */
  codeAliases: 5,
  /** A new list can replace one whose key is lost. */
  replacedLists: 5,
  /** A card sale says that its card is still to be asked for, and `paid` says that a pick-up's has been taken. */
  approvals: 5,
  /** A kiosk can hand over the rest of a sale that was picked up in part. */
  partialPickUps: 5,
  /** `bank` records a deposit. */
  deposits: 5,
  /** A `merge` has the details that the log needs to word it. */
  mergeDetails: 5,
  /** A site can print a line of its own on its tickets. */
  ticketLine: 5,
  /** A failed payment can say that its cash was taken. */
  cashTaken: 5,
  /** A manager can take back a safe drop. */
  dropsTakenBack: 5,
} as const;

export type Feature = keyof typeof FEATURES;

/** The shop's state, or what the page knows of its version. */
export interface VersionedLog {
  readonly commandsVersion: number;
}

/** Reports whether a log has reached the command version of a feature. Until then, some kiosks may not understand it. */
export function supports(log: VersionedLog, feature: Feature): boolean {
  return log.commandsVersion >= FEATURES[feature];
}
