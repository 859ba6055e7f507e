import { describe, expect, it, vi } from 'vitest';
import { toWallClock } from '../../../shared/domain/day';
import { tempPath } from '../../../shared/testing/folder';
import { skipBecause } from '../../../shared/testing/skip';
import { compileZones, ZIC_OBSTACLE } from '../../../shared/testing/zoneFiles';
import { ASK_AGAIN_MS, findMismatch, LOOK_INTERVAL_MS, listComingTimes, TimeZoneRules } from './timeZoneRules';

const VANCOUVER = 'America/Vancouver';
const SUMMER = { event: 'Summer', at: Date.parse('2027-07-09T19:00-07:00') };
const WINTER = { event: 'Winter', at: Date.parse('2028-01-09T19:00-07:00') };

describe('with real zone files', () => {
  // One of the two futures is the runtime's, whichever version it has.
  it.for([
    ['fixed', 'slim', '19:00'],
    ['fixed', 'fat', '19:00'],
    ['changing', 'slim', '18:00'],
    ['changing', 'fat', '18:00'],
  ] as const)('compares the runtime with a British Columbia whose clocks are %s, in a %s file', async ([future, size, time], context) => {
    if (ZIC_OBSTACLE !== null) skipBecause(context, ZIC_OBSTACLE);
    vi.stubEnv('TZDIR', compileZones(tempPath('zone files'), future, size));
    vi.stubEnv('TZ', 'Asia/Tokyo');
    const [program, system] = [toWallClock(WINTER.at, VANCOUVER), Date.parse(`2028-01-09T${time}Z`)];
    for (const name of [VANCOUVER, VANCOUVER.toLowerCase()])
      expect(await findMismatch(name, [SUMMER, WINTER])).toEqual(program === system ? null : { event: 'Winter', program, system });
    expect(await findMismatch(VANCOUVER, [SUMMER])).toBeNull();
  });

  it('finds no mismatch if the system lacks the zone, or all zones', async () => {
    for (const folder of [tempPath(), tempPath('missing')]) {
      vi.stubEnv('TZDIR', folder);
      expect(await findMismatch(VANCOUVER, [SUMMER, WINTER])).toBeNull();
    }
  });

  // No update changes these years.
  it.each(['America/St_Johns', 'Asia/Kathmandu', 'Pacific/Kiritimati', 'UTC'])(
    'agrees with this machine about 2020 in %s',
    async (zone) => {
      const times = ['2020-01-09T12:00:30.5Z', '2020-07-09T12:00Z'].map((time) => ({ event: 'Past', at: Date.parse(time) }));
      expect(await findMismatch(zone, times)).toBeNull();
    },
  );
});

it('looks at the starts and ends of coming events only', () => {
  const on = (day: string) => `2027-01-${day}T19:00:00Z`;
  const events = [
    { name: 'later', starts: on('20') },
    { name: 'running', starts: on('01'), ends: on('15') },
    { name: 'tonight', starts: on('10') },
    { name: 'over', starts: '2027-01-10T12:00:00Z' },
    { name: 'undated' },
    { name: 'cancelled', starts: on('12'), cancelled: true },
    { name: 'postponed', starts: on('12'), postponed: true },
  ] as const;
  expect(listComingTimes(events, Date.parse('2027-01-10T20:00Z')).map(({ event }) => event)).toEqual(['tonight', 'running', 'later']);
});

it('asks the system once at a time, and again only after a change or an hour', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] });
  const mismatch = { event: 'Winter', program: 0, system: 1 };
  let answer = (_: typeof mismatch) => {};
  const ask = vi.fn<typeof findMismatch>(() => new Promise((resolve) => (answer = resolve)));
  const log = vi.fn();
  const times = [WINTER];
  const rules = new TimeZoneRules(() => [VANCOUVER, times], log, ask);
  const readAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return [rules.read(), ask.mock.calls.length];
  };
  expect(await readAfter(0)).toEqual([null, 1]);
  times.push(SUMMER);
  expect(await readAfter(LOOK_INTERVAL_MS)).toEqual([null, 1]);
  answer(mismatch);
  expect(await readAfter(0)).toEqual([mismatch, 1]);
  expect(await readAfter(LOOK_INTERVAL_MS)).toEqual([mismatch, 2]);
  answer(mismatch);
  expect(await readAfter(ASK_AGAIN_MS - 1)).toEqual([mismatch, 2]);
  ask.mockRejectedValue(new Error('no date'));
  expect(await readAfter(LOOK_INTERVAL_MS)).toEqual([mismatch, 3]);
  expect(await readAfter(2 * LOOK_INTERVAL_MS)).toEqual([null, 3]);
  expect(log.mock.calls).toEqual([[expect.stringContaining('no date')]]);
});
