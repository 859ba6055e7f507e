import { expect, it } from 'vitest';
import type { KioskView } from '../api/service';
import { DAY_MS, HOUR_MS } from '../constants';
import { AWAY, createSite, type Differences } from './fixtures';
import { listMissingGates } from './missingGates';

const NOW = Date.parse('2026-12-04T19:00:00Z');
const NO_VOTE = { ...AWAY, membership: 'none' } as const;

function list(kiosks: readonly Differences[], { startsInMs = 0, inside = 38, gates = [] as number[] } = {}): number[] {
  const event = { id: 'match', starts: new Date(NOW + startsInMs).toISOString(), ...(inside > 0 && { inside }) };
  const view = { ...createSite(kiosks), events: [event], site: { timeZone: 'UTC' } } as unknown as KioskView;
  return listMissingGates(view, [{ event: 'match', gates: gates.map((kiosk) => ({ kiosk })) }], NOW).map(({ id }) => id);
}

it.each<[string, Differences, boolean]>([
  ['is connected', {}, false],
  ['is out of reach', AWAY, true],
  ['is out of reach since before this kiosk started', { ...AWAY, msSinceHeard: null, report: null }, true],
  ['hangs with its link open', { ...AWAY, isConnected: true }, true],
  ['is back, and has yet to report', { report: { unreported: 18 } }, true],
  ['has no vote, and was heard today', NO_VOTE, true],
  ['has no vote, and is off for weeks', { ...NO_VOTE, msSinceHeard: 20 * DAY_MS }, false],
  ['is a spare that never started', { ...NO_VOTE, msSinceHeard: null }, false],
  ['is retired', { ...NO_VOTE, key: 'retired' }, false],
])('knows whether a gate is missing that %s', (_, gate, isMissing) => {
  expect(list([{}, {}, gate])).toEqual(isMissing ? [3] : []);
});

it('misses a gate without a vote that has admitted guests, even if this kiosk has not heard it', () => {
  expect(list([{}, {}, { ...NO_VOTE, msSinceHeard: null }], { gates: [3] })).toEqual([3]);
});

it('misses neither itself, nor a gate that another kiosk reaches', () => {
  expect(list([{ report: { unreported: 2 } }, { reachablePeers: [1, 3] }, AWAY])).toEqual([]);
});

it.each([
  ['tonight, before the first scan', HOUR_MS, 0, [3]],
  ['last night', -20 * HOUR_MS, 38, [3]],
  ['last week', -7 * DAY_MS, 38, []],
  ['next week', 7 * DAY_MS, 0, []],
])('misses a gate only while it may matter: a game %s', (_, startsInMs, inside, missing) => {
  expect(list([{}, {}, AWAY], { startsInMs, inside })).toEqual(missing);
});
