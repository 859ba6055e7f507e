import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DISK_STALL_MS } from '../../main/core/engine/trust/splitBrainGuard';
import { findEndpoint } from '../../main/io/client/address';
import { Connection } from '../../main/io/client/connection';
import { assignFreePorts } from '../../scripts/ports.mjs';
import { isMutating, type Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { OkResponse } from '../../shared/commands';
import type { StatusResponse } from '../../shared/commands/site/status';
import type { SiteFile } from '../../shared/domain/site/site';
import type { Placement } from './hosts';
import { BUILD_FOLDER, type Command, type ProgramRun, programCommand, programEnvironment, TestProcess } from './process';

export const ATTEMPTS_MAX = 20;
/** The client's exit status if the outcome of a command is unknown. */
const UNKNOWN_STATUS = 4;
const CONVERGE_TIMEOUT_MS = 60_000;
const POLL_INTERVAL_MS = 50;

export interface SiteOptions {
  /** The site's id. Default: `test`. */
  readonly name?: string;
  /** The number of kiosks in the site file. Default: 5. */
  readonly kiosks?: number;
  /** How many of the kiosks are members at the start. Default: 3, or all kiosks if there are fewer. */
  readonly members?: number;
  /** The site's events, each as `id=capacity:price`, with the price in cents. Default: `match=100:1200`. */
  readonly events?: readonly string[];
  /** Arguments for `site create` that replace `events`, for example `--from FILE`. */
  readonly args?: readonly string[];
}

export interface LaunchOptions {
  /** A command prefix that execs the kiosk, such as strace. */
  readonly wrapper?: Command;
  readonly env?: Readonly<Record<string, string>>;
  /** More arguments for the kiosk. They override the usual `--site` and `--data`. */
  readonly args?: readonly string[];
}

export interface ProgramResult extends ProgramRun {
  /** The lines of standard output that are JSON objects. `line` is the number of the input line that a response belongs to. */
  readonly responses: readonly (Response & { readonly line: number })[];
}

/**
 * A site with its own folder and ports, whose kiosks run as real processes without windows. Live tests, specs, the nemesis (fault
 * injector), the fuzzer and the benchmarks all build on it. `Cluster` adds windows, and `DiskSite` adds failing disks.
 */
export class Site {
  /** Returns the command prefix for a kiosk, for example to run it on another host. */
  wrapper: (kiosk: number) => Command = () => [];
  /** Every kiosk process that was launched, oldest first. */
  private readonly launches: { readonly kiosk: number; readonly process: TestProcess }[] = [];
  private isRemoved = false;

  constructor(
    readonly folder = mkdtempSync(path.join(os.tmpdir(), 'qk-site-')),
    /** The folder of the build to run. A change takes effect at the next start. */
    public programs = BUILD_FOLDER,
  ) {}

  /** Creates a site in a new temporary folder. It starts no kiosk. */
  static create(options?: SiteOptions): Promise<Site> {
    return new Site().createFiles(options);
  }

  /** Writes the site file and the keys, and gives each kiosk a free port. */
  async createFiles(options: SiteOptions = {}, siteCommand = programCommand('site', this.programs)): Promise<this> {
    const { name = 'test', kiosks = 5, members = Math.min(3, kiosks), events = ['match=100:1200'] } = options;
    const { args = events.flatMap((event) => ['--event', event]) } = options;
    const sizeArgs = ['--kiosks', String(kiosks), '--members', String(members)];
    const command = [...siteCommand, 'create', this.siteFolder, '--site', name, ...sizeArgs, ...args];
    const { status, stderr } = await new TestProcess(command, { env: programEnvironment() }).finish();
    if (status !== 0) throw new Error(`the site was not created: ${stderr}`);
    await assignFreePorts(this.siteFile);
    return this;
  }

  get siteFolder(): string {
    return path.join(this.folder, 'site');
  }

  get siteFile(): string {
    return path.join(this.siteFolder, 'site.json');
  }

  /** Returns the folder with a kiosk's site file and keys. */
  siteFolderOf(_kiosk: number): string {
    return this.siteFolder;
  }

  dataFolder(kiosk: number): string {
    return path.join(this.folder, `k${kiosk}`);
  }

  /** Returns the arguments that select a kiosk of this site, for the kiosk itself, its window or its client. */
  kioskArgs(kiosk: number, data = this.dataFolder(kiosk)): readonly string[] {
    return [String(kiosk), '--site', this.siteFile, '--data', data];
  }

  async readSite(): Promise<SiteFile> {
    return JSON.parse(await readFile(this.siteFile, 'utf8')) as SiteFile;
  }

  async editSite(edit: (site: SiteFile) => SiteFile): Promise<SiteFile> {
    const site = edit(await this.readSite());
    await writeFile(this.siteFile, JSON.stringify(site));
    return site;
  }

  /** Runs each kiosk on its own host from now on, and writes the hosts' addresses into the site file. */
  async placeOn(hosts: Placement): Promise<void> {
    this.wrapper = (kiosk) => hosts.on(kiosk);
    await this.editSite((site) => ({ ...site, kiosks: site.kiosks.map((kiosk) => ({ ...kiosk, host: hosts.address(kiosk.id) })) }));
  }

  /** Starts a kiosk's process, and does not wait for it. */
  launch(kiosk: number, { wrapper = [], env = {}, args = [] }: LaunchOptions = {}): TestProcess {
    if (this.isRemoved) throw new Error(`kiosk ${kiosk} was not started, because its site is removed`);
    const command = [...programCommand('kiosk', this.programs), ...this.kioskArgs(kiosk), '--headless', ...args];
    // Run the kiosk outside the checkout, as it would run when started by a service or a desktop icon.
    const child = new TestProcess([...this.wrapper(kiosk), ...wrapper, ...command], { cwd: this.folder, env: programEnvironment(env) });
    this.launches.push({ kiosk, process: child });
    return child;
  }

  /** Starts a kiosk, and waits until it accepts clients. If it exits first, this throws an error that quotes its standard error. */
  start(kiosk: number, options?: LaunchOptions): Promise<TestProcess> {
    return this.launch(kiosk, options).waitUntilReady();
  }

  async startAll(kiosks: readonly number[], options?: LaunchOptions): Promise<void> {
    await Promise.all(kiosks.map((kiosk) => this.start(kiosk, options)));
  }

  process(kiosk: number): TestProcess {
    return this.processesOf(kiosk).at(-1)!;
  }

  /** Returns everything that a kiosk's processes, past and present, wrote to standard error. */
  stderr(kiosk: number): string {
    return this.processesOf(kiosk).reduce((text, { stderr }) => text + stderr, '');
  }

  /** Says of each kiosk process so far whether it runs or how it has ended, with its last lines of standard error. For a failure's report. */
  describeProcesses(): string {
    return this.launches.map(({ kiosk, process }) => `kiosk ${kiosk}, ${process.describe()}`).join('\n');
  }

  signal(kiosk: number, signal: NodeJS.Signals): void {
    this.process(kiosk).signal(signal);
  }

  /** Ends a kiosk with a signal, by default SIGKILL. Resolves with its exit status or the name of the signal. */
  kill(kiosk: number, signal?: NodeJS.Signals): Promise<number | string> {
    return this.process(kiosk).end(signal);
  }

  async killKiosks(kiosks: readonly number[], signal?: NodeJS.Signals): Promise<void> {
    await Promise.all(kiosks.map((kiosk) => this.kill(kiosk, signal)));
  }

  /** Runs one of the product's programs to its end, whatever its exit status is. */
  async runProgram(name: string, args: readonly string[], input = ''): Promise<ProgramResult> {
    const run = await new TestProcess([...programCommand(name, this.programs), ...args], { input, env: programEnvironment() }).finish();
    return withResponses(run);
  }

  /**
   * Runs the command-line client with one command, which it repeats as `ask` does. If `command` is empty, the client reads its commands
   * from `input`.
   */
  runClient(kiosk: number, command: readonly string[], { json = true, input = '' } = {}): Promise<ProgramResult> {
    const args = [...this.kioskArgs(kiosk, this.dataForClients(kiosk)), ...(json ? ['--json'] : [])];
    return repeatWhileUnknown(command, (words) => this.runProgram('client', [...args, ...words], input));
  }

  /** Connects to a kiosk's local socket. Rejects with the system's error if the kiosk is not running. */
  async connect(kiosk: number): Promise<Connection> {
    return Connection.open(await findEndpoint(this.dataForClients(kiosk)));
  }

  /**
   * Sends a request as the operator. This is much faster than `runClient`, and rejects like `connect`. On a busy machine any outcome may be
   * unknown at first, so the request is then repeated with the same id. A test that wants to see such a response sets `timeoutMs`.
   */
  async ask(kiosk: number, request: Request): Promise<Response> {
    if (!isMutating(request) || request.timeoutMs !== undefined) return this.send(kiosk, request);
    const repeatable = withId(request);
    let response = await this.send(kiosk, repeatable);
    for (let attempts = 1; !response.ok && response.reason === 'timeout' && attempts < ATTEMPTS_MAX; attempts += 1) {
      const next = await this.send(kiosk, repeatable).catch(() => null);
      // If the kiosk has died, the outcome stays unknown.
      if (next === null || (!next.ok && next.reason === 'unreachable')) break;
      response = next;
    }
    return response;
  }

  async status(kiosk: number): Promise<StatusResponse> {
    return (await this.ask(kiosk, { op: 'status' })) as StatusResponse;
  }

  /** Like `ask`, but retries while the kiosks elect a leader or a write is slow. Throws if the request is refused. */
  async askUntilOk<R extends OkResponse>(kiosk: number, request: Request): Promise<R> {
    const repeatable = withId(request);
    for (let attempts = 1; ; attempts += 1) {
      const response = await this.send(kiosk, repeatable);
      if (response.ok) return response as R;
      if (attempts < ATTEMPTS_MAX && response.said?.code === 'disk_silent') await sleep(DISK_STALL_MS);
      else if (attempts === ATTEMPTS_MAX || (response.reason !== 'no_majority' && response.reason !== 'timeout'))
        throw new Error(`${JSON.stringify(request)} at kiosk ${kiosk}: ${response.message}`);
    }
  }

  /** Waits until these kiosks have applied the same log, and returns the first kiosk's response to `show`. Throws after a minute. */
  async waitForConvergence(kiosks: readonly number[]): Promise<ShowResponse> {
    for (const deadline = performance.now() + CONVERGE_TIMEOUT_MS; ; await sleep(POLL_INTERVAL_MS)) {
      const responses = await Promise.all(kiosks.map((kiosk) => this.askUntilOk<ShowResponse>(kiosk, { op: 'show' })));
      const states = new Set(responses.map(({ state }) => `${state.applied} ${state.hash}`));
      // Kiosks that have not founded their site yet agree too.
      if (states.size === 1 && responses[0]!.state.applied > 0) return responses[0]!;
      if (performance.now() > deadline) throw new Error(`the logs differ: ${[...states].join(', ')}`);
    }
  }

  async killAll(): Promise<void> {
    await Promise.all(this.launches.map(({ process }) => process.end()));
  }

  async remove(): Promise<void> {
    this.isRemoved = true;
    await this.killAll();
    await removeFolder(this.folder);
  }

  /** Sends a request once, over a new connection. */
  protected async send(kiosk: number, request: Request): Promise<Response> {
    const connection = await this.connect(kiosk);
    return connection.execute(request).finally(() => connection.close());
  }

  /** Returns the path under which a client finds a kiosk's data folder. */
  protected dataForClients(kiosk: number): string {
    return this.dataFolder(kiosk);
  }

  private processesOf(kiosk: number): readonly TestProcess[] {
    return this.launches.flatMap((entry) => (entry.kiosk === kiosk ? [entry.process] : []));
  }
}

export function withResponses(run: ProgramRun): ProgramResult {
  return { ...run, responses: run.stdout.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : [])) };
}

/** Lets a client run a command, and repeats it with its id while its outcome is unknown, unless the command has a timeout. */
export async function repeatWhileUnknown(
  command: readonly string[],
  run: (words: readonly string[]) => Promise<ProgramResult>,
): Promise<ProgramResult> {
  const words = [...command];
  const mayRepeat = command.length > 0 && !command.join(' ').includes('--timeout');
  for (let attempts = 1; ; attempts += 1) {
    const result = await run(words);
    const id = /--id\s+([\w.:-]*\w)/.exec(result.stdout)?.[1];
    if (result.status !== UNKNOWN_STATUS || !mayRepeat || id === undefined || attempts === ATTEMPTS_MAX) return result;
    if (!words.includes('--id')) words.push('--id', id);
  }
}

function withId(request: Request): Request {
  return isMutating(request) ? { ...request, id: request.id ?? randomUUID() } : request;
}

/** Deletes a folder. It retries, because the helper processes of a killed Chromium keep writing for a moment. */
export function removeFolder(folder: string): Promise<void> {
  return rm(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}
