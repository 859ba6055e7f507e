import { expect, it, vi } from 'vitest';
import type { Command } from '../../../shared/commands';
import type { VoidRequest } from '../../../shared/commands/sales/void.format';
import { PERMISSIONS } from '../../../shared/constants';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrap, event, setTime } from '../../core/tickets/fixtures';
import { createSession, hashTestPin } from './testing/session';

const ENDS = '2030-01-01T21:00:00Z';

const request = { op: 'void', sale: '2.1' } as const;

/** Sells tickets for four events, and signs in a clerk who may refund. The site's time is just before the events end. */
async function setUp(confirm = () => Promise.reject<boolean>(new Error('unexpected read'))) {
  const shop = new ShopState();
  const events = [
    ...['played', 'cancel', 'postpone'].map((id) => ({ ...event(id, 9), starts: '2030-01-01T19:00:00Z', ends: ENDS })),
    event('undated', 9),
  ];
  shop.apply(1, bootstrap(...events));
  const apply = (fields: object) =>
    expect(applyOne(shop, { requestId: `r${shop.applied}`, kiosk: 1, clerk: 'ann', issued: 1, at: 0, ...fields } as Command).ok).toBe(true);
  apply({ op: 'buy', items: events.map(({ id }) => ({ event: id, category: 'adult', n: id === 'undated' ? 2 : 1 })) });
  for (const kind of ['cancel', 'postpone']) apply({ op: 'event', action: { kind, event: kind } });
  for (const [target, permissions] of Object.entries({ mia: PERMISSIONS, ann: ['sell', 'void'] }))
    apply({ op: 'clerk', action: { kind: 'add', target, name: target, permissions, pin: hashTestPin('4711') } });
  apply({ op: 'shift', action: { kind: 'open', float: 9_000 } });
  const engine = { shop, siteTime: Date.parse(ENDS) - 1, isTimeInDoubt: false, findOpenShift: () => shop.shifts.findOpen(1) };
  const session = createSession(shop, { engine, driver: { confirm } });
  await session.signIn('ann', '4711');
  const endEventsInLog = () => setTime(shop, Date.parse(ENDS));
  return { engine, session, apply, endEventsInLog };
}

it('a refund needs a manager if one of its tickets is for an event that has taken place, unless it is an undo', async () => {
  const { engine, session, apply } = await setUp();
  const listNeeds = (...cases: Partial<VoidRequest>[]) =>
    Promise.all(
      cases.map((fields) =>
        session.authorize({ ...request, ...fields }, null).then((result) => ('ok' in result ? result.needs : 'nobody')),
      ),
    );
  const of = (...ids: string[]) => ({ tickets: ids.map((id) => ({ event: id, number: 1 })) });

  expect(await listNeeds({})).toEqual(['nobody']);
  // The log's time stands still, as it does between two seasons.
  engine.siteTime += 1;
  const unknown = { sale: '99.1' };
  expect(await listNeeds({}, of('undated', 'played'), { tickets: [{ number: 1 }] }, unknown, { ...unknown, ...of('played') })).toEqual(
    Array(5).fill('clerks'),
  );
  expect(await listNeeds({ undo: true }, of('cancel', 'postpone', 'undated'), { tickets: [{ number: 2 }] })).toEqual(
    Array(3).fill('nobody'),
  );
  expect(await session.authorize(request, { clerk: 'ann', pin: '4711' })).toMatchObject({ reason: 'not_permitted' });
  expect(await session.authorize(request, { clerk: 'mia', pin: '4711' })).toEqual({
    request: { ...request, clerk: 'ann' },
    approver: 'mia',
  });
  apply({ ...request, ...of('played') });
  expect(await listNeeds({})).toEqual(['nobody']);
});

it('a clock that is behind the log does not spare a refund its manager', async () => {
  const { session, endEventsInLog } = await setUp();
  endEventsInLog();
  expect(await session.authorize(request, null)).toMatchObject({ needs: 'clerks' });
});

it('a kiosk whose time is in doubt asks the others before it judges a refund, and needs a manager if the doubt remains', async () => {
  const confirm = vi.fn(async () => false);
  const { engine, session } = await setUp(confirm);
  engine.isTimeInDoubt = true;
  expect(await session.authorize(request, null)).toMatchObject({ reason: 'no_majority' });
  expect(await session.authorize({ ...request, undo: true }, null)).toHaveProperty('request');
  confirm.mockResolvedValue(true);
  expect(await session.authorize(request, null)).toMatchObject({ needs: 'clerks', said: { code: 'refund_in_doubt' } });
  expect(await session.authorize(request, { clerk: 'ann', pin: '4711' })).toMatchObject({ reason: 'not_permitted' });
  expect(await session.authorize(request, { clerk: 'mia', pin: '4711' })).toMatchObject({ approver: 'mia' });
  confirm.mockImplementationOnce(async () => {
    engine.isTimeInDoubt = false;
    return true;
  });
  expect(await session.authorize(request, null)).toHaveProperty('request');
});
