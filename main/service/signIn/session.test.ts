import { describe, expect, it, vi } from 'vitest';
import { hasAccess, MANAGER_PERMISSIONS } from '../../../shared/api/access';
import type { Request } from '../../../shared/api/requests';
import { type Response, refusalFactory } from '../../../shared/api/responses';
import type { Actor } from '../../../shared/api/service';
import type { Approval } from '../../../shared/api/session';
import type { Command } from '../../../shared/commands';
import { DEMO_CLERK, PERMISSIONS, type Permission } from '../../../shared/constants';
import { type AppError, messageFields } from '../../../shared/i18n/messages';
import { type DemoDeps, openDemo, seedDemo } from '../../app/kiosk/demo';
import type { RouteDeps } from '../../app/routes/deps';
import { createRouter } from '../../app/routes/router';
import { createRunningRoutes } from '../../app/routes/routes';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrap, event } from '../../core/tickets/fixtures';
import { resultToResponse } from '../requests/submitter';
import { hashPin, verifyPin } from './pins';
import type { ClerkSession } from './session';
import { createPinGuard, createSession, hashTestPin } from './testing/session';

/** The requests whose outcome is unknown, by id. */
const OPEN_COMMANDS: Readonly<Record<string, object>> = { own: { op: 'buy', clerk: 'ann' } };

/** A kiosk that carries out every permitted request at once. */
function createKiosk({ demo = false, hasLog = true } = {}) {
  const shop = new ShopState();
  const freeEvent = { ...event('gift', 100), categories: [{ id: 'adult', name: 'Adult', price: 0 }] };
  if (hasLog) shop.apply(1, bootstrap(event('match', 100), freeEvent));
  const fake = {
    now: 0,
    offline: false,
    wrongPins: [] as string[],
    /** Runs during a confirmed read, to simulate catching up with the other kiosks. */
    catchUp: null as null | (() => void),
    executed: [] as { request: Request; approver?: string }[],
  };
  let requestCount = 0;
  const execute = async (authorization: { request: Request; approver?: string }): Promise<Response> => {
    const { request } = authorization;
    fake.executed.push(authorization);
    const requestId = 'id' in request && request.id !== undefined ? request.id : `x${requestCount}`;
    requestCount += 1;
    if (fake.offline) return refusalFactory(request.op, requestId)('no_majority', messageFields('stopped'));
    const command = toCommand(request, requestId, shop);
    if (command === null) return { ok: true, op: 'help', text: '' };
    return resultToResponse(command.op, requestId, applyOne(shop, command));
  };
  const driver = {
    confirm: async () => {
      fake.catchUp?.();
      return !fake.offline;
    },
  };
  const session = createSession(shop, {
    isDemo: demo,
    findPendingCommand: (id) => (OPEN_COMMANDS[id] as Command | undefined) ?? null,
    driver,
    pins: createPinGuard(
      () => fake.now,
      async (clerk) => void fake.wrongPins.push(clerk),
    ),
  });
  const engine = { shop, findOpenShift: () => shop.shifts.findOpen(1) };
  const demoDeps: DemoDeps = { self: { id: 1 }, engine, driver, session, requests: { handle: (request) => execute({ request }) } };
  const run = async (request: Request, approval: Approval | null = null) => {
    const authorization = await session.authorize(request, approval);
    if ('ok' in authorization) return authorization;
    const response = await execute(authorization);
    session.onResponse(response);
    return response;
  };
  /** Applies a command that was made elsewhere, and so does not pass this session. */
  const apply = (fields: object) =>
    applyOne(shop, { requestId: `r${shop.applied}`, kiosk: 1, clerk: 'mia', issued: shop.applied, at: 0, ...fields } as Command);
  /** Runs a buy, and returns the id of its sale. */
  const sell = async (request: Request = buyRequest) => {
    const response = await run(request);
    return response.ok && response.op === 'buy' ? response.sale : '';
  };
  return { shop, fake, session, run, apply, sell, demoDeps };
}

type LoggedCommand = Exclude<Command, { op: 'change' }>;

function toCommand(request: Request, requestId: string, shop: ShopState): LoggedCommand | null {
  const clerk = ('clerk' in request ? request.clerk : undefined) ?? 'operator';
  const base = { requestId, kiosk: 1, clerk, issued: shop.applied, at: 0 };
  switch (request.op) {
    case 'buy':
      return {
        op: 'buy',
        ...base,
        items: [{ event: request.items[0]?.event ?? 'match', category: 'adult', n: 1 }],
        ...(request.payment === undefined ? {} : { payment: request.payment }),
      };
    case 'void':
      return { op: 'void', ...base, sale: request.sale };
    case 'shift':
      return request.action.kind === 'open' ? { op: 'shift', ...base, action: request.action } : null;
    case 'clerk': {
      const { action } = request;
      if (action.kind === 'add') return { op: 'clerk', ...base, action: { ...action, pin: hashTestPin(action.pin) } };
      const { pin, ...rest } = action;
      return { op: 'clerk', ...base, action: { ...rest, ...(pin === undefined ? {} : { pin: hashTestPin(pin) }) } };
    }
    default:
      return null;
  }
}

const addClerk = (target: string, pin: string, permissions: readonly Permission[] = ['sell']): Request => ({
  op: 'clerk',
  action: { kind: 'add', target, name: target, permissions: [...permissions], pin },
});
const buyRequest = { op: 'buy', items: [{ n: 1 }] } satisfies Request;
const openShift: Request = { op: 'shift', action: { kind: 'open', float: 0 } };

const MIA: Approval = { clerk: 'mia', pin: '7294' };
const ANN: Approval = { clerk: 'ann', pin: '2222' };

/** A site with a manager (Mia) and a seller (Ann). `signedIn` is the one who is signed in, if any. */
async function createStaffedKiosk(signedIn?: Approval) {
  const kiosk = createKiosk();
  await kiosk.run(addClerk('mia', '7294', PERMISSIONS));
  await kiosk.run(addClerk('ann', '2222'));
  kiosk.session.signOut();
  if (signedIn !== undefined) await kiosk.session.signIn(signedIn.clerk, signedIn.pin);
  kiosk.fake.executed.length = 0;
  return kiosk;
}

it('asks a seller for a PIN to pay out, and for a manager’s once two approved tries have asked for too much', async () => {
  const { session, run } = await createStaffedKiosk(ANN);
  await run(openShift);
  const payOut = (approval: Approval | null) =>
    session.authorize({ op: 'shift', action: { kind: 'out', cents: 1, reason: 'Ice' } }, approval);
  for (const approval of [null, ANN, null, MIA]) await payOut(approval);
  expect(await payOut(null)).toMatchObject({ needs: 'void' });
  expect(await payOut(MIA)).toMatchObject({ approver: 'mia' });
  expect(await payOut(null)).toMatchObject({ needs: 'clerks' });
});

it('needs no open shift for a cash sale whose payment failed', async () => {
  const { session, apply, shop } = await createStaffedKiosk(MIA);
  apply({ op: 'buy', items: [{ event: 'match', category: 'adult', n: 1 }] });
  const refund = { op: 'void', sale: `${shop.applied}.1` } as const;
  expect(await session.authorize(refund, null)).toMatchObject({ reason: 'no_shift' });
  expect(await session.authorize({ ...refund, unpaid: true }, null)).toHaveProperty('request');
  expect(await session.authorize({ ...refund, unpaid: true, cashTaken: true }, null)).toMatchObject({ reason: 'no_shift' });
});

describe('a site without clerks', () => {
  it('shows an open shift', async () => {
    const { session, run } = createKiosk();
    await run(openShift);
    expect(session.view()).toMatchObject({ state: 'set_up', shift: { shift: 1, clerk: 'operator' } });
  });

  it('can be set up by anybody, and signs in the first manager', async () => {
    const { session, run } = createKiosk();
    expect(session.view()).toMatchObject({ state: 'set_up', clerk: { id: 'operator' } });
    expect(await run(buyRequest)).toMatchObject({ ok: true });
    expect(await run(addClerk('mia', '7294', PERMISSIONS))).toMatchObject({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'mia' }, shift: null, clerks: [{ id: 'mia' }] });
    expect(JSON.stringify(session.view())).not.toContain('salt');
  });
});

describe('a kiosk that knows no clerks', () => {
  it('allows only looking, cancelling and closing until a majority confirms that there are none', async () => {
    const { fake, run } = createKiosk();
    fake.offline = true;
    for (const request of [openShift, addClerk('eve', '7294', PERMISSIONS)])
      expect(await run(request)).toMatchObject({ ok: false, reason: 'signed_out', message: expect.stringMatching(/does not know yet/) });
    expect(fake.executed).toEqual([]);
    for (const op of ['status', 'show', 'stop', 'exit'] as const) await run({ op });
    for (const target of ['own', 'completed']) await run({ op: 'cancel', target });
    // Its log has no clerks, so it may still sell.
    expect(await run(buyRequest)).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(fake.executed.map(({ request }) => request.op)).toEqual(['status', 'show', 'stop', 'exit', 'cancel', 'buy']);
    fake.offline = false;
    expect(await run(buyRequest)).toMatchObject({ ok: true });
    // After one confirmed read no other is needed, because new clerks would arrive through the log.
    fake.offline = true;
    expect(await run(buyRequest)).toMatchObject({ ok: false, reason: 'no_majority' });
  });

  it('can sell without a majority, and do what is needed to get one back, but only if it has a log', async () => {
    const repairs: readonly Request[] = [
      { op: 'recover', site: 'test' },
      { op: 'change', change: 'address', kiosk: 2, host: '10.0.0.2', port: 7401 },
    ];
    for (const hasLog of [true, false]) {
      const { fake, run } = createKiosk({ hasLog });
      fake.offline = true;
      for (const request of [
        buyRequest,
        { op: 'cancel', target: 'completed' },
        ...repairs,
        { op: 'stolen', kiosks: [2] },
      ] satisfies Request[])
        await run(request);
      expect(fake.executed.map(({ request }) => request.op)).toEqual(hasLog ? ['buy', 'recover', 'change'] : []);
    }
  });

  it('asks the majority as soon as it reaches a leader, before the first sale', async () => {
    const { fake, session, run } = createKiosk();
    expect(session.areClerksUnknown).toBe(true);
    session.checkForClerks();
    await expect.poll(() => session.areClerksUnknown).toBe(false);
    fake.offline = true;
    expect(await run(buyRequest)).toMatchObject({ ok: false, reason: 'no_majority' });
  });

  it('cannot be used to get round the clerks that the other kiosks know', async () => {
    const { fake, session, run, apply } = createKiosk();
    const action = { kind: 'add', target: 'mia', name: 'Mia', permissions: [...PERMISSIONS], pin: hashTestPin(MIA.pin) };
    fake.catchUp = () => apply({ op: 'clerk', kiosk: 2, action });
    expect(await run(buyRequest)).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(fake.executed).toEqual([]);
    expect(session.view().state).toBe('signed_out');
  });
});

describe('signing in', () => {
  it('needs the right PIN, and nothing is allowed before', async () => {
    const { fake, session, run } = await createStaffedKiosk();
    expect(session.view()).toMatchObject({ state: 'signed_out', clerk: null });
    expect(await run(buyRequest)).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(await run({ op: 'show' })).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(await session.signIn('ann', '7294')).toMatchObject({ ok: false, reason: 'wrong_pin' });
    expect(await session.signIn('eve', '7294')).toMatchObject({ ok: false, reason: 'unknown_clerk' });
    expect(await session.signIn('ann', '2222')).toEqual({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'ann' } });
    expect(fake.executed).toEqual([]);
  });

  it('unlocks a locked screen, for the same clerk or another', async () => {
    const { session, run } = await createStaffedKiosk(ANN);
    session.lock();
    expect(session.view()).toMatchObject({ state: 'locked', clerk: { id: 'ann' } });
    expect(await run(openShift)).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(hasAccess(session.view(), ['sell'])).toBe(false);
    expect(await session.signIn('ann', '0000')).toMatchObject({ ok: false });
    expect(session.view().state).toBe('locked');
    expect(await session.signIn('mia', '7294')).toEqual({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'mia' } });
  });

  it('has to wait after some wrong PINs, also if many are tried at once', async () => {
    const { fake, session } = await createStaffedKiosk();
    const results = await Promise.all(Array.from({ length: 8 }, (_, index) => session.signIn('ann', `000${index}`)));
    expect(results.map((result) => (result.ok ? '' : result.reason))).toEqual([...Array(3).fill('wrong_pin'), ...Array(5).fill('wait')]);
    // Even the correct PIN is refused during the backoff.
    expect(await session.signIn('ann', '2222')).toMatchObject({ ok: false, reason: 'wait', waitMs: 5_000 });
    expect(await session.signIn('mia', '7294')).toEqual({ ok: true });
    fake.now = 5_001;
    expect(await session.signIn('ann', '2222')).toEqual({ ok: true });
  });

  it("does not end a clerk's wait by trying another clerk's PIN", async () => {
    const { session } = await createStaffedKiosk();
    for (let guess = 0; guess < 4; guess += 1) await session.signIn('mia', '0000');
    for (const pin of ['0000', ANN.pin]) await session.signIn('ann', pin);
    expect(await session.signIn('mia', MIA.pin)).toMatchObject({ reason: 'wait' });
  });

  it('refuses a PIN that is changed while it is being checked', async () => {
    const { session, apply } = await createStaffedKiosk();
    const result = session.signIn('ann', ANN.pin);
    apply({ op: 'clerk', kiosk: 2, action: { kind: 'change', target: 'ann', pin: hashTestPin('6037') } });
    expect(await result).toMatchObject({ reason: 'wrong_pin' });
    expect(session.view().state).toBe('signed_out');
  });

  it('ends when the clerk is disabled', async () => {
    const { session, run, apply } = await createStaffedKiosk(ANN);
    apply({ op: 'clerk', kiosk: 2, action: { kind: 'change', target: 'ann', active: false } });
    expect(session.view().state).toBe('signed_out');
    expect(await run(openShift)).toMatchObject({ reason: 'signed_out' });
    expect(await session.signIn('ann', '2222')).toMatchObject({ reason: 'unknown_clerk' });
  });
});

describe('a clerk', () => {
  it('sells in their own name, and only with an open shift', async () => {
    const { shop, session, run, sell } = await createStaffedKiosk(ANN);
    expect(await run(buyRequest)).toMatchObject({ ok: false, reason: 'no_shift' });
    expect(await run(openShift)).toMatchObject({ ok: true, shift: 1 });
    expect(session.view().shift).toMatchObject({ shift: 1, clerk: 'ann' });
    expect(shop.sale(await sell({ ...buyRequest, clerk: 'mia' } as Request))).toMatchObject({ clerk: 'ann' });
  });

  it('is refused everything else, unless a manager allows it with a PIN', async () => {
    const { fake, session, run, sell } = await createStaffedKiosk(ANN);
    await run(openShift);
    const voidRequest: Request = { op: 'void', sale: await sell(), reason: 'rain' };
    expect(await run(voidRequest)).toMatchObject({ ok: false, reason: 'not_permitted', needs: 'void' });
    expect(await run(voidRequest, { clerk: 'mia', pin: '2222' })).toMatchObject({ ok: false, reason: 'wrong_pin' });
    expect(await run(voidRequest, ANN)).toMatchObject({ ok: false, reason: 'not_permitted' });
    expect(await run(voidRequest, MIA)).toMatchObject({ ok: true });
    expect(fake.executed.at(-1)).toMatchObject({ request: { op: 'void', clerk: 'ann' }, approver: 'mia' });
    // An undo needs no manager. The session passes it on, and the log checks that it is the clerk's own sale from the last minute.
    expect(await run({ ...voidRequest, undo: true })).toMatchObject({ ok: false, reason: 'already_void' });
    for (const request of [
      { op: 'event', action: { kind: 'close', event: 'match' } },
      { op: 'change', change: 'remove', kiosk: 2 },
      { op: 'recover', site: 'x' },
      { op: 'exit' },
      { op: 'shift', action: { kind: 'close', shift: 7, counted: 0 } },
      addClerk('eve', '3333'),
    ] satisfies Request[])
      expect(await run(request)).toMatchObject({ ok: false, reason: 'not_permitted' });
    expect(hasAccess(session.view(), ['sell'])).toBe(true);
    expect(hasAccess(session.view(), ['reports'])).toBe(false);
  });

  it.each<[Request, string]>([
    [{ op: 'void', sale: '9.1' }, 'not_permitted'],
    [{ ...buyRequest, guest: 'Smith' }, 'comp_needs_manager'],
    [{ op: 'add_kiosk', kiosk: 4 }, 'needs_pin'],
    [{ op: 'cancel', target: 'completed' }, 'not_open'],
    [{ op: 'confirm', sale: '9.1', tickets: [] }, 'operator_only'],
  ])('is told why %j is refused', async (request, code) => {
    const { run } = await createStaffedKiosk(ANN);
    expect(await run(request)).toMatchObject({ said: { code } });
  });

  it('can return cash only from the drawer of an open shift, which is checked before a manager has to come', async () => {
    const { shop, fake, session, run, sell, apply } = await createStaffedKiosk(MIA);
    const sellAndBuildVoid = async (kind: 'cash' | 'card', eventId: string) =>
      ({ op: 'void', sale: await sell({ op: 'buy', items: [{ n: 1, event: eventId }], payment: { kind } }) }) as const;
    await run(openShift);
    const [cash, card, free] = [
      await sellAndBuildVoid('cash', 'match'),
      await sellAndBuildVoid('card', 'match'),
      await sellAndBuildVoid('cash', 'gift'),
    ];
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
    fake.executed.length = 0;
    await session.signIn('ann', '2222');
    const drawerRefusal = { ok: false, op: 'void', reason: 'no_shift', said: { code: 'cash_back_drawer' } };
    expect(await run(cash)).toMatchObject(drawerRefusal);
    expect(await run(cash, MIA)).toMatchObject(drawerRefusal);
    expect(fake.executed).toEqual([]);
    expect(shop.sale(cash.sale)).toMatchObject({ status: 'live' });
    // Card payments and free tickets need no drawer.
    for (const request of [card, free]) expect(await run(request, MIA)).toMatchObject({ ok: true });
    // A void of a sale that this kiosk doesn't know skips the drawer check, and is refused by the log instead.
    expect(await run({ op: 'void', sale: '99.1' }, MIA)).toMatchObject({ ok: false, reason: 'unknown_sale' });
    await run(openShift);
    expect(await run(cash, MIA)).toMatchObject({ ok: true });
  });

  it('cannot return cash from a drawer that was closed while the manager typed the PIN', async () => {
    const { shop, run, apply, sell } = await createStaffedKiosk(ANN);
    await run(openShift);
    const sale = await sell();
    const refund = run({ op: 'void', sale }, MIA);
    apply({ op: 'shift', action: { kind: 'close', shift: 1, counted: 0 } });
    expect(await refund).toMatchObject({ ok: false, reason: 'no_shift' });
    expect(shop.sale(sale)).toMatchObject({ status: 'live' });
  });

  it('can change only their own PIN', async () => {
    const { session, run } = await createStaffedKiosk(ANN);
    const changePin = (target: string): Request => ({ op: 'clerk', action: { kind: 'change', target, pin: '4444' } });
    expect(await run(changePin('mia'))).toMatchObject({ ok: false, reason: 'not_permitted' });
    // A clerk who changes their own PIN may not change any other field in the same request.
    for (const extraFields of [{ permissions: [...PERMISSIONS] }, { name: 'Mia' }, { active: true }]) {
      const request: Request = { op: 'clerk', action: { kind: 'change', target: 'ann', pin: '4444', ...extraFields } };
      for (const approval of [null, ANN, MIA]) expect(await run(request, approval)).toMatchObject({ ok: false, reason: 'not_permitted' });
    }
    for (const approval of [null, MIA]) expect(await run(changePin('ann'), approval)).toMatchObject({ ok: false, needs: 'own_pin' });
    expect(await run(changePin('ann'), ANN)).toMatchObject({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_out', endedByNewPin: 'ann' });
    expect(await session.signIn('ann', '2222')).toMatchObject({ ok: false });
    expect(await session.signIn('ann', '4444')).toEqual({ ok: true });
    session.signOut();
    expect(session.view().endedByNewPin).toBeUndefined();
  });

  it('has no more guesses at the old PIN than at signing in', async () => {
    const { fake, session, run } = await createStaffedKiosk(ANN);
    const request: Request = { op: 'clerk', action: { kind: 'change', target: 'ann', pin: '4444' } };
    for (const pin of ['', '4444', MIA.pin, '22222', ANN.pin])
      expect(await run(request, { ...ANN, pin })).toMatchObject({ reason: 'wrong_pin' });
    expect(fake.wrongPins).toEqual(['ann', 'ann', 'ann', 'ann']);
    expect(await session.signIn('ann', ANN.pin)).toMatchObject({ reason: 'wait' });
  });
});

it('remembers who has last signed in here, across a restart', async () => {
  const { shop } = await createStaffedKiosk();
  const save = vi.fn(async () => {});
  const session = createSession(shop, { recentClerksFile: { saved: [...'abcdefg', 'mia'], save } });
  for (const { clerk, pin } of [MIA, ANN, ANN, { ...MIA, pin: '0000' }]) await session.signIn(clerk, pin);
  expect(session.view().recentClerks).toEqual(['ann', 'mia', ...'abcdef']);
  expect(save.mock.calls).toEqual([[['mia', ...'abcdefg']], [session.view().recentClerks]]);
});

describe('leaving kiosk mode', () => {
  const stopRequest: Request = { op: 'stop' };

  it("needs a manager's PIN, whether nobody or a clerk is signed in or the screen is locked", async () => {
    const { fake, session, run } = await createStaffedKiosk();
    for (const sessionState of ['nobody', 'ann', 'locked'] as const) {
      if (sessionState === 'ann') await session.signIn('ann', '2222');
      if (sessionState === 'locked') session.lock();
      expect(await run(stopRequest), sessionState).toMatchObject({ ok: false });
      expect(await run(stopRequest, { clerk: 'mia', pin: '9999' }), sessionState).toMatchObject({ ok: false, reason: 'wrong_pin' });
      expect(await run(stopRequest, ANN), sessionState).toMatchObject({ ok: false, reason: 'not_permitted' });
      expect(fake.executed, sessionState).toEqual([]);
      expect(await run(stopRequest, MIA), sessionState).toMatchObject({ ok: true });
      expect(fake.executed.splice(0), sessionState).toEqual([{ request: stopRequest, approver: 'mia' }]);
    }
    expect(session.view().state).toBe('locked');
  });

  it('is refused to a signed-in manager who types a wrong PIN', async () => {
    const { fake, run } = await createStaffedKiosk(MIA);
    expect(await run(stopRequest, { clerk: 'mia', pin: '9999' })).toMatchObject({ ok: false, reason: 'wrong_pin' });
    expect(fake.executed).toEqual([]);
  });
});

describe('the guided flows', () => {
  const calls: readonly (readonly [route: string, argument: object])[] = [
    ...(
      [
        { op: 'invite' },
        { op: 'invite', action: 'accept' },
        { op: 'add_kiosk', kiosk: 4, id: 'a1' },
        { op: 'change', change: 'add', kiosk: 4, id: 'a2' },
        { op: 'retire', kiosk: 2, id: 'a3' },
        { op: 'import', file: '/media/stick/ledger.db', id: 'a4' },
        { op: 'change', change: 'remove', kiosk: 2, id: 'r1' },
        { op: 'change', change: 'address', kiosk: 2, host: '10.0.0.2', port: 7401, id: 'r2' },
        { op: 'stolen', kiosks: [2], id: 'r3' },
        { op: 'write-off', reserve: '3.1', soldUpTo: [], id: 'r4' },
        { op: 'recover', site: 'x', nothingSince: true },
        { op: 'backups', target: '/media/stick' },
        { op: 'reset-code', code: '7QK2M-0DX9T-ZB41H-RW6NE', id: 'r5' },
      ] satisfies Request[]
    ).map((request) => ['approve', { request }] as const),
    ['startOver', { language: 'en' }],
    ['chooseBackupTarget', { target: '/media/stick' }],
    ['emergencySheet', {}],
    ['printEmergencySheet', { resetCode: null }],
  ];

  /** Calls the real route of each flow, and returns how many of them have taken effect. */
  async function countEffects({ session }: { session: ClerkSession }, approval: Approval | null): Promise<number> {
    let count = 0;
    const takeEffect = async () => void count++;
    const handle = async (request: Request, actor: Actor) => {
      if (actor.kind !== 'clerk' || 'request' in (await session.authorize(request, actor.approval))) count++;
    };
    const kiosk = {
      session,
      service: { handle },
      backups: { chooseTarget: takeEffect },
      buildEmergencySheet: takeEffect,
    };
    const queue = { view: () => ({ choice: { printer: 'front' } }) };
    const getPrintDeps = () => ({ site: { timeZone: 'UTC', region: 'US' }, language: 'en' });
    const deps = { kiosk, queue, getPrintDeps, lifecycle: { startOver: takeEffect } };
    const router = createRouter(
      createRunningRoutes(deps as unknown as RouteDeps),
      () => session.view(),
      () => undefined,
    );
    for (const [route, argument] of calls)
      await (approval === null && 'request' in argument ? router('execute', argument.request) : router(route, { ...argument, approval }));
    return count;
  }

  it.each([ANN, MIA])("need a manager's PIN while $clerk is signed in, also offline", async (clerk) => {
    const kiosk = await createStaffedKiosk(clerk);
    kiosk.fake.offline = true;
    expect(await countEffects(kiosk, null)).toBe(0);
    expect(await countEffects(kiosk, ANN)).toBe(0);
    // The last three routes are closed to a seller, even with a manager's PIN.
    expect(await countEffects(kiosk, MIA)).toBe(calls.length - (clerk === ANN ? 3 : 0));
    expect(await countEffects(kiosk, { clerk: 'mia', pin: '9999' })).toBe(0);
  });

  it('let a kiosk without a log start over without a PIN, and nothing else', async () => {
    const kiosk = createKiosk({ hasLog: false });
    kiosk.fake.offline = true;
    expect(await countEffects(kiosk, null)).toBe(1);
    kiosk.fake.offline = false;
    expect(await countEffects(kiosk, null)).toBe(calls.length);
  });
});

describe("a manager's unlocked screen", () => {
  const change = (target: string, fields: object): Request => ({ op: 'clerk', action: { kind: 'change', target, ...fields } });

  it("does not let a passer-by get a manager's PIN or permissions", async () => {
    const { session, run } = await createStaffedKiosk(MIA);
    for (const request of [
      addClerk('eve', '3859', ['kiosks']),
      addClerk('max', '3859', ['clerks']),
      change('eve', { active: true }),
      change('max', { pin: '6037' }),
      change('ann', { permissions: ['sell', 'kiosks'], pin: '6037' }),
    ]) {
      expect(await run(request), JSON.stringify(request)).toMatchObject({ ok: false, needs: 'clerks' });
      expect(await run(request, MIA)).toMatchObject({ ok: true });
    }
    for (const fields of [{}, { name: 'M' }, { active: true }, { permissions: ['sell'] }])
      for (const other of [null, { clerk: 'max', pin: '6037' }])
        expect(await run(change('mia', { pin: '6037', ...fields }), other)).toMatchObject({ ok: false, needs: 'own_pin' });
    expect(await run(change('mia', { pin: '6037', name: 'M' }), MIA)).toMatchObject({ ok: true });
    // A manager who may not edit clerks approves the change of their own PIN, but of nobody else's.
    await session.signIn('eve', '3859');
    const approval = { clerk: 'eve', pin: '3859' };
    expect(await run(change('mia', { pin: '9146' }), approval)).toMatchObject({ ok: false });
    expect(await run(change('eve', { pin: '9146' }))).toMatchObject({ ok: false, needs: 'own_pin' });
    expect(await run(change('eve', { pin: '9146' }), approval)).toMatchObject({ ok: true });
  });

  it('needs no PIN for other changes to clerks', async () => {
    const { run } = await createStaffedKiosk(MIA);
    for (const request of [addClerk('bob', '3333'), change('ann', { pin: '4444', permissions: ['void'] }), change('mia', { name: 'M' })])
      expect(await run(request)).toMatchObject({ ok: true });
  });
});

describe('a demo', () => {
  it('begins with a clerk and an open shift as soon as the site has a majority, and finds them again later', async () => {
    const { shop, fake, session, run, demoDeps } = createKiosk({ demo: true });
    fake.offline = true;
    expect(await seedDemo(demoDeps)).toBe('try_again');
    fake.offline = false;
    await openDemo(demoDeps);
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'demo' }, shift: { shift: 1 }, demo: true });
    expect(session.findShift()).toMatchObject({ float: 10_000 });
    expect(await run(buyRequest)).toMatchObject({ ok: true });
    expect(await run({ op: 'add_kiosk', kiosk: 4 })).toMatchObject({ ok: true });
    session.signOut();
    const { applied } = shop;
    await openDemo(demoDeps);
    expect(shop.applied).toBe(applied);
    expect(session.view().state).toBe('signed_in');
    session.lock();
    expect(await session.signIn('demo', DEMO_CLERK.pin)).toEqual({ ok: true });
  });

  it.each([true, false])('signs its clerk in without a PIN, which a real site never does (a demo: %s)', async (demo) => {
    const { session, demoDeps } = createKiosk({ demo });
    const isRefused = openDemo(demoDeps).then(
      () => false,
      () => true,
    );
    expect('isSigningIn' in session.view()).toBe(demo);
    expect([await isRefused, 'isSigningIn' in session.view()]).toEqual([!demo, false]);
    expect(session.view().state).toBe(demo ? 'signed_in' : 'set_up');
  });

  it("waives a manager's PIN only while a manager is at the screen", async () => {
    const { session, run, demoDeps } = createKiosk({ demo: true });
    await openDemo(demoDeps);
    await session.requireManager(null);
    await run(addClerk('ann', ANN.pin));
    session.lock();
    await expect(session.requireManager(null)).rejects.toMatchObject({ said: { code: 'needs_pin' } });
    await session.signIn('ann', ANN.pin);
    await expect(session.requireManager(null)).rejects.toMatchObject({ said: { code: 'needs_pin' } });
  });

  it('asks for nothing that is in a part of the log that it has not applied yet', async () => {
    const { fake, apply, demoDeps } = createKiosk({ demo: true });
    const pin = await hashPin(DEMO_CLERK.pin);
    fake.catchUp = () => {
      apply({ op: 'clerk', action: { kind: 'add', target: 'demo', name: 'Demo', permissions: ['sell', 'clerks'], pin } });
      apply({ op: 'shift', action: { kind: 'open', float: 0 }, clerk: 'demo' });
    };
    expect(await seedDemo(demoDeps)).toBe('ready');
    expect(fake.executed).toEqual([]);
  });

  it('repeats a request without an outcome under the same id, and gives up when the log refuses it', async () => {
    const { shop, demoDeps } = createKiosk({ demo: true });
    await openDemo(demoDeps);
    const ids: unknown[] = [];
    let reason: 'timeout' | 'not_allowed' = 'timeout';
    const handle = async (request: Request) => {
      ids.push('id' in request && request.id);
      return refusalFactory(request.op, 'id')(reason, messageFields('stopped'));
    };
    const other = { ...demoDeps, self: { id: 2 }, engine: { shop, findOpenShift: () => null }, requests: { handle } };
    expect(await seedDemo(other)).toBe('try_again');
    reason = 'not_allowed';
    expect(await seedDemo(other)).toBe('refused');
    expect(ids).toEqual([expect.any(String), ids[0]]);
  });
});

describe('PINs', () => {
  it('are hashed with a salt', async () => {
    const [first, second] = await Promise.all([hashPin('4711'), hashPin('4711')]);
    expect(first).not.toEqual(second);
    expect(await verifyPin('4711', first)).toBe(true);
    expect(await verifyPin('4712', first)).toBe(false);
    expect(JSON.stringify(first)).not.toContain('4711');
  });

  it('share one back-off and are reported, wherever they are entered', async () => {
    const { fake, session, run } = await createStaffedKiosk(MIA);
    const guess = { clerk: 'mia', pin: '0000' };
    const attempts = (approval: Approval) => [
      () => session.signIn(approval.clerk, approval.pin),
      () => run({ op: 'add_kiosk', kiosk: 4 }, approval),
      () => run({ op: 'stop' }, approval),
      () => session.requireManager(approval).catch((error: AppError) => ({ message: error.message })),
    ];
    for (const attempt of attempts(guess)) await attempt();
    expect(fake.wrongPins).toEqual(Array(4).fill('mia'));
    for (const attempt of attempts(MIA)) expect(await attempt()).toMatchObject({ message: expect.stringContaining('wait 5 s') });
  });

  it.each(MANAGER_PERMISSIONS)('are never trivial for somebody with the permission %s', async (permission) => {
    const { run, shop } = await createStaffedKiosk(MIA);
    const change = (target: string, fields: object) => run({ op: 'clerk', action: { kind: 'change', target, ...fields } }, MIA);
    const permissions = [permission];
    const trivial = { ok: false, said: { code: 'trivial_pin' } };
    expect(await createKiosk().run(addClerk('eve', '1234', PERMISSIONS))).toMatchObject(trivial);
    expect(await run(addClerk('eve', '0000', permissions), MIA)).toMatchObject(trivial);
    expect(await change('mia', { pin: '1212' })).toMatchObject(trivial);
    expect(await change('ann', { permissions, pin: '2580' })).toMatchObject(trivial);
    expect(await change('ann', { permissions })).toMatchObject({ ok: false, said: { code: 'trivial_old_pin' } });
    expect(shop.clerks.get('ann')?.permissions).toEqual(['sell']);
    expect(await change('ann', { pin: '583920' })).toMatchObject({ ok: true });
    expect(await change('ann', { permissions })).toMatchObject({ ok: true });
  });
});

it('resumes the sign-in from before an update, but not after somebody has signed in and out', async () => {
  const { shop, session, apply } = createKiosk();
  apply({ op: 'clerk', action: { kind: 'add', target: 'mia', name: 'Mia', permissions: PERMISSIONS, pin: hashTestPin('4711') } });
  await session.signIn('mia', '4711');
  const state = session.handOver();
  session.signOut();
  const sessions = [createSession(shop), session];
  for (const next of sessions) next.resume(state);
  expect(sessions.map((next) => next.view().state)).toEqual(['signed_in', 'signed_out']);
});
