import path from 'node:path';
import type { AppliedEntry } from '../../main/core/formats/appliedEntry';
import type { Bootstrap, Value } from '../../main/core/formats/values';
import { Tickets } from '../../main/core/tickets';
import { highWaterMarkFolder } from '../../main/io/site/folders';
import { loadSite } from '../../main/io/site/load';
import { Store } from '../../main/io/storage';
import type { KioskId } from '../../shared/ballot';
import { COMMANDS_VERSION } from '../../shared/constants';
import { listPinnedEnrolments, pickVenueSettings } from '../../shared/domain/site';
import type { Site } from './site';

/** Entries per write to the archive, as in a busy kiosk. */
const ARCHIVE_BATCH_SIZE = 1_000;
/** The time between the timestamps of two generated sales. */
const SALE_INTERVAL_MS = 5_000;
const SEASON_START = Date.UTC(2026, 8, 1);

/**
 * Writes the data folder of a single kiosk whose log has `slotCount` slots. Every slot after the first has one sale. This uses the real
 * state machine and store, but skips the fsync for each slot, which would take most of a minute in total.
 */
export async function writeSeason(files: Site, kiosk: KioskId, slotCount: number): Promise<void> {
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
      version: COMMANDS_VERSION,
    };
    const bootstrapBallot = { round: 0, priority: 0, node: kiosk, incarnation: store.incarnation };
    const ballot = { ...bootstrapBallot, round: 1, priority: self.priority };
    await store.append([
      { t: 'sign', bootstrap },
      { t: 'learn', slot: 1, ballot: bootstrapBallot, value: bootstrap },
      { t: 'promise', ballot },
    ]);
    const tickets = new Tickets();
    let entries: AppliedEntry[] = [];
    const [{ id: event, categories }] = events as [(typeof events)[number]];
    for (let slot = 1; slot <= slotCount; slot += 1) {
      const value: Value = slot === 1 ? bootstrap : makeSaleBatch(slot, kiosk, event, categories[0]!.id);
      const results = tickets.apply(slot, value);
      entries.push({ slot, ballot: slot === 1 ? bootstrapBallot : ballot, value, results, hash: tickets.hash });
      if (entries.length < ARCHIVE_BATCH_SIZE && slot < slotCount) continue;
      await store.archive.append(entries);
      entries = [];
    }
    await store.saveSnapshot(tickets.snapshot());
    await store.checkpoint([{ t: 'commit', commitIndex: slotCount }]);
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
