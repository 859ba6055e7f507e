/** What a hand-in does with each part of the other log's state. A new part does not compile until it has a row here. */
import type { Clerk } from '../../../shared/domain/clerks/clerks';
import type { GuestList } from '../../../shared/domain/gate/lists';
import type { Fact } from '../../../shared/domain/handIn/facts';
import type { ShiftTotals } from '../../../shared/domain/money/shifts';
import type { SaleExtras } from '../../../shared/domain/sales/saleExtras';
import type { VenueSettings } from '../../../shared/domain/site/site';
import type { OpenShift, PoolState } from '../../core/formats/snapshot';
import type { Reversal, Sale } from '../../core/tickets';
import type { SnapshotHeader, TableKind } from '../../core/tickets/snapshotHeader';

/**
 * A part is *entered* as these kinds of facts, as movements, by `withhold` or with its sale. Or else it is:
 * - `derived`: this log works it out from what is entered.
 * - `shown`: the manager is told of a difference.
 * - `never`: it belongs to this log alone, or is too dangerous to take from another machine.
 */
type Treatment = readonly (Fact['kind'] | 'movement' | 'withhold' | 'sale')[] | 'derived' | 'shown' | 'never';
type Parts<T> = { readonly [Part in keyof Required<T>]: Treatment | { readonly [part: string]: unknown } };

const SALE = ['sale'] as const;

export const STATE_PARTS = {
  format: 'never',
  slot: 'never',
  time: 'never',
  hash: 'never',
  firstRows: 'never',
  version: 'never',
  updates: 'never',
  membership: 'never',
  logTags: 'never',
  epochs: 'never',
  resetCodeHash: 'never',
  // An unknown key comes with a sale, but only as left behind, so that it can verify tickets.
  roster: 'never',
  // The numbers of a reserve that this log lacks are withheld instead.
  reserves: 'never',
  locality: { currency: 'never', timeZone: ['venue'], region: ['venue'], place: ['venue'] } satisfies Parts<VenueSettings>,
  pools: {
    spec: {
      id: ['event'],
      name: ['name'],
      starts: ['times'],
      allDay: ['times'],
      ends: ['times'],
      salesEnd: ['times'],
      uid: ['uid'],
      reentry: ['reentry'],
      keep: ['keep'],
      capacity: ['capacity'],
      categories: ['price'],
    } satisfies Parts<PoolState['spec']>,
    open: ['sales'],
    reopened: ['sales'],
    reopening: 'never',
    cancelled: ['cancelled'],
    postponed: ['times'],
    // Making the tickets valid again would also do so for those that were used here since.
    revalidation: ['visit', 'guest'],
    holds: ['hold'],
    lapsedHolds: 'never',
    free: 'derived',
    taken: 'derived',
    paid: 'derived',
    inside: 'derived',
    hasScans: 'derived',
    listPlaces: 'derived',
    gaps: 'derived',
    soldTwice: 'derived',
    withheld: ['withhold'],
    heldBack: 'never',
    downward: 'never',
    lent: 'never',
    recalled: 'never',
  } satisfies Parts<PoolState>,
  packages: ['package'],
  clerks: { id: ['clerk'], name: ['clerk'], permissions: ['permissions'], active: ['disabled'], pin: ['pin'] } satisfies Parts<Clerk>,
  openShifts: {
    // The sales of a shift that only the other log has are in no drawer.
    shift: 'shown',
    kiosk: 'shown',
    clerk: 'shown',
    openedAt: 'shown',
    openedSlot: 'never',
    float: ['float'],
    lastCount: 'derived',
    clerks: 'derived',
    totals: {
      sold: SALE,
      back: SALE,
      rounding: SALE,
      cashIn: ['movement'],
      cashOut: ['movement'],
      drops: ['movement'],
    } satisfies Parts<ShiftTotals>,
  } satisfies Parts<OpenShift>,
  lastShift: 'never',
  shifts: ['closing'],
  corrections: ['float', 'payment'],
  recounts: ['recount'],
  reportedSince: 'derived',
  references: ['sale', 'payment'],
  replacements: ['replacement'],
  lists: {
    // A list that only the other log has lacks its key here, and is named for a new import.
    id: 'shown',
    name: 'shown',
    events: ['list'],
    takesPlaces: ['list'],
    declined: ['declined'],
    cards: ['cards'],
    erased: ['erased'],
    // Here it is only erased, and the list that has replaced it is named for a new import.
    replaced: 'shown',
    count: ['code'],
    importedAt: 'derived',
    draft: 'never',
  } satisfies Parts<GuestList>,
  sales: {
    requestId: SALE,
    offlineId: SALE,
    kiosk: SALE,
    clerk: SALE,
    at: SALE,
    shift: SALE,
    secret: SALE,
    remaining: SALE,
    items: SALE,
    confirmed: SALE,
    status: SALE,
    returned: SALE,
    payment: ['sale', 'payment'],
    replacements: ['replacement'],
    // Its tickets count as printed.
    claims: 'derived',
    isHandedIn: 'derived',
    handOver: SALE,
    receipts: 'never',
    // The hold is entered as the other log has left it.
    fromHold: 'never',
    own: 'never',
    row: 'never',
    slot: 'never',
    index: 'never',
    tag: 'never',
    claimsOffset: 'never',
  } satisfies Parts<Omit<Sale, keyof SaleExtras>>,
  undone: {
    ticketIndexes: SALE,
    status: SALE,
    at: SALE,
    kiosk: SALE,
    clerk: SALE,
    approver: SALE,
    reason: SALE,
    unpaid: SALE,
    afterClose: 'derived',
    sale: 'derived',
    slot: 'never',
  } satisfies Parts<Reversal>,
  admissions: ['sale', 'visit'],
  scans: ['sale', 'visit', 'guest'],
  // A gate reads the whole code of a ticket that has no digest.
  digests: 'never',
  lasting: 'never',
  refusals: 'never',
} as const satisfies Parts<SnapshotHeader & Record<TableKind | 'format', unknown>>;
