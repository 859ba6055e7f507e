import { execFileSync } from 'node:child_process';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, describe, expect, it, type TestContext } from 'vitest';
import { DiskSite } from '../../e2e/harness/diskSite';
import type { Failure } from '../../e2e/harness/disks';
import { Namespace } from '../../e2e/harness/namespace';
import { byRole, checkBooks, keepSelling, POLL, type Role, sell, sellsAt, THREE, withoutBallot } from '../../e2e/harness/sales';
import { slowFile, withoutStrace } from '../../e2e/harness/strace';
import type { StatusResponse } from '../../shared/commands/status';
import { skipBecause } from '../../shared/testing/skip';

let site: DiskSite | null = null;
afterEach(async () => {
  await site?.remove();
  site = null;
});

/** Three kiosks that sell, each with its data folder on a disk that can fail in this way. */
async function sellingOn(failure: Failure, context: TestContext): Promise<DiskSite> {
  const mounts = await Namespace.open();
  if (typeof mounts === 'string') skipBecause(context, mounts);
  site = await DiskSite.make(3, mounts);
  for (const kiosk of THREE) {
    const refusal = await site.mount(kiosk, failure);
    if (refusal !== null) skipBecause(context, refusal);
  }
  await site!.startAll(THREE);
  for (const kiosk of THREE) await sellsAt(site, kiosk);
  return site;
}

/** Sells at all kiosks while the victim's disk fails, until the victim reports it. Returns the message. */
async function sellIntoFailure(at: DiskSite, kiosks: readonly number[], victim: number, failure: Failure): Promise<string> {
  let over = false;
  // If ext4 turns read-only during a sync, the kernel may report success though nothing was written. A kiosk only notices that at its
  // next start, when its peers know more of its votes than its disk. So sales begin after the failure.
  if (failure === 'EROFS') await at.failDisk(victim, failure);
  const sellers = kiosks.map((kiosk) => keepSelling(at, kiosk, () => over));
  if (failure !== 'EROFS') await at.failDisk(victim, failure);
  const message = await at.process(victim).waitForLine(/has stopped voting/);
  over = true;
  await Promise.all(sellers);
  expect(message).not.toBeNull();
  return message!;
}

/** After its first error ext4 is read-only: a running sync ends with EIO, and everything later with EROFS. */
const GAVE_UP =
  /\((EIO\); the disk reports an error: check or replace it|EROFS\); the disk has become read-only: check it), then restart this kiosk$/;
const WORDS: Readonly<Record<Failure, RegExp>> = {
  ENOSPC: /\(ENOSPC\); the disk is full: free some space, then restart this kiosk$/,
  EIO: GAVE_UP,
  EROFS: GAVE_UP,
};
/** ext4 is read-only after a disk error. */
const READ_ONLY = /\(EROFS\); the disk has become read-only: check it, then restart this kiosk$/;
const WORDS_AT_START: Readonly<Record<Failure, RegExp>> = { ENOSPC: WORDS.ENOSPC, EIO: READ_ONLY, EROFS: READ_ONLY };

const CASES: readonly (readonly [Failure, Role])[] = [
  ['ENOSPC', 'follower'],
  ['ENOSPC', 'leader'],
  ['EIO', 'leader'],
  ['EROFS', 'follower'],
];

/** For busy machines. */
const TEST_TIMEOUT = { timeout: 60_000 };

it('a kiosk whose disk hangs says so soon, and sells again when the disk is back; the others continue', TEST_TIMEOUT, async (context) => {
  const reason = await withoutStrace();
  if (reason !== null) skipBecause(context, reason);
  site = await DiskSite.make();
  const at = site;
  await Promise.all([at.start(1), at.start(2), at.start(3, slowFile(path.join(at.data(3), 'journal-000001.db'), 20_000, '40'))]);
  for (const kiosk of THREE) await sellsAt(at, kiosk);
  let hangs = false;
  const seller = keepSelling(at, 1, () => hangs);
  await expect.poll(() => at.status(3), POLL).toMatchObject({ problem: expect.stringMatching(/the disk .* does not answer/) });
  // On a busy machine an ordinary write may be slow too, and end before this sale.
  await expect.poll(() => at.buy(3), POLL).toMatchObject({ ok: false, reason: 'faulty' });
  hangs = true;
  await seller;
  await sell(at, 1, 3);
  await expect.poll(() => at.status(3), { timeout: 40_000 }).toMatchObject({ problem: null });
  await sellsAt(at, 3);
  await checkBooks(at, THREE);
});

it('stop ends a kiosk within 10 s although a file operation never returns', TEST_TIMEOUT, async (context) => {
  if (process.platform === 'win32') skipBecause(context, 'needs mkfifo');
  site = await DiskSite.make(1);
  await (await site.start(1)).end('SIGTERM');
  // Opening a pipe without a reader blocks, like a network drive without its server.
  const logFile = path.join(site.data(1), 'logs', 'kiosk.log');
  await rm(logFile);
  execFileSync('mkfifo', [logFile]);
  const kiosk = await site.start(1);
  expect(await site.ask(1, { op: 'stop' })).toMatchObject({ ok: true });
  await expect.poll(() => kiosk.hasEnded, { timeout: 10_000 }).toBe(true);
  expect(await kiosk.ended).toBe('SIGALRM');
});

it('a kiosk still answers if its disk hangs for so long that writes to the page cache wait, too', TEST_TIMEOUT, async (context) => {
  const reason = await withoutStrace();
  if (reason !== null) skipBecause(context, reason);
  site = await DiskSite.make();
  const at = site;
  await Promise.all([
    at.start(1),
    at.start(2),
    at.start(3, slowFile(path.join(at.data(3), 'archive', '000000000001-open.db'), 5_000, '3')),
  ]);
  for (const kiosk of [1, 2]) await sellsAt(at, kiosk);
  let hangs = false;
  const seller = keepSelling(at, 1, () => hangs);
  await expect
    .poll(() => at.status(3), { timeout: 10_000 })
    .toMatchObject({ problem: expect.stringMatching(/the disk .* does not answer/) });
  hangs = true;
  await seller;
});

it.for(['leader', 'follower'] as const)(
  'a %s whose disk is frozen says so soon, and sells again when the disk is back; the others continue',
  TEST_TIMEOUT,
  async (role, context) => {
    const at = await sellingOn('EROFS', context);
    const [victim, ...others] = await byRole(at, THREE, role);
    await at.freezeDisk(victim);
    let over = false;
    const seller = keepSelling(at, others[0]!, () => over);
    await expect.poll(() => at.status(victim), POLL).toMatchObject({ problem: expect.stringMatching(/the disk .* does not answer/) });
    expect(await at.buy(victim)).toMatchObject({ ok: false, reason: 'faulty' });
    over = true;
    await seller;
    for (const kiosk of others) await sell(at, kiosk, 3);
    await at.thawDisk();
    await expect.poll(() => at.status(victim), POLL).toMatchObject({ problem: null });
    await sellsAt(at, victim);
    await checkBooks(at, THREE);
  },
);

it('a kiosk that starts on a frozen disk says what it waits for, and sells once the disk is back', TEST_TIMEOUT, async (context) => {
  const at = await sellingOn('EROFS', context);
  await at.end(3);
  await at.freezeDisk(3);
  const started = at.launch(3);
  expect(await started.waitForLine(/still waiting for the disk/)).not.toBeNull();
  await sell(at, 1, 3);
  await at.thawDisk();
  expect(await started.waitForLine(/^ready/)).not.toBeNull();
  await sellsAt(at, 3);
  await checkBooks(at, THREE);
});

describe('a disk that fails (S12)', TEST_TIMEOUT, () => {
  it.for(CASES)(
    '%s at the %s: it says so and stops voting, the others continue, and it has lost nothing after a restart',
    async ([failure, role], context) => {
      const at = await sellingOn(failure, context);
      const [victim, ...others] = await byRole(at, THREE, role);
      for (const kiosk of THREE) await sell(at, kiosk, 3);

      const message = await sellIntoFailure(at, THREE, victim, failure);
      expect(message).toMatch(WORDS[failure]);
      for (const kiosk of others) {
        await sellsAt(at, kiosk);
        await sell(at, kiosk, 10);
        await expect.poll(async () => (await at.status(kiosk)).connected).not.toContain(victim);
      }

      const status = await at.client(victim, ['status']);
      expect(status.status).toBe(0);
      expect(status.responses[0]).toMatchObject({ ok: true, role: 'faulty', leader: null, majority: false, connected: [] });
      const { problem } = status.responses[0] as unknown as StatusResponse;
      expect(message.endsWith(problem!)).toBe(true);
      const show = await at.client(victim, ['show', '--last', '1']);
      expect(show.status).toBe(0);
      expect(show.responses[0]).toMatchObject({ ok: true, confirmed: false, ageSeconds: expect.any(Number) });
      const buy = await at.client(victim, ['buy', '1']);
      expect(buy.status).toBe(1);
      expect(buy.responses[0]).toMatchObject({ ok: false, reason: 'faulty', message: problem, requestId: expect.any(String) });
      const lastWords = await at.log(victim);

      expect(await at.end(victim, 'SIGTERM')).toBe(0);
      const early = at.launch(victim);
      expect(await early.waitForLine(/\(E[A-Z]+\)/), early.lines.join('\n')).toMatch(WORDS_AT_START[failure]);
      await early.end();

      await at.repairDisk(victim, failure);
      await at.start(victim);
      await sellsAt(at, victim);
      // One of the three is gone now, so each sale needs the vote of the restarted kiosk.
      await at.end(others[0]!);
      await sellsAt(at, victim);
      await sell(at, victim, 3);
      await at.start(others[0]!);
      const log = await checkBooks(at, THREE);
      expect(lastWords.map(withoutBallot)).toEqual(log.slice(0, lastWords.length).map(withoutBallot));
    },
  );

  it.for([
    ['ENOSPC', 'leader'],
    ['EIO', 'follower'],
  ] as const)('%s at the %s: every sale that needed its vote is on the failed disk', async ([failure, role], context) => {
    const at = await sellingOn(failure, context);
    const [victim, mate, away] = (await byRole(at, THREE, role)) as [number, number, number];
    // From here on every sale needs the vote of the victim.
    await at.end(away);
    for (const kiosk of [victim, mate]) await sell(at, kiosk, 3);
    await sellIntoFailure(at, [victim, mate], victim, failure);
    expect(await at.buy(mate)).toMatchObject({ ok: false });
    for (const kiosk of [victim, mate]) await at.end(kiosk);

    await at.repairDisk(victim, failure);
    await at.startAll([victim, away]);
    await sellsAt(at, victim);
    await checkBooks(at, [victim, away]);
    await at.start(mate);
    await checkBooks(at, THREE);
  });
});
