import { existsSync } from 'node:fs';
import { expect } from '@playwright/test';
import { startDisplay } from '../../scripts/start/display.mjs';
import { execOutput, TestProcess } from './process';

const SIZE = '1366x768';

export function whyNoWindowManager(): string | null {
  const missing = ['openbox', 'wmctrl', 'xprop'].find((program) => !existsSync(`/usr/bin/${program}`));
  return missing === undefined ? null : `${missing} is not installed`;
}

/** An X display with a window manager. A window's `id` is the one that X gave it. */
class Desktop {
  readonly size = SIZE;
  private workspaceCount = 1;

  constructor(readonly display: string) {}

  minimise(id: number): Promise<void> {
    return this.changeState(id, 'add,hidden');
  }

  leaveFullScreen(id: number): Promise<void> {
    return this.changeState(id, 'remove,fullscreen');
  }

  /** Returns a window's state as the window manager sees it. Electron's own answers may differ. */
  async describe(id: number): Promise<{ isMinimised: boolean; isFullScreen: boolean; size: string | undefined }> {
    const state = await this.run('xprop', '-id', String(id), '_NET_WM_STATE');
    const rows = (await this.run('wmctrl', '-lG')).split('\n').map((line) => line.split(/\s+/));
    const size = rows.find(([other]) => Number(other) === id)?.slice(4, 6);
    return { isMinimised: state.includes('HIDDEN'), isFullScreen: state.includes('FULLSCREEN'), size: size?.join('x') };
  }

  /** Resolves once the window manager has made the change. The window may undo it at once, so this waits for a later request instead. */
  private async changeState(id: number, change: string): Promise<void> {
    await this.run('wmctrl', '-i', '-r', String(id), '-b', change);
    this.workspaceCount += 1;
    await this.run('wmctrl', '-n', String(this.workspaceCount));
    await expect.poll(() => this.run('xprop', '-root', '_NET_NUMBER_OF_DESKTOPS')).toContain(`= ${this.workspaceCount}\n`);
  }

  private run(...command: readonly string[]): Promise<string> {
    return execOutput('env', `DISPLAY=${this.display}`, ...command);
  }
}

/** Runs `use` with openbox on a display of its own. The displays of the other tests have no window manager. */
export async function withWindowManager(use: (desktop: Desktop) => Promise<void>): Promise<void> {
  const display = await startDisplay({ size: SIZE });
  const openbox = new TestProcess(['openbox', '--sm-disable', '--startup', 'echo ready'], {
    env: { ...process.env, DISPLAY: display.name },
  });
  try {
    expect(await openbox.waitForLine(/^ready$/), openbox.stderr).not.toBeNull();
    await use(new Desktop(display.name));
  } finally {
    // The window manager ends with its display.
    await display.stop();
    await openbox.ended;
  }
}
