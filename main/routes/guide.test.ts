import { mkdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import type { TraceEvent } from '../../shared/commands/trace';
import { tempPath } from '../../shared/testing/folder';
import { Guide } from './guide';

const SALE = { kind: 'chosen', hasSale: true, voters: [1] };

/** Starts the guide of a kiosk. `see` gives it a view in which the first `linked` of the members are connected, after some events. */
function startGuide(kiosk: number) {
  mkdirSync(tempPath(), { recursive: true });
  const events: object[] = [];
  const listEvents = (after: number) => events.map((event, index) => ({ ...event, seq: index + 1 }) as TraceEvent).slice(after);
  const onChange = vi.fn();
  const guide = new Guide({ folder: tempPath(), kiosk, listEvents, onChange, log: expect.unreachable });
  onTestFinished(() => guide.close());
  const see = ({ linked = 3, members = 3, isUnplugged = false }, ...newEvents: object[]) => {
    events.push(...newEvents);
    const kiosks = Array.from({ length: members }, (_, n) => ({ membership: 'member', isSelf: n === 0, isConnected: n < linked, lag: 0 }));
    return guide.onView({ kiosks, isUnplugged, connection: 2 * linked > members ? 'selling' : 'cut_off' } as unknown as KioskView);
  };
  return { guide, see, onChange };
}

it('ticks off each step when it happens, for all windows', async () => {
  const [first, second] = [startGuide(1), startGuide(2)];
  await first.see({}, SALE);
  await second.see({}, SALE);
  expect(second.guide.view().done).toEqual(['buy']);
  await first.see({ linked: 2 }, { ...SALE, finished: { isSale: true } });
  await first.see({ linked: 1 });
  expect(second.guide.view().done).toEqual(['buy', 'rescue', 'majority']);
  await startGuide(2).see({});
  await first.see({ linked: 5, members: 5 });
  await first.guide.setHidden(true);
  expect(second.guide.view()).toMatchObject({ isHidden: true, done: ['buy', 'rescue', 'majority', 'restart', 'grow'] });
  await expect.poll(() => second.onChange).toHaveBeenCalled();
});

it('ticks off nothing for a first start, a fetched sale, another command or a pulled cable', async () => {
  const { guide, see } = startGuide(1);
  await see({ linked: 1 });
  await see({}, { ...SALE, voters: [] }, { ...SALE, hasSale: false, finished: { isSale: false } });
  await see({ linked: 1, isUnplugged: true });
  await see({ linked: 1 });
  await see({ linked: 4, members: 4 });
  expect(guide.view().done).toEqual([]);
});
