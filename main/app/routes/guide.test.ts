import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { GUIDE_STEPS } from '../../../shared/api/guide';
import type { KioskView } from '../../../shared/api/service';
import type { TraceEvent } from '../../../shared/commands/site/trace';
import { tempPath } from '../../../shared/testing/folder';
import { Guide } from './guide';

const SALE = { kind: 'chosen', hasSale: true, voters: [1] };

/** Starts the guide of a kiosk. `see` gives it a view in which the first `linked` of the members are connected, after some events. */
function startGuide(self = 1) {
  mkdirSync(tempPath(), { recursive: true });
  const events: object[] = [];
  const listEvents = (after: number) => events.map((event, index) => ({ ...event, seq: index + 1 }) as TraceEvent).slice(after);
  const onChange = vi.fn();
  const [split, slowMotion] = [{ isOn: false }, { setOn: vi.fn() }];
  const guide = new Guide({ folder: tempPath(), self, split, slowMotion, listEvents, onChange, log: expect.unreachable });
  onTestFinished(() => guide.close());
  const toView = ({ linked = 3, members = 3, isUnplugged = false, behind = 0, role = 'follower', hasRetired = false }) => {
    const kiosks = Array.from({ length: members }, (_, n) => ({
      membership: 'member',
      isConnected: n < linked,
      commitIndex: n >= linked ? null : n === 1 ? 9 - behind : 9,
    }));
    const connection = 2 * linked > members ? 'selling' : 'cut_off';
    return {
      kiosks: hasRetired ? [...kiosks, { key: 'retired' }] : kiosks,
      isUnplugged,
      connection,
      role,
      applied: 9,
    } as unknown as KioskView;
  };
  const see = (state: Parameters<typeof toView>[0], ...newEvents: object[]) => {
    events.push(...newEvents);
    return guide.onView(toView(state));
  };
  const refuse = (state: Parameters<typeof toView>[0]) => guide.onSaleAttempt(toView(state));
  return { guide, see, refuse, onChange, split, slowMotion };
}

it('ticks off each step when it happens, for all windows', async () => {
  const [first, second] = [startGuide(), startGuide()];
  await first.see({}, SALE);
  await second.see({}, SALE);
  expect(second.guide.view().done).toEqual(['buy']);
  await second.guide.onShownLog();
  await first.see({ linked: 2 }, { ...SALE, finished: { isSale: true } });
  await first.refuse({ linked: 1 });
  // A majority is not enough: all kiosks must be back, and have caught up.
  await first.see({ linked: 2 });
  await first.see({ behind: 1 });
  await first.see({ role: 'leader' });
  expect(second.guide.view().done).toEqual(['buy', 'show', 'rescue', 'majority']);
  await startGuide().see({});
  await first.see({ linked: 4, members: 4 });
  expect(second.guide.view().done).toEqual(['buy', 'show', 'rescue', 'majority', 'restart']);
  await first.see({ linked: 5, members: 5 });
  await first.guide.setHidden(true);
  expect(second.guide.view()).toMatchObject({ isHidden: true, done: ['buy', 'show', 'rescue', 'majority', 'restart', 'grow'] });
  await expect.poll(() => second.onChange).toHaveBeenCalled();
  expect(first.slowMotion.setOn).toHaveBeenCalledExactlyOnceWith(false);

  const listNew = () => second.guide.view().done.slice(6);
  await first.refuse({ linked: 2, members: 5 });
  await first.see({ linked: 5, members: 5 }, SALE);
  expect(listNew()).toEqual([]);
  first.split.isOn = true;
  await first.refuse({ linked: 2, members: 5, isUnplugged: true });
  await first.see({ linked: 3, members: 5 }, SALE);
  first.split.isOn = false;
  await first.see({ linked: 5, members: 5, behind: 1 });
  expect(listNew()).toEqual(['split', 'outvote']);
  await first.see({ linked: 5, members: 5 });
  await first.see({ linked: 4, members: 4 });
  expect(listNew()).toEqual(['split', 'outvote', 'mend']);
  await first.see({ linked: 4, members: 4, hasRetired: true });
  expect(second.guide.view().done).toEqual(GUIDE_STEPS);
});

it('is in the window that the script has chosen', () => {
  const guides = [startGuide(1), startGuide(2)];
  writeFileSync(tempPath('guide-at-2'), '');
  expect(guides.map(({ guide }) => guide.view().isHere)).toEqual([false, true]);
});

it('ticks off nothing for a fetched sale or another command, and no step before its turn', async () => {
  const { guide, see, refuse } = startGuide();
  await see({}, { ...SALE, voters: [] }, { ...SALE, hasSale: false, finished: { isSale: false } });
  await guide.onShownLog();
  expect(guide.view().done).toEqual([]);
  await see({}, SALE);
  await refuse({ linked: 1 });
  await see({});
  expect(guide.view().done).toEqual(['buy']);
});

it('ticks off the loss of the majority only for a sale that is tried without one', async () => {
  const { guide, see, refuse } = startGuide();
  await see({}, SALE);
  await guide.onShownLog();
  await see({}, { ...SALE, finished: { isSale: true } });
  await see({ linked: 1 });
  await refuse({ linked: 2 });
  await refuse({ linked: 1, isUnplugged: true });
  expect(guide.view().done).toEqual(['buy', 'show', 'rescue']);
  await refuse({ linked: 2, members: 4 });
  expect(guide.view().done).toEqual(['buy', 'show', 'rescue', 'majority']);
});
