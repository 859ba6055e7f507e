import { expect, it, vi } from 'vitest';
import { type Bridge, CALL_CHANNEL, UPDATE_CHANNEL } from '../shared/api/ipc';

const { exposeInMainWorld, invoke, on } = vi.hoisted(() => ({ exposeInMainWorld: vi.fn(), invoke: vi.fn(), on: vi.fn(() => 'Electron') }));
vi.mock('electron', () => ({ contextBridge: { exposeInMainWorld }, ipcRenderer: { invoke, on } }));
await import('./index');
const bridge: Bridge = exposeInMainWorld.mock.lastCall![1];

it('the page cannot choose a channel', () => {
  void bridge.call('another:channel', 1);
  expect(invoke.mock.calls).toEqual([[CALL_CHANNEL, 'another:channel', 1]]);
});

it('the page gets updates without any object of Electron', () => {
  const listener = vi.fn();
  expect(bridge.onUpdate(listener)).toBeUndefined();
  const [channel, receive] = on.mock.lastCall as unknown as [string, (...args: unknown[]) => void];
  receive({ sender: 'Electron' }, 'view', 1);
  expect([channel, listener.mock.calls]).toEqual([UPDATE_CHANNEL, [['view', 1]]]);
});
