import { hash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { requestSchema } from '../../../../shared/api/requests';
import type { Response } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { AdmitCommand, AdmitRequest } from '../../../../shared/commands/gate/admit.format';
import { LIST_DIGEST_LENGTH } from '../../../../shared/domain/gate/lists';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { buy, event } from '../../../core/tickets/fixtures';
import { fakeList } from '../../../core/tickets/testing/lists';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import { formatResponse } from '../../../io/client/format';
import { EMPTY_KEYRING } from '../../../io/site/keyring';
import type { HandlerDeps } from '../handler';
import { addRefusalDetails, buildAdmit, handleVerify, listGateTickets } from './admit';

const digest = (code: string) => hash('sha256', code).slice(0, LIST_DIGEST_LENGTH);

/** Opens a gate for `match`. Sale 4.1 has the adult's ticket 11 and the child's ticket 12, and children must show an ID. */
function openGate(mode: 'online' | 'offline') {
  const office = new TestBoxOffice();
  office.execute({ ...buy('sale', '1 match + 1 match/child'), secret: 7 });
  office.changeEvent({ idChecks: ['child'], reentry: true });
  const deps = () =>
    ({
      engine: { shop: office.shop, ledger: office.ledger, siteTime: 0, ...fakeLookUps(office.shop, office.ledger) },
      links: { listKeys: { findDigester: () => digest, ids: office.shop.lists.current.map(({ id }) => id) } },
      files: { keyring: EMPTY_KEYRING },
    }) as unknown as HandlerDeps;
  let count = 0;
  const base = () => ({ requestId: `scan${count++}`, kiosk: 1, clerk: 'ann', issued: office.shop.applied, at: 0 });
  const submit = (command: AdmitCommand) => {
    if (mode === 'online') return office.execute(command);
    const record = office.ledger.planCommand(command, 0, []);
    if ('ok' in record) return record;
    office.ledger.add(record);
    return record.result;
  };
  const admit = async (request: AdmitRequest, base: CommandBase, deps: HandlerDeps) => {
    const command = await buildAdmit(request, base, deps);
    if ('ok' in command) return command;
    const response = submit(command) as Response;
    return response.ok ? response : addRefusalDetails(response, command, deps);
  };
  const enter = (ticket: AdmitRequest['ticket'], fields: Partial<AdmitRequest> = {}) =>
    admit({ op: 'admit', ticket, gate: 'match', ...fields }, base(), deps());
  const list = (ticket: NonNullable<AdmitRequest['ticket']>) => listGateTickets({ ticket, action: 'in', gate: 'match' }, deps());
  const addList = (key: string, codes: readonly string[]) => {
    const settings = { events: ['match'], takesPlaces: false };
    office.execute({ ...fakeList(key), action: { kind: 'create', ...settings } });
    office.execute({ ...fakeList(key), action: { kind: 'stage', draft: 'one', isFirst: true, digests: codes.map(digest).join('') } });
    office.execute({ ...fakeList(key), action: { kind: 'change', ...settings, draft: { id: 'one', count: codes.length } } });
  };
  return { office, enter, list, addList, base, deps, submit };
}

describe.each(['online', 'offline'] as const)('an %s gate, given the code of a list', (mode) => {
  it.each([
    ['KA50001', '#KA50001', undefined],
    ['#KA50001', 'KA50001', undefined],
    ['KA50001', ']C0#KA50001', undefined],
    ['04A2B3C4', '#04a2b3c4', undefined],
    ['KA50001', 'ka50001', true],
    ['ka50001', '#Ka50001', true],
    ['#KA50001', 'ka50001', true],
    ['Ka50001', 'Ka50001', true],
  ] as const)('takes %s and %s (typed: %s) for one guest', async (listed, code, manual) => {
    const { enter, addList, deps } = openGate(mode);
    addList('a', [listed]);
    expect(await handleVerify({ op: 'verify', code, manual, gate: 'match' }, deps())).toMatchObject({ ok: true });
    for (const action of ['in', 'undo', 'in', 'out', 'in'] as const)
      expect(await enter(undefined, { code, manual, action })).toMatchObject({ ok: true, action, number: 1 });
    expect(await enter(undefined, { code: listed })).toMatchObject({ reason: 'already_used' });
  });

  it('keeps the case of a scan', async () => {
    const { enter, addList } = openGate(mode);
    addList('a', ['KA50001']);
    expect(await enter(undefined, { code: 'ka50001' })).toMatchObject({ said: { code: 'code_not_listed' } });
  });

  it('never uses up the code of another guest, also when a request is repeated', async () => {
    const { enter, addList, base, deps, submit } = openGate(mode);
    addList('a', ['#KA50001']);
    addList('b', ['ka50001', 'KA50001']);
    const [request, first] = [{ op: 'admit', code: 'Ka50001', manual: true, gate: 'match' } as const, base()];
    const command = await buildAdmit(request, first, deps());
    expect('ok' in command || submit(command)).toMatchObject({ ok: true, number: 3 });
    expect(await buildAdmit(request, first, deps())).toEqual(command);
    expect(await enter(undefined, request)).toMatchObject({ reason: 'already_used' });
    for (const code of ['ka50001', '#KA50001']) expect(await enter(undefined, { code, manual: true })).toMatchObject({ ok: true });
  });
});

describe.each(['online', 'offline'] as const)('an %s gate, given the numbers of a ticket', (mode) => {
  it('admits once, asks for the ID, and records that it was manual', async () => {
    const { office, enter } = openGate(mode);
    expect(formatResponse(await enter({ number: 12 }), VENUE_SETTINGS)).toMatch(
      /^let in \(manual\), Child: check ID: ticket 12 for match, sale 4-1/,
    );
    expect(await enter({ sale: '4.1', number: 12 })).toMatchObject({
      reason: 'already_used',
      message: expect.stringContaining('(manual)'),
    });
    for (const report of office.ledger.listReportableCommands(9)) expect(office.execute(report)).toMatchObject({ ok: true, manual: true });
    expect(office.admit('4.1', 12)).toMatchObject({ reason: 'already_used', first: { manual: true } });
    office.admit('4.1', 11);
    expect(office.shop.sale('4.1')!.items.map(({ manual }) => manual)).toEqual([undefined, [12]]);
  });

  it('records an exit without an entry, undoes, and admits again after an exit', async () => {
    const { enter } = openGate(mode);
    const results = [];
    for (const action of ['out', 'in', 'undo', 'in', 'out', 'in'] as const) results.push((await enter({ number: 11 }, { action })).ok);
    expect(results).toEqual(Array(6).fill(true));
  });

  it('refuses what it would refuse with the code', async () => {
    const { office, enter } = openGate(mode);
    office.execute({ op: 'event', action: { kind: 'create', event: event('gala', 5) } });
    expect(await enter({ sale: '4.1', number: 11 }, { gate: 'gala' })).toMatchObject({ reason: 'wrong_event' });
    office.execute({ op: 'void', sale: '4.1', tickets: [{ event: 'match', number: 11 }] });
    expect(await enter({ number: 11 })).toMatchObject({ reason: 'already_void' });
    office.execute({ op: 'event', action: { kind: 'cancel', event: 'match' } });
    expect(await enter({ number: 12 })).toMatchObject({ reason: 'cancelled' });
  });

  it('takes a replaced ticket for the lost original, unless the paper is said to be the replacement', async () => {
    const { office, enter, list } = openGate(mode);
    office.execute({ op: 'replace', sale: '4.1', tickets: [{ event: 'match', number: 11 }], seed: '0'.repeat(32) });
    expect(await list({ number: 11 })).toMatchObject([
      { replacement: 0, refusal: 'replaced' },
      { replacement: 1, refusal: null },
    ]);
    expect(await enter({ number: 11 })).toMatchObject({ reason: 'replaced' });
    expect(await enter({ number: 11, replacement: 1 })).toMatchObject({ ok: true });
  });

  it.each([
    ['an unsold number', { number: 13 }],
    ['a number that is not of that sale', { sale: '4.1', number: 13 }],
    ['an unreported sale of a reserve, which only a signature can prove', { sale: '3.1001', event: 'match', number: 1 }],
    ['a sale beyond its log', { sale: '900.1', event: 'match', number: 50 }],
  ])('refuses %s', async (_, ticket) => {
    expect(await openGate(mode).enter(ticket)).toMatchObject({ ok: false, said: { code: 'number_unknown' } });
  });

  it('does not guess between the tickets of a sale, or between a refunded ticket and the next one with its number', async () => {
    const { office, enter, list } = openGate(mode);
    expect(await enter({ sale: '4.1' }, { action: 'out' })).toMatchObject({
      message: expect.stringContaining('--sale 4-1 --ticket match/12 (Child)'),
    });
    office.execute({ op: 'void', sale: '4.1', tickets: [{ event: 'match', number: 11 }] });
    office.execute({ ...buy('again', '1 match'), secret: 8 });
    expect(await enter({ number: 11 })).toMatchObject({ said: { code: 'number_ambiguous' } });
    expect(await list({ number: 11 })).toEqual([
      { sale: '7.1', event: 'match', number: 11, category: 'Adult', refusal: null },
      { sale: '4.1', event: 'match', number: 11, category: 'Adult', refusal: 'already_void' },
    ]);
    expect(await enter({ sale: '7.1' })).toMatchObject({ ok: true, number: 11 });
  });
});

it('admits a ticket that the gate itself has sold offline, and reports the sale and the manual admission', async () => {
  const { office, enter, list } = openGate('offline');
  const { sale } = office.sellOffline('offline', '1 match/child');
  expect(await enter({ number: 1 })).toMatchObject({ ok: true, sale, check: 'Child', manual: true });
  expect(await list({ sale })).toMatchObject([{ refusal: 'already_used' }]);
  office.settle();
  expect(office.execute(office.ledger.listReportableCommands(1)[0]!)).toMatchObject({ ok: true, manual: true });
});

it('wants either a code or the numbers, and does not let the flag replace the secret', () => {
  for (const fields of [{}, { code: 'QK3', ticket: { number: 1 } }, { ticket: { event: 'match' } }])
    expect(requestSchema.safeParse({ op: 'admit', ...fields }).success).toBe(false);
  const command = { op: 'admit', action: 'in', sale: '4.1', event: 'match', number: 11, gate: 'match', manual: true };
  expect(openGate('online').office.execute(command)).toMatchObject({ reason: 'bad_code' });
});

it('does not admit a guest again after the list has changed its spelling', async () => {
  const { enter, addList } = openGate('online');
  addList('a', ['KA50001', 'KA50002']);
  expect(await enter(undefined, { code: 'KA50001' })).toMatchObject({ ok: true });
  addList('a', ['#KA50001', '#KA50002']);
  expect(await enter(undefined, { code: 'KA50001' })).toMatchObject({ ok: false });
  expect(await enter(undefined, { code: 'KA50002' })).toMatchObject({ ok: true, number: 4 });
});
