import { expect } from 'vitest';
import type { LogEntryView } from '../../shared/api/log';
import type { DiskSite } from './diskSite';

/** Enough for an election on a busy machine. */
export const POLL = { timeout: 20_000 };
export const THREE = [1, 2, 3] as const;
/** A short timeout keeps sales flowing while a kiosk is killed. A request that times out is recorded as unknown. */
const SHORT_TIMEOUT_MS = 500;

/** Waits until the kiosk sells, with one request id. */
export async function sellsAt(at: DiskSite, kiosk: number): Promise<void> {
  const id = at.newId();
  await expect.poll(() => at.buy(kiosk, id), POLL).toMatchObject({ ok: true });
}

/** Sells single tickets one after another. */
export async function sell(at: DiskSite, kiosk: number, count: number): Promise<void> {
  for (let sale = 0; sale < count; sale += 1) {
    const response = await at.buy(kiosk);
    expect(response.ok, JSON.stringify(response)).toBe(true);
  }
}

/** Sells single tickets, `atOnce` at a time, until `total` sales are acknowledged. */
export async function sellUpTo(at: DiskSite, kiosk: number, total: number, atOnce: number): Promise<void> {
  while (at.sold.size < total) {
    const ids = Array.from({ length: Math.min(total - at.sold.size, atOnce) }, () => at.newId());
    await Promise.all(ids.map((id) => at.buy(kiosk, id)));
    // On a busy machine some have no answer. They are repeated with the same ids.
    for (const id of ids.filter((open) => !at.sold.has(open))) {
      await expect.poll(() => at.buy(kiosk, id), POLL).toMatchObject({ ok: true });
    }
  }
}

/** Sells tickets until `isOver`, or until the kiosk can't sell. */
export async function keepSelling(at: DiskSite, kiosk: number, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    const response = await at.buy(kiosk, at.newId(), SHORT_TIMEOUT_MS);
    if (!response.ok && (response.reason === 'faulty' || response.reason === 'unreachable')) return;
  }
}

export type Role = 'leader' | 'follower';

/** Returns the kiosks, with one that has this role in first place. */
export async function byRole(at: DiskSite, kiosks: readonly number[], role: Role): Promise<readonly [number, ...number[]]> {
  const { leader } = await at.status(kiosks[0]!);
  const victim = kiosks.find((kiosk) => (kiosk === leader) === (role === 'leader'))!;
  return [victim, ...kiosks.filter((kiosk) => kiosk !== victim)];
}

/** An entry without its ballot, which may differ between kiosks. */
export function withoutBallot({ ballot: _, ...entry }: LogEntryView): Omit<LogEntryView, 'ballot'> {
  return entry;
}

/** Checks that the kiosks reach the same state, that no acknowledged sale is missing, and that no ticket was sold twice. */
export async function checkBooks(at: DiskSite, kiosks: readonly number[]): Promise<readonly LogEntryView[]> {
  for (const id of at.unknown) await expect.poll(() => at.buy(kiosks[0]!, id), POLL).toMatchObject({ ok: true });
  await expect
    .poll(async () => {
      const shows = await Promise.all(kiosks.map((kiosk) => at.show(kiosk)));
      return shows.every(({ confirmed, state }) => confirmed && state.applied === shows[0]!.state.applied);
    }, POLL)
    .toBe(true);
  const shows = await Promise.all(kiosks.map((kiosk) => at.show(kiosk)));
  expect(new Set(shows.map(({ state }) => `${state.applied} ${state.hash}`)).size).toBe(1);
  const logs = await Promise.all(kiosks.map((kiosk) => at.log(kiosk)));
  for (const [index, log] of logs.entries()) {
    const sales = log
      .flatMap(({ commands }) => commands)
      .flatMap(({ op, requestId, result }) => (op === 'buy' && result.ok && !result.duplicate ? [{ requestId, result }] : []));
    const kept = new Map(sales.map(({ requestId, result }) => [requestId, result.tickets]));
    const lost = [...at.sold].filter(([id, tickets]) => String(kept.get(id)) !== String(tickets));
    expect(lost, `lost at kiosk ${kiosks[index]}`).toEqual([]);
    const numbers = sales.flatMap(({ result }) => result.tickets);
    expect(new Set(numbers).size).toBe(numbers.length);
    expect(numbers.length).toBe(shows[index]!.state.events[0]!.sold);
    expect(log.map(withoutBallot)).toEqual(logs[0]!.map(withoutBallot));
  }
  return logs[0]!;
}
