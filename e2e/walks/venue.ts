import { mkdtempSync } from 'node:fs';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { unwrap } from '../../main/app/cli/command';
import { findEndpoint } from '../../main/io/client/address';
import { Connection } from '../../main/io/client/connection';
import { BASE_PORT, writeKioskFiles } from '../../main/io/site/create';
import { dataFolder, installedSiteFile } from '../../main/io/site/folders';
import { readKeys } from '../../main/io/site/keyFiles';
import { FORMER_FOLDER } from '../../main/io/storage/setAside';
import { inspectBackup, restoreAsNewSite } from '../../main/maintenance/operator/newSite';
import type { Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { InvitationView, OpenInvitation } from '../../shared/commands/site/invite';
import type { StatusResponse } from '../../shared/commands/site/status';
import { countUnsold } from '../../shared/domain/events/holds';
import { suggestUnseenCount } from '../../shared/domain/reserves/unseen';
import type { SiteFile } from '../../shared/domain/site/site';
import type { Hosts } from '../harness/hosts';
import { programCommand, programEnvironment, READY_PATTERN, runProgram, TestProcess } from '../harness/process';
import { removeFolder } from '../harness/site';
import { listRecorded, type Receipt } from './receipts';

export const MACHINES = [1, 2, 3, 4, 5];
export const SITE = 'test';
export const EVENT = 'match';
/** The price of a ticket, in cents. */
export const PRICE = 1_200;
const CAPACITY = 400;
/** The size of each voter's reserve. */
export const KEEP = 6;
const POLL_MS = 50;
/** How long something that must happen may take. A kiosk that has lost its data looks for the others for a minute before it names a remedy. */
const PATIENCE_MS = 120_000;
/** How many lines of each machine's messages a report quotes. */
const REPORTED_LINES = 15;

/** One log of the site. Each recovery and restore begins another. */
export interface Log {
  readonly name: string;
  /** The names of the logs that it has branched off from. */
  readonly ancestors: readonly string[];
  /** What it must have, because it has committed that, or was given data with it. */
  readonly owed: Set<Receipt>;
}

export interface Backup {
  readonly file: string;
  readonly code: string;
  readonly log: Log;
  readonly receipts: readonly Receipt[];
}

/** A machine from when it gets its keys until it gets others. Two logs may give the same number, so that alone names no kiosk. */
export class Kiosk {
  process: TestProcess | null = null;
  /** Set once a manager has tried to retire it, or has reported it as stolen. Not every kiosk need have heard of that. */
  revoked: 'retired' | 'stolen' | null = null;
  /** `gone` means that its machine will never run it again, though its data folder may be left. Theft and destruction leave none. */
  end: 'gone' | 'with_thief' | 'destroyed' | 'handed_in' | null = null;

  constructor(
    readonly id: number,
    readonly machine: number,
    readonly home: string,
    public log: Log,
  ) {}

  get siteFile(): string {
    return installedSiteFile(SITE, this.home);
  }

  get data(): string {
    return dataFolder(SITE, this.id, this.home);
  }

  get args(): string[] {
    return [String(this.id), '--site', this.siteFile];
  }

  toString(): string {
    return `${this.log.name}${this.id}@${this.machine}`;
  }
}

/** Calls `find` until it returns something, and returns that. The result is undefined if the time is up first. */
export async function waitFor<T>(find: () => Promise<T | undefined | false>, limitMs = PATIENCE_MS): Promise<T | undefined> {
  for (const deadline = performance.now() + limitMs; performance.now() < deadline; await sleep(POLL_MS)) {
    const found = await find();
    if (found !== undefined && found !== false) return found;
  }
  return undefined;
}

/** Like `waitFor`, for something that must happen. @throws Error if it does not */
export async function demand<T>(what: string, find: () => Promise<T | undefined | false>): Promise<T> {
  const found = await waitFor(find);
  if (found === undefined) throw new Error(`waited in vain until ${what}`);
  return found;
}

/**
 * The machines of a walk, each in its own network namespace, and what can be done with them. A procedure that the product refuses is noted
 * in the story, and is no error here.
 */
export class Venue {
  /** Every kiosk that there has been, oldest first. */
  readonly kiosks: Kiosk[] = [];
  readonly backups: Backup[] = [];
  /** All that customers were told. */
  readonly receipts: Receipt[] = [];
  private readonly folder = mkdtempSync(path.join(os.tmpdir(), 'qk-walk-'));
  private readonly story: string[] = [];
  private readonly launches: { readonly machine: number; readonly process: TestProcess }[] = [];
  private cuts: { readonly side: readonly number[]; readonly undo: readonly (() => Promise<void>)[] }[] = [];
  private readonly startedAt = performance.now();
  private logCount = 0;
  private pathCount = 0;
  private isClosed = false;

  constructor(private readonly hosts: Hosts) {}

  get running(): Kiosk[] {
    return this.kiosks.filter(({ process }) => process !== null);
  }

  /** The kiosks that could be switched on. */
  get off(): Kiosk[] {
    return this.kiosks.filter(({ process, end }) => process === null && end === null);
  }

  get freeMachines(): number[] {
    return MACHINES.filter((machine) => !this.kiosks.some((kiosk) => kiosk.machine === machine && kiosk.end === null));
  }

  get hasCuts(): boolean {
    return this.cuts.length > 0;
  }

  note(line: string): void {
    this.story.push(`${((performance.now() - this.startedAt) / 1_000).toFixed(1).padStart(6)} s  ${line}`);
  }

  /** All lines that any machine has printed. */
  get messages(): string[] {
    return this.launches.flatMap(({ process }) => process.lines);
  }

  /** Returns the story so far, and the last messages of each machine. */
  report(): string {
    const messages = MACHINES.flatMap((machine) => {
      const lines = this.launches.flatMap((launch) => (launch.machine === machine ? launch.process.lines : []));
      return lines.slice(-REPORTED_LINES).map((line) => `machine ${machine}: ${line}`);
    });
    return ['B2@3 is kiosk 2 of log B, on machine 3.', ...this.story, ...messages].join('\n');
  }

  /** The response has the reason `unreachable` while the kiosk reopens its data. @throws Error if its process has ended by itself */
  async ask(kiosk: Kiosk, request: Request): Promise<Response> {
    if (kiosk.process!.hasEnded) throw new Error(`${kiosk} has ended with ${await kiosk.process!.ended}`);
    const connection = await findEndpoint(kiosk.data)
      .then(Connection.open)
      .catch(() => null);
    if (connection === null) return { ok: false, op: request.op, reason: 'unreachable', message: `${kiosk} does not answer` };
    return connection.execute(request).finally(() => connection.close());
  }

  /** Like `ask`, and notes the request and its outcome. */
  async command(kiosk: Kiosk, request: Request): Promise<Response> {
    const response = await this.ask(kiosk, request);
    const { timeoutMs: _, ...shown } = { timeoutMs: 0, ...request };
    this.note(`at ${kiosk}: ${JSON.stringify(shown)}: ${response.ok ? 'done' : response.message}`);
    return response;
  }

  status(kiosk: Kiosk): Promise<StatusResponse> {
    return demand(`${kiosk} answers`, async () => {
      const response = await this.ask(kiosk, { op: 'status' });
      return response.ok && (response as StatusResponse);
    });
  }

  /** Returns the status of each running kiosk. */
  async survey(): Promise<ReadonlyMap<Kiosk, StatusResponse>> {
    return new Map(await Promise.all(this.running.map(async (kiosk) => [kiosk, await this.status(kiosk)] as const)));
  }

  reaches(a: number, b: number): boolean {
    return this.cuts.every(({ side }) => side.includes(a) === side.includes(b));
  }

  /** Reports whether most of the voters that a kiosk knows of are running within its reach, with their data and their keys. */
  hasVoters(kiosk: Kiosk, { members, lost }: StatusResponse): boolean {
    const voters = this.running.filter(
      ({ id, log, machine, revoked }) =>
        log === kiosk.log && members.includes(id) && !lost.includes(id) && revoked === null && this.reaches(machine, kiosk.machine),
    );
    return 2 * voters.length > members.length;
  }

  /** Creates the site, with one kiosk on the first machine. */
  async found(): Promise<Kiosk> {
    const kiosk = this.add(1, 1, this.newPath('home'), this.beginLog([]));
    const size = ['--kiosks', '1', '--members', '1', '--event', `${EVENT}=${CAPACITY}:${PRICE}`];
    await runProgram('site', 'create', path.dirname(kiosk.siteFile), '--site', SITE, ...size);
    const site: SiteFile = JSON.parse(await readFile(kiosk.siteFile, 'utf8'));
    const kiosks = site.kiosks.map((spec) => ({ ...spec, host: this.hosts.address(1), port: BASE_PORT }));
    await writeFile(kiosk.siteFile, JSON.stringify({ ...site, kiosks, events: site.events.map((event) => ({ ...event, keep: KEEP })) }));
    await this.switchOn(kiosk);
    return kiosk;
  }

  async switchOn(kiosk: Kiosk): Promise<void> {
    kiosk.process = await this.launch(kiosk.machine, kiosk.home, kiosk.args).waitUntilReady();
    this.note(`${kiosk} is switched on`);
  }

  /** SIGKILL is a power cut, and SIGTERM an orderly stop. It does nothing if the kiosk is off. */
  async switchOff(kiosk: Kiosk, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    const { process } = kiosk;
    if (process === null) return;
    if (process.hasEnded) throw new Error(`${kiosk} has ended with ${await process.ended}`);
    kiosk.process = null;
    await process.end(signal);
    this.note(`${kiosk} ${signal === 'SIGKILL' ? 'loses power' : 'is shut down'}`);
  }

  async wipe(kiosk: Kiosk): Promise<void> {
    await this.switchOff(kiosk, 'SIGKILL');
    await rm(kiosk.data, { recursive: true, force: true });
    this.note(`the data of ${kiosk} are deleted`);
  }

  /** Drops all packets between these machines and the others. */
  async cut(side: readonly number[]): Promise<void> {
    const undo = await Promise.all(
      MACHINES.map((machine) => {
        const others = MACHINES.filter((other) => side.includes(other) !== side.includes(machine));
        return this.hosts.drop(machine, `INPUT -s ${others.map((other) => this.hosts.address(other))}`);
      }),
    );
    this.cuts.push({ side, undo });
    this.note(`machines ${side.join(' ')} are cut off`);
  }

  async mend(): Promise<void> {
    for (const { undo } of this.cuts) await Promise.all(undo.map((mendOne) => mendOne()));
    this.cuts = [];
    this.note('the network is whole');
  }

  /** Pairs a free machine. Returns its kiosk, or null if it was refused. */
  pair(machine: number, inviter: Kiosk, hasVote: boolean): Promise<Kiosk | null> {
    return this.join(machine, this.newPath('home'), [], inviter, hasVote);
  }

  /** Shuts a kiosk down and starts it over, and accepts its hand-in. If that is refused, the kiosk stays off. */
  async startOver(old: Kiosk, inviter: Kiosk, hasVote: boolean): Promise<void> {
    await this.switchOff(old, 'SIGTERM');
    const receipts = await listRecorded(this.receipts, old.data);
    const formerCount = (await readdir(path.join(old.data, FORMER_FOLDER)).catch(() => [])).length;
    const kiosk = await this.join(old.machine, old.home, [...old.args, '--start-over'], inviter, hasVote);
    if (kiosk === null) return;
    old.end = 'handed_in';
    const invitation = await demand('the invitation is shown', () => this.showInvitation(inviter));
    const { handIn, distrusted } = (invitation.state === 'used' && invitation.startedOver) || {};
    this.note(`${old} has started over as ${kiosk}; its hand-in: ${handIn}`);
    // After a theft, its log may be left out. No thief has forged any here, so the manager imports it, as the message says.
    if (distrusted !== undefined && this.kiosks.some(({ revoked }) => revoked === 'stolen')) {
      const file = path.join(old.data, FORMER_FOLDER, String(formerCount + 1), `kiosk-${old.id}`);
      await this.command(inviter, { op: 'import', file, answer: 'accept' });
    }
    if (handIn !== 'stolen' || old.revoked !== 'stolen') for (const receipt of receipts) kiosk.log.owed.add(receipt);
  }

  /** Enters the data folder of a kiosk that is gone. */
  async import(old: Kiosk, at: Kiosk): Promise<void> {
    const receipts = await listRecorded(this.receipts, old.data);
    if (receipts.length > 0 && !(await this.command(at, { op: 'import', file: old.data, answer: 'accept' })).ok) return;
    old.end = 'handed_in';
    for (const receipt of receipts) at.log.owed.add(receipt);
  }

  /** @param unseen how many tickets the manager says may have been sold unseen. Without it, the manager takes the suggestion */
  async recover(kiosk: Kiosk, unseen?: number): Promise<void> {
    const { events } = ((await this.ask(kiosk, { op: 'show', last: 1 })) as ShowResponse).state;
    unseen ??= suggestUnseenCount(countUnsold(events[0]!));
    const receipts = await listRecorded(this.receipts, kiosk.data, ['archive']);
    const response = await this.command(kiosk, { op: 'recover', site: SITE, unseen: [{ event: EVENT, n: unseen }] });
    if (!response.ok && response.reason !== 'timeout') return;
    // To the old log, this kiosk is gone.
    this.add(kiosk.id, kiosk.machine, kiosk.home, kiosk.log).end = 'handed_in';
    kiosk.log = this.beginLog(receipts, kiosk.log);
    this.note(`it is ${kiosk} now`);
  }

  async backUp(kiosk: Kiosk): Promise<void> {
    const file = this.newPath('backup');
    const sales = this.receipts.filter(({ kind }) => kind === 'sale');
    const receipts = [...(await listRecorded(this.receipts, kiosk.data, ['archive'])), ...(await listRecorded(sales, kiosk.data))];
    await runProgram('backup', String(kiosk.id), file, '--site', kiosk.siteFile, '--data', kiosk.data);
    const code = unwrap(readKeys(path.dirname(kiosk.siteFile), kiosk.id)).backupCode;
    this.backups.push({ file, code, log: kiosk.log, receipts });
    this.note(`backup ${this.backups.length} is made at ${kiosk}`);
  }

  /** Restores a backup as the window does. A kiosk that was on that machine is gone. */
  async restore(backup: Backup, machine: number, unseen?: number): Promise<Kiosk> {
    for (const kiosk of this.kiosks.filter((other) => other.machine === machine && other.end === null)) await this.giveUp(kiosk);
    const home = this.newPath('home');
    const inspected = unwrap(await inspectBackup(backup.file, backup.code));
    unseen ??= suggestUnseenCount(inspected.summary.events[0]!.remaining);
    const options = { self: { host: this.hosts.address(machine), port: BASE_PORT }, unseen: new Map([[EVENT, unseen]]), home };
    const files = unwrap(await restoreAsNewSite(inspected, options));
    const kiosk = this.add(files.kiosk, machine, home, this.beginLog(backup.receipts, backup.log));
    await writeKioskFiles(path.dirname(kiosk.siteFile), files);
    this.note(`backup ${this.backups.indexOf(backup) + 1} is restored as ${kiosk}, with ${unseen} unseen`);
    await this.switchOn(kiosk);
    return kiosk;
  }

  async giveUp(kiosk: Kiosk): Promise<void> {
    await this.switchOff(kiosk, 'SIGKILL');
    kiosk.end = 'gone';
    this.note(`${kiosk} is gone for good`);
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all(this.launches.map(({ process }) => process.end()));
    await removeFolder(this.folder);
  }

  private async join(machine: number, home: string, args: readonly string[], inviter: Kiosk, hasVote: boolean): Promise<Kiosk | null> {
    const response = await this.command(inviter, { op: 'invite', ...(!hasVote && { noVote: true }) });
    if (!response.ok) return null;
    const { code, addresses } = response as OpenInvitation;
    const codeFile = this.newPath('code');
    await writeFile(codeFile, code);
    const process = this.launch(machine, home, [...args, '--join', addresses[0]!, '--code-file', codeFile]);
    const findReadyLine = () => process.lines.find((line) => READY_PATTERN.test(line));
    await demand(`machine ${machine} has joined or is refused`, async () => {
      const invitation = await this.showInvitation(inviter);
      if (invitation?.state === 'starting_over' && invitation.asking !== null) await this.ask(inviter, { op: 'invite', action: 'accept' });
      return process.hasEnded || findReadyLine();
    });
    const line = findReadyLine();
    if (line === undefined) {
      this.note(`machine ${machine} is refused: ${process.stderr.trim()}`);
      return null;
    }
    const kiosk = this.add(JSON.parse(line.slice(line.indexOf('{'))).kiosk, machine, home, inviter.log);
    kiosk.process = process;
    this.note(`${kiosk} has joined`);
    return kiosk;
  }

  private async showInvitation(inviter: Kiosk): Promise<InvitationView | undefined> {
    return ((await this.ask(inviter, { op: 'invite', action: 'show' })) as { invitation?: InvitationView }).invitation;
  }

  private launch(machine: number, home: string, args: readonly string[]): TestProcess {
    if (this.isClosed) throw new Error('the walk is over');
    const command = [...this.hosts.on(machine), ...programCommand('kiosk'), ...args, '--headless'];
    const process = new TestProcess(command, { env: programEnvironment({ QUORUM_HOME: home }) });
    this.launches.push({ machine, process });
    return process;
  }

  private add(...args: ConstructorParameters<typeof Kiosk>): Kiosk {
    const kiosk = new Kiosk(...args);
    this.kiosks.push(kiosk);
    return kiosk;
  }

  private beginLog(receipts: readonly Receipt[], parent?: Log): Log {
    this.logCount += 1;
    const ancestors = parent === undefined ? [] : [...parent.ancestors, parent.name];
    return { name: String.fromCharCode('@'.charCodeAt(0) + this.logCount), ancestors, owed: new Set(receipts) };
  }

  private newPath(kind: string): string {
    this.pathCount += 1;
    return path.join(this.folder, `${kind}-${this.pathCount}`);
  }
}
