import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { PAGE_BYTES } from '../../../shared/constants';
import { moreAtNight } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { slowDescribe, slowIt } from '../../../shared/testing/slow';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { type Message, messageSchema } from '../../core/formats/messages';
import { chainHash, INITIAL_HASH } from '../../core/tickets';
import { Random } from '../../simulator/random';
import type { Driver } from '../driver/driver';
import { HistoryExchange } from '../driver/historyExchange';
import { isTooLarge } from '../mesh/mesh';
import { Archive } from '../storage';
import { History } from './history';

const BALLOT = { round: 1, priority: 0, node: 1, incarnation: 'incarnation1' };
/** The number of entries in the test log. It is more than fit into one archive file or one message. */
const ENTRY_COUNT = 10_000;

/** Returns `length` no-op entries with a valid hash chain. */
function makeLog(length: number, from = 1, previousHash = INITIAL_HASH): AppliedEntry[] {
  let hash = previousHash;
  return Array.from({ length }, (_, index) => {
    const slot = from + index;
    hash = chainHash(hash, slot, { kind: 'no-op' }, []);
    return { slot, ballot: BALLOT, value: { kind: 'no-op' }, results: [], hash };
  });
}

class TestKiosk {
  readonly faults: Error[] = [];
  readonly logLines: string[] = [];
  readonly sent: Message[] = [];
  /** The kiosk to which the last message was sent. */
  lastReceiver = 0;
  peers = [2];
  firstSlot = 0;
  now = 0;
  readonly historyExchange: HistoryExchange;

  constructor(
    readonly folder: string,
    readonly archive: Archive,
    readonly history: History,
  ) {
    const driver = {
      now: () => this.now,
      engine: { estimateRoundTrip: () => ({ baseMs: 0, timeoutMs: 0 }) },
      view: () => ({ peers: this.peers.map((node) => ({ node, firstSlot: 1, applied: 1 })) }),
      dispatch: ({ firstSlot }: { firstSlot: number }) => Object.assign(this, { firstSlot }),
      fail: (error: Error) => this.faults.push(error),
    };
    const links = {
      send: (to: number, message: Message) => {
        this.lastReceiver = to;
        this.sent.push(message);
      },
    };
    this.historyExchange = new HistoryExchange(history, driver as unknown as Driver, links, (line) => this.logLines.push(line));
  }

  /** Opens a test kiosk in the folder `name`. `base` is the snapshot from which it starts. */
  static async open(name: string, base: { slot: number; hash: string } = { slot: 0, hash: '' }): Promise<TestKiosk> {
    const folder = tempPath(name);
    const archive = await Archive.open(folder);
    onTestFinished(() => archive.close());
    return new TestKiosk(folder, archive, new History(archive, base, () => {}));
  }

  async add(entries: readonly AppliedEntry[]): Promise<void> {
    for (const entry of entries) this.history.add(entry);
    await this.history.flush();
  }

  async files(): Promise<string[]> {
    return (await readdir(path.join(this.folder, 'archive'))).sort();
  }

  async damage(file: string): Promise<void> {
    const filePath = path.join(this.folder, 'archive', file);
    const bytes = await readFile(filePath);
    bytes[bytes.length >> 1]! ^= 1;
    await writeFile(filePath, bytes);
  }
}

function expectReceivable(message: Message): void {
  expect([isTooLarge(message), messageSchema.safeParse(message).error]).toEqual([false, undefined]);
}

/** Exchanges messages until none are left, and returns the number of pages transferred. */
async function exchange(receiver: TestKiosk, sender: TestKiosk): Promise<number> {
  let pageCount = 0;
  receiver.now += 10_000;
  receiver.historyExchange.tick();
  for (;;) {
    await new Promise(setImmediate);
    const request = receiver.sent.shift();
    if (request === undefined) return pageCount;
    sender.historyExchange.onMessage(1, request);
    await expect.poll(() => sender.sent.length + sender.logLines.length, { interval: 2 }).toBeGreaterThan(0);
    const page = sender.sent.shift();
    if (page === undefined) return pageCount;
    expectReceivable(page);
    pageCount += 1;
    const firstSlotBefore = receiver.firstSlot;
    receiver.historyExchange.onMessage(2, page);
    await expect.poll(() => receiver.firstSlot !== firstSlotBefore || receiver.faults.length > 0, { interval: 2 }).toBe(true);
  }
}

describe('missing history', () => {
  it('is fetched in pages, from the newest back to slot 1', async () => {
    const entries = makeLog(ENTRY_COUNT);
    const sender = await TestKiosk.open('sender');
    await sender.add(entries);
    const base = entries[ENTRY_COUNT - 101]!;
    const receiver = await TestKiosk.open('receiver', base);
    expect(receiver.history.lastMissingSlot).toBe(base.slot);
    await receiver.add(entries.slice(ENTRY_COUNT - 100));
    expect(receiver.history.firstSlot).toBe(ENTRY_COUNT - 99);
    expect(await exchange(receiver, sender)).toBeGreaterThan(3);
    expect(receiver.firstSlot).toBe(1);
    expect(receiver.history.lastMissingSlot).toBeNull();
    expect((await receiver.history.range(1, ENTRY_COUNT)).map(({ slot }) => slot)).toEqual(entries.map(({ slot }) => slot));
  });

  it('is only accepted if its chain of hashes fits', async () => {
    const entries = makeLog(200);
    const sender = await TestKiosk.open('sender');
    await sender.add(entries);
    const receiver = await TestKiosk.open('receiver', entries[149]!);
    const page = (await sender.history.readPage(150, PAGE_BYTES, 0))!;
    const firstEntry = page.entries[0] as AppliedEntry;
    const forgeries = [
      { ...page, entries: [{ ...firstEntry, value: { kind: 'version', version: 2 } }, ...page.entries.slice(1)] },
      { ...page, entries: makeLog(150, 1, 'f'.repeat(64)), before: 'f'.repeat(64) },
      { ...page, entries: page.entries.slice(0, -1) },
      { ...page, entries: page.entries.filter((_, index) => index !== 7) },
      { ...page, entries: [] },
      { ...page, entries: ['nonsense'] },
      { ...page, before: 'a'.repeat(64) },
      {
        ...page,
        entries: page.entries.map((entry, index) => (index === 7 ? { ...(entry as AppliedEntry), hash: 'b'.repeat(64) } : entry)),
      },
    ];
    for (const forgery of forgeries) expect(await receiver.history.storePage(forgery)).toBe(false);
    expect(receiver.history.firstSlot).toBe(151);
    expect(await receiver.history.storePage(page)).toBe(true);
    expect(receiver.history.firstSlot).toBe(1);
  });

  slowIt('in a damaged or deleted file is noticed when it is read, and fetched again', async () => {
    const entries = makeLog(ENTRY_COUNT);
    const sender = await TestKiosk.open('sender');
    const owner = await TestKiosk.open('owner');
    for (const kiosk of [sender, owner]) await kiosk.add(entries);
    const [firstFile = '', secondFile = ''] = await owner.files();
    await owner.damage(secondFile);
    const visibleEntries = await owner.history.range(1, ENTRY_COUNT);
    expect(visibleEntries[0]!.slot).toBe(owner.history.firstSlot);
    expect(visibleEntries.map(({ slot }) => slot)).toEqual(
      Array.from({ length: visibleEntries.length }, (_, index) => visibleEntries[0]!.slot + index),
    );
    expect(await owner.files()).toContain(`${secondFile}.damaged`);
    await exchange(owner, sender);
    expect(owner.firstSlot).toBe(1);
    await rm(path.join(owner.folder, 'archive', firstFile));
    expect(await owner.history.range(1, 3)).toEqual([]);
    await exchange(owner, sender);
    expect((await owner.history.range(1, ENTRY_COUNT)).map(({ slot }) => slot)).toEqual(entries.map(({ slot }) => slot));
    expect([...owner.faults, ...sender.faults]).toEqual([]);
  });

  it("does not stop a kiosk that can't read it, but one that can't write it", async () => {
    const entries = makeLog(200);
    const sender = await TestKiosk.open('sender');
    await sender.add(entries);
    const receiver = await TestKiosk.open('receiver', entries[149]!);
    Object.assign(sender.archive, {
      readBackward: () => Promise.reject(Object.assign(new Error('too many open files'), { code: 'EMFILE' })),
    });
    expect(await exchange(receiver, sender)).toBe(0);
    expect(sender.logLines).toEqual(["can't read the history for kiosk 1: too many open files"]);
    expect(sender.faults).toEqual([]);
    Object.assign(sender.archive, { readBackward: Archive.prototype.readBackward });
    sender.logLines.length = 0;
    await rm(path.join(receiver.folder, 'archive'), { recursive: true });
    await exchange(receiver, sender);
    expect(receiver.faults.map(({ message }) => message)).toEqual([expect.stringContaining('write the history in')]);
  });
});

slowDescribe('an entry that is too large for a message', () => {
  /** Returns 30 entries, of which slots 10 and 11 take 1.5 MB each. Kiosks differ in their ballots, which are not hashed. */
  function makeLargeLog(round: number): AppliedEntry[] {
    let hash = INITIAL_HASH;
    return makeLog(30).map(({ slot, value }) => {
      const results = slot === 10 || slot === 11 ? [{ ok: true, op: 'change', slot, text: '€'.repeat(500_000) } as const] : [];
      hash = chainHash(hash, slot, value, results);
      return { slot, ballot: { ...BALLOT, round }, value, results, hash };
    });
  }

  it.for(moreAtNight([1], [2, 3, 4]))(
    'arrives in slices, although messages are lost or doubled, sources go, and one is silent (seed %i)',
    async (seed) => {
      const random = new Random(seed);
      const logs = new Map([2, 3, 4].map((kiosk) => [kiosk, makeLargeLog(10 ** kiosk)]));
      const senders = new Map<number, TestKiosk>();
      for (const [kiosk, entries] of logs) {
        senders.set(kiosk, await TestKiosk.open(`sender-${kiosk}`));
        await senders.get(kiosk)!.add(entries);
      }
      const receiver = await TestKiosk.open('receiver', logs.get(2)![29]!);
      receiver.peers = [2, 3, 4];
      const departure = random.int(8, 14);
      for (let step = 0; receiver.firstSlot !== 1; step += 1) {
        expect(step).toBeLessThan(500);
        if (step === departure) receiver.peers = [2, 4];
        // This lets a write end, which is followed by the next request.
        await receiver.history.flush();
        await new Promise(setImmediate);
        if (receiver.sent.length === 0) {
          receiver.now += 100_000;
          receiver.historyExchange.tick();
        }
        const request = receiver.sent.splice(0).at(-1);
        if (request?.t !== 'history-request') continue;
        const from = receiver.lastReceiver;
        const page = (await senders.get(from)!.history.readPage(request.to, request.bytes, request.offset))!;
        // Kiosk 2 can't read the large entries.
        if (from === 2 && page.slice !== undefined) continue;
        expectReceivable(page);
        expect(page.slice?.bytes.length ?? 0).toBeLessThanOrEqual(request.bytes);
        for (let count = random.pick([0, 1, 1, 1, 1, 1, 1, 1, 2]); count > 0; count -= 1) receiver.historyExchange.onMessage(from, page);
      }
      for (const slot of [10, 11])
        expect([3, 4].map((kiosk) => logs.get(kiosk)![slot - 1])).toContainEqual((await receiver.archive.read(slot, 1))[0]);
      expect(receiver.faults).toEqual([]);
    },
  );
});

it("reads the hash of an archived slot, and none that it lacks or can't read", async () => {
  const [kiosk, log] = [await TestKiosk.open('hashes'), makeLog(3)];
  await kiosk.add(log);
  expect([await kiosk.history.readHash(2), await kiosk.history.readHash(4)]).toEqual([log[1]!.hash, null]);
  vi.spyOn(kiosk.archive, 'read').mockRejectedValue(new Error('EIO'));
  expect(await kiosk.history.readHash(2)).toBeNull();
});
