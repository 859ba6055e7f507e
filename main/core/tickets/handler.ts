import type { KioskId, Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { Clerk } from '../../../shared/domain/clerks/clerks';
import type { PackageSpec } from '../../../shared/domain/events/packageSpec';
import type { TicketCode } from '../../../shared/domain/gate/codes';
import type { RequestId } from '../../../shared/domain/ids';
import type { VenueSettings } from '../../../shared/domain/site/site';
import type { Updates } from '../../../shared/domain/site/updates';
import type { EpochRecord, MembershipEntry } from '../formats/snapshot';
import type { Member } from '../formats/values';
import type { Inventory } from './events/pool';
import type { Admissions } from './gate/admissions';
import type { CodeDigests } from './gate/codeDigests';
import type { GuestLists } from './gate/guestLists';
import type { Scans } from './gate/scans';
import type { Shifts } from './money/shifts';
import type { Reserves } from './reserves/reserves';
import type { StoredResult } from './resultTable';
import type { Reversals } from './sales/reversals';
import type { Sale, Sales } from './sales/sales';
import type { LogTags } from './site/logTags';
import type { Roster } from './site/roster';

/** The tables that commands read and change. */
export interface State {
  /** The site's currency, time zone and place. It is null only before slot 1 is applied, so command handlers can rely on it. */
  venueSettings: VenueSettings | null;
  /** The log's time, in ms since 1970. It goes back if a wrong clock is corrected. */
  readonly now: number;
  /** The last applied slot, or the one that is being applied. */
  readonly applied: Slot;
  readonly commandsVersion: number;
  readonly logTags: LogTags;
  readonly sales: Sales;
  readonly reversals: Reversals;
  readonly admissions: Admissions;
  readonly scans: Scans;
  readonly lists: GuestLists;
  readonly codeDigests: CodeDigests;
  readonly inventory: Inventory;
  /** The packages that are not withdrawn, by id, oldest first. */
  readonly packages: Map<string, PackageSpec>;
  /**
   * The clerks by id. PINs are checked at the kiosk where they are typed. The list is replicated so that a disabled clerk is refused
   * everywhere, and so that at least one manager always remains.
   */
  readonly clerks: Map<string, Clerk>;
  /** The hash of the emergency sheet's reset code, or null if the code was used or the site never had one. */
  resetCodeHash: string | null;
  /** Undefined until the site's first update. */
  updates: Updates | undefined;
  readonly shifts: Shifts;
  readonly reserves: Reserves;
  readonly roster: Roster;
  /** Every list of members that the site has had, oldest first. */
  readonly memberships: readonly MembershipEntry[];
  /** Oldest first; see `epochs.ts`. */
  readonly epochs: readonly EpochRecord[];
  /** The members of the newest configuration. */
  readonly members: readonly Member[];
  /** Returns every secret that a ticket has had, oldest first. The list is empty if the sale is unknown. */
  ticketSecrets(ticket: Omit<TicketCode, 'secret'>): readonly number[];
  /** Whether any incarnation of this kiosk is or was a member. */
  wasEverMember(kiosk: KioskId): boolean;
  /** Whether this incarnation is in the newest configuration. */
  isMember(incarnation: string): boolean;
  /**
   * Returns the sale's owner: the kiosk incarnation that alone may print its original tickets or cancel it. Returns null if any kiosk may.
   */
  findOwner(sale: Sale): string | null;
  /** Returns the stored result of a request that did not make a sale, or null if there is none or it has expired. */
  findStoredResult(id: RequestId): StoredResult | null;
}

/** Implements one kind of command in the state machine. */
export interface CommandHandler<C> {
  /**
   * Returns the fields that identify a request. A command with a known request id is a retry if these fields match, and is refused if they
   * differ.
   */
  fingerprint(command: C): readonly unknown[];
  /**
   * Changes the state, or refuses the command. A refusal changes nothing, with two exceptions: the refusal `lent` starts a recall of
   * reserves, and a scan that was made offline is recorded all the same, and may raise or withdraw an alarm.
   * @param index the position of the command in its batch, starting at 1
   */
  apply(state: State, command: C, slot: Slot, index: number): CommandResult;
}

/** The handler of a command in which a kiosk fills in what the request has left open; see `choices.ts`. */
export interface ChoosingHandler<C extends { readonly op: string }, Choices> extends CommandHandler<C> {
  /** Reads the choices from the fields that `fingerprint` has returned. Those never change; see "Versions" in docs/protocol.md. */
  readChoices(fields: readonly unknown[]): (Choices & { readonly op: C['op'] }) | null;
}
