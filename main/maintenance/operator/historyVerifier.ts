import { z } from 'zod';
import type { EventTotals } from '../../../shared/api/backups';
import type { KioskId, Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import { countHeld } from '../../../shared/domain/events/holds';
import type { ReconciliationNote, ReserveSale } from '../../../shared/domain/reserves/reserves';
import type { KeyRecord } from '../../../shared/domain/site/keys';
import type { VenueSettings } from '../../../shared/domain/site/site';
import { NO_SITE, type SiteFormat } from '../../../shared/i18n/formatters';
import { type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { appliedEntrySchema } from '../../core/formats/appliedEntry';
import { type Bootstrap, type Member, needsNewerProgram } from '../../core/formats/values';
import { chainHash, INITIAL_HASH, ShopState } from '../../core/tickets';
import { withoutMessage } from '../../core/tickets/hashChain';
import { formatLogEntry } from '../../io/client/showText';
import { toLogEntryView } from '../../io/history/logEntryView';
import { canonicalJson, isSameJson } from '../../lib/hash';
import { type RowCounts, SalesTotals } from '../../reports/sales/salesTotals';
import { buildEntries, type LedgerPlan } from '../handIn';

/** Compiling the schema takes as long as checking about this many entries without it, so a short history is spared that. */
export const COMPILED_FROM_SLOT = 2_000;

/** The first invalid entry of a history. */
export interface InvalidEntry {
  readonly slot: Slot;
  /** A description of what is wrong with the entry. */
  readonly what: string;
  /** The entry as one line of text, or as JSON if it is invalid. */
  readonly entry: string;
  /** Set if the entry turns on newer commands. It may be valid, but only a newer program can tell. */
  readonly isNewer?: true;
}

export interface Totals {
  readonly slots: Slot;
  readonly hash: string;
  readonly generation: number;
  readonly events: readonly EventTotals[];
  /** As in Reports, a cancelled sale counts neither as a sale nor as a refund. */
  readonly sales: number;
  /** The number of refunded tickets. */
  readonly returned: number;
  /** Gross revenue and refunds, in cents. These field names are part of `audit --json`. */
  readonly taken: number;
  readonly givenBack: number;
  readonly currency: string;
  readonly region: string;
}

/** What a site's log records about the site itself. A restore uses this to rebuild the site file and the keyring. */
export interface SiteMetadata {
  readonly bootstrap: Bootstrap;
  /** As of the last entry. */
  readonly venueSettings: VenueSettings;
  /** The members of all configurations in the log, in log order. A kiosk may appear several times. */
  readonly members: readonly Member[];
  readonly keys: readonly KeyRecord[];
  /** The time of the log's last batch, in ms since 1970. */
  readonly lastBatchAt: number;
}

/**
 * Verifies a history entry by entry. Each entry must continue the hash chain, and replaying the log from slot 1 must give the recorded
 * results. A forger who changes an entry would have to recompute all later hashes. Such a rewrite is detected by comparing the history
 * with a signed backup, a snapshot's hash or another kiosk's history.
 */
export class HistoryVerifier {
  /** The state after the entries that are verified. */
  readonly shop = new ShopState();
  /** The hash of the last entry that is verified. */
  hash = INITIAL_HASH;
  private nextSlot: Slot = 1;
  private schema = appliedEntrySchema;
  private bootstrap: Bootstrap | null = null;
  /** The rows that count for the totals. An entry with wrong results may have added more. */
  private rowCounts: RowCounts = { sales: 0, reversals: 0 };

  get slots(): Slot {
    return this.nextSlot - 1;
  }

  /**
   * Checks the next entry. Returns null if it is valid, and otherwise what is wrong with it. Don't call it again after an invalid entry.
   */
  verify(input: unknown): InvalidEntry | null {
    if (needsNewerProgram((input as { readonly value?: unknown } | null | undefined)?.value))
      return { ...this.createFinding(input, toEnglish(localized('data_newer', 'the rest of the log'))), isNewer: true };
    if (this.nextSlot === COMPILED_FROM_SLOT) this.schema = z.compile(appliedEntrySchema);
    const parsed = this.schema.safeParse(input);
    if (!parsed.success) return this.createFinding(input, 'this is not an entry of a log');
    const entry = parsed.data;
    if (entry.slot !== this.nextSlot) return this.createFinding(input, `slot ${entry.slot} is in the place of slot ${this.nextSlot}`);
    const { slot, value, results } = entry;
    if (chainHash(this.hash, slot, value, results) !== entry.hash)
      return this.createFinding(entry, 'the chain of hashes breaks here: this entry, its results or its hash were changed');
    let expectedResults: readonly CommandResult[];
    try {
      expectedResults = this.shop.apply(slot, value);
    } catch (error) {
      return this.createFinding(entry, `no correct log has this entry: ${(error as Error).message}`);
    }
    const mismatchIndex = results.findIndex((result, index) => !isSameJson(withoutMessage(result), withoutMessage(expectedResults[index])));
    if (mismatchIndex !== -1 || results.length !== expectedResults.length)
      return this.createFinding(
        entry,
        `the results are wrong: command ${mismatchIndex + 1} has ${canonicalJson(results[mismatchIndex] ?? null)} and should have ${canonicalJson(expectedResults[mismatchIndex] ?? null)}`,
      );
    if (value.kind === 'bootstrap') this.bootstrap = value;
    this.hash = entry.hash;
    this.shop.adoptHash(entry.hash);
    this.nextSlot += 1;
    this.countRows();
    return null;
  }

  /** Returns the offline sales that are missing from the entries verified so far. */
  filterUnreported(sales: readonly ReserveSale[]): readonly ReserveSale[] {
    return sales.filter((sale) => this.shop.sales.findReported(sale) === null);
  }

  /**
   * Adds a kiosk's offline work to the totals, in the same way as `restore`. Call it after the last entry.
   * @returns how many sales were added, and notes on conflicts with the log, such as a ticket number that was sold twice
   */
  addOfflineWork(stages: LedgerPlan['stages'], kiosk: KioskId): { readonly added: number; readonly notes: readonly ReconciliationNote[] } {
    const { shop } = this;
    const results =
      this.slots === 0 ? [] : Array.from(buildEntries(stages, shop, kiosk), (value) => shop.apply(shop.applied + 1, value)).flat();
    this.countRows();
    const reports = results.flatMap((result) => (result.ok && result.op === 'import' ? result : []));
    return { added: reports.flatMap(({ sales }) => sales).length, notes: reports.flatMap(({ notes }) => notes) };
  }

  /** The kiosks that hold an open reserve, in ascending order. */
  get reserveHolders(): readonly number[] {
    return [...new Set(this.shop.reserves.open.map(({ kiosk }) => kiosk))].sort((a, b) => a - b);
  }

  /** A message for each event that has too few tickets for its holds. */
  get overbooking(): readonly LocalizedMessage[] {
    return this.shop.inventory.describeOverbooking();
  }

  get venue(): SiteFormat {
    return this.shop.venueSettings ?? NO_SITE;
  }

  /** What the verified entries record about the site, or null until the first entry has been verified. */
  get metadata(): SiteMetadata | null {
    const { bootstrap, shop } = this;
    if (bootstrap === null) return null;
    return {
      bootstrap,
      venueSettings: shop.venueSettings!,
      members: shop.memberships.flatMap(({ members }) => members),
      keys: shop.roster.keys,
      lastBatchAt: shop.now,
    };
  }

  get events(): readonly EventTotals[] {
    const { shop } = this;
    return shop.events().map((event) => {
      const { id, name, capacity, sold } = event;
      const { listPlaces, missingForHolds } = shop.inventory.get(id)!;
      const heldCount = countHeld(event) + listPlaces - missingForHolds;
      return { id, name, capacity, sold, remaining: event.remaining + heldCount };
    });
  }

  /** Adds up the verified entries and the offline sales, with the code of Reports. */
  async computeTotals(): Promise<Totals> {
    const { shop, slots, hash, events, venue } = this;
    const figures = await SalesTotals.sumUpTo(shop, this.rowCounts);
    return {
      slots,
      hash,
      generation: shop.memberships.at(-1)?.generation ?? 0,
      events,
      sales: figures.sales,
      returned: figures.refundedTickets,
      taken: figures.cents,
      givenBack: figures.refundedCents,
      currency: venue.currency,
      region: venue.region,
    };
  }

  private countRows(): void {
    this.rowCounts = { sales: this.shop.sales.count, reversals: this.shop.reversals.count };
  }

  private createFinding(entry: unknown, what: string): InvalidEntry {
    return { slot: this.nextSlot, what, entry: formatEntry(entry, this.venue) };
  }
}

/** Formats an entry as one line, or as JSON if it is invalid. */
export function formatEntry(entry: unknown, venue: HistoryVerifier['venue']): string {
  try {
    return formatLogEntry(toLogEntryView(entry as AppliedEntry), { ...venue, events: [] });
  } catch {
    return JSON.stringify(entry)?.slice(0, 1_000) ?? String(entry);
  }
}
