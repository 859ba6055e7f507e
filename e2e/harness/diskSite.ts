import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Request } from '../../shared/api/requests';
import type { LogEntryView, Response } from '../../shared/api/responses';
import { type Ballot, compareBallots, ZERO_BALLOT } from '../../shared/ballot';
import type { BuyResponse } from '../../shared/commands/buy';
import { BUY_TIMEOUT_MS } from '../../shared/commands/fields';
import type { ShowResponse } from '../../shared/commands/show';
import type { SiteFile } from '../../shared/domain/site';
import { findEndpoint } from '../../main/client/address';
import { Connection } from '../../main/client/connection';
import { highWaterMarkFolder } from '../../main/site/folders';
import { scan } from '../../main/storage/line';
import type { PrivateHosts } from './hosts';
import { DISKS, type Failure, type PrivateMounts } from './mounts';
import { type ClientRun, PROGRAMS, Processes } from './site';

/** A headless kiosk as a process, with all its output. */
export class KioskProcess {
  readonly lines: string[] = [];
  private readonly listeners = new Set<() => void>();
  /** Resolves with the exit status or signal, after the last line. */
  readonly ended: Promise<number | string>;
  private isOver = false;

  constructor(private readonly child: ChildProcessByStdio<null, Readable, Readable>) {
    for (const stream of [child.stdout, child.stderr]) {
      createInterface({ input: stream }).on('line', (line) => {
        this.lines.push(line);
        this.tell();
      });
    }
    this.ended = once(child, 'close').then(([status, signal]) => {
      this.isOver = true;
      this.tell();
      return (status as number | null) ?? (signal as string);
    });
  }

  get over(): boolean {
    return this.isOver;
  }

  get pid(): number {
    return this.child.pid!;
  }

  /** Resolves with the first matching line; null if the process ends without one. */
  async said(pattern: RegExp): Promise<string | null> {
    for (;;) {
      const line = this.lines.find((candidate) => pattern.test(candidate));
      if (line !== undefined) return line;
      if (this.isOver) return null;
      await new Promise<void>((resolve) => this.listeners.add(resolve));
    }
  }

  async end(signal: NodeJS.Signals): Promise<number | string> {
    this.child.kill(signal);
    return this.ended;
  }

  private tell(): void {
    for (const listener of this.listeners) listener();
    this.listeners.clear();
  }
}

/** How to start a kiosk's process. */
export interface Launch {
  /** A command that runs the kiosk. */
  readonly wrapper?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** More arguments of the kiosk. */
  readonly more?: readonly string[];
}

/** The parts of the journal's format that contain promises. */
interface JournalDocument {
  readonly h?: { readonly promised: Ballot };
  readonly r?: { readonly t: string; readonly ballot?: Ballot };
}

/** Kiosks whose disks can fail, and a record of the sales that they acknowledged. */
export class DiskSite {
  /** The acknowledged tickets by request id. */
  readonly sold = new Map<string, readonly number[]>();
  /** Requests with an unknown outcome. */
  readonly unknown = new Set<string>();
  private readonly kiosks = new Map<number, KioskProcess>();
  private readonly connections = new Map<number, Connection>();
  private counter = 0;
  /** The kiosk whose disk is frozen. */
  private frozen: number | null = null;

  private constructor(
    private readonly site: Processes,
    private readonly mounts: PrivateMounts | null,
  ) {}

  /** @param mounts where the data folders are; null: in the open */
  static async make(mounts: PrivateMounts | null, members = 3): Promise<DiskSite> {
    return new DiskSite(await Processes.make(['match=100000:1200'], members, members), mounts);
  }

  /** Sets each kiosk's address to its own host. Call it before the first start. */
  async place(hosts: Pick<PrivateHosts, 'address'>): Promise<void> {
    await this.site.editSite((site) => ({ ...site, kiosks: site.kiosks.map((spec) => ({ ...spec, host: hosts.address(spec.id) })) }));
  }

  data(kiosk: number): string {
    return this.site.data(kiosk);
  }

  kiosk(kiosk: number): KioskProcess {
    return this.kiosks.get(kiosk)!;
  }

  /** Puts a kiosk's data folder on a disk that can fail. Returns why that is impossible here, or null. */
  async mount(kiosk: number, failure: Failure): Promise<string | null> {
    await Promise.all([mkdir(this.backing(kiosk)), mkdir(this.data(kiosk))]);
    try {
      await this.mounts!.run(DISKS[failure].make, this.backing(kiosk), this.data(kiosk));
      return null;
    } catch (error) {
      return `needs a small disk of its own, which can't be made here: ${(error as Error).message}`;
    }
  }

  async failDisk(kiosk: number, failure: Failure): Promise<void> {
    await this.mounts!.run(DISKS[failure].fail, this.backing(kiosk), this.data(kiosk));
  }

  /** From now on writes to a kiosk's disk hang, as on a network drive without its server. */
  async freezeDisk(kiosk: number): Promise<void> {
    this.frozen = kiosk;
    await this.mounts!.run('fsfreeze --freeze $1', this.data(kiosk));
  }

  async thawDisk(): Promise<void> {
    if (this.frozen !== null) await this.mounts!.run('fsfreeze --unfreeze $1', this.data(this.frozen));
    this.frozen = null;
  }

  /** Mounts the folder again. The kiosk must not be running. */
  async mendDisk(kiosk: number, failure: Failure): Promise<void> {
    await this.mounts!.run(DISKS[failure].mend, this.backing(kiosk), this.data(kiosk));
  }

  /** Starts a kiosk's process. Does not wait until it is ready. */
  launch(kiosk: number, { wrapper = [], environment = {}, more = [] }: Launch = {}): KioskProcess {
    const program = [process.execPath, path.join(PROGRAMS, 'kiosk.js'), String(kiosk), '--headless'];
    const command = [...wrapper, ...program, '--site', this.site.siteFile, '--data', this.data(kiosk), ...more];
    const [file, ...args] = this.mounts === null ? command : this.mounts.inside(command);
    const child = spawn(file!, args, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...environment } });
    const started = new KioskProcess(child);
    this.kiosks.set(kiosk, started);
    return started;
  }

  /** Starts a kiosk and waits until it is ready. */
  async start(kiosk: number, launch: Launch = {}): Promise<KioskProcess> {
    const started = this.launch(kiosk, launch);
    if ((await started.said(/^ready \{/)) === null) throw new Error(`kiosk ${kiosk} did not start: ${started.lines.join('\n')}`);
    return started;
  }

  /** Runs the command-line client. */
  client(kiosk: number, ...command: readonly string[]): Promise<ClientRun> {
    return this.site.program('client', [String(kiosk), '--site', this.site.siteFile, '--data', this.seen(kiosk), '--json', ...command]);
  }

  /** Runs a tool of the operator. */
  program(name: string, ...args: readonly string[]): Promise<ClientRun> {
    return this.site.program(name, [...args, '--site', this.site.siteFile]);
  }

  /** Sends a request to the kiosk's local socket. If the kiosk is unreachable, the answer says so. */
  async ask(kiosk: number, request: Request): Promise<Response> {
    let connection = this.connections.get(kiosk);
    if (connection === undefined || connection.closed) {
      try {
        connection = await Connection.open(await findEndpoint(this.seen(kiosk)));
      } catch (error) {
        return { ok: false, op: request.op, reason: 'unreachable', message: (error as Error).message };
      }
      this.connections.set(kiosk, connection);
    }
    return connection.execute(request);
  }

  /** Buys one ticket and records the outcome. */
  async buy(kiosk: number, id = this.newId(), timeoutMs = BUY_TIMEOUT_MS): Promise<Response> {
    const response = await this.ask(kiosk, { op: 'buy', items: [{ n: 1 }], id, timeoutMs });
    if (response.ok) {
      this.sold.set(id, (response as BuyResponse).tickets);
      this.unknown.delete(id);
    } else if (response.reason === 'timeout') this.unknown.add(id);
    return response;
  }

  newId(): string {
    this.counter += 1;
    return `sale-${this.counter}`;
  }

  async show(kiosk: number): Promise<ShowResponse> {
    const response = await this.ask(kiosk, { op: 'show', last: 1 });
    if (!response.ok) throw new Error(`kiosk ${kiosk}: ${response.message}`);
    return response as ShowResponse;
  }

  /** All applied entries of a kiosk, from slot 1 on. */
  async log(kiosk: number): Promise<readonly LogEntryView[]> {
    const entries: LogEntryView[] = [];
    for (let from: number | undefined = 1; from !== undefined; ) {
      const page = await this.ask(kiosk, { op: 'show', from });
      if (!page.ok) throw new Error(`kiosk ${kiosk}: ${page.message}`);
      entries.push(...(page as ShowResponse).log);
      from = (page as ShowResponse).nextSlot;
    }
    return entries;
  }

  /** Ends a kiosk, and deletes its data and the recorded sales. */
  async forget(kiosk: number): Promise<void> {
    await this.kiosk(kiosk).end('SIGKILL');
    await rm(this.data(kiosk), { recursive: true, force: true });
    const { uid } = JSON.parse(await readFile(this.site.siteFile, 'utf8')) as SiteFile;
    await rm(path.join(highWaterMarkFolder(), `sales-${uid}`), { force: true });
    this.sold.clear();
    this.unknown.clear();
  }

  /** Saves a stopped kiosk's folder and the recorded sales. The returned function restores them. */
  async keep(kiosk: number): Promise<() => Promise<void>> {
    const copy = path.join(this.site.folder, `kept-${kiosk}`);
    await cp(this.data(kiosk), copy, { recursive: true, filter: (file) => !file.endsWith('.sock') });
    const { incarnation } = JSON.parse(await readFile(path.join(copy, 'journal.exists'), 'utf8')) as { incarnation: string };
    const highWaterMark = path.join(highWaterMarkFolder(), incarnation);
    const marked = await readFile(highWaterMark);
    const [sold, unknown] = [[...this.sold], [...this.unknown]];
    return async () => {
      for (const name of await readdir(this.data(kiosk))) await rm(path.join(this.data(kiosk), name), { recursive: true });
      await cp(copy, this.data(kiosk), { recursive: true });
      // Otherwise the kiosk would notice.
      await writeFile(highWaterMark, marked);
      this.sold.clear();
      for (const [id, tickets] of sold) this.sold.set(id, tickets);
      this.unknown.clear();
      for (const id of unknown) this.unknown.add(id);
    };
  }

  /** The highest promise in a stopped kiosk's journal. */
  async promised(kiosk: number): Promise<Ballot> {
    let highest = ZERO_BALLOT;
    for (const name of (await readdir(this.data(kiosk))).filter((file) => /^journal-\d+\.db$/.test(file))) {
      for (const payload of scan(await readFile(path.join(this.data(kiosk), name))).payloads) {
        const { h, r } = JSON.parse(payload) as JournalDocument;
        const ballot = h?.promised ?? (r?.t === 'promise' || r?.t === 'accept' ? r.ballot : undefined);
        if (ballot !== undefined && compareBallots(ballot, highest) > 0) highest = ballot;
      }
    }
    return highest;
  }

  async remove(): Promise<void> {
    for (const connection of this.connections.values()) connection.close();
    // Even a kill does not end a process that waits for a frozen disk.
    await this.thawDisk();
    await Promise.all([...this.kiosks.values()].map((kiosk) => (kiosk.over ? null : kiosk.end('SIGKILL'))));
    await this.mounts?.close();
    await this.site.remove();
  }

  private backing(kiosk: number): string {
    return path.join(this.site.folder, `disk-${kiosk}`);
  }

  private seen(kiosk: number): string {
    return this.mounts === null ? this.data(kiosk) : this.mounts.seen(this.data(kiosk));
  }
}
