import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { placeAtFreePorts } from '../../scripts/ports.mjs';
import type { Request } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { OkResponse } from '../../shared/commands';
import type { SiteFile } from '../../shared/domain/site';
import { findEndpoint } from '../../main/client/address';
import { Connection } from '../../main/client/connection';
import { DISK_SILENT_MS } from '../../main/kiosk/timing';

const PROGRAMS = path.resolve(import.meta.dirname, '../../out/main');
const execute = promisify(execFile);
const TRIES = 20;

export type LinedResponse = Response & { readonly line: number };

export interface ClientRun {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly answers: readonly LinedResponse[];
}

/** A site of headless kiosks as real processes, with its own ports and folder. */
export class Processes {
  private readonly kiosks = new Map<number, ChildProcess>();
  private readonly said = new Map<number, string>();
  /** The beginning of the command line of a kiosk: the machine that it runs on. */
  within: (kiosk: number) => readonly string[] = () => [];

  private constructor(
    readonly folder: string,
    /** The build to run. A change takes effect at the next start. */
    public programs: string,
  ) {}

  static async make(events: readonly string[] = ['match=100:1200'], kiosks = 5, members = 3, programs = PROGRAMS): Promise<Processes> {
    if (!existsSync(path.join(programs, 'kiosk.js'))) throw new Error('the programs are not built: npm test builds them');
    const site = new Processes(await mkdtemp(path.join(os.tmpdir(), 'qk-kiosks-')), programs);
    const args = ['create', site.siteFolder, '--site', 'test', '--kiosks', String(kiosks), '--members', String(members)];
    await site.program('site', [...args, ...events.flatMap((event) => ['--event', event])]);
    await placeAtFreePorts(site.siteFile);
    return site;
  }

  get siteFolder(): string {
    return path.join(this.folder, 'site');
  }

  get siteFile(): string {
    return path.join(this.siteFolder, 'site.json');
  }

  data(kiosk: number): string {
    return path.join(this.folder, `k${kiosk}`);
  }

  async editSite(edit: (site: SiteFile) => SiteFile): Promise<SiteFile> {
    const site = edit(JSON.parse(await readFile(this.siteFile, 'utf8')) as SiteFile);
    await writeFile(this.siteFile, JSON.stringify(site));
    return site;
  }

  /** Runs a program. */
  async program(name: string, args: readonly string[], input = ''): Promise<ClientRun> {
    const child = spawn(process.execPath, [path.join(this.programs, `${name}.js`), ...args], { stdio: ['pipe', 'pipe', 'pipe'] });
    const output = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (text: string) => {
        output[stream] += text;
      });
    }
    child.stdin.end(input);
    const [status] = (await once(child, 'close')) as [number];
    const responses = output.stdout
      .split('\n')
      .filter((line) => line.startsWith('{'))
      .map((line) => JSON.parse(line) as LinedResponse);
    return { status, ...output, answers: responses };
  }

  /** Runs the command-line client with one command, or with null for the lines of `input`. */
  client(kiosk: number, command: readonly string[] | null, { json = true, input = '' } = {}): Promise<ClientRun> {
    const args = [String(kiosk), '--site', this.siteFile, '--data', this.data(kiosk), ...(json ? ['--json'] : []), ...(command ?? [])];
    return this.program('client', args, input);
  }

  /** Everything that a kiosk's processes wrote to standard error. */
  words(kiosk: number): string {
    return this.said.get(kiosk) ?? '';
  }

  /** Sends a request to the local socket. That is faster than a client process. */
  async ask(kiosk: number, request: Request): Promise<Response> {
    const connection = await this.connect(kiosk);
    try {
      return await connection.execute(request);
    } finally {
      connection.close();
    }
  }

  /** Repeats a request while the kiosks choose a leader or a write is slow. @throws if it is refused */
  async insist<A extends OkResponse>(kiosk: number, request: Request): Promise<A> {
    for (let tries = 1; ; tries += 1) {
      const response = await this.ask(kiosk, request);
      if (response.ok) return response as A;
      if (tries < TRIES && response.said?.code === 'disk_silent') await sleep(DISK_SILENT_MS);
      else if (tries === TRIES || (response.reason !== 'no_majority' && response.reason !== 'timeout'))
        throw new Error(`${JSON.stringify(request)} at kiosk ${kiosk}: ${response.message}`);
    }
  }

  async connect(kiosk: number): Promise<Connection> {
    return Connection.open(await findEndpoint(this.data(kiosk)));
  }

  /** Sends a signal, for example SIGSTOP. */
  signal(kiosk: number, signal: NodeJS.Signals): void {
    this.kiosks.get(kiosk)!.kill(signal);
  }

  /** Starts a kiosk; resolves with its ready line. */
  async start(kiosk: number, data = this.data(kiosk), more: readonly string[] = []): Promise<{ kiosk: number; pid: number; port: number }> {
    const command = [process.execPath, path.join(this.programs, 'kiosk.js'), String(kiosk), '--site', this.siteFile];
    const [program = '', ...words] = [...this.within(kiosk), ...command, '--data', data, '--headless', ...more];
    const child = spawn(
      program,
      words,
      // Started from another folder, as by a service or an icon.
      { stdio: ['ignore', 'pipe', 'pipe'], cwd: this.folder },
    );
    this.kiosks.set(kiosk, child);
    let errors = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors += text;
      this.said.set(kiosk, this.words(kiosk) + text);
    });
    const failed = once(child, 'exit').then(([status]) => {
      throw new Error(`kiosk ${kiosk} ended with ${String(status)}: ${errors}`);
    });
    failed.catch(() => undefined);
    const [text] = (await Promise.race([once(child.stdout, 'data'), failed])) as [Buffer];
    return JSON.parse(/^ready (\{.*\})$/m.exec(String(text))![1]!) as { kiosk: number; pid: number; port: number };
  }

  /** Starts a kiosk that must fail. Resolves with its exit status and message. */
  async refused(kiosk: number, args: readonly string[] = []): Promise<{ status: number; stderr: string }> {
    const { status, stderr } = await this.program('kiosk', [
      String(kiosk),
      '--site',
      this.siteFile,
      '--data',
      this.data(kiosk),
      '--headless',
      ...args,
    ]);
    return { status, stderr };
  }

  /** Ends a kiosk by a signal. Resolves with its exit status or the signal. */
  async end(kiosk: number, signal: NodeJS.Signals = 'SIGKILL'): Promise<number | string> {
    const child = this.kiosks.get(kiosk)!;
    if (child.exitCode !== null || child.signalCode !== null) return child.exitCode ?? child.signalCode!;
    const exited = once(child, 'exit');
    // A suspended process does not react to other signals.
    if (signal === 'SIGKILL') child.kill('SIGCONT');
    child.kill(signal);
    const [status, by] = (await exited) as [number | null, string | null];
    return status ?? by!;
  }

  /** Waits for a kiosk's process to end by itself. */
  async gone(kiosk: number): Promise<number | string> {
    const child = this.kiosks.get(kiosk)!;
    if (child.exitCode !== null || child.signalCode !== null) return child.exitCode ?? child.signalCode!;
    const [status, by] = (await once(child, 'exit')) as [number | null, string | null];
    return status ?? by!;
  }

  async remove(): Promise<void> {
    await Promise.all([...this.kiosks.keys()].map((kiosk) => this.end(kiosk)));
    await rm(this.folder, { recursive: true, force: true });
  }
}

/** Runs a shell script in its own mount and process namespaces. Returns null if this is not root. */
export async function inPrivateNamespace(script: string, args: readonly string[]): Promise<string | null> {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return null;
  const { stdout } = await execute('unshare', ['--mount', '--propagation', 'private', 'bash', '-eu', '-c', script, 'bash', ...args], {
    maxBuffer: 64 * 1024 * 1024,
  });
  return stdout;
}

export { PROGRAMS };
