import type { TestLog } from './log';

/** Lends a kiosk its next reserve of `match`, and returns a copy of it. */
export function lend(log: TestLog, kiosk: number, n = 10) {
  const { reserves } = log.shop;
  const wanted = [{ event: 'match', n }];
  log.execute({ op: 'lend', kiosk, incarnation: `incarnation${kiosk}`, after: reserves.findNewestId(kiosk), wanted });
  const { id, items } = reserves.all.at(-1)!;
  return { id, numbers: [...items[0]!.tickets] };
}

/** Returns a kiosk's reserve unsold. */
export function settle(log: TestLog, kiosk: number, reserve: string): void {
  log.execute({ op: 'settle', kiosk, incarnation: `incarnation${kiosk}`, reserve, sales: [], last: true });
}
