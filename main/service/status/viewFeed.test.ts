import { beforeEach, expect, it, vi } from 'vitest';
import type { KioskView } from '../../../shared/api/service';
import { FOLLOW_UP_VIEW_MS, VIEW_INTERVAL_MS, ViewFeed } from './viewFeed';

beforeEach(() => void vi.useFakeTimers());

/** Returns a feed that has published its first view and has been idle since. */
function idleFeed() {
  const state = { applied: 0 };
  const build = vi.fn(() => state as KioskView);
  const feed = new ViewFeed(build);
  const listener = vi.fn();
  feed.subscribe(listener);
  for (let round = 0; round < 2; round += 1) {
    feed.scheduleUpdate();
    vi.runAllTimers();
  }
  build.mockClear();
  return { state, build, feed, listener };
}

it('publishes a view only if it differs from the last one', () => {
  expect(idleFeed().listener.mock.calls).toEqual([[{ version: 1, applied: 0 }]]);
});

it('builds one view per interval, however many sales there are, and ends with the newest', () => {
  const { state, build, feed, listener } = idleFeed();
  while (state.applied < 4 * VIEW_INTERVAL_MS) {
    state.applied += 1;
    feed.scheduleUpdate();
    vi.advanceTimersByTime(1);
  }
  expect(build).toHaveBeenCalledTimes(4);
  expect(listener).toHaveBeenLastCalledWith({ version: 5, applied: 4 * VIEW_INTERVAL_MS });
});

it('builds no second view for a listener that asks for one, but does for whoever asks later', () => {
  const { state, build, feed, listener } = idleFeed();
  listener.mockImplementation(() => feed.view);
  state.applied = 1;
  feed.scheduleUpdate();
  vi.runAllTimers();
  expect(listener).toHaveLastReturnedWith({ version: 2, applied: 1 });
  expect(build).toHaveBeenCalledOnce();
  state.applied = 2;
  expect(feed.view.applied).toBe(2);
});

it.each([0, FOLLOW_UP_VIEW_MS])('publishes an urgent change after %i ms, and a follow-up only if that was at once', (delayMs) => {
  const { state, feed, listener } = idleFeed();
  feed.scheduleUpdate();
  state.applied = 1;
  feed.scheduleUrgentUpdate(delayMs);
  vi.advanceTimersByTime(delayMs + 1);
  expect(listener).toHaveBeenLastCalledWith({ version: 2, applied: 1 });
  state.applied = 2;
  feed.scheduleUpdate();
  vi.advanceTimersByTime(delayMs === 0 ? FOLLOW_UP_VIEW_MS : VIEW_INTERVAL_MS);
  expect(listener).toHaveBeenLastCalledWith({ version: 3, applied: 2 });
});

it('builds one view for all the requests that are refused at once, and a new one for the next', async () => {
  const { state, build, feed } = idleFeed();
  await Promise.all(Array.from({ length: 1_000 }, () => Promise.resolve().then(() => feed.sharedView)));
  expect(build).toHaveBeenCalledOnce();
  state.applied = 1;
  expect(feed.sharedView.applied).toBe(1);
});
