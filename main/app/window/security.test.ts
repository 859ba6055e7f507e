import type { Session } from 'electron';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { PAGE_PREFERENCES, setupLockdown } from './security';
import { electron, electronState, resetElectronState, sessionHandlers } from './testing/electron';

vi.mock('./electron', async () => (await import('./testing/electron')).electron);

beforeEach(() => {
  resetElectronState();
  setupLockdown(electron.session.defaultSession as unknown as Session);
});

describe('the lockdown', () => {
  it('grants no permission and no device', () => {
    const handlers = sessionHandlers as Record<string, (...args: unknown[]) => unknown>;
    const responses: unknown[] = [];
    handlers.setPermissionRequestHandler!(null, 'media', (response: unknown) => responses.push(response));
    responses.push(handlers.setPermissionCheckHandler!(null, 'media'), handlers.setDevicePermissionHandler!({ deviceType: 'usb' }));
    expect(responses).toEqual([false, false, false]);
  });

  it('stops all navigation, in every page', () => {
    const preventedEvents: string[] = [];
    const openResults: unknown[] = [];
    const contents = {
      setWebRTCIPHandlingPolicy: () => undefined,
      setWindowOpenHandler: (handler: () => unknown) => openResults.push(handler()),
      on: (name: string, listener: (event: { preventDefault(): void }) => void) => {
        listener({ preventDefault: () => preventedEvents.push(name) });
      },
    };
    electronState.app.emit('web-contents-created', {}, contents);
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
