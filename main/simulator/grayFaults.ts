import type { KioskId } from '../../shared/ballot';
import type { FaultKind } from '../../shared/domain/site/faults';
import type { Line } from './lines';
import type { Site } from './site';

const YEAR_MS = 365 * 24 * 60 * 60 * 1_000;
/** More than a kiosk may be behind and still forward commands. */
const MISSED_SLOTS = 550;

/** A bad link may lose so many packets in a row that the kiosk seems silent. */
const BAD_LINK = ['link', 'silent'] as const;

/** A fault of one kiosk that stays on. */
export interface GrayFault {
  /** Whether the kiosk's votes still arrive at once, arrive late, or never arrive in time. */
  readonly votes: 'yes' | 'late' | 'no';
  /** What a healthy kiosk's status must say is wrong: one of these. It is empty if the fault passes by itself, or shows only at times. */
  readonly shownAs: readonly (FaultKind | 'clock' | 'lost')[];
  /** The round-trip time that the fault adds to the kiosk's links, if it does so steadily. */
  readonly roundTripMs?: number;
  /** Runs before any fault of the run begins. */
  readonly prepare?: (site: Site, kiosk: KioskId) => void;
  /** Starts the fault. Whatever `endGrayFaults` can't end must end by itself after `ms`. */
  readonly start: (site: Site, kiosk: KioskId, ms: number) => void;
}

/** The faults of disk, link, clock, processor and state that `gray.ts` combines. */
export const GRAY_FAULTS = {
  'fsync hangs': { votes: 'no', shownAs: ['disk'], start: (site, kiosk, ms) => site.hangDisk(kiosk, ms) },
  'fsync takes 3 s': slowDisk(3_000, 'no'),
  'fsync takes 1 s': slowDisk(1_000, 'no'),
  'fsync takes 0.7 s': slowDisk(700, 'late'),
  'disk is full': { votes: 'no', shownAs: ['silent'], start: (site, kiosk) => site.failDisk(kiosk) },

  '30 % loss': badLine({ loss: 0.3 }, BAD_LINK),
  '56 kbit/s': { ...badLine({ bytesPerMs: 7 }, BAD_LINK), roundTripMs: 130 },
  '600 ms each way': { ...badLine({ delayMs: 600 }, BAD_LINK), roundTripMs: 1_200 },
  'MTU black hole': badLine({ bytesMax: 1_200 }, []),
  'hears nothing': cutLinks((site, kiosk, other) => site.cutOneWay(other, kiosk)),
  'is not heard': cutLinks((site, kiosk, other) => site.cutOneWay(kiosk, other)),
  'linked to half of the others': {
    votes: 'late',
    shownAs: [],
    start: (site, kiosk) => {
      const others = [...site.kiosks.keys()].filter((other) => other !== kiosk);
      const first = site.random.int(0, others.length / 2);
      for (const other of others.slice(first, first + others.length / 2)) site.cut(kiosk, other);
    },
  },

  'clock ten years behind': wrongClock(-10 * YEAR_MS),
  'clock a year ahead': wrongClock(YEAR_MS),

  frozen: { votes: 'no', shownAs: ['silent'], start: (site, kiosk, ms) => site.pause(kiosk, ms) },
  'runs 50 ms in 400': starved(350, 400),
  'runs 100 ms in 1,500': starved(1_400, 1_500),

  dead: { votes: 'no', shownAs: ['silent'], start: (site, kiosk) => site.crash(kiosk) },
  'restarts every second': {
    votes: 'late',
    shownAs: [],
    start: (site, kiosk) =>
      repeat(site, 1_000, () => {
        site.crash(kiosk);
        site.runLater(500, () => site.start(kiosk));
      }),
  },
  'has lost its data': {
    votes: 'no',
    shownAs: ['lost'],
    start: (site, kiosk) => {
      site.crash(kiosk);
      site.wipe(kiosk, true);
      site.start(kiosk);
    },
  },
  'far behind, at 1 Mbit/s': {
    votes: 'late',
    shownAs: [],
    prepare: (site, kiosk) => site.crash(kiosk),
    start: (site, kiosk) => {
      site.lines.set(kiosk, { bytesPerMs: 125 });
      site.start(kiosk);
    },
  },
} as const satisfies Record<string, GrayFault>;

export type GrayFaultName = keyof typeof GRAY_FAULTS;

/** Commits many slots at a kiosk, so that a kiosk that is off falls far behind. */
export function fillLog(site: Site, kiosk: KioskId): void {
  const end = site.checker.length + MISSED_SLOTS;
  for (let sale = 0; sale < 2 * MISSED_SLOTS && site.checker.length < end; sale += 1) {
    site.buy(kiosk);
    site.run(10);
  }
}

export function endGrayFaults(site: Site): void {
  site.cancelScheduled();
  site.lines.clear();
  for (const [id, kiosk] of site.kiosks) {
    kiosk.wallClockErrorMs = 0;
    site.slowDisk(id, 0);
    site.repairDisk(id);
  }
  site.heal();
}

function slowDisk(ms: number, votes: GrayFault['votes']): GrayFault {
  return { votes, shownAs: ['disk'], start: (site, kiosk) => site.slowDisk(kiosk, ms) };
}

function badLine(line: Line, shownAs: GrayFault['shownAs']): GrayFault {
  return { votes: 'late', shownAs, start: (site, kiosk) => site.lines.set(kiosk, line) };
}

function cutLinks(cut: (site: Site, kiosk: KioskId, other: KioskId) => void): GrayFault {
  const start = (site: Site, kiosk: KioskId) => {
    for (const other of site.kiosks.keys()) if (other !== kiosk) cut(site, kiosk, other);
  };
  return { votes: 'no', shownAs: ['silent'], start };
}

function wrongClock(errorMs: number): GrayFault {
  return { votes: 'yes', shownAs: ['clock'], start: (site, kiosk) => Object.assign(site.kiosk(kiosk), { wallClockErrorMs: errorMs }) };
}

function starved(pauseMs: number, intervalMs: number): GrayFault {
  return {
    votes: 'late',
    shownAs: ['processor', ...BAD_LINK],
    start: (site, kiosk) => repeat(site, intervalMs, () => site.pause(kiosk, pauseMs)),
  };
}

function repeat(site: Site, intervalMs: number, act: () => void): void {
  act();
  site.runLater(intervalMs, () => repeat(site, intervalMs, act));
}
