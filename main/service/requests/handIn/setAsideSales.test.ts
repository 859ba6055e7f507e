import { expect, it, vi } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { COMMANDS_VERSION } from '../../../../shared/constants';
import { localized } from '../../../../shared/i18n/messages';
import type { Outcome } from '../../../core/engine';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { ShopState } from '../../../core/tickets';
import { batch, bootstrap, buy, event } from '../../../core/tickets/fixtures';
import { toHandIn } from '../../../maintenance/handIn';
import { listReserveAlarms } from '../../status/reserveViews';
import type { StatusDeps } from '../../status/status';
import { Submitter } from '../submitter';
import { SetAsideSales } from './setAsideSales';

/** Returns a log in which ticket 1 is sold, and then `orders` of its own. */
function createLog(name: string, orders: readonly number[], version = COMMANDS_VERSION): ShopState {
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap(event('match', 100)), version });
  shop.apply(2, batch({ ...buy('common', '1 match'), secret: 1 }));
  for (const [index, n] of orders.entries())
    shop.apply(shop.applied + 1, batch({ ...buy(`${name}${index}`, `${n} match`), secret: name.charCodeAt(0) }));
  return shop;
}

/** Starts kiosk 1 with the site's log, and with another that it has set aside. */
function start(shop: ShopState, setAside: ShopState, incarnation = 'new') {
  const network = { isUp: true };
  const request = async (command: Command): Promise<Outcome> =>
    network.isUp ? ({ kind: 'applied', result: shop.apply(shop.applied + 1, batch(command))[0] } as Outcome) : { kind: 'no_majority' };
  const engine = { shop, config: { self: { incarnation } }, problem: null, siteTime: 0, ...fakeLookUps(shop) };
  const driver = { request: vi.fn(request), confirm: async () => network.isUp };
  const incidents = { listFoldersToImport: () => ['aside/1'] };
  const feed = { sharedView: { notSellingCause: null } };
  const deps = { self: { id: 1 }, engine, driver, incidents, feed, log: () => {} } as unknown as StatusDeps;
  const barrier = new SetAsideSales({ ...deps, getSubmitter: () => submitter }, () => toHandIn('uid', setAside));
  const submitter: Submitter = new Submitter(deps, barrier);
  return { network, driver, submitter, sell: () => submitter.submit(buy(`sale${shop.applied}`, '1 match')) };
}

it('withholds what only the outvoted log has sold before the first sale, and enters none of it', async () => {
  const shop = createLog('a', [6]);
  const { sell, network, driver } = start(shop, createLog('b', [12]));
  network.isUp = false;
  expect(await sell()).toMatchObject({ reason: 'no_majority' });
  expect(driver.request).not.toHaveBeenCalled();
  network.isUp = true;
  expect(await sell()).toMatchObject({ tickets: [14] });
  expect(shop.events()).toMatchObject([{ sold: 8, heldBack: 6 }]);
  expect(listReserveAlarms(shop, [])).toEqual([]);
});

it('withholds before a sale is imported, because only a sale that arrives later ends the doubt about its numbers', async () => {
  const { submitter, driver } = start(createLog('a', []), createLog('b', [2]));
  driver.request.mockResolvedValue({ kind: 'refused', reason: 'bad_request', why: localized('stopped') });
  await submitter.send({ op: 'import', requestId: 'import' } as Command);
  expect(driver.request.mock.calls.map(([{ op }]) => op)).toEqual(['withhold', 'import']);
});

it('a log that has sold everything takes a tenth, also after restarts, and a warning asks a manager about the rest', async () => {
  const [shop, forged] = [createLog('a', []), createLog('b', [50, 49])];
  for (const number of [11, 12, 13]) expect(await start(shop, forged).sell()).toMatchObject({ tickets: [number] });
  expect(shop.events()).toMatchObject([{ heldBack: 9, withheld: [{ id: '3.1' }] }]);
  expect(listReserveAlarms(shop, [])).toEqual([{ code: 'withheld_unconfirmed', values: ['3.1', 1, 87] }]);
});

it('a member that restarts without a network is not held up by what it has withheld before', async () => {
  const [shop, setAside] = [createLog('a', []), createLog('b', [2])];
  await start(shop, setAside).sell();
  const { sell, network, driver } = start(shop, setAside, 'incarnation1');
  network.isUp = false;
  await sell();
  expect(driver.request.mock.calls.map(([{ op }]) => op)).toEqual(['buy']);
});

it('sells while the log lacks the command, and withholds once the update is finished', async () => {
  const shop = createLog('a', [], 3);
  const { sell } = start(shop, createLog('b', [4], 3));
  expect(await sell()).toMatchObject({ tickets: [2] });
  shop.apply(shop.applied + 1, { kind: 'version', version: COMMANDS_VERSION });
  expect(await sell()).toMatchObject({ tickets: [6] });
});
