import { describe, expect, it } from 'vitest';
import { allows } from '../../shared/api/access';
import type { Request } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { Command } from '../../shared/commands';
import { COMMANDS } from '../../shared/commands';
import { PERMISSIONS, type Permission } from '../../shared/constants';
import { messageFields } from '../../shared/i18n/messages';
import { Tickets } from '../tickets';
import { batch, bootstrap, event } from '../tickets/fixtures';
import { refusing, resultResponse } from './handlers/submitter';
import { hashPin, PinThrottle, verifyPin } from './pins';
import { ClerkSession } from './session';

/** The requests whose outcome is unknown, by id. */
const OPEN: Readonly<Record<string, object>> = {
  own: { op: 'buy', clerk: 'role' },
  colleague: { op: 'buy', clerk: 'bob' },
  addition: { op: 'change', clerk: 'bob' },
};

/** A kiosk that carries out every permitted request at once. */
async function make(demo = false) {
  const tickets = new Tickets();
  const gift = { ...event('gift', 100), categories: [{ id: 'adult', name: 'Adult', price: 0 }] };
  tickets.apply(1, bootstrap(event('match', 100), gift));
  const world = {
    now: 0,
    changes: 0,
    cutOff: false,
    /** Learns what other kiosks did. */
    catchUp: null as null | (() => void),
    passed: [] as { request: Request; approver?: string }[],
  };
  let counter = 0;
  const execute = async (allowed: { request: Request; approver?: string }): Promise<Response> => {
    const { request } = allowed;
    world.passed.push(allowed);
    const requestId = 'id' in request && request.id !== undefined ? request.id : `x${counter}`;
    counter += 1;
    if (world.cutOff) return refusing(request.op, requestId)('no_majority', messageFields('stopped'));
    const command = await commandOf(request, requestId, tickets);
    if (command === null) return { ok: true, op: 'help', text: '' };
    return resultResponse(command.op, requestId, tickets.apply(tickets.applied + 1, batch(command))[0]!);
  };
  const session = new ClerkSession({
    kiosk: 1,
    demo,
    engine: { tickets, findOpenShift: (clerk) => tickets.shifts.findOpen(1, clerk) },
    requests: { handle: (request) => execute({ request }), openCommand: (id) => (OPEN[id] as Command | undefined) ?? null },
    driver: {
      confirm: async () => {
        world.catchUp?.();
        return !world.cutOff;
      },
      now: () => world.now,
    },
    feed: {
      changedUrgently: () => {
        world.changes += 1;
      },
    },
  });
  const run = async (request: Request, approval: { clerk: string; pin: string } | null = null) => {
    const allowed = await session.check(request, approval);
    if ('ok' in allowed) return allowed;
    const response = await execute(allowed);
    session.onResponse(response);
    return response;
  };
  return { tickets, world, session, run };
}

type LoggedCommand = Exclude<Command, { op: 'change' }>;

async function commandOf(request: Request, requestId: string, tickets: Tickets): Promise<LoggedCommand | null> {
  const clerk = ('clerk' in request ? request.clerk : undefined) ?? 'operator';
  const base = { requestId, kiosk: 1, clerk, issued: tickets.applied, at: 0 };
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
      if (action.kind === 'add') return { op: 'clerk', ...base, action: { ...action, pin: await hashPin(action.pin) } };
      const { pin, ...rest } = action;
      return { op: 'clerk', ...base, action: { ...rest, ...(pin === undefined ? {} : { pin: await hashPin(pin) }) } };
    }
    default:
      return null;
  }
}

const add = (target: string, pin: string, permissions: readonly Permission[] = ['sell']): Request => ({
  op: 'clerk',
  action: { kind: 'add', target, name: target, permissions: [...permissions], pin },
});
const buy: Request = { op: 'buy', items: [{ n: 1 }] };
const open: Request = { op: 'shift', action: { kind: 'open', float: 0 } };

/** A site with a manager (mia, 1111) and a clerk (ann, 2222), nobody signed in. */
async function staffed() {
  const site = await make();
  await site.run(add('mia', '1111', PERMISSIONS));
  await site.run(add('ann', '2222'));
  site.session.signOut();
  site.world.passed.length = 0;
  return site;
}

describe('a site without clerks', () => {
  it('can be set up by anybody, and signs in the first manager', async () => {
    const { session, run } = await make();
    expect(session.view()).toMatchObject({ state: 'set_up', clerk: { id: 'operator' } });
    expect(await run(buy)).toMatchObject({ ok: true });
    expect(await run(add('mia', '1111', PERMISSIONS))).toMatchObject({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'mia' }, shift: null, clerks: [{ id: 'mia' }] });
    expect(JSON.stringify(session.view())).not.toContain('salt');
  });
});

describe('a kiosk that knows no clerks', () => {
  it('allows only looking, cancelling and closing until a majority confirms that there are none', async () => {
    const { world, run } = await make();
    world.cutOff = true;
    for (const request of [open, add('eve', '1111', PERMISSIONS)])
      expect(await run(request)).toMatchObject({ ok: false, reason: 'signed_out', message: expect.stringMatching(/does not know yet/) });
    // If a majority is lost for good, nobody can confirm it: the answer names another way.
    const recovered = await run({ op: 'recover', site: 'test' });
    expect(recovered).toMatchObject({ ok: false, reason: 'signed_out', message: expect.stringMatching(/command-line client/) });
    expect(world.passed).toEqual([]);
    for (const op of ['status', 'show', 'stop', 'exit'] as const) await run({ op });
    await run({ op: 'cancel', target: 'x1' });
    // A buy is let through: without a majority nothing can be sold.
    expect(await run(buy)).toMatchObject({ ok: false, reason: 'no_majority' });
    expect(world.passed.map(({ request }) => request.op)).toEqual(['status', 'show', 'stop', 'exit', 'cancel', 'buy']);
    world.cutOff = false;
    expect(await run(buy)).toMatchObject({ ok: true });
    // Once it was up to date, it will hear of new clerks.
    world.cutOff = true;
    expect(await run(buy)).toMatchObject({ ok: false, reason: 'no_majority' });
  });

  it('asks the majority as soon as it reaches a leader, before the first sale', async () => {
    const { world, session, run } = await make();
    expect(session.unsure).toBe(true);
    session.learn();
    await expect.poll(() => session.unsure).toBe(false);
    world.cutOff = true;
    expect(await run(buy)).toMatchObject({ ok: false, reason: 'no_majority' });
  });

  it('can not be used to get round the clerks that the other kiosks know', async () => {
    const { tickets, world, run, session } = await make();
    world.catchUp = () => {
      const command = { requestId: 'c1', kiosk: 2, clerk: 'operator', issued: 1, at: 0 };
      const pin = { salt: 'AAAAAAAAAAAAAAAAAAAAAA==', hash: 'A'.repeat(43) };
      tickets.apply(
        2,
        batch({
          op: 'clerk',
          ...command,
          action: { kind: 'add', target: 'mia', name: 'Mia', permissions: [...PERMISSIONS], pin },
        } as never),
      );
    };
    expect(await run(buy)).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(world.passed).toEqual([]);
    expect(session.view().state).toBe('signed_out');
  });
});

describe('signing in', () => {
  it('needs the right PIN, and nothing is allowed before', async () => {
    const { session, run, world } = await staffed();
    expect(session.view()).toMatchObject({ state: 'signed_out', clerk: null });
    expect(await run(buy)).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(await run({ op: 'show' })).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(await session.signIn('ann', '1111')).toMatchObject({ ok: false, reason: 'wrong_pin' });
    expect(await session.signIn('eve', '1111')).toMatchObject({ ok: false, reason: 'unknown_clerk' });
    expect(await session.signIn('ann', '2222')).toEqual({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'ann' } });
    expect(world.passed).toEqual([]);
  });

  it('unlocks a locked screen, for the same clerk or another', async () => {
    const { session, run } = await staffed();
    await session.signIn('ann', '2222');
    session.lock();
    expect(session.view()).toMatchObject({ state: 'locked', clerk: { id: 'ann' } });
    expect(await run(open)).toMatchObject({ ok: false, reason: 'signed_out' });
    expect(allows(session.view(), ['sell'])).toBe(false);
    expect(await session.signIn('ann', '0000')).toMatchObject({ ok: false });
    expect(session.view().state).toBe('locked');
    expect(await session.signIn('mia', '1111')).toEqual({ ok: true });
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'mia' } });
  });

  it('has to wait after some wrong PINs, also if many are tried at once', async () => {
    const { session, world } = await staffed();
    const tries = await Promise.all(Array.from({ length: 8 }, (_, index) => session.signIn('ann', `000${index}`)));
    expect(tries.map((one) => (one.ok ? '' : one.reason))).toEqual([...Array(3).fill('wrong_pin'), ...Array(5).fill('wait')]);
    // The right one is not checked either.
    expect(await session.signIn('ann', '2222')).toMatchObject({ ok: false, reason: 'wait', waitMs: 5_000 });
    expect(await session.signIn('mia', '1111')).toEqual({ ok: true });
    world.now = 5_001;
    expect(await session.signIn('ann', '2222')).toEqual({ ok: true });
  });

  it('ends when the clerk is disabled', async () => {
    const { session, tickets, run } = await staffed();
    await session.signIn('ann', '2222');
    const base = { requestId: 'off', kiosk: 2, clerk: 'mia', issued: 0, at: 0 };
    tickets.apply(tickets.applied + 1, batch({ op: 'clerk', ...base, action: { kind: 'change', target: 'ann', active: false } }));
    expect(session.view().state).toBe('signed_out');
    expect(await run(open)).toMatchObject({ reason: 'signed_out' });
    expect(await session.signIn('ann', '2222')).toMatchObject({ reason: 'unknown_clerk' });
  });
});

describe('a clerk', () => {
  it('sells in their own name, and only with an open shift', async () => {
    const { session, run, tickets } = await staffed();
    await session.signIn('ann', '2222');
    expect(await run(buy)).toMatchObject({ ok: false, reason: 'no_shift' });
    expect(await run(open)).toMatchObject({ ok: true, shift: 1 });
    expect(session.view().shift).toMatchObject({ shift: 1, clerk: 'ann' });
    const sold = await run({ ...buy, clerk: 'mia' } as Request);
    expect(tickets.sale(sold.ok && sold.op === 'buy' ? sold.sale : '')).toMatchObject({ clerk: 'ann' });
  });

  it('is refused everything else, unless a manager allows it with a PIN', async () => {
    const { session, run, world } = await staffed();
    await session.signIn('ann', '2222');
    await run(open);
    const sold = await run(buy);
    const undo: Request = { op: 'void', sale: sold.ok && sold.op === 'buy' ? sold.sale : '', reason: 'rain' };
    expect(await run(undo)).toMatchObject({ ok: false, reason: 'not_permitted', needs: 'void' });
    expect(await run(undo, { clerk: 'mia', pin: '2222' })).toMatchObject({ ok: false, reason: 'wrong_pin' });
    expect(await run(undo, { clerk: 'ann', pin: '2222' })).toMatchObject({ ok: false, reason: 'not_permitted' });
    expect(await run(undo, { clerk: 'mia', pin: '1111' })).toMatchObject({ ok: true });
    expect(world.passed.at(-1)).toMatchObject({ request: { op: 'void', clerk: 'ann' }, approver: 'mia' });
    // The log decides whether it is an own sale of the last minute.
    expect(await run({ ...undo, undo: true })).toMatchObject({ ok: false, reason: 'already_void' });
    for (const request of [
      { op: 'event', action: { kind: 'close', event: 'match' } },
      { op: 'change', change: 'remove', kiosk: 2 },
      { op: 'recover', site: 'x' },
      { op: 'exit' },
      { op: 'shift', action: { kind: 'close', shift: 7, counted: 0 } },
      add('eve', '3333'),
    ] satisfies Request[])
      expect(await run(request)).toMatchObject({ ok: false, reason: 'not_permitted' });
    expect(allows(session.view(), ['sell'])).toBe(true);
    expect(allows(session.view(), ['reports'])).toBe(false);
  });

  it('can return cash only from their own open drawer, which is checked before a manager has to come', async () => {
    const { session, run, tickets, world } = await staffed();
    const undo = async (kind: 'cash' | 'card', of: string) => {
      const sold = await run({ op: 'buy', items: [{ n: 1, event: of }], payment: { kind } });
      return { op: 'void', sale: sold.ok && sold.op === 'buy' ? sold.sale : '' } as const;
    };
    await session.signIn('mia', '1111');
    await run(open);
    const [cash, card, free] = [await undo('cash', 'match'), await undo('card', 'match'), await undo('cash', 'gift')];
    world.passed.length = 0;
    await session.signIn('ann', '2222');
    const needed = { ok: false, op: 'void', reason: 'no_shift', said: { code: 'cash_back_drawer', values: ['ann'] } };
    expect(await run(cash)).toMatchObject(needed);
    expect(await run(cash, { clerk: 'mia', pin: '1111' })).toMatchObject(needed);
    expect(world.passed).toEqual([]);
    expect(tickets.sale(cash.sale)).toMatchObject({ status: 'live' });
    // Card payments and free tickets need no drawer.
    for (const request of [card, free]) expect(await run(request, { clerk: 'mia', pin: '1111' })).toMatchObject({ ok: true });
    // The log answers for a sale that is unknown here.
    expect(await run({ op: 'void', sale: '99.1' }, { clerk: 'mia', pin: '1111' })).toMatchObject({ ok: false, reason: 'unknown_sale' });
    await run(open);
    expect(await run(cash, { clerk: 'mia', pin: '1111' })).toMatchObject({ ok: true });
  });

  it('can not return cash from a drawer that was closed while the manager typed the PIN', async () => {
    const { session, run, tickets } = await staffed();
    await session.signIn('ann', '2222');
    await run(open);
    const sold = await run(buy);
    const sale = sold.ok && sold.op === 'buy' ? sold.sale : '';
    const asked = run({ op: 'void', sale }, { clerk: 'mia', pin: '1111' });
    const closed = { kind: 'close', shift: 1, counted: 0 } as const;
    tickets.apply(tickets.applied + 1, {
      kind: 'batch',
      at: 0,
      commands: [{ op: 'shift', requestId: 'closed', kiosk: 1, clerk: 'mia', issued: tickets.applied, at: 0, action: closed }],
    });
    expect(await asked).toMatchObject({ ok: false, reason: 'no_shift' });
    expect(tickets.sale(sale)).toMatchObject({ status: 'live' });
  });

  it('can change only their own PIN', async () => {
    const { session, run } = await staffed();
    await session.signIn('ann', '2222');
    const renew = (target: string): Request => ({ op: 'clerk', action: { kind: 'change', target, pin: '4444' } });
    expect(await run(renew('mia'))).toMatchObject({ ok: false, reason: 'not_permitted' });
    // Nothing else may be changed together with it.
    for (const more of [{ permissions: [...PERMISSIONS] }, { name: 'Mia' }, { active: true }]) {
      const request: Request = { op: 'clerk', action: { kind: 'change', target: 'ann', pin: '4444', ...more } };
      expect(await run(request)).toMatchObject({ ok: false, reason: 'not_permitted' });
    }
    expect(await run(renew('ann'))).toMatchObject({ ok: true });
    expect(session.view().state).toBe('signed_out');
    expect(await session.signIn('ann', '2222')).toMatchObject({ ok: false });
    expect(await session.signIn('ann', '4444')).toEqual({ ok: true });
  });
});

describe('leaving kiosk mode', () => {
  const stop: Request = { op: 'stop' };

  it("needs a manager's PIN, whether nobody or a clerk is signed in or the screen is locked", async () => {
    const { world, session, run } = await staffed();
    for (const before of ['nobody', 'ann', 'locked'] as const) {
      if (before === 'ann') await session.signIn('ann', '2222');
      if (before === 'locked') session.lock();
      expect(await run(stop), before).toMatchObject({ ok: false });
      expect(await run(stop, { clerk: 'mia', pin: '9999' }), before).toMatchObject({ ok: false, reason: 'wrong_pin' });
      expect(await run(stop, { clerk: 'ann', pin: '2222' }), before).toMatchObject({ ok: false, reason: 'not_permitted' });
      expect(world.passed, before).toEqual([]);
      expect(await run(stop, { clerk: 'mia', pin: '1111' }), before).toMatchObject({ ok: true });
      expect(world.passed.splice(0), before).toEqual([{ request: stop, approver: 'mia' }]);
    }
    expect(session.view().state).toBe('locked');
  });

  it('is refused to a signed-in manager who types a wrong PIN', async () => {
    const { world, session, run } = await staffed();
    await session.signIn('mia', '1111');
    expect(await run(stop, { clerk: 'mia', pin: '9999' })).toMatchObject({ ok: false, reason: 'wrong_pin' });
    expect(world.passed).toEqual([]);
  });
});

describe('a demo', () => {
  it('begins with a clerk and an open shift as soon as the site has a majority, and finds them again later', async () => {
    const { session, world, tickets, run } = await make(true);
    world.cutOff = true;
    expect(await session.beginDemo()).toBe(false);
    world.cutOff = false;
    expect(await session.beginDemo()).toBe(true);
    expect(session.view()).toMatchObject({ state: 'signed_in', clerk: { id: 'demo' }, shift: { shift: 1, float: 10_000 }, demo: true });
    expect(await run(buy)).toMatchObject({ ok: true });
    session.signOut();
    const { applied } = tickets;
    expect(await session.beginDemo()).toBe(true);
    expect(tickets.applied).toBe(applied);
    expect(session.view().state).toBe('signed_in');
    session.lock();
    expect(await session.signIn('demo', '1234')).toEqual({ ok: true });
  });
});

describe('PINs', () => {
  it('are hashed with a salt', async () => {
    const [one, other] = await Promise.all([hashPin('4711'), hashPin('4711')]);
    expect(one).not.toEqual(other);
    expect(await verifyPin('4711', one)).toBe(true);
    expect(await verifyPin('4712', one)).toBe(false);
    expect(JSON.stringify(one)).not.toContain('4711');
  });

  it('cost twice as much time after each wrong one, up to five minutes', () => {
    const gate = new PinThrottle(() => 0);
    const waits = Array.from({ length: 12 }, () => gate.recordAttempt('ann', false) / 1_000);
    expect(waits).toEqual([0, 0, 0, 5, 10, 20, 40, 80, 160, 300, 300, 300]);
    expect(gate.recordAttempt('ann', true)).toBe(0);
    expect(gate.waitMs('ann')).toBe(0);
  });
});

it('every command is checked for every role, and refused when signed out or locked', async () => {
  const anyClerk = PERMISSIONS.join();
  const cases: readonly (readonly [op: Request['op'], roles: string, fields?: object])[] = [
    ...(['buy', 'refunds', 'hold'] as const).map((op) => [op, 'sell'] as const),
    ...(['show', 'status', 'add_kiosk', 'change', 'import', 'write-off', 'recover', 'stop', 'exit'] as const).map(
      (op) => [op, 'kiosks'] as const,
    ),
    ['cancel', anyClerk, { target: 'own' }],
    ['cancel', 'clerks', { target: 'colleague' }],
    ['cancel', 'kiosks', { target: 'addition' }],
    ['cancel', '', { target: 'finished' }],
    ['void', 'void', { sale: '9.1' }],
    ['void', 'sell', { sale: '9.1', undo: true }],
    ['void', 'clerks', { sale: '9.1', manager: true }],
    ['payment', 'void'],
    ['print', ''],
    ['confirm', ''],
    ['reprint', 'reprint'],
    ['admit', 'admit'],
    ['admit', 'clerks', { manager: true }],
    ['event', 'events'],
    ['clerk', 'clerks', { action: { kind: 'change', target: 'role', permissions: ['clerks'] } }],
    ['shift', 'sell', { action: { kind: 'out' } }],
    ['shift', 'clerks', { action: { kind: 'out', shift: 99 } }],
    ['verify', anyClerk],
    ['help', anyClerk],
  ];
  expect(new Set(cases.map(([op]) => op))).toEqual(new Set(COMMANDS.map(({ op }) => op)));
  const { session, run, tickets } = await make();
  for (const target of ['boss', 'role'])
    await run({ op: 'clerk', action: { kind: 'add', target, name: target, permissions: [...PERMISSIONS], pin: '4711' } });
  await session.signIn('role', '4711');
  await run({ op: 'shift', action: { kind: 'open', float: 0 } });
  const admitted = cases.map((): string[] => []);
  const walk = async (role: string, ...permissions: Permission[]) => {
    const action = { kind: 'change', target: 'role', permissions } as const;
    tickets.apply(tickets.applied + 1, batch({ op: 'clerk', requestId: role, kiosk: 1, clerk: 'boss', issued: 1, at: 0, action }));
    for (const [index, [op, , fields]] of cases.entries())
      if ('request' in (await session.check({ op, ...fields } as Request, null))) admitted[index]!.push(role);
  };
  for (const permission of PERMISSIONS) await walk(permission, permission);
  session.lock();
  await walk('locked', ...PERMISSIONS);
  session.signOut();
  await walk('signed_out', ...PERMISSIONS);
  expect(cases.map(([op], index) => `${op}: ${admitted[index]}`)).toEqual(cases.map(([op, roles]) => `${op}: ${roles}`));
});
