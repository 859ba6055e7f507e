import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { type BirpcReturn, createBirpc } from 'birpc';
import type { KioskThread, MainThread } from '../../main/app/window/worker';
import type { Arguments, Result, RouteName } from '../../renderer/api/call';
import { AppError } from '../../shared/i18n/messages';
import { programEnvironment } from '../harness/process';
import type { Site } from '../harness/site';

/** Runs a worker thread, and passes its messages to and from the parent process. */
const RELAY = `
  const worker = new (require('node:worker_threads').Worker)(process.argv[1]);
  worker.on('message', (message) => process.send(message));
  process.on('message', (message) => worker.postMessage(message)).on('disconnect', () => process.exit());`;

/**
 * The kiosk of a window, with its routes, outbox and print queue, but without Electron and the page. It has a process of its own, which
 * starts in a fraction of a window's time. The test calls the routes, and stands in for the main thread.
 */
export class Counter {
  private child!: ChildProcess;
  private thread!: BirpcReturn<KioskThread, MainThread>;

  /** @param programs the folder that has worker.js */
  constructor(
    private readonly site: Site,
    readonly id: number,
    private readonly programs = site.programs,
  ) {}

  async start(): Promise<void> {
    const child = spawn(process.execPath, ['-e', RELAY, path.join(this.programs, 'worker.js')], {
      env: programEnvironment(),
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    const mainThread = new Proxy({} as MainThread, {
      get: (_, name) => () => (name === 'renderPdf' ? Buffer.from('%PDF') : name === 'printers' ? [] : undefined),
    });
    const thread = createBirpc<KioskThread, MainThread>(mainThread, {
      post: (message) => child.send(message, () => {}),
      on: (listener) => child.on('message', listener),
      timeout: -1,
    });
    child.once('exit', () => thread.$close());
    Object.assign(this, { child, thread });
    const args = { kiosk: this.id, sitePath: this.site.siteFile, dataPath: this.site.dataFolder(this.id), metrics: null };
    // The demo's mode has the route that pulls the network cable.
    const result = await thread.start({ args, installation: null, mode: 'demo', systemLanguage: 'en', healCount: 0 });
    if (!result.ok) throw new Error(`kiosk ${this.id} did not start: ${JSON.stringify(result)}`);
  }

  /** Calls a route. @throws AppError if it is refused, or Error if the kiosk is killed first */
  async call<N extends RouteName>(route: N, ...[argument]: Arguments<N>): Promise<Result<N>> {
    const reply = await this.thread.call(route, argument);
    if (!reply.ok) throw new AppError(reply.error);
    return reply.value as Result<N>;
  }

  async kill(): Promise<void> {
    if (this.child?.kill('SIGKILL')) await once(this.child, 'exit');
  }
}
