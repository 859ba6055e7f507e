import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { vi } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { COMMANDS_VERSION } from '../../../../shared/constants';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import type { KeyState } from '../../../../shared/domain/site/keys';
import { listPinnedEnrolments } from '../../../../shared/domain/site/site';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { unwrap } from '../../../app/cli/command';
import { cli } from '../../../app/cli/testing/run';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import type { OfflineCommand } from '../../../core/formats/ledger';
import type { Bootstrap, Value } from '../../../core/formats/values';
import { ShopState } from '../../../core/tickets';
import * as backupCode from '../../../io/site/backupCode';
import { generateSiteKeys, writeSite } from '../../../io/site/create';
import { highWaterMarkFolder } from '../../../io/site/folders';
import { writeKeyring } from '../../../io/site/keyFiles';
import { loadSite, siteFilePath } from '../../../io/site/load';
import { Store } from '../../../io/storage';
import { condemn } from '../../../io/storage/setAside';

/** Makes histories like those of a kiosk, without running one. */

export const UID = 'uid00000';
const START_TIME = 1_790_000_000_000;

const BOOTSTRAP: Bootstrap = {
  kind: 'bootstrap',
  uid: UID,
  version: COMMANDS_VERSION,
  locality: VENUE_SETTINGS,
  members: [{ node: 1, incarnation: '0123456789abcdef', name: 'Kiosk 1', host: '127.0.0.1', port: 7401, priority: 0 }],
  enrolments: [],
  events: [
    {
      id: 'match',
      name: 'Match',
      capacity: 500,
      categories: [
        { id: 'adult', name: 'Adult', price: 1200 },
        { id: 'child', name: 'Child', price: 500 },
      ],
    },
  ],
};

function createCommand(slot: number, fields: Record<string, unknown>): Command {
  return {
    requestId: `r-${slot}-${String(fields.op)}`,
    kiosk: 1,
    clerk: 'operator',
    issued: slot - 1,
    at: START_TIME + slot,
    ...fields,
  } as unknown as Command;
}

/** Returns the value for a slot: usually a sale, sometimes a void or a no-op. */
function valueAt(slot: number): Value {
  if (slot === 1) return BOOTSTRAP;
  if (slot % 10 === 0) return { kind: 'no-op' };
  if (slot % 7 === 0) return { kind: 'batch', at: 0, commands: [createCommand(slot, { op: 'void', sale: `${slot - 2}.1` })] };
  return {
    kind: 'batch',
    at: 0,
    commands: [createCommand(slot, { op: 'buy', items: [{ event: 'match', category: slot % 2 === 0 ? 'adult' : 'child', n: 2 }] })],
  };
}

export function makeHistory(
  lastSlot: number,
  valueOfSlot = valueAt,
): { readonly entries: readonly AppliedEntry[]; readonly shop: ShopState } {
  const shop = new ShopState();
  const entries: AppliedEntry[] = [];
  for (let slot = 1; slot <= lastSlot; slot += 1) {
    const value = valueOfSlot(slot);
    const results = shop.apply(slot, value);
    entries.push({
      slot,
      ballot: { round: 1, priority: 0, node: 1, incarnation: '0123456789abcdef' },
      value,
      results,
      hash: shop.hash,
    });
  }
  return { entries, shop };
}

/** Returns a history in which each slot from 2 on has one of these commands. */
export function applyCommands(commands: readonly Record<string, unknown>[]): ReturnType<typeof makeHistory> {
  return makeHistory(1 + commands.length, (slot) =>
    slot === 1 ? BOOTSTRAP : { kind: 'batch', at: START_TIME, commands: [createCommand(slot, commands[slot - 2]!)] },
  );
}

/** Opens a data folder as kiosk 1 of the test site. With `setsAside`, its data are set aside first. */
export async function openStore(folder: string, setsAside = false): Promise<Store> {
  if (setsAside) await condemn(folder, 'a test');
  return Store.open({ folder, marksFolder: highWaterMarkFolder(), kiosk: 1, uid: UID });
}

export async function writeDataFolder(folder: string, entries: readonly AppliedEntry[], shop: ShopState | null = null): Promise<void> {
  const store = await openStore(folder);
  await store.archive.append(entries);
  if (shop !== null) await store.saveSnapshot(shop.snapshot());
  await store.close();
}

/** Creates the site `one` with two kiosks, or `kiosks`, and the uid `UID`, and returns its site file. */
export async function createTestSite(folder: string, kiosks = 2): Promise<string> {
  const file = siteFilePath(folder);
  await cli('site', 'create', folder, '--site', 'one', '--kiosks', String(kiosks));
  await writeSite(file, await generateSiteKeys(folder, { ...unwrap(await loadSite(file)), uid: UID }));
  return file;
}

const siteCopies = new Map<number, readonly { readonly name: string; readonly mode: number; readonly bytes: Buffer | null }[]>();

/** Like `createTestSite`, but much faster, because all sites of one size are copies of the first, with the same keys. */
export async function copyTestSite(folder: string, kiosks = 2): Promise<string> {
  const files = siteCopies.get(kiosks);
  if (files === undefined) {
    await createTestSite(folder, kiosks);
    const read = (name: string) => {
      const stats = statSync(path.join(folder, name));
      return { name, mode: stats.mode & 0o777, bytes: stats.isFile() ? readFileSync(path.join(folder, name)) : null };
    };
    siteCopies.set(kiosks, ['', ...readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()].map(read));
  }
  for (const { name, mode, bytes } of files ?? []) {
    if (bytes === null) mkdirSync(path.join(folder, name), { mode, recursive: true });
    else writeFileSync(path.join(folder, name), bytes, { mode });
  }
  return siteFilePath(folder);
}

/** Like `createTestSite`, but also writes a data folder of kiosk 1 with some sales, and then these commands. */
export async function createSoldSite(folder: string, data: string, commands: readonly Record<string, unknown>[] = []): Promise<string> {
  const file = await createTestSite(folder);
  const enrolments = listPinnedEnrolments(unwrap(await loadSite(file)));
  await writeDataFolder(
    data,
    makeHistory(20 + commands.length, (slot) => {
      if (slot > 20) return { kind: 'batch', at: 0, commands: [createCommand(slot, commands[slot - 21]!)] };
      return slot === 1 ? { ...BOOTSTRAP, enrolments: [...enrolments] } : valueAt(slot);
    }).entries,
  );
  return file;
}

/** Makes scrypt 4,096 times cheaper until the test ends. Files that were encrypted at the real cost can't be opened meanwhile. */
export function useCheapKeyDerivation(): void {
  const { deriveKey } = backupCode;
  vi.spyOn(backupCode, 'deriveKey').mockImplementation((code, salt, cost) => deriveKey(code, salt, cost - 12));
}

/**
 * Writes the data folder of a kiosk that has made `count` offline sales of one ticket from reserve 2.1, and has printed the last one.
 * @returns its history, which has the first `reportedCount` of these sales
 */
export async function writeOfflineFolder(folder: string, count: number, reportedCount: number): Promise<readonly AppliedEntry[]> {
  const { incarnation } = BOOTSTRAP.members[0]!;
  const sales = Array.from(
    { length: count },
    (_, index): ReserveSale => ({
      sale: `2.${1001 + index}`,
      requestId: `offline-${index + 1}`,
      kiosk: 1,
      clerk: 'operator',
      at: START_TIME,
      shift: null,
      secret: index + 1,
      payment: { kind: 'cash', given: 1200, change: 0, rounding: 0 },
      remaining: 0,
      items: [{ event: 'match', category: 'adult', categoryName: 'Adult', price: 1200, tickets: [index + 1] }],
    }),
  );
  const { entries } = makeHistory(2 + reportedCount, (slot) => {
    if (slot === 1) return { ...BOOTSTRAP, events: [{ ...BOOTSTRAP.events[0]!, keep: 40 }] };
    const fields =
      slot === 2
        ? { op: 'lend', after: null, wanted: [{ event: 'match', n: 40 }] }
        : { op: 'settle', reserve: '2.1', sales: [sales[slot - 3]], last: false };
    return { kind: 'batch', at: START_TIME, commands: [createCommand(slot, { ...fields, incarnation })] };
  });
  const store = await openStore(folder);
  await store.archive.append(entries);
  const { sale } = sales.at(-1)!;
  await store.appendToLedger([
    { t: 'begun', uid: UID },
    ...sales.map((sale) => ({ t: 'sale' as const, sale })),
    ...(['print', 'confirm'] as const).map((op) => ({
      t: 'command' as const,
      command: createCommand(3, { op, offline: op, sale, tickets: [{ event: 'match', number: count }] }) as OfflineCommand,
      result: { ok: true as const, op, sale, copies: [0], slot: 2 },
    })),
  ]);
  await store.close();
  return entries;
}

/** Saves a kiosk's keyring with keys of the site file in these states, by their numbers. */
export async function saveKeyStates(siteFolder: string, kiosk: number, states: Readonly<Record<number, KeyState>>): Promise<void> {
  const pins = listPinnedEnrolments(unwrap(await loadSite(siteFilePath(siteFolder))));
  const keys = pins.map((enrolment) => ({ enrolment, state: states[enrolment.kiosk] ?? 'known' }));
  await writeKeyring(siteFolder, kiosk, { keys, log: null });
}
