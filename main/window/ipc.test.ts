import { setImmediate } from 'node:timers/promises';
import type { BrowserWindow } from 'electron';
import { expect, it, vi } from 'vitest';
import { CALL_CHANNEL, UPDATE_CHANNEL } from '../../shared/ipc';
import { said } from '../../shared/said';
import { IpcServer } from './ipc';
import { PAGE_URL } from './pages';
import { world } from './testing/electron';

vi.mock('./electron', async () => (await import('./testing/electron')).electron);

function connect() {
  const webContents = { mainFrame: { url: PAGE_URL }, send: vi.fn() };
  const server = new IpcServer({ isDestroyed: () => false, webContents } as unknown as BrowserWindow);
  return {
    server,
    send: webContents.send,
    call: (name: string) => world.handlers.get(CALL_CHANNEL)!({ senderFrame: webContents.mainFrame }, name),
  };
}

it('calls wait until their route is served, and keep their order', async () => {
  const { server, call } = connect();
  const served: unknown[] = [];
  const router = async (name: unknown) => ({ ok: true as const, value: served.push(name) });
  const calls = ['print', 'view', 'execute'].map(call);
  server.serve(router, ['view']);
  await setImmediate();
  expect(served).toEqual(['view']);
  server.serve(router);
  await Promise.all(calls);
  expect(served).toEqual(['view', 'print', 'execute']);
});

it('pushes only what the page could also ask for', async () => {
  const { server, send } = connect();
  server.serve(async (name) => (name === 'view' ? { ok: true, value: 'the view' } : { ok: false, error: said('locked') }));
  await server.publish('printQueue');
  await server.publish('view');
  expect(send.mock.calls).toEqual([[UPDATE_CHANNEL, 'view', { result: 'the view' }]]);
});

it('pushes only what has changed, and everything after the page has asked again', async () => {
  const { server, send, call } = connect();
  const view = { events: [{ left: 9 }, { left: 5 }] };
  server.serve(async () => ({ ok: true, value: view }));
  await server.publish('view');
  view.events[1]!.left = 4;
  await server.publish('view');
  expect(send).toHaveBeenLastCalledWith(UPDATE_CHANNEL, 'view', { patch: [{ op: 'replace', path: '/events/1/left', value: 4 }] });
  await call('view');
  await server.publish('view');
  expect(send).toHaveBeenLastCalledWith(UPDATE_CHANNEL, 'view', { result: view });
});
