import type { PrintJob, PrintQueueView } from '../../shared/api/printing';
import type { RefundFacts } from '../../shared/api/refundQuote';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskView, SaleView } from '../../shared/api/service';
import type { SessionView } from '../../shared/api/session';
import { COMMANDS_VERSION, PERMISSIONS } from '../../shared/constants';
import type { ClerkView } from '../../shared/domain/clerks/clerks';
import type { EventState } from '../../shared/domain/events/events';
import type { ShiftReport } from '../../shared/domain/money/shifts';
import { createSite } from '../../shared/readiness/fixtures';

/** What the main process tells the page, on a day without faults. Each function takes the fields that differ. None needs a DOM. */

export const ANN: ClerkView = { id: 'ann', name: 'Ann', permissions: [...PERMISSIONS], active: true };
export const BEN: ClerkView = { id: 'ben', name: 'Ben', permissions: ['sell', 'reprint', 'admit'], active: true };

export function makeSession(fields: Partial<SessionView> = {}): SessionView {
  return { state: 'signed_in', clerk: ANN, shift: null, clerks: [ANN, BEN], recentClerks: [], hasResetCode: true, demo: false, ...fields };
}

export function makeEvent(fields: Partial<EventState> = {}): EventState {
  const categories = [
    { id: 'adult', name: 'Adult', price: 1_200 },
    { id: 'child', name: 'Child', price: 500 },
  ];
  return { id: 'match', name: 'Match', capacity: 100, categories, sold: 0, remaining: 100, open: true, ...fields };
}

export function makeView(fields: Partial<KioskView> = {}): KioskView {
  return {
    version: 1,
    kiosk: { id: 1, name: 'Gate 1' },
    site: { id: 'campus', place: 'Harder Stadium', currency: 'USD', timeZone: 'UTC', region: 'US' },
    connection: 'selling',
    reason: null,
    notSellingCause: null,
    remedy: null,
    role: 'leader',
    leader: 1,
    ballot: '1.0.1',
    reachableMemberCount: 3,
    memberCount: 3,
    events: [makeEvent()],
    packages: [],
    lists: [],
    kiosks: createSite([{}, {}, {}]).kiosks,
    session: makeSession(),
    applied: 1_000,
    runtime: 'node',
    appVersion: '1.0.0',
    clockOffMs: 0,
    clockJumpMs: null,
    isLogOutdated: false,
    isGateBarred: false,
    pending: [],
    hasLostData: false,
    isJoining: false,
    generation: 1,
    problem: null,
    warnings: [],
    leftovers: [],
    kiosksWithShift: [],
    dependentKiosks: [],
    incidents: [],
    reserves: [],
    frozen: [],
    backup: { target: null, isOnOwnDisk: false, lastGoodAt: null, error: null, isRunning: false },
    isUnplugged: false,
    isSlowMotion: false,
    update: {
      installed: null,
      hasFailed: false,
      turn: null,
      isRestarting: false,
      resumedChoices: {},
      isUnfinished: false,
      commandsVersion: COMMANDS_VERSION,
    },
    reserve: null,
    ...fields,
  };
}

type SaleItem = SaleView['items'][number];

/** By default, the tickets are valid and not yet printed. */
export function makeSaleItem({ tickets = [1, 2], ...fields }: Partial<SaleItem> = {}): SaleItem {
  return {
    event: 'match',
    eventName: 'Match',
    starts: null,
    category: 'adult',
    categoryName: 'Adult',
    price: 1_200,
    tickets,
    printed: tickets.map(() => 0),
    confirmed: tickets.map(() => false),
    states: tickets.map(() => 'good'),
    ...fields,
  };
}

/** By default, the items were paid with exact cash. */
export function makeSale({ sale = '4.1', items = [makeSaleItem()], ...fields }: Partial<SaleView> = {}): SaleView {
  const total = items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0);
  return {
    sale,
    requestId: `w1-${sale}`,
    slot: 4,
    kiosk: 1,
    clerk: ANN.id,
    at: 0,
    status: 'live',
    total,
    payment: { kind: 'cash', given: total, change: 0, rounding: 0 },
    shift: null,
    receipts: 0,
    reversals: [],
    items,
    ...fields,
  };
}

export function makePrintJob(fields: Partial<PrintJob> = {}): PrintJob {
  return {
    id: 'job-1',
    kind: 'tickets',
    sale: '4.1',
    clerk: ANN.id,
    tickets: [{ event: 'match', number: 1, copy: null }],
    copy: null,
    printer: null,
    paper: 'roll80',
    state: 'queued',
    reason: null,
    detail: null,
    file: null,
    at: 0,
    ...fields,
  };
}

/** By default, the queue is empty and prints to PDF files. */
export function makePrintQueue(fields: Partial<PrintQueueView> = {}): PrintQueueView {
  return {
    version: 1,
    jobs: [],
    awaitingDecisionCount: 0,
    inProgressCount: 0,
    blockedSaleCount: 0,
    printers: [{ name: null, label: '', isDefault: true, state: 'ready', detail: null }],
    choice: { printer: null, paper: 'roll80' },
    ...fields,
  };
}

/** The fields that every response to a logged request has. */
export const APPLIED = { ok: true, requestId: 'w1-1', slot: 9 } as const;

export function makeRefusal(op: string, reason: Refusal['reason'], fields: Partial<Refusal> = {}): Refusal {
  return { ok: false, op, reason, message: `refused as ${reason}`, ...fields };
}

type Admission = Extract<Response, { ok: true; op: 'admit' }>;

export function makeAdmission(fields: Partial<Admission> = {}): Admission {
  return { ...APPLIED, op: 'admit', action: 'in', sale: '4.1', event: 'match', number: 7, check: null, inside: 1, ...fields };
}

export function makeRefund(cash: number, card: number): Response {
  return { ...APPLIED, op: 'void', sale: '4.1', items: [], used: [], tickets: [], total: cash + card, refund: { cash, card, rounding: 0 } };
}

export function makeRefundFacts(fields: Partial<RefundFacts> = {}): RefundFacts {
  return { commandsVersion: COMMANDS_VERSION, currency: 'USD', isShiftOpen: true, mayUndo: true, paid: null, ...fields };
}

/** An open shift, in which no two amounts are equal. */
export function makeShift(fields: Partial<ShiftReport> = {}): ShiftReport {
  const sum = (tickets: number, cents: number) => ({ sales: 1, tickets, cents });
  const sold = { cash: sum(5, 6_000), card: sum(3, 3_600), free: sum(4, 0) };
  const back = { cash: sum(1, 1_200), card: sum(1, 500), free: sum(1, 0) };
  return {
    shift: 3,
    kiosk: 1,
    clerk: ANN.id,
    openedAt: 0,
    openedSlot: 2,
    float: 10_000,
    lastCount: null,
    clerks: [ANN.id],
    totals: { sold, back, cashIn: 2_000, cashOut: 700, rounding: 0 },
    expected: 16_100,
    closed: null,
    corrections: [],
    refunds: [],
    checks: [],
    invoices: [],
    cancellations: [],
    spansRecovery: false,
    cancelledCardSales: { sales: 0, cents: 0 },
    movements: [],
    hasAllMovements: true,
    ...fields,
  };
}
