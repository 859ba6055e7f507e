import { act, screen, waitFor } from '@testing-library/react/pure';
import { expect, it } from 'vitest';
import { call, SLOW_CALL_MS, slowCallCount } from '../../api/call';
import { kiosk, render } from '../../testing';
import { CallProgress } from './Progress';

it('shows how far the kiosk has come while a call is slow, and nothing before or after', async () => {
  // Earlier tests leave calls unanswered for good. Timers fire in order, so after this one all of those calls have been counted.
  await new Promise((resolve) => setTimeout(resolve, SLOW_CALL_MS));
  slowCallCount.setState(0);
  const reply = Promise.withResolvers<[]>();
  await render(<CallProgress />, { drives: () => reply.promise, progress: { task: 'sales', fraction: 0.425 } });
  const calling = call('drives');
  await act(async () => {});
  expect(kiosk.calls('progress')).toEqual([]);
  const bar = await screen.findByRole('progressbar', { name: 'Adding up the sales …' });
  expect(bar.parentElement!.textContent).toContain('42%');
  kiosk.answer({ progress: { task: 'file', fraction: null } });
  expect((await screen.findByRole('progressbar', { name: 'Saving the file …' })).hasAttribute('value')).toBe(false);
  reply.resolve([]);
  await act(() => calling);
  await waitFor(() => expect(screen.queryByRole('progressbar')).toBeNull());
});
