import type { Session } from 'electron';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { PAGE_PREFERENCES, setupLockdown } from './security';

const { created: creationListeners } = vi.hoisted(() => ({ created: [] as ((event: unknown, contents: unknown) => void)[] }));
vi.mock('./electron', () => ({
  app: { on: (_name: 'web-contents-created', listener: (event: unknown, contents: unknown) => void) => creationListeners.push(listener) },
}));

/** Locks down a fake session, and returns the handlers that were installed, keyed by the name of their setter method. */
function lockedSession() {
  const handlers: Record<string, (...args: unknown[]) => unknown> = {};
  const session = new Proxy(
    {},
    { get: (_target, name: string) => (handler: () => unknown) => Object.assign(handlers, { [name]: handler }) },
  );
  setupLockdown(session as Session);
  return handlers;
}

beforeEach(() => {
  creationListeners.length = 0;
});

describe('the lockdown', () => {
  it('grants no permission and no device', () => {
    const handlers = lockedSession();
    const responses: unknown[] = [];
    handlers.setPermissionRequestHandler!(null, 'media', (response: unknown) => responses.push(response));
    responses.push(handlers.setPermissionCheckHandler!(null, 'media'), handlers.setDevicePermissionHandler!({ deviceType: 'usb' }));
    expect(responses).toEqual([false, false, false]);
  });

  it('stops all navigation, in every page', () => {
    lockedSession();
    const preventedEvents: string[] = [];
    const openResults: unknown[] = [];
    const contents = {
      setWebRTCIPHandlingPolicy: () => undefined,
      setWindowOpenHandler: (handler: () => unknown) => openResults.push(handler()),
      on: (name: string, listener: (event: { preventDefault(): void }) => void) => {
        listener({ preventDefault: () => preventedEvents.push(name) });
      },
    };
    expect(creationListeners).toHaveLength(1);
    creationListeners[0]!({}, contents);
    expect(openResults).toEqual([{ action: 'deny' }]);
    expect(preventedEvents.sort()).toEqual(['will-attach-webview', 'will-navigate', 'will-redirect']);
  });

  it('has all web preferences in one place', () => {
    expect(Object.entries(PAGE_PREFERENCES).filter(([, on]) => on)).toEqual([
      ['contextIsolation', true],
      ['sandbox', true],
      ['webSecurity', true],
    ]);
    // The page's timers must keep running when another window covers it.
    expect(PAGE_PREFERENCES).toMatchObject({
      backgroundThrottling: false,
      nodeIntegration: false,
      webviewTag: false,
      navigateOnDragDrop: false,
      devTools: false,
    });
  });
});
