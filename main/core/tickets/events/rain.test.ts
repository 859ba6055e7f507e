import { beforeEach, describe, expect, it } from 'vitest';
import { parseDayRange } from '../../../../shared/domain/day';
import { buy, event } from '../fixtures';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';

const toIso = (time: string) => `2026-12-${time}:00-08:00`;
const toTime = (time: string) => Date.parse(toIso(time));
const SECRET = 7;

let office: TestBoxOffice;
/** A sale of the tickets 11 to 13. */
let sale: string;
beforeEach(() => {
  office = new TestBoxOffice();
  office.changeEvent({ starts: toIso('18T19:00'), ends: toIso('18T21:00'), salesEnd: toIso('18T19:45') });
  office.execute({ ...buy('family', '3 match'), secret: SECRET });
  sale = `${office.shop.applied}.1`;
});

const manage = (kind: string, time = '18T19:30') => office.execute({ op: 'event', at: toTime(time), action: { kind, event: 'match' } });
const sell = (time: string) => office.execute(buy(`sale-${office.shop.applied}`, '1 match', { at: toTime(time) }));

/** Scans a ticket at a gate that follows the clock. */
function scan(number: number, time: string, fields: object = {}) {
  const gate = parseDayRange(toIso(time).slice(0, 10), 'America/Los_Angeles');
  return office.execute({ op: 'admit', action: 'in', sale, event: 'match', number, secret: SECRET, gate, at: toTime(time), ...fields });
}

/** Reports a scan that an offline gate has accepted. */
const report = (number: number, time: string, fields: object = {}) =>
  scan(number, time, { kiosk: 2, offline: `scan-${office.shop.applied}`, ...fields });

describe('a game that is moved', () => {
  it.each([
    ['back', '18T18:30', '18T19:00', true, '18T18:30'],
    ['back, in a log of version 3', '18T18:30', '18T19:00', undefined, '19T18:30'],
    ['to a time that its hold does not outlast', '18T18:30', '19T18:45', true, '19T18:30'],
    ['into the past by mistake', '18T18:30', '17T19:00', true, '19T18:30'],
  ])('to the next day and then %s', (_, until, starts, realigns, expected) => {
    office.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 2, for: 'Lee', until: toIso(until) } });
    manage('postpone', '18T12:00');
    office.changeEvent({ starts: toIso('19T19:00') });
    office.execute({ op: 'event', action: { kind: 'change', event: 'match', starts: toIso(starts) }, ...(realigns && { realigns }) });
    expect(office.matchEvent.holds).toMatchObject([{ until: toIso(expected) }]);
  });

  it('takes its end and its end of sales along, unless they are given', () => {
    office.changeEvent({ starts: toIso('25T12:00') });
    expect(office.matchEvent).toMatchObject({ ends: toIso('25T14:00'), salesEnd: toIso('25T12:45') });
    office.changeEvent({ starts: '2026-12-26T20:00:00Z', salesEnd: toIso('25T12:45') });
    expect(office.matchEvent).toMatchObject({ ends: '2026-12-26T22:00:00Z', salesEnd: toIso('25T12:45') });
  });

  it.each([{ starts: toIso('25T00:00'), allDay: true }, { starts: '9999-12-31T23:59:00Z' }])('loses both with %j', (change) => {
    expect(office.changeEvent(change)).toMatchObject({ ok: true });
    expect([office.matchEvent.ends, office.matchEvent.salesEnd]).toEqual([undefined, undefined]);
  });
});

describe('a postponed game', () => {
  it('is neither sold nor admitted until it has a new date', () => {
    manage('postpone');
    const refusal = { ok: false, said: { code: 'event_postponed' } };
    expect(sell('18T19:31')).toMatchObject(refusal);
    expect(office.planSale('offline', '1 match')).toMatchObject(refusal);
    expect(scan(11, '18T19:31', { gate: 'match' })).toMatchObject({ ...refusal, reason: 'postponed' });
    const offlineScan = { action: 'in', sale, event: 'match', number: 11, secret: SECRET, gate: 'match', at: 0, clerk: 'ann' } as const;
    expect(office.ledger.checkScan(offlineScan)).toMatchObject(refusal);
    office.changeEvent({ name: 'Derby', salesEnd: toIso('18T20:00') });
    expect(sell('22T12:00')).toMatchObject(refusal);
    office.changeEvent({ starts: toIso('25T19:00') });
    expect(office.matchEvent).not.toHaveProperty('postponed');
    expect(sell('25T19:59')).toMatchObject({ ok: true });
    expect(scan(11, '25T19:59')).toMatchObject({ ok: true });
    expect(sell('25T20:00')).toMatchObject({ said: { code: 'sales_ended' } });
  });

  it.each([
    ['a later date', () => office.changeEvent({ starts: toIso('25T19:00') }), [{ until: toIso('25T18:30') }]],
    ['an earlier date', () => office.changeEvent({ starts: toIso('17T19:00') }), undefined],
    ['its old date', () => manage('open', '22T12:00'), undefined],
  ])('keeps its holds until it gets %s', (_, resume, holds) => {
    office.execute({ op: 'hold', action: { kind: 'make', event: 'match', n: 2, for: 'Lee', until: toIso('18T18:30') } });
    manage('postpone', '18T18:00');
    sell('22T12:00');
    expect([office.matchEvent.holds?.length, office.shop.deadline]).toEqual([1, null]);
    resume();
    expect(office.matchEvent.holds?.map(({ until }) => ({ until }))).toEqual(holds);
  });

  it('takes its reserves back, and keeps what a kiosk sold before it knew', () => {
    office.sellOffline('offline', '1 match');
    manage('postpone');
    expect(office.settle()).toMatchObject({ sales: [{ requestId: 'offline' }], notes: [{ kind: 'event_closed' }] });
    expect(office.lend(RESERVE_ID)).toMatchObject({ reserve: null });
  });

  it('goes on as scheduled if it is opened', () => {
    manage('postpone');
    manage('open');
    expect([sell('18T19:31'), scan(11, '18T19:31')]).toMatchObject([{ ok: true }, { ok: true }]);
  });

  it.each([
    ['close', 'postpone', 'closed'],
    ['postpone', 'close', 'closed'],
    ['cancel', 'postpone', 'event_cancelled'],
    ['postpone', 'cancel', 'event_cancelled'],
  ])('stays off sale at its new date after %s and %s', (first, second, code) => {
    for (const kind of [first, second]) manage(kind);
    office.changeEvent({ starts: toIso('25T19:00') });
    expect(sell('25T12:00')).toMatchObject({ said: { code } });
  });
});

describe('used tickets that are made valid again', () => {
  it('admit one guest once more, for that game only', () => {
    office.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
    office.execute({ ...buy('both', '1 gala + 1 match'), secret: SECRET });
    const both = { sale: `${office.shop.applied}.1` };
    const scanAll = () => [scan(11, '18T19:00'), scan(14, '18T19:00', both), scan(1, '18T19:00', { ...both, event: 'gala' })];
    scanAll();
    manage('revalidate');
    expect(office.shop.events().map(({ inside }) => inside)).toEqual([undefined, 1]);
    expect(scanAll()).toMatchObject([{ ok: true, inside: 1 }, { ok: true, inside: 2 }, { reason: 'already_used' }]);
    expect(scan(11, '18T19:40')).toMatchObject({ reason: 'already_used' });
  });

  it('do not include a refunded ticket', () => {
    scan(11, '18T19:00');
    expect(office.execute({ op: 'void', sale, tickets: [{ event: 'match', number: 11 }], manager: true })).toMatchObject({ ok: true });
    manage('revalidate');
    expect(scan(11, '18T19:40')).toMatchObject({ reason: 'already_void' });
    expect(office.matchEvent).not.toHaveProperty('inside');
  });

  it('include a ticket whose sale is not reported, and its number is not sold again', () => {
    const unreported = { sale: office.sellOffline('offline', '2 match').sale };
    for (const number of [1, 2]) scan(number, '18T19:00', unreported);
    manage('revalidate');
    expect(scan(1, '18T19:31', unreported)).toMatchObject({ ok: true, inside: 1 });
    manage('revalidate', '18T19:32');
    expect(office.writeOff(0)).toMatchObject({ heldBack: [{ tickets: [1, 2] }] });
    office.settle();
    expect([1, 2].map((number) => scan(number, '18T19:33', unreported))).toMatchObject([{ inside: 1 }, { inside: 2 }]);
  });

  it('are not used up by an earlier scan that an offline gate reports late', () => {
    manage('revalidate');
    sell('18T19:40');
    expect([report(11, '18T19:00'), report(12, '18T19:35')]).toMatchObject([{ reason: 'too_late' }, { ok: true }]);
    expect([scan(11, '18T19:41'), scan(12, '18T19:41')]).toMatchObject([{ ok: true }, { reason: 'already_used' }]);
    expect(office.shop.reserves.alarms).toEqual([]);
  });
});

describe('an offline gate’s admission', () => {
  const noonGame = { ...event('noon', 5), starts: toIso('18T15:00') };
  it.each([
    ['its game is moved to another day', () => office.changeEvent({ starts: toIso('25T19:00') })],
    ['another game is put before it', () => office.execute({ op: 'event', action: { kind: 'create', event: noonGame } })],
    ['its game is postponed', () => manage('postpone')],
  ])('raises no alarm, and uses the ticket, if meanwhile %s', (_, change) => {
    sell('18T19:30');
    change();
    expect(report(11, '18T16:00')).toMatchObject({ ok: true, inside: 1 });
    expect(office.shop.reserves.alarms).toEqual([]);
    expect(report(11, '18T16:01', { kiosk: 3 })).toMatchObject({ reason: 'already_used' });
    expect(office.shop.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_twice' } }]);
  });

  it('raises an alarm if its game is cancelled', () => {
    manage('cancel');
    report(11, '18T19:00');
    expect(office.shop.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_invalid' } }]);
  });
});
