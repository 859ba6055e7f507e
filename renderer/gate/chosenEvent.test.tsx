import { expect, it, vi } from 'vitest';
import type { KioskView } from '../../shared/api/service';
import { HOUR_MS } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events/events';
import { currentSettings } from '../api/useSettings';
import { kiosk, makeEvent, makeView, render, tap } from '../testing';
import { findChosenEvent, useChosenEvent } from './chosenEvent';

const NOW = Date.parse('2030-05-01T18:00:00Z');
const inHours = (hours: number) => new Date(NOW + hours * HOUR_MS).toISOString();
const withMatch = (fields: Partial<EventState> = {}) => makeView({ events: [makeEvent({ starts: inHours(1), ...fields })] });

function Chooser({ view }: { view: KioskView }) {
  const [, choose] = useChosenEvent(view);
  return (
    <button type="button" onClick={() => choose('match')}>
      Choose
    </button>
  );
}

async function chooseMatch() {
  vi.setSystemTime(NOW);
  const view = withMatch();
  const result = await render(<Chooser view={view} />, { view, setSetting: () => currentSettings() as never });
  await tap('Choose');
  return result;
}

it.each([
  ['starts a little later', { starts: inHours(1.5) }, 1, 'match'],
  ['gets a date on Friday', { starts: inHours(49) }, 1, null],
  ['gets a date tomorrow', { starts: inHours(20) }, 1, null],
  ['is prolonged after the choice has ended', { ends: inHours(9) }, 6, null],
])('the choice of a game that %s, while the gate did not look', async (_, change, hours, chosen) => {
  await chooseMatch();
  expect(findChosenEvent(withMatch(change), currentSettings(), NOW + hours * HOUR_MS)).toBe(chosen);
});

it('a choice is deleted when its game is postponed', async () => {
  const { rerender } = await chooseMatch();
  rerender(<Chooser view={withMatch({ postponed: true })} />);
  expect(kiosk.calls('setSetting').at(-1)).toEqual({ gate: null });
});
