/** Reads the facts of a state; see `STATE_PARTS`. */

import { listEventIds } from '../../../shared/domain/gate/listEvents';
import { type Fact, identifyFact } from '../../../shared/domain/handIn/facts';
import { isReferencedKind } from '../../../shared/domain/money/bankChecks';
import type { Payment } from '../../../shared/domain/money/payment';
import {
  encodeTicketId,
  findLastEntry,
  formatSaleId,
  identifyTicket,
  orderValidScans,
  type Pool,
  type RecordedScan,
  type Sale,
  type ShopReader,
  type TicketId,
  toTicketSaleId,
} from '../../core/tickets';
import { visitAll } from '../../lib/visitAll';
import type { HandedInVisit } from './handIn';

/** Facts by `identifyFact`. Those whose value is null are left out. */
export type Facts = Map<string, Fact>;

export async function indexFacts(facts: Iterable<Fact>): Promise<Facts> {
  const index: Facts = new Map();
  await visitAll(facts, (fact) => fact.value !== null && index.set(identifyFact(fact), fact));
  return index;
}

/** Yields all facts but the visits. The facts of an event follow one another, and so do those of a clerk. */
export function* listFacts(shop: ShopReader): Generator<Fact> {
  const { inventory, packages, clerks, lists, sales } = shop;
  const { place, timeZone, region } = shop.venueSettings!;
  yield { kind: 'venue', value: { place, timeZone, region } };
  for (const pool of inventory.pools) yield* listEventFacts(pool);
  for (const { id, ...value } of packages.values()) yield { kind: 'package', package: id, value };
  for (const { id: clerk, name, permissions, pin, active } of clerks.values()) {
    yield { kind: 'clerk', clerk, value: name };
    yield { kind: 'permissions', clerk, value: [...permissions] };
    yield { kind: 'pin', clerk, value: pin };
    yield { kind: 'disabled', clerk, value: !active || null };
  }
  for (const guestList of lists.all) {
    const { id: list, name, takesPlaces, cards, declined = [], erased } = guestList;
    yield { kind: 'list', list, value: { name, events: listEventIds(guestList).sort(), takesPlaces } };
    yield { kind: 'erased', list, value: erased ?? null };
    if (erased) continue;
    yield { kind: 'cards', list, value: [...cards] };
    for (const event of declined) yield { kind: 'declined', list, event, value: true };
    for (const number of lists.listNumbers(list)) {
      if (lists.isListed(number)) yield { kind: 'code', list, digest: lists.readDigest(number), value: true };
      const alias = lists.findAlias(number);
      if (alias !== null) yield { kind: 'code', list, digest: lists.readDigest(number), alias, value: true };
    }
  }
  yield* listDrawerFacts(shop);
  for (const { row, ticketIndex, secret: newSecret, at, kiosk, clerk } of sales.replacements)
    yield { kind: 'replacement', ...identifySale(sales.read(row)), ticketIndex, newSecret, value: { at, kiosk, clerk } };
}

function* listEventFacts(pool: Pool): Generator<Fact> {
  const { spec, open, reopened, cancelled, postponed, holds = [] } = pool.state();
  const { id: event, starts, allDay, ends, salesEnd } = spec;
  yield { kind: 'event', event, value: true };
  yield { kind: 'name', event, value: spec.name };
  yield { kind: 'times', event, value: { starts, allDay, ends, salesEnd, postponed: postponed === true } };
  yield { kind: 'uid', event, value: spec.uid ?? null };
  yield { kind: 'reentry', event, value: spec.reentry || null };
  yield { kind: 'keep', event, value: spec.keep || null };
  yield { kind: 'capacity', event, value: spec.capacity };
  for (const { id: category, ...value } of pool.categories) yield { kind: 'price', event, category, value };
  yield { kind: 'sales', event, value: !open ? 'closed' : reopened ? 'reopened' : null };
  yield { kind: 'cancelled', event, value: cancelled ?? null };
  for (const { id: hold, ...value } of holds) yield { kind: 'hold', event, hold, value };
}

/** Of several corrections of one thing, the last one stays in an index. */
function* listDrawerFacts({ shifts, sales }: ShopReader): Generator<Fact> {
  const identifyShift = (shift: number) => ({ kiosk: shifts.view(shift)!.kiosk, openedAt: shifts.view(shift)!.openedAt });
  for (let shift = 1; shift <= shifts.lastShiftNumber; shift += 1) {
    const { kiosk, openedAt, float, totals, closed } = shifts.view(shift)!;
    const { cashIn, cashOut, drops } = totals;
    yield { kind: 'shift', kiosk, openedAt, value: { float, cashIn, cashOut, ...(drops && { drops }) } };
    if (closed === null) continue;
    const { at, clerk, counted, checks } = closed;
    yield { kind: 'closing', kiosk, openedAt, value: { at, clerk, counted, ...(checks && { checks: checks.found }) } };
  }
  const ticked = new Map<number, readonly string[]>();
  for (const { shift, checks, ...value } of shifts.recounts) {
    // A recount of the cash alone must not hide an earlier one of the checks.
    if (checks) ticked.set(shift, checks.found);
    yield { kind: 'recount', ...identifyShift(shift), value: { ...value, ...(ticked.has(shift) && { checks: ticked.get(shift) }) } };
  }
  for (const correction of shifts.corrections) {
    const { at, clerk, approver, cents } = correction;
    if (correction.sale === null) {
      yield { kind: 'float', ...identifyShift(correction.shift!), value: { at, clerk, approver, float: correction.to } };
      continue;
    }
    const sale = sales.find(correction.sale)!;
    yield {
      kind: 'payment',
      ...identifySale(sale),
      value: { at, clerk, approver, cents, from: correction.from, payment: toPayment(sale) },
    };
  }
}

function identifySale(sale: Sale) {
  return { sale: toTicketSaleId(formatSaleId(sale), sale.secret), secret: sale.secret };
}

function toPayment({ payment: { kind, given, reference } }: Sale): Payment {
  if (isReferencedKind(kind)) return { kind, reference: reference! };
  return kind === 'split' ? { kind, cash: given } : kind === 'cash' ? { kind, given } : { kind };
}

/** Lists the codes that gates have scanned. It leaves out a sold ticket with a single entry, which comes with its sale. */
export async function listVisits(shop: ShopReader): Promise<HandedInVisit[]> {
  const { scans, inventory, sales, lists } = shop;
  const codes = new Map<string, { ticket: TicketId; scannedAt: number[] }>();
  await visitAll(Array(scans.count).keys(), (row) => {
    const { ticket, scan } = scans.read(row);
    const key = encodeTicketId({ ...ticket, round: 0 });
    (codes.get(key) ?? codes.set(key, { ticket, scannedAt: [] }).get(key)!).scannedAt.push(scan.at);
  });
  const visits: HandedInVisit[] = [];
  await visitAll(codes.values(), ({ ticket, scannedAt }) => {
    const { event, sale, list, number } = ticket;
    const id = identifyTicket(inventory.get(event)!, ticket);
    const sold = sale === undefined ? null : sales.findTicket(sale, event, number);
    if (sold !== null && scannedAt.length === 1 && id.round === ticket.round) return;
    // A ticket that was refunded after its use stays used, also in a new round.
    if (sold?.sale.returned[sold.ticketIndex] && shop.admissions.find({ ...sold, sale: sold.sale.row }) !== null) return;
    const value = toVisit(scans.list(id));
    if (sale !== undefined) visits.push({ fact: { kind: 'visit', event, sale, number, value }, scannedAt });
    else if (lists.hasNumber(list!, number))
      visits.push({ fact: { kind: 'guest', event, list: list!, digest: lists.readDigest(number), value }, scannedAt });
  });
  return visits;
}

/** Takes the scans of one code in log order. */
export function toVisit(scans: readonly RecordedScan[]): HandedInVisit['fact']['value'] {
  const [entry, last] = [findLastEntry(scans), orderValidScans(scans).at(-1)];
  if (entry === null) return null;
  const { slot: _, ...stamp } = entry;
  return { ...stamp, ...(last?.action === 'out' && { leftAt: last.at }), ...(last?.byCount && { byCount: true }) };
}
