import type { BrowserWindow, WebFrameMain } from 'electron';
import { CALL_CHANNEL, type IpcReply, type RouteUpdate, UPDATE_CHANNEL } from '../../../../shared/api/ipc';
import type { Router } from '../../routes/router';
import { ipcMain } from '../electron';
import { isAppUrl } from '../pages';

/**
 * Passes calls from one window's page to a router. The window opens before the kiosk is running, so a call waits until its route has been
 * enabled with `serve`.
 */
export class IpcServer {
  private router: Router | null = null;
  private servedRoutes: readonly unknown[] | undefined;
  private readonly waiters: (() => void)[] = [];

  constructor(private readonly window: BrowserWindow) {
    // Remove the handler of the setup assistant's window, if there was one, because a channel can have only one handler.
    ipcMain.removeHandler(CALL_CHANNEL);
    ipcMain.handle(CALL_CHANNEL, async ({ senderFrame }, name: unknown, argument: unknown): Promise<IpcReply> => {
      if (this.isOwnFrame(senderFrame)) return this.call(name, argument);
      // Import the messages lazily, so that loading them does not delay the opening of the window.
      const { localized } = await import('../../../../shared/i18n/messages');
      return { ok: false, error: localized('foreign_page') };
    });
  }

  /** Routes calls to `router` from now on. If `servedRoutes` is given, calls to other routes keep waiting. */
  serve(router: Router, servedRoutes?: readonly string[]): void {
    this.router = router;
    this.servedRoutes = servedRoutes;
    for (const resume of this.waiters.splice(0)) resume();
  }

  send(route: string, update: RouteUpdate): void {
    if (!this.window.isDestroyed()) this.window.webContents.send(UPDATE_CHANNEL, route, update);
  }

  private async call(name: unknown, argument: unknown): Promise<IpcReply> {
    while (this.router === null || this.servedRoutes?.includes(name) === false)
      await new Promise<void>((resume) => this.waiters.push(resume));
    return this.router(name, argument);
  }

  /** Whether a call comes from the page of this window itself, not from a frame inside it or from another window. */
  private isOwnFrame(frame: WebFrameMain | null): boolean {
    return frame !== null && !this.window.isDestroyed() && frame === this.window.webContents.mainFrame && isAppUrl(frame.url);
  }
}
