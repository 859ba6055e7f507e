import { setImmediate } from 'node:timers/promises';
import type { BrowserWindow } from 'electron';
import { expect, it, vi } from 'vitest';
import { CALL_CHANNEL } from '../../../../shared/api/ipc';
import { PAGE_URL } from '../pages';
import { electronState } from '../testing/electron';
import { IpcServer } from './server';

vi.mock('../electron', async () => (await import('../testing/electron')).electron);

function connect() {
  const webContents = { mainFrame: { url: PAGE_URL } };
  const server = new IpcServer({ isDestroyed: () => false, webContents } as unknown as BrowserWindow);
  return {
    server,
    call: (name: string) => electronState.handlers.get(CALL_CHANNEL)!({ senderFrame: webContents.mainFrame }, name),
  };
}

it('calls wait until their route is served, and keep their order', async () => {
  const { server, call } = connect();
  const servedRoutes: unknown[] = [];
  const router = async (name: unknown) => ({ ok: true as const, value: servedRoutes.push(name) });
  const calls = ['print', 'view', 'execute'].map(call);
  server.serve(router, ['view']);
  await setImmediate();
  expect(servedRoutes).toEqual(['view']);
  server.serve(router);
  await Promise.all(calls);
  expect(servedRoutes).toEqual(['view', 'print', 'execute']);
});
