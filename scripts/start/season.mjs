import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { move } from '../setup/folders.mjs';
import { ROOT, readJson } from '../setup/paths.mjs';

/** @typedef {import('../../shared/domain/site/site').EventSpec & { starts: string }} DatedEvent */

const EXAMPLE_FILE = path.join(ROOT, 'docs', 'examples', 'ucsb-soccer', 'site.json');
const DEMO_RESERVE_SIZE = 10;
/** Few enough to sell the first game out. */
const FIRST_CAPACITY = 100;
/**
 * The price at which the demo's pass list gives out tickets.
 * @type {DatedEvent['categories'][number]}
 */
export const COMP_PRICE = { id: 'guest', name: 'Guest', price: 0, comp: true };
const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

/**
 * Returns the example site's events, moved so that the first one begins within the next 24 hours. Each event's id begins with its new date.
 * The first event uses plain Multi-Paxos. The second gets reserves, so that it can be sold offline.
 * @param {number} now ms since 1970
 */
export function createSeason(now) {
  /** @type {{ timeZone: string, events: [DatedEvent, ...DatedEvent[]] }} */
  const { timeZone, events } = readJson(EXAMPLE_FILE);
  const offsetDays = Math.ceil((now - Date.parse(events[0].starts)) / DAY_MS);
  return events.map((event, index) => {
    const starts = addDays(event.starts, offsetDays, timeZone);
    const categories = [...event.categories, COMP_PRICE];
    const stock = [{ capacity: FIRST_CAPACITY }, { keep: DEMO_RESERVE_SIZE }][index];
    return { ...event, id: `${starts.slice(0, 10)}-${event.id}`, starts, categories, ...stock };
  });
}

/** Writes a site file with the first games of a season that begins now, and returns its path. */
export function writeSeasonFile(file = path.join(ROOT, 'out', 'season.json'), gameCount = Number.POSITIVE_INFINITY) {
  const tempFile = `${file}.${process.pid}`;
  const events = createSeason(Date.now()).slice(0, gameCount);
  writeFileSync(tempFile, JSON.stringify({ ...readJson(EXAMPLE_FILE), events }, null, 2));
  move(tempFile, file);
  return file;
}

/**
 * Returns the same local time some days later, even if the clocks change in between.
 * @param {string} starts
 * @param {number} days
 * @param {string} timeZone
 */
function addDays(starts, days, timeZone) {
  const localTime = new Date(Date.parse(`${starts.slice(0, 19)}Z`) + days * DAY_MS).toISOString().slice(0, 19);
  const parts = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }).formatToParts(new Date(`${localTime}Z`));
  const offset = parts.find(({ type }) => type === 'timeZoneName')?.value.slice(3) || '+00:00';
  return `${localTime}${offset}`;
}
