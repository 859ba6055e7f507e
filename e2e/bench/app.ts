import { once } from 'node:events';
import { createRequire } from 'node:module';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { withTimeout } from '../../main/lib/timeout';
import { startDisplay, windowEnvironment } from '../../scripts/start/display.mjs';
import { sandboxArguments } from '../../scripts/start/sandbox.mjs';
import { Program } from './processes';
import { run, TIMEOUT_MS, waitFor } from './system';

/** The checkout that this bench was built in. */
export const ROOT = path.resolve(import.meta.dirname, '../..');
/** A page has finished loading when it uses at most a tenth of a core for this long. */
const IDLE_MS = 300;

export interface LaunchOptions {
  readonly switches?: readonly string[];
  /** A command prefix that execs Electron, such as strace. */
  readonly wrapper?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
}

type Display = Awaited<ReturnType<typeof startDisplay>>;

/** A running Electron app. Each has a virtual display of its own, so that no window covers another. */
export class App extends Program {
  private output = '';

  /** `startedAt` is the time at which Electron was launched, in ms since 1970. */
  private constructor(
    command: readonly string[],
    env: NodeJS.ProcessEnv,
    private readonly display: Display,
    readonly startedAt = Date.now(),
  ) {
    // The last two pipes carry the DevTools protocol, if Electron is started with the switch that enables it.
    super(command, { env, stdio: ['ignore', 'pipe', 'pipe', 'pipe', 'pipe'] });
    for (const stream of [this.child.stdout!, this.child.stderr!])
      stream.on('data', (chunk) => {
        this.output += chunk;
      });
  }

  /** Starts Electron on a new display. `args` are the app's path and its arguments. */
  static async launch(args: readonly string[], { switches = [], wrapper = [], env }: LaunchOptions): Promise<App> {
    const electron = createRequire(import.meta.url)('electron') as unknown as string;
    const command = [...wrapper, electron, ...switches, ...sandboxArguments(electron), ...args];
    const display = await startDisplay({ endsWithLastWindow: true });
    // Hide this machine's printers from the kiosk, so that it prints its tickets to PDF files.
    return new App(command, { ...windowEnvironment(display), CUPS_SERVER: '/nowhere', LANGUAGE: 'en', ...env }, display);
  }

  /** Waits until the app's output matches `pattern`. If the app exits first, this throws an error that quotes the output. */
  waitForOutput(pattern: RegExp): Promise<RegExpExecArray> {
    return waitFor(`the app to write ${pattern}`, () => {
      if (this.child.stdout!.closed) throw new Error(`the app has ended:\n${this.output}`);
      return pattern.exec(this.output);
    });
  }

  /** Waits until the window is visible and its page is idle. Both are observed from outside, so the app needs no debugger. */
  async waitForWindow(): Promise<void> {
    const query = (...args: string[]) => run('xwininfo', '-display', this.display.name, ...args);
    const findWindow = () => /(0x\w+) ".*Kiosk \d/.exec(query('-root', '-children'));
    const [, id] = await waitFor('the window', findWindow, 100);
    await waitFor('the window to be visible', () => query('-id', id!).includes('IsViewable'), 100);
    await waitFor('the page to be idle', async () => {
      const readUsage = this.measureProcessorTime();
      await sleep(IDLE_MS);
      return readUsage().renderer <= IDLE_MS / 10;
    });
  }

  /** Shuts the app down gracefully. */
  async stop(): Promise<void> {
    this.child.kill('SIGTERM');
    await withTimeout(once(this.child, 'exit'), TIMEOUT_MS, 'stopping the app');
    await this.kill();
  }

  override async kill(): Promise<void> {
    await super.kill();
    await this.display.stop();
  }
}
