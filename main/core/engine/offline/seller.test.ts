import { describe, expect, it } from 'vitest';
import { RESERVE_ID } from '../../tickets/testing/office';
import { BEGUN_RECORD, buyCommand, command, EscrowRig } from '../testing/rig';

describe('an offline kiosk', () => {
  it('sells a request once, and withdraws it from the log', () => {
    const rig = new EscrowRig();
    for (const id of ['a', 'a', 'b']) rig.sell(id);
    expect(rig.results).toMatchObject([1, 1, 2].map((number) => ({ items: [{ tickets: [number] }] })));
    expect(rig.inputs).toEqual(['a', 'b'].map((requestId) => ({ type: 'withdraw', requestId })));
  });

  it('closes its reserve at a fence, so that it sells nothing even if the fence is lost', () => {
    const rig = new EscrowRig();
    rig.fences.isFenced = true;
    rig.wait(500);
    rig.fences.isFenced = false;
    rig.sell('a');
    expect(rig.records).toEqual([{ t: 'closed', reserve: RESERVE_ID }]);
  });

  it.each<[string, (rig: EscrowRig) => unknown]>([
    ['it is fenced', ({ guard }) => Object.assign(guard, { maySellOffline: false })],
    ['it is stolen', ({ office }) => office.steal()],
    ['it was removed', (rig) => rig.removeFromMembers()],
    ['its reserve is written off', ({ office }) => office.writeOff(5)],
    ['it has closed its reserve', ({ escrow }) => escrow.ledger.add({ t: 'closed', reserve: RESERVE_ID })],
    ['its ledger has ended', ({ escrow }) => escrow.ledger.add({ t: 'ended' })],
    ['an election has just begun', ({ replica }) => Object.assign(replica, { isElecting: true })],
    ['it reaches a leader again', (rig) => rig.connect()],
  ])('sells nothing from its reserve if %s', (_, arrange) => {
    const rig = new EscrowRig();
    arrange(rig);
    rig.sell('a');
    expect(rig.records).toEqual([]);
    expect(rig.escrow.offlineHandler.isSellingOffline).toBe(false);
  });

  it.each<[string, (rig: EscrowRig) => unknown]>([
    ['is being cancelled', ({ requests }) => requests.restore(command('x', { op: 'cancel', target: 'a' }))],
    ['the log has cancelled', (rig) => rig.apply(command('x', { op: 'cancel', target: 'a' }))],
    ['its client has given up', (rig) => rig.step({ type: 'withdraw', requestId: 'a' })],
  ])('does not sell a request that %s', (_, arrange) => {
    const rig = new EscrowRig();
    rig.propose(buyCommand('a'));
    arrange(rig);
    rig.wait(500);
    expect(rig.records).toEqual([]);
  });

  it('does not sell a request that an earlier run may have answered', () => {
    const rig = new EscrowRig([BEGUN_RECORD], [buyCommand('a')]);
    rig.sell('a');
    expect(rig.records).toEqual([]);
  });

  it('serves all waiting claims of a sale together, so that none overtakes the report of the first', () => {
    const rig = new EscrowRig();
    rig.connect();
    rig.office.execute({ ...buyCommand('a'), own: true });
    const print = (id: string) => rig.propose(command(id, { op: 'print', sale: '4.1', tickets: [{ event: 'match', number: 11 }] }));
    print('first');
    rig.wait(300);
    rig.replica.canPropose = false;
    print('second');
    rig.wait(500);
    rig.sync();
    expect(rig.results).toMatchObject([{ copies: [0] }, { copies: [1] }]);
  });

  it('records whether the request was already in flight', () => {
    const rig = new EscrowRig();
    rig.propose(buyCommand('a'));
    rig.requests.onInFlight('a');
    rig.sell('b');
    expect(rig.escrow.ledger.unreportedSales().map(({ gaveUp }) => gaveUp)).toEqual([true, undefined]);
  });
});

describe('an unreported sale', () => {
  it('is printed from the ledger until the log has its claims', () => {
    const print = (id: string) => command(id, { op: 'print', sale: '3.1001', tickets: [{ event: 'match', number: 1 }] });
    const rig = new EscrowRig();
    rig.sell('a');
    rig.propose(print('first'));
    rig.sync();
    rig.connect();
    rig.apply();
    rig.sync();
    rig.apply();
    rig.propose(print('second'));
    rig.sync();
    expect(rig.results.slice(1)).toMatchObject([{ copies: [0] }, { copies: [1] }]);
    for (const offline of ['first', 'second'])
      rig.apply(rig.proposed.find((candidate) => 'offline' in candidate && candidate.offline === offline)!);
    expect(rig.office.shop.sale('3.1001')!.items[0]!.printed).toEqual([2]);
    expect(rig.propose(print('third'))).toBe(false);
  });

  it('is not cancelled offline', () => {
    const rig = new EscrowRig();
    rig.sell('a');
    expect(rig.propose(command('x', { op: 'cancel', target: 'a' }))).toBe(true);
    expect(rig.results[1]).toMatchObject({ said: { code: 'sold_alone' } });
  });

  it.each([
    { op: 'cancel', target: 'a' },
    { op: 'void', sale: '3.1001' },
    { op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } },
  ])('is reported before a $op goes to the log', (contents) => {
    const rig = new EscrowRig();
    rig.sell('a');
    rig.connect();
    expect(rig.propose(command('x', contents))).toBe(true);
    rig.apply();
    rig.sync();
    rig.apply();
    expect(rig.proposed.map(({ op }) => op)).toEqual(['lend', 'settle', contents.op]);
  });
});

it("a cancel of an offline sale does not hit another kiosk's sale with the same request id", () => {
  const rig = new EscrowRig();
  rig.sell('a');
  rig.office.execute({ ...buyCommand('a'), kiosk: 2 });
  rig.connect();
  rig.apply();
  rig.sync();
  rig.apply();
  expect(rig.propose(command('x', { op: 'cancel', target: 'a' }))).toBe(true);
  expect(rig.results[1]).toMatchObject({ said: { code: 'sold_alone' } });
});
