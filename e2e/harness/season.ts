import path from 'node:path';
import type { AppliedEntry } from '../../main/core/formats/appliedEntry';
import type { Bootstrap, Value } from '../../main/core/formats/values';
import { ShopState } from '../../main/core/tickets';
import { highWaterMarkFolder } from '../../main/io/site/folders';
import { loadSite } from '../../main/io/site/load';
import { Store } from '../../main/io/storage';
import type { KioskId } from '../../shared/ballot';
import type { CommandResult } from '../../shared/commands/results.format';
import { COMMANDS_VERSION } from '../../shared/constants';
import { listPinnedEnrolments, pickVenueSettings } from '../../shared/domain/site/site';
import type { Site } from './site';

/** Entries per write to the archive, as in a busy kiosk. */
const ARCHIVE_BATCH_SIZE = 1_000;
/** The time between the timestamps of two generated sales. */
const SALE_INTERVAL_MS = 5_000;
const SEASON_START = Date.UTC(2026, 8, 1);

/** Writes the data folder of a single kiosk whose log has `slotCount` slots. Every slot after the first has one sale. */
export function writeSeason(files: Site, kiosk: KioskId, slotCount: number, version?: number): Promise<void> {
  function* tell({ inventory }: ShopState): Story {
    const { id, categories } = inventory.pools[0]!.spec;
    for (let slot = 2; slot <= slotCount; slot += 1) yield makeSaleBatch(slot, kiosk, id, categories[0]!.id);
  }
  return writeLog(files, kiosk, tell, version);
}

/** Yields the entries of a log, and gets the results of each. */
export type Story = Generator<Value, void, readonly CommandResult[]>;

/**
 * Writes the data folder of a single kiosk, whose log has the entries of a story after its first. This uses the real state machine and
 * store, but skips the fsync for each slot, which would take most of the time.
 * @param version the version of the commands that the log turns on
 */
export async function writeLog(files: Site, kiosk: KioskId, tell: (shop: ShopState) => Story, version = COMMANDS_VERSION): Promise<void> {
  const site = await loadSite(files.siteFile);
  if (!site.ok) throw new Error(site.message);
  const { uid, events, kiosks } = site.value;
  const self = kiosks.find(({ id }) => id === kiosk)!;
  const store = await Store.open({ folder: path.resolve(files.dataFolder(kiosk)), marksFolder: highWaterMarkFolder(), kiosk, uid });
  try {
    const { name, host, port, priority } = self;
    const bootstrap: Bootstrap = {
      kind: 'bootstrap',
      uid,
      locality: pickVenueSettings(site.value),
      members: [{ node: kiosk, incarnation: store.incarnation, name, host, port, priority }],
      enrolments: [...listPinnedEnrolments(site.value)],
      events,
      version,
    };
    const bootstrapBallot = { round: 0, priority: 0, node: kiosk, incarnation: store.incarnation };
    const ballot = { ...bootstrapBallot, round: 1, priority: self.priority };
    await store.append([
      { t: 'sign', bootstrap },
      { t: 'learn', slot: 1, ballot: bootstrapBallot, value: bootstrap },
      { t: 'promise', ballot },
    ]);
    const shop = new ShopState();
    let entries: AppliedEntry[] = [];
    const story = tell(shop);
    for (let value: Value | undefined = bootstrap; value;) {
      const slot = shop.applied + 1;
      const results = shop.apply(slot, value);
      entries.push({ slot, ballot: slot === 1 ? bootstrapBallot : ballot, value, results, hash: shop.hash });
      value = story.next(results).value ?? undefined;
      if (entries.length < ARCHIVE_BATCH_SIZE && value) continue;
      await store.archive.append(entries);
      entries = [];
    }
    await store.saveSnapshot(shop.snapshot());
    await store.checkpoint([{ t: 'commit', commitIndex: shop.applied }]);
  } finally {
    await store.close();
  }
}

function makeSaleBatch(slot: number, kiosk: KioskId, event: string, category: string): Value {
  const at = SEASON_START + slot * SALE_INTERVAL_MS;
  const items = [{ event, category, n: 1 }];
  return {
    kind: 'batch',
    at: 0,
    commands: [{ op: 'buy', requestId: `season-${slot}`, kiosk, clerk: 'operator', issued: slot - 1, at, items }],
  };
}
