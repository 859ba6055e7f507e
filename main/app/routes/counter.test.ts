/** What a clerk can do at the counter, through the real routes, session, requests and outbox. The log answers at once. */

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Request } from '../../../shared/api/requests';
import type { Response } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import type { Permission } from '../../../shared/constants';
import { tempPath } from '../../../shared/testing/folder';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { fakeLookUps } from '../../core/engine/testing/lookUps';
import { applyOne, bootstrapSite, event, PIN } from '../../core/tickets/fixtures';
import { Actions } from '../../service/outbox/actions';
import { CardSales } from '../../service/outbox/cardSales';
import { Outbox } from '../../service/outbox/outbox';
import { Questions } from '../../service/outbox/questions';
import type { HandlerDeps } from '../../service/requests/handler';
import { Requests } from '../../service/requests/requests';
import { Reprinter } from '../../service/requests/sales/reprint';
import { Submitter } from '../../service/requests/submitter';
import { createSession } from '../../service/signIn/testing/session';
import { createService } from '../kiosk/service';
import type { RouteDeps } from './deps';
import { createRouter } from './router';
import { createRunningRoutes } from './routes';

const STAFF: Readonly<Record<string, Permission[]>> = { mia: ['clerks'], ann: ['sell', 'reprint', 'void'], bob: ['sell'], sam: ['admit'] };
/** The first sale of each test. */
const SALE = '7.1';

/** A kiosk at which Ann is signed in, with an open shift. */
async function createCounter() {
  const shop = bootstrapSite(event('match', 9));
  for (const [target, permissions] of Object.entries(STAFF))
    applyOne(shop, { op: 'clerk', action: { kind: 'add', target, name: target, permissions, pin: PIN } });
  applyOne(shop, { op: 'shift', action: { kind: 'open', float: 0 } });

  const log = () => {};
  const findSale = (id: string) => shop.sale(id);
  const engine = {
    shop,
    findSale,
    siteTime: 0,
    problem: null,
    ticketSecret: () => null,
    ...fakeLookUps(shop),
    ledger: { unreportedSales: () => [] },
  };
  const request = vi.fn(async (command: Command) => ({ kind: 'applied', own: true, result: applyOne(shop, command as never) }));
  const driver = { request, saveCommitIndex: async () => true };
  const openDrawer = vi.fn();
  const [feed, window] = [
    { scheduleUrgentUpdate() {}, subscribe() {} },
    { openDrawer, async print() {} },
  ];
  const shutDrawerSales = new Set<string>();
  const parts = { self: { id: 1 }, engine, driver, feed, window, shutDrawerSales, log } as unknown as HandlerDeps;
  const questions = new Questions(tempPath('questions.json'));
  const outbox = new Outbox({ file: tempPath('actions.json'), notes: questions, resume: () => expect.unreachable(), log });
  // This waits for the last write, which must not outlast the test's folder.
  onTestFinished(() => outbox.forgetDurably([]));
  const cards = new CardSales(outbox, questions, {
    findSale,
    getFormat: () => VENUE_SETTINGS,
    getSignIn: () => session.signInCount,
    getLog: () => shop,
    buildBaseFields: () => expect.unreachable(),
  });
  const actions = new Actions(outbox, cards);
  const session = createSession(shop, {
    pins: { check: async () => ({ isRight: true, waitMs: 0 }) },
    findPendingCommand: (id) => requests.findPendingCommand(id),
  });
  const reprinter = new Reprinter(parts);
  const deps = { ...parts, submitter: new Submitter(parts), outbox, cards, reprinter };
  const requests: Requests = new Requests(deps, session);
  const service = createService(requests, actions, deps);
  const kiosk = { service, session, shutDrawerSales, actions, cards };
  const routes = createRunningRoutes({ kiosk, queue: { add: () => [] }, openDrawer, log } as unknown as RouteDeps);
  const call = createRouter(routes, () => session.view(), log);

  let requestCount = 0;
  /** The first request has the id `w1`. */
  const execute = async (fields: object): Promise<Response> => {
    requestCount += 1;
    return routes.execute.handle({ id: `w${requestCount}`, ...fields } as never);
  };
  const sell = (payment: object) => execute({ op: 'buy', items: [{ n: 1 }], payment });
  const signIn = (clerk: string) => session.signIn(clerk, '4711');
  await signIn('ann');
  return { shop, session, service, cards, request, openDrawer, call, execute, sell, signIn };
}

describe('an unpaid card sale', () => {
  const TICKETS = [{ event: 'match', number: 1 }];
  const CARD_UNPAID = { ok: false, said: { code: 'card_unpaid' } };

  it.each([{ op: 'replace' }, { op: 'reprint' }, { op: 'print', tickets: TICKETS }, { op: 'print', tickets: [], receipt: true }] as const)(
    'gives out nothing for %j until it is approved',
    async (fields) => {
      const { call, sell, service } = await createCounter();
      // Only the print queue may claim a print. The check is the same for everybody.
      const ask = () => service.handle({ ...fields, sale: SALE } as Request, { kind: 'operator' });
      await sell({ kind: 'card' });
      expect(await ask()).toMatchObject(CARD_UNPAID);
      await call('acknowledge', 'w1');
      expect(await ask()).toMatchObject({ ok: true });
    },
  );

  it.each([false, true])('is not queued for printing until it is approved (the receipt: %s)', async (receipt) => {
    const { call, sell } = await createCounter();
    const print = () => call('print', { sale: SALE, receipt, printer: null, paper: 'roll80' });
    await sell({ kind: 'card' });
    expect(await print()).toMatchObject({ ok: false, error: { code: 'card_unpaid' } });
    await call('acknowledge', 'w1');
    expect(await print()).toMatchObject({ ok: true });
  });

  it('can be refunded, and holds up no other sale', async () => {
    const { execute, sell } = await createCounter();
    await sell({ kind: 'card' });
    await sell({ kind: 'cash' });
    expect(await execute({ op: 'replace', sale: '8.1' })).toMatchObject({ ok: true });
    expect(await execute({ op: 'void', sale: SALE })).toMatchObject({ ok: true });
  });

  it.each([
    ['Approved', null, { status: 'live', payment: { kind: 'card' } }],
    ['Cash instead', { op: 'payment', sale: SALE, payment: { kind: 'cash' } }, { status: 'live', payment: { kind: 'cash' } }],
    ['Cancel the sale', { op: 'cancel', target: 'w1' }, { status: 'cancelled' }],
  ])('takes the answer "%s" from the next seller, but not from a clerk who may only admit', async (_, request, answered) => {
    const { shop, cards, call, execute, sell, signIn } = await createCounter();
    await sell({ kind: 'card' });
    const sale = shop.sale(SALE)!;
    const answerAs = async (clerk: string) => {
      await signIn(clerk);
      if (request !== null) await execute(request);
      await call('acknowledge', { id: 'w1', taken: request === null ? { cash: 0, card: 1_200 } : { cash: 1_200, card: 0 } });
    };
    await answerAs('sam');
    expect([shop.sale(SALE), cards.isUnpaid(sale)]).toEqual([sale, true]);
    await answerAs('bob');
    expect([shop.sale(SALE), cards.isUnpaid(sale)]).toMatchObject([answered, false]);
  });

  it('takes no answer from a seller once it is approved', async () => {
    const { call, execute, sell, signIn } = await createCounter();
    await signIn('bob');
    await sell({ kind: 'card' });
    await call('acknowledge', 'w1');
    expect(await execute({ op: 'cancel', target: 'w1' })).toMatchObject({ reason: 'not_allowed' });
    expect(await execute({ op: 'payment', sale: SALE, payment: { kind: 'cash' } })).toMatchObject({ needs: 'void' });
  });
});

describe('the cash drawer', () => {
  /** Makes a cash sale during which the screen locks, and unlocks it. */
  async function sellWhileLocked() {
    const counter = await createCounter();
    const { request, session, sell, signIn } = counter;
    const answer = request.getMockImplementation()!;
    request.mockImplementationOnce((command) => answer(command).finally(() => session.lock()));
    await sell({ kind: 'cash' });
    await signIn('ann');
    return counter;
  }

  it('opens once for a cash sale, and neither for its repeat nor on request', async () => {
    const { openDrawer, call, execute, sell } = await createCounter();
    await sell({ kind: 'cash' });
    await execute({ op: 'buy', items: [{ n: 1 }], payment: { kind: 'cash' }, id: 'w1' });
    await call('openDrawerForSale', SALE);
    expect(openDrawer).toHaveBeenCalledTimes(1);
  });

  it('stays shut at a locked screen, and *Open drawer* then opens it once', async () => {
    const { openDrawer, call } = await sellWhileLocked();
    expect(openDrawer).not.toHaveBeenCalled();
    expect(await call('sale', SALE)).toMatchObject({ value: { isDrawerDue: true } });
    for (const _ of [1, 2]) await call('openDrawerForSale', SALE);
    expect(openDrawer).toHaveBeenCalledTimes(1);
    expect(await call('sale', SALE)).not.toHaveProperty('value.isDrawerDue');
  });

  it('does not open for a sale that has been refunded meanwhile', async () => {
    const { shop, openDrawer, call } = await sellWhileLocked();
    applyOne(shop, { op: 'void', sale: SALE, kiosk: 2 });
    await call('openDrawerForSale', SALE);
    expect(openDrawer).not.toHaveBeenCalled();
  });

  it.each([
    [{ kind: 'card' }, 0],
    [{ kind: 'split', cash: 200 }, 1],
  ])('opens for a payment of %j only when it is approved, and only for cash', async (payment, count) => {
    const { openDrawer, call, sell } = await createCounter();
    await sell(payment);
    expect(openDrawer).not.toHaveBeenCalled();
    for (const _ of [1, 2]) await call('acknowledge', 'w1');
    expect(openDrawer).toHaveBeenCalledTimes(count);
  });
});
