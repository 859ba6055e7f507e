import { expect, it } from 'vitest';
import type { Request } from '../../../shared/api/requests';
import type { Command } from '../../../shared/commands';
import { fakeLookUps } from '../../core/engine/testing/lookUps';
import { applyOne, bootstrapSite } from '../../core/tickets/fixtures';
import type { ClerkSession } from '../signIn/session';
import type { HandlerDeps } from './handler';
import { shift } from './money/shifts';
import { Requests } from './requests';

it.each(['attendance', 'deposit', 'import', 'list', 'list-preview', 'refunds', 'shifts', 'show', 'trace'])(
  '`%s` is dropped if its client leaves before its turn',
  async (op) => {
    // Any work would throw, because this kiosk has no parts.
    const requests = new Requests({ engine: {}, outbox: { on: () => {} } } as unknown as HandlerDeps, {} as ClerkSession);
    let hasLeft = false;
    const waitForTurn = async () => {
      hasLeft = await Promise.resolve(true);
    };
    const request = { op, ...(op === 'show' && { confirm: false }) } as Request;
    const response = await requests.handle(request, { kind: 'operator', caller: { hasLeft: () => hasLeft, waitForTurn } });
    expect(response).toMatchObject({ ok: false, reason: 'unreachable' });
  },
);

it.each([
  ['has no shift', [1]],
  ['has a shift of its own', [1, 2]],
])('a repeated `shift close` gets its first response at a kiosk that is behind, and %s', async (_, kiosksWithShift) => {
  const shop = bootstrapSite();
  for (const kiosk of kiosksWithShift) applyOne(shop, { op: 'shift', kiosk, action: { kind: 'open', float: 0 } });
  let first: object | undefined;
  const catchUp = async () => {
    first ??= applyOne(shop, { op: 'shift', requestId: 'x', kiosk: 1, action: { kind: 'close', shift: 1, counted: 10 } });
    return true;
  };
  const submitter = {
    buildBaseFields: () => ({ requestId: 'x', kiosk: 2, clerk: 'operator', issued: 0, at: 0 }),
    check: async () => null,
    send: (command: Command) => catchUp().then(() => ({ kind: 'applied', result: applyOne(shop, command) })),
  };
  const engine = { shop, ...fakeLookUps(shop), isOnline: true };
  const deps = {
    engine,
    submitter,
    self: { id: 2 },
    driver: { confirm: catchUp },
    cards: { mark: (command: unknown) => command, enter: () => null },
    outbox: { on: () => {} },
  };
  const response = await new Requests(deps as unknown as HandlerDeps, {} as ClerkSession).handle(
    { op: 'shift', action: { kind: 'close', counted: 10 }, id: 'x' },
    { kind: 'operator', caller: { hasLeft: () => false, waitForTurn: async () => {} } },
  );
  expect(response).toEqual({ ...first, ok: true, shift: 1, requestId: 'x' });
});

it('an undecided `shift close` of another drawer lends its shift only to a request with the same amount', () => {
  const shop = bootstrapSite();
  for (const kiosk of [1, 2]) applyOne(shop, { op: 'shift', kiosk, action: { kind: 'open', float: 0 } });
  const deps = { engine: { shop, ...fakeLookUps(shop) }, self: { id: 2 }, cards: {} } as unknown as HandlerDeps;
  const base = { requestId: 'x', kiosk: 2, clerk: 'ann', issued: 0, at: 0 };
  const close = (counted: number) =>
    shift.build({ op: 'shift', action: { kind: 'close', counted } }, base, deps, {
      op: 'shift',
      action: { kind: 'close', shift: 1, counted: 50 },
    });
  expect([close(50), close(0)]).toMatchObject([{ action: { shift: 1 } }, { action: { shift: 2 } }]);
});

it.each([
  { op: 'hold', action: { kind: 'create', event: 'match', name: 'M\uFFFDller', n: 1 } },
  { op: 'buy', n: 1, guest: 'M\uFFFDller' },
  { op: 'site', ticketLine: 'M\uFFFDller' },
  { op: 'event', action: { kind: 'create', event: { id: 'derby', name: 'M\uFFFDller' } } },
])('`$op` with a name from a file that is not UTF-8 is refused', async (request) => {
  const shop = bootstrapSite();
  const submitter = { buildBaseFields: () => ({ requestId: 'x' }) };
  const deps = {
    engine: { shop, ...fakeLookUps(shop) },
    submitter,
    outbox: { on: () => {} },
  };
  const response = await new Requests(deps as unknown as HandlerDeps, {} as ClerkSession).handle(request as Request, { kind: 'operator' });
  expect(response).toMatchObject({ ok: false, said: { code: 'name_not_utf8', values: ['M\uFFFDller'] } });
});
