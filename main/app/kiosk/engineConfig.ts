import { randomBytes, randomInt } from 'node:crypto';
import { COMMANDS_VERSION, PAGE_BYTES } from '../../../shared/constants';
import { type KioskSpec, listPinnedEnrolments, pickVenueSettings } from '../../../shared/domain/site/site';
import type { EngineConfig } from '../../core/engine';
import type { SiteFiles } from '../../io/site/siteFiles';
import type { Store } from '../../io/storage';
import { BATCHES_IN_FLIGHT, KEPT_SLOTS, SNAPSHOT_INTERVAL_COMMANDS, SNAPSHOT_INTERVAL_SLOTS } from './timing';

/**
 * Each process starts numbering its heartbeat rounds at a random multiple of this value, so that it does not reuse the numbers of an
 * earlier process. It would take years to count up to the next multiple.
 */
const ROUNDS_PER_PROCESS = 2 ** 32;
const FIRST_ROUND_MULTIPLIER_MAX = 2 ** 20;

/** Returns the configuration of a real kiosk's engine, with the real clock and random numbers. */
export function createEngineConfig(
  files: SiteFiles,
  self: KioskSpec,
  { incarnation, mayBootstrap }: Store,
  dataFolder: string,
): EngineConfig {
  const { site } = files;
  const { id: kiosk, name, host, port, priority } = self;
  return {
    self: { node: kiosk, incarnation, name, host, port, priority },
    uid: site.uid,
    initialMembers: site.members,
    events: site.events,
    venueSettings: pickVenueSettings(site),
    manager: site.manager,
    enrolments: listPinnedEnrolments(site).toSorted((a, b) => a.kiosk - b.kiosk),
    firstRound: randomInt(FIRST_ROUND_MULTIPLIER_MAX) * ROUNDS_PER_PROCESS,
    // A kiosk must not bootstrap a site that already has a log. The keyring may know of one, even if the data folder is lost.
    mayBootstrap: mayBootstrap && files.keyring.log === null,
    random: Math.random,
    createId: () => randomBytes(8).toString('hex'),
    clock: () => Date.now(),
    supports: COMMANDS_VERSION,
    bootstrapVersion: COMMANDS_VERSION,
    keyring: files.keyring,
    dataFolder,
    keptSlots: KEPT_SLOTS,
    pageBytes: PAGE_BYTES,
    batchesInFlight: BATCHES_IN_FLIGHT,
    snapshotIntervalSlots: SNAPSHOT_INTERVAL_SLOTS,
    snapshotIntervalCommands: SNAPSHOT_INTERVAL_COMMANDS,
  };
}
