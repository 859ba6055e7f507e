import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { bootstrap, event, recovery } from '../../core/tickets/fixtures';
import { findUncertain, type HandInReport, NOTHING_UNLOGGED, parseHandIn, toHandIn } from '.';
import { TestLog, UID } from './testing/log';

/** A kiosk has served a sale from another kiosk, and has lost power before its disk had that sale. */
it.each<[string, (log: TestLog, sale: string) => unknown]>([
  ['scan', (log, sale) => log.admit(sale, 1)],
  ['refund', (log, sale) => log.refund(sale, 1)],
  ['payment edit', (log, sale) => log.execute({ op: 'payment', sale, payment: { kind: 'card' } })],
])('a restore and a hand-in name the %s of a sale that the disk lacks', async (what, serve) => {
  const site = new TestLog([bootstrap(event('match', 10))]);
  const [disk, other] = [site.fork(), site.fork()];
  const sale = other.sell(1)!;
  expect(serve(other, sale)).toMatchObject({ ok: true });
  const undecided = other.entries.slice(-1).flatMap(({ value }) => (value.kind === 'batch' ? { slot: disk.shop.applied + 1, value } : []));
  const unlogged = { ...NOTHING_UNLOGGED, undecided };
  const line = `may have happened: ${what} of sale ${sale.replace('.', '-')}, which these data lack (kiosk 1, ann, `;
  expect((await findUncertain(UID, disk.shop, unlogged))?.lines).toEqual([expect.stringContaining(line)]);

  const handIn = (await parseHandIn(await toHandIn(UID, disk.shop, [], unlogged)))!;
  site.apply(recovery());
  expect(await readFile(((await site.enter(handIn)) as HandInReport).differences!, 'utf8')).toContain(line);
  // A site that has the command's result knows what became of it.
  expect(await other.enter(handIn)).toMatchObject({ ok: true, differences: null });
});
