import { expect, it, vi } from 'vitest';
import { localized } from '../../../../shared/i18n/messages';
import { Publisher } from './publisher';

it('sends nothing that the page may not ask for', async () => {
  const send = vi.fn();
  await new Publisher(async () => ({ ok: false, error: localized('locked') }), send).publish('printQueue');
  expect(send).not.toHaveBeenCalled();
});

it('sends only what has changed, and everything after a reset', async () => {
  const send = vi.fn();
  const view = { events: [{ left: 9 }, { left: 5 }] };
  const publisher = new Publisher(async () => ({ ok: true, value: view }), send);
  await publisher.publish('view');
  expect(send).toHaveBeenLastCalledWith('view', { result: view });
  view.events[1]!.left = 4;
  await publisher.publish('view');
  expect(send).toHaveBeenLastCalledWith('view', { patch: [{ op: 'replace', path: '/events/1/left', value: 4 }] });
  publisher.reset('view');
  await publisher.publish('view');
  expect(send).toHaveBeenLastCalledWith('view', { result: view });
});
