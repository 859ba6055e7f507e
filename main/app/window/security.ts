import type { Session, WebContents, WebPreferences } from 'electron';
import { app } from './electron';

/** The security settings of the kiosk's page. All are set explicitly, so that they do not depend on Electron's defaults. */
export const PAGE_PREFERENCES: WebPreferences = {
  contextIsolation: true,
  sandbox: true,
  nodeIntegration: false,
  nodeIntegrationInWorker: false,
  nodeIntegrationInSubFrames: false,
  webSecurity: true,
  allowRunningInsecureContent: false,
  webviewTag: false,
  navigateOnDragDrop: false,
  spellcheck: false,
  // Disable the developer tools entirely, so that no shortcut or menu can open them.
  devTools: false,
  // The page's timers must keep running when another window covers it.
  backgroundThrottling: false,
};

/**
 * Disables Chromium's network access, for all pages, frames and workers. Call it before the app is ready. The kiosk's own links use
 * Node's sockets, and are not affected.
 *
 * The content security policy does not cover WebRTC, DNS prefetching or preconnecting. But Chromium passes the host of every connection
 * through its resolver, even a numeric address, so a resolver that always fails stops them all. The exception is WebRTC over UDP, which
 * `restrictWebContents` turns off.
 */
export function disableChromiumNetwork(): void {
  app.commandLine.appendSwitch('host-resolver-rules', 'MAP * ^NOTFOUND');
  // Chromium must not search the network for a proxy either.
  app.commandLine.appendSwitch('no-proxy-server');
}

/** Denies permissions, new windows, navigation, embedded pages and WebRTC over UDP. */
export function setupLockdown(session: Session): void {
  session.setPermissionRequestHandler((_contents, _permission, callback) => callback(false));
  session.setPermissionCheckHandler(() => false);
  session.setDevicePermissionHandler(() => false);
  app.on('web-contents-created', (_event, contents) => restrictWebContents(contents));
}

function restrictWebContents(contents: WebContents): void {
  contents.setWebRTCIPHandlingPolicy('disable_non_proxied_udp');
  contents.setWindowOpenHandler(() => ({ action: 'deny' }));
  contents.on('will-navigate', (event) => event.preventDefault());
  contents.on('will-redirect', (event) => event.preventDefault());
  contents.on('will-attach-webview', (event) => event.preventDefault());
}
