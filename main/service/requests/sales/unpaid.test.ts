import { expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { DAY_MS, HOUR_MS } from '../../../../shared/constants';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { ShopState } from '../../../core/tickets';
import { applyOne, bootstrap, buy, event, type PartialCommand } from '../../../core/tickets/fixtures';
import type { HandlerDeps } from '../handler';
import { Submitter } from '../submitter';
import { cancel } from './soldTickets';

const TICKET = { event: 'match', number: 1 };

/** Ann's card sale 2.1 waits for its answer at kiosk 1, and kiosk 2 has printed it. */
function askCard(version?: number) {
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap({ ...event('match', 9), starts: new Date(HOUR_MS).toISOString() }), ...(version && { version }) });
  applyOne(shop, { ...buy('card', '2 match', { clerk: 'ann' }), payment: { kind: 'card' } });
  applyOne(shop, { op: 'print', sale: '2.1', tickets: [TICKET], kiosk: 2 });
  const state = { hasQuestion: true, losesRefund: false };
  const engine = { shop, siteTime: 0, isTimeInDoubt: false, problem: null, ...fakeLookUps(shop) };
  const request = async (command: Command) => {
    const result = applyOne(shop, command);
    return command.op === 'void' && state.losesRefund ? { kind: 'timeout' } : { kind: 'applied', result };
  };
  const cards = { find: () => state.hasQuestion || undefined, findObstacle: () => null };
  const parts = { self: { id: 1 }, engine, cards, driver: { request, confirm: async () => true } } as unknown as HandlerDeps;
  const deps = { ...parts, submitter: new Submitter(parts) };
  const command = cancel.build({ op: 'cancel', target: 'card' }, deps.submitter.buildBaseFields({ id: 'answer', clerk: 'bob' }), deps);
  const answer = () => cancel.resume!(command as never, deps, {});
  return { shop, engine, state, answer, run: (other: PartialCommand) => expect(applyOne(shop, other)).toMatchObject({ ok: true }) };
}

it('refunds a printed card sale as unpaid, once and in the name of the clerk who cancels it, even if the first answer is lost', async () => {
  const { shop, state, answer } = askCard();
  state.losesRefund = true;
  expect(await answer()).toMatchObject({ kind: 'try-again' });
  state.losesRefund = false;
  expect(await answer()).toMatchObject({ kind: 'final', response: { ok: true, op: 'cancel', requestId: 'answer', tickets: [1, 2] } });
  expect(shop.sale('2.1')).toMatchObject({ status: 'void', reversals: [{ unpaid: true, clerk: 'bob', approver: null }] });
});

const OBSTACLES: Record<string, (site: ReturnType<typeof askCard>) => unknown> = {
  'the payment was edited': ({ run }) => run({ op: 'payment', sale: '2.1', payment: { kind: 'cash' } }),
  'a ticket was used': ({ run }) => run({ op: 'admit', action: 'in', sale: '2.1', ...TICKET, gate: 'match' }),
  'the game is over': ({ engine }) => Object.assign(engine, { siteTime: DAY_MS }),
  'the time is in doubt': ({ engine }) => Object.assign(engine, { isTimeInDoubt: true }),
  'the sale has no open question': ({ state }) => Object.assign(state, { hasQuestion: false }),
  'the update is not finished': () => {},
};

it.for(Object.keys(OBSTACLES))('leaves the refund to a person if %s', async (name) => {
  const site = askCard(name === 'the update is not finished' ? 3 : undefined);
  OBSTACLES[name]!(site);
  expect(await site.answer()).toMatchObject({ kind: 'final', response: { ok: false, op: 'cancel', reason: 'printed' } });
  expect(site.shop.sale('2.1')).toMatchObject({ status: 'live', reversals: [] });
});
