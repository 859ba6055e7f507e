import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { Site } from '../../e2e/harness/site';
import { freePorts } from '../../scripts/ports.mjs';
import type { Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { StatusResponse } from '../../shared/commands/status';

/** Members change and move while a site of real kiosks sells. */

const POLL = { timeout: 60_000, interval: 50 };

let site: Site | null = null;
afterEach(async () => {
  await site?.remove();
  site = null;
});

function ask(kiosk: number, request: Request): Promise<Response> {
  return site!.ask(kiosk, request);
}

async function status(kiosk: number): Promise<StatusResponse> {
  return (await ask(kiosk, { op: 'status' })) as StatusResponse;
}

function buy(kiosk: number, id: string): Promise<Response> {
  return ask(kiosk, { op: 'buy', items: [{ n: 1 }], id });
}

/** Sells at a kiosk until `isOver`. Repeats each request until it has an outcome. Returns the tickets by request id. */
async function sellOn(kiosk: number, isOver: () => boolean, sold: Map<string, readonly number[]>): Promise<void> {
  const connection = await site!.connect(kiosk);
  for (let number = 1; !isOver(); number += 1) {
    const id = `k${kiosk}-${number}`;
    await expect
      .poll(async () => {
        const response = await connection.execute({ op: 'buy', items: [{ n: 1 }], id });
        if (response.ok && response.op === 'buy') sold.set(id, response.tickets);
        return response;
      }, POLL)
      .toMatchObject({ ok: true });
    // A removed kiosk can't sell, and its last request has an outcome.
    if ((await status(kiosk)).role === 'removed') break;
  }
  connection.close();
}

it('S32: a site grows from 1 to 3 to 5 kiosks and shrinks to 3 under load, and loses or repeats no sale', {
  timeout: 240_000,
}, async () => {
  site = await Site.create({ events: ['match=100000:1200'], members: 1 });
  for (const kiosk of [1, 2, 3, 4, 5]) await site.start(kiosk);
  await expect.poll(() => buy(1, 'first'), POLL).toMatchObject({ ok: true });
  const sold = new Map<string, readonly number[]>();
  let over = false;
  // Also at learners, which forward requests to the leader.
  const sellers = [3, 4, 5].map((kiosk) => sellOn(kiosk, () => over, sold));
  for (const kiosk of [2, 3, 4, 5]) {
    const before = sold.size;
    expect(await ask(1, { op: 'add_kiosk', kiosk, timeoutMs: 30_000 })).toMatchObject({ ok: true });
    await expect.poll(() => sold.size, POLL).toBeGreaterThan(before + 5);
  }
  expect((await status(5)).members).toEqual([1, 2, 3, 4, 5]);
  for (const kiosk of [1, 2]) {
    const before = sold.size;
    expect(await ask(3, { op: 'change', change: 'remove', kiosk, timeoutMs: 30_000 })).toMatchObject({ ok: true });
    await expect.poll(() => sold.size, POLL).toBeGreaterThan(before + 5);
  }
  // The removed kiosks are off, and one of the other three dies: two of three continue.
  for (const kiosk of [1, 2]) await site.end(kiosk);
  over = true;
  await Promise.all(sellers);
  await site.end(5);
  await expect.poll(() => buy(4, 'last'), POLL).toMatchObject({ ok: true });
  await site.start(5);
  await expect.poll(async () => (await status(5)).applied, POLL).toBe((await status(4)).applied);
  const shows = await Promise.all([3, 4, 5].map((kiosk) => ask(kiosk, { op: 'show', from: 1 }) as Promise<ShowResponse>));
  expect(new Set(shows.map(({ state }) => `${state.applied} ${state.hash}`)).size).toBe(1);
  for (const { state, log, firstSlot } of shows) {
    expect(state.members).toEqual([3, 4, 5]);
    expect(firstSlot).toBe(1);
    const kept = new Map(
      log
        .flatMap(({ commands }) => commands)
        .flatMap(({ op, requestId, result }) =>
          op === 'buy' && result.ok && !result.duplicate ? [[requestId, result.tickets] as const] : [],
        ),
    );
    expect([...sold].filter(([id, tickets]) => String(kept.get(id)) !== String(tickets))).toEqual([]);
    const numbers = [...kept.values()].flat();
    expect(new Set(numbers).size).toBe(numbers.length);
    expect(state.events[0]!.sold).toBe(numbers.length);
  }
});

it('S3: after a site has grown from three to five kiosks, three of them can decide and two can not', { timeout: 240_000 }, async () => {
  site = await Site.create({ events: ['match=100000:1200'] });
  for (const kiosk of [1, 2, 3, 4, 5]) await site.start(kiosk);
  await expect.poll(() => buy(1, 'first'), POLL).toMatchObject({ ok: true });
  for (const kiosk of [4, 5]) expect(await ask(1, { op: 'add_kiosk', kiosk, timeoutMs: 30_000 })).toMatchObject({ ok: true });
  // Kiosks 3, 4 and 5 sell while the first two are suspended.
  await expect.poll(() => ask(4, { op: 'change', change: 'leader', kiosk: 3 }), POLL).toMatchObject({ ok: true });
  for (const kiosk of [1, 2]) site.signal(kiosk, 'SIGSTOP');
  await expect.poll(() => buy(5, 'by-the-new'), POLL).toMatchObject({ ok: true, tickets: [2] });
  for (const kiosk of [3, 5]) await site.end(kiosk);
  for (const kiosk of [1, 2]) site.signal(kiosk, 'SIGCONT');
  // One member of the majority that sold is enough to keep those sales.
  await expect.poll(() => buy(1, 'by-the-old'), POLL).toMatchObject({ ok: true, tickets: [3] });
  expect(await buy(2, 'by-the-new')).toMatchObject({ ok: true, tickets: [2] });
  await site.end(4);
  // Two of the first three kiosks are no majority of five.
  await expect.poll(async () => (await status(1)).majority, POLL).toBe(false);
  expect(await ask(1, { op: 'buy', items: [{ n: 1 }], id: 'alone', timeoutMs: 2_000 })).toMatchObject({ ok: false });
  await site.start(3);
  await expect.poll(() => buy(3, 'alone'), POLL).toMatchObject({ ok: true, tickets: [4] });
});

it('a kiosk that has moved is found again, also after restarts that only have its address in a snapshot', {
  timeout: 240_000,
}, async () => {
  site = await Site.create({ events: ['match=100000:1200'], kiosks: 2, members: 1 });
  const right = await site.readSite();
  const [wrong = 0, moved = 0] = await freePorts(2);
  const portOf = (port: number) => site!.editSite(() => ({ ...right, kiosks: right.kiosks.map((k) => (k.id === 2 ? { ...k, port } : k)) }));
  await site!.startAll([1, 2]);
  await expect.poll(() => buy(1, 'first'), POLL).toMatchObject({ ok: true });
  expect(await ask(1, { op: 'add_kiosk', kiosk: 2 })).toMatchObject({ ok: true, members: [1, 2] });
  // Until a snapshot has replaced the entry with the address of kiosk 2.
  const connection = await site.connect(1);
  const hasSnapshot = async () =>
    (await readdir(path.join(site!.data(1), 'snapshot')).catch(() => [])).some((name) => name.startsWith('manifest'));
  await Promise.all(
    Array.from({ length: 8 }, async (_, lane) => {
      for (let sale = 0; sale % 50 !== 0 || !(await hasSnapshot()); sale += 1)
        await connection.execute({ op: 'buy', items: [{ n: 1 }], id: `b-${lane}-${sale}` });
    }),
  );
  connection.close();
  await site.end(1);
  await portOf(wrong);
  await site.start(1);
  await expect.poll(() => buy(1, 'after-snapshot'), POLL).toMatchObject({ ok: true });

  // It moves while it is off. Kiosk 1 learns the new address only from its call.
  await site.end(2);
  await portOf(moved);
  await site.start(2);
  await portOf(wrong);
  await site.end(1);
  await site.start(1);
  await expect.poll(() => buy(1, 'moved'), POLL).toMatchObject({ ok: true });
  await expect
    .poll(() => ask(1, { op: 'change', change: 'address', kiosk: 2, host: '127.0.0.1', port: moved }), POLL)
    .toMatchObject({ ok: true, members: [1, 2] });
  await site.end(1);
  await site.start(1);
  await expect.poll(() => buy(1, 'found-again'), POLL).toMatchObject({ ok: true });
});

it('two kiosks that were recovered separately never mix their logs', { timeout: 240_000 }, async () => {
  site = await Site.create({ kiosks: 3 });
  for (const kiosk of [1, 2, 3]) await site.start(kiosk);
  await expect.poll(() => buy(1, 'first'), POLL).toMatchObject({ ok: true });
  for (const kiosk of [2, 3]) await expect.poll(async () => (await status(kiosk)).applied, POLL).toBe((await status(1)).applied);
  for (const kiosk of [1, 2, 3]) await site.end(kiosk);
  for (const kiosk of [1, 2]) {
    await site.start(kiosk);
    expect(await ask(kiosk, { op: 'recover', site: 'test', nothingSince: true })).toMatchObject({ ok: true, generation: 2 });
    await expect.poll(() => buy(kiosk, `at-${kiosk}`), POLL).toMatchObject({ ok: true, tickets: [100] });
    if (kiosk === 1) await site.end(1);
  }
  await site.start(1);
  await expect.poll(() => site!.stderr(2), POLL).toMatch(/sells nothing: kiosks 1 and 2 were recovered separately, kiosk 1 first/);
  expect(await buy(1, 'first-one')).toMatchObject({ ok: true, tickets: [99] });
  expect(await buy(2, 'second-one')).toMatchObject({ ok: false, reason: 'faulty' });
  for (const kiosk of [1, 2]) expect(await status(kiosk)).toMatchObject({ connected: [], members: [kiosk] });
  await Promise.all([site.end(2), site.end(1)]);
  await site.start(2);
  expect(await buy(2, 'restarted')).toMatchObject({ ok: false, said: { code: 'recovered_twice' } });
  await site.end(2);
  await Promise.all([site.start(1), site.start(2, { args: ['--rejoin'] })]);
  await expect.poll(() => ask(1, { op: 'add_kiosk', kiosk: 2 }), POLL).toMatchObject({ ok: true, members: [1, 2] });
  expect(await buy(2, 'one-log')).toMatchObject({ ok: true, tickets: [98] });
});
