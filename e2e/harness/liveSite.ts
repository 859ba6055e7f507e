import { mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, type TestContext } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { Client } from '../../main/io/client/client';
import { isKioskRunning } from '../../main/io/client/connection';
import { BASE_PORT, createSite, LOCAL_HOST, writeKioskFiles } from '../../main/io/site/create';
import { installedSiteFile } from '../../main/io/site/folders';
import { siteFilePath } from '../../main/io/site/load';
import { MARKER_FILE } from '../../main/io/storage/format';
import { inspectBackup, restoreAsNewSite } from '../../main/maintenance/operator/newSite';
import { joinSite } from '../../main/maintenance/pairing/joiner';
import { startCheckoutKioskOver } from '../../main/maintenance/pairing/startOver';
import { assignFreePorts, findFreePorts } from '../../scripts/ports.mjs';
import type { LogEntryView } from '../../shared/api/log';
import type { Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import type { InviteRequest, OpenInvitation } from '../../shared/commands/site/invite';
import type { StatusResponse } from '../../shared/commands/site/status';
import { type EventSpec, eventSchema } from '../../shared/domain/site/site';
import { skipBecause } from '../../shared/testing/skip';
import { Connections } from './connections';
import { Hosts } from './hosts';
import { ATTEMPTS_MAX, type LaunchOptions, type ProgramResult, repeatWhileUnknown, Site, type SiteOptions, withResponses } from './site';

export const THREE_KIOSKS = [1, 2, 3] as const;
/** A short timeout keeps sales flowing while a kiosk is killed. A request that times out is recorded as unknown. */
const SHORT_TIMEOUT_MS = 500;
/** The time limit for a membership change. It is long enough for a new kiosk to catch up on a busy machine. */
const CHANGE_TIMEOUT_MS = 60_000;
const OVERLOAD_PATTERN = /^kiosk \d+ has an overloaded processor; [^;]*$/;

export type Role = 'leader' | 'follower';

/** Returns `value` unless it is a string. A string is the reason why the test can't run on this machine, and skips the test. */
export function valueOrSkip<T>(context: TestContext, value: T | string): T {
  return typeof value === 'string' ? skipBecause(context, value) : value;
}

/** Returns a host for each of these ids, until the test ends. Skips the test if this machine can't create them. */
export async function openHosts(context: TestContext, ids: readonly number[]): Promise<Hosts> {
  const hosts = valueOrSkip(context, await Hosts.open(ids));
  context.onTestFinished(() => hosts.close());
  return hosts;
}

/** Removes a site when the running test ends. If that has failed, it first prints how each of the site's processes has ended. */
export function removeAfterTest(site: Site): void {
  onTestFinished(({ task }) => {
    if (task.result?.state === 'fail') process.stderr.write(`${task.name}\n${site.describeProcesses()}\n`);
    return site.remove();
  });
}

/** Reads `id=capacity:price`, as `site create` does. */
function toEvent(text: string): EventSpec {
  const [id, capacity, price = 0] = text.split(/[=:]/);
  return eventSchema.parse({
    id,
    name: id,
    capacity: Number(capacity),
    categories: [{ id: 'adult', name: 'Adult', price: Number(price) }],
  });
}

/** The site of a live test. It records the sales that its kiosks acknowledge, and is removed when the test ends. */
export class LiveSite extends Site {
  readonly sold = new Map<string, readonly number[]>();
  /** The ids of the requests whose outcome is unknown. */
  readonly unknown = new Set<string>();
  private readonly connections = new Connections(this);
  /** The files of the kiosks that have come from `pair`, `startOver` or `restore`. */
  private readonly newcomers = new Map<number, { readonly sitePath: string; readonly data: string }>();
  private idCounter = 0;

  protected constructor() {
    super();
    removeAfterTest(this);
  }

  /** Creates a site without starting its kiosks. By default the site has one event, `match`, with 100,000 tickets. */
  static override create(options?: SiteOptions): Promise<LiveSite> {
    return new LiveSite().createFiles(options);
  }

  /** Creates a site, starts its members, and sells one ticket at each. By default these are kiosks 1 to 3. */
  static async open(options?: SiteOptions): Promise<LiveSite> {
    return (await LiveSite.create(options)).startSelling();
  }

  /** Creates the files in this process, which saves the start of a program. */
  override async createFiles(options: SiteOptions = {}): Promise<this> {
    if (options.args !== undefined) return super.createFiles(options);
    const { name = 'test', kiosks = 5, members = Math.min(3, kiosks), events = ['match=100000:1200'] } = options;
    const place = { folder: this.siteFolder, host: LOCAL_HOST, basePort: BASE_PORT };
    unwrap(await createSite({ ...place, site: name, kiosks, members, events: events.map(toEvent), templateSite: null }));
    await assignFreePorts(this.siteFile);
    return this;
  }

  async startSelling(options?: LaunchOptions): Promise<this> {
    const { members } = await this.readSite();
    await this.startAll(members, options);
    for (const kiosk of members) await this.sellWithRetry(kiosk);
    return this;
  }

  /** Sends a request over a connection that stays open. If the kiosk is not running, the response has the reason `unreachable`. */
  protected override send(kiosk: number, request: Request): Promise<Response> {
    return this.connections.ask(kiosk, request);
  }

  /** Types a line into the client. Returns the last response, with the client's exit status added as `exit`. */
  async runJsonCommand(kiosk: number, line: string): Promise<Record<string, unknown>> {
    const { responses, status } = await this.type(kiosk, line, true);
    return { ...responses.at(-1), exit: status };
  }

  /** Types a line into the client, and returns the text for people, with its broken lines joined again. */
  async runTextCommand(kiosk: number, line: string): Promise<string> {
    const { stdout, stderr } = await this.type(kiosk, line, false);
    return (stdout + stderr).replaceAll('\n  ', ' ');
  }

  /** Like `runClient`, but the client runs in this process. Starting one would cost a hundred times as much as the command. */
  private type(kiosk: number, line: string, json: boolean): Promise<ProgramResult> {
    const formatStartCommand = (id: number) => `npm run kiosk -- ${this.kioskArgs(id).join(' ')}`;
    return repeatWhileUnknown(line.split(' '), async (words) => {
      const output = new PassThrough({ encoding: 'utf8' });
      const chunks = output.toArray();
      let stderr = '';
      const client = new Client({
        json,
        dataFolder: { ok: true, value: this.dataForClients(kiosk) },
        startCommand: formatStartCommand(kiosk),
        formatPeerStartCommand: formatStartCommand,
        isPeerRunning: (peer) => isKioskRunning(this.dataForClients(peer)),
        output,
        printProgress: (text) => {
          stderr += `${text}\n`;
        },
      });
      await client.run(1, words).finally(() => client.close());
      output.end();
      return withResponses({ status: client.exitStatus, stdout: (await chunks).join(''), stderr });
    });
  }

  /** Asks the kiosk `at` to give `kiosk` a vote, to take it away, or to make it the leader. */
  changeMembership(at: number, change: 'add' | 'remove' | 'leader', kiosk: number): Promise<Response> {
    return this.askDespiteElections(at, { op: 'change', change, kiosk, timeoutMs: CHANGE_TIMEOUT_MS });
  }

  retire(at: number, kiosk: number): Promise<Response> {
    return this.askDespiteElections(at, { op: 'retire', kiosk, timeoutMs: CHANGE_TIMEOUT_MS });
  }

  /** Like `ask`, but repeats a request that was refused for lack of a majority. A busy machine can cause an election at any time. */
  async askDespiteElections(kiosk: number, request: Request): Promise<Response> {
    for (let attempts = 1; ; attempts += 1) {
      const response = await this.ask(kiosk, request);
      if (response.ok || response.reason !== 'no_majority' || attempts === ATTEMPTS_MAX) return response;
    }
  }

  /**
   * Pairs a new machine with a code from the running kiosk `at`. Returns its number, under which it is then running; unless `noVote` is set,
   * it becomes a member soon after. It does not work for kiosks on other hosts.
   */
  async pair(at: number, options: Pick<InviteRequest, 'name' | 'noVote'> = {}): Promise<number> {
    const kiosk = await this.enrol(at, options);
    await this.start(kiosk);
    return kiosk;
  }

  /** Like `pair`, but does not start the new kiosk. */
  async enrol(at: number, options: Pick<InviteRequest, 'name' | 'noVote'> = {}): Promise<number> {
    const { code, addresses } = (await this.askUntilOk(at, { op: 'invite', ...options })) as unknown as OpenInvitation;
    const files = unwrap(await joinSite({ code, address: addresses[0]!, name: null, expectedSite: null, ports: await findFreePorts(1) }));
    const home = await mkdtemp(path.join(this.folder, 'home-'));
    await writeKioskFiles(home, files);
    this.newcomers.set(files.kiosk, { sitePath: siteFilePath(home), data: path.join(home, 'data') });
    return files.kiosk;
  }

  /** Waits until a kiosk that has lost its data votes again. `at` is a kiosk that sells. */
  async regainVote(at: number, kiosk: number): Promise<void> {
    await this.expectStatus(kiosk, { role: expect.toBeOneOf(['follower', 'leader']) });
    await this.expectStatus(at, { lost: [] });
  }

  /** Damages the data of a stopped kiosk, so that its next start sets them aside. Its log and its ledger stay readable. */
  damageData(kiosk: number): Promise<void> {
    return writeFile(path.join(this.dataFolder(kiosk), MARKER_FILE), '{');
  }

  /**
   * Starts a stopped kiosk over with a code from the running kiosk `at`, where its hand-in is accepted or declined. Returns the new number,
   * under which the machine is then running; it becomes a member soon after. It does not work for kiosks on other hosts.
   */
  async startOver(kiosk: number, at: number, action: 'accept' | 'decline' = 'accept'): Promise<number> {
    const { code, addresses } = (await this.askUntilOk(at, { op: 'invite' })) as unknown as OpenInvitation;
    const args = this.kioskArgs(kiosk);
    const data = this.dataFolder(kiosk);
    const sitePath = args.includes('--site') ? args[args.indexOf('--site') + 1]! : path.join(data, '..', 'site.json');
    const home = await mkdtemp(path.join(this.folder, 'home-'));
    const onAsking = () => void this.ask(at, { op: 'invite', action });
    const options = { code, address: addresses[0]!, name: null, expectedSite: null, data, ports: await findFreePorts(1), onAsking };
    const result = await startCheckoutKioskOver({ kiosk, sitePath }, options, home);
    if (!result.ok) throw new Error(`kiosk ${kiosk} has not started over: ${result.message}`);
    this.newcomers.set(result.value, { sitePath: installedSiteFile((await this.readSite()).site, home), data });
    await this.start(result.value);
    return result.value;
  }

  /**
   * Restores a backup or a data folder on a new machine, which takes the address of the stopped kiosk `replaced`. Returns the new kiosk's
   * number, under which it is then running.
   * @param unseen how many tickets of `match` may have been sold since
   */
  async restore(backup: string, replaced: number, unseen = 0, code: string | null = null): Promise<number> {
    const { host, port } = (await this.readSite()).kiosks.find(({ id }) => id === replaced)!;
    const home = await mkdtemp(path.join(this.folder, 'home-'));
    const data = path.join(home, 'data');
    const options = { self: { host, port }, unseen: new Map([['match', unseen]]), data };
    const files = unwrap(await restoreAsNewSite(unwrap(await inspectBackup(backup, code)), options));
    await writeKioskFiles(home, files);
    this.newcomers.set(files.kiosk, { sitePath: siteFilePath(home), data });
    await this.start(files.kiosk);
    return files.kiosk;
  }

  override siteFolderOf(kiosk: number): string {
    return path.dirname(this.newcomers.get(kiosk)?.sitePath ?? this.siteFile);
  }

  override dataFolder(kiosk: number): string {
    return this.newcomers.get(kiosk)?.data ?? super.dataFolder(kiosk);
  }

  override kioskArgs(kiosk: number, data = this.dataFolder(kiosk)): readonly string[] {
    const own = this.newcomers.get(kiosk);
    return own === undefined ? super.kioskArgs(kiosk, data) : [String(kiosk), '--site', own.sitePath, '--data', data];
  }

  newId(): string {
    this.idCounter += 1;
    return `sale-${this.idCounter}`;
  }

  async buy(kiosk: number, id = this.newId(), { n = 1, timeoutMs }: { n?: number; timeoutMs?: number } = {}): Promise<Response> {
    const response = await this.ask(kiosk, { op: 'buy', items: [{ n }], id, timeoutMs });
    if (response.ok) {
      this.sold.set(id, (response as BuyResponse).tickets);
      this.unknown.delete(id);
    } else if (response.reason === 'timeout') this.unknown.add(id);
    return response;
  }

  /** Repeats one request for `n` tickets until the kiosk sells them. Returns their numbers. */
  async sellWithRetry(kiosk: number, id = this.newId(), n = 1): Promise<readonly number[]> {
    await expect.poll(() => this.buy(kiosk, id, { n })).toMatchObject({ ok: true });
    return this.sold.get(id)!;
  }

  /** Sells single tickets one after another. No request may be refused. */
  async sell(kiosk: number, count: number): Promise<void> {
    for (let sale = 0; sale < count; sale += 1) {
      const response = await this.buy(kiosk);
      expect(response.ok, JSON.stringify(response)).toBe(true);
    }
  }

  /** Sells single tickets, `concurrency` at a time, until `total` sales are acknowledged. */
  async sellUpTo(kiosk: number, total: number, concurrency = 256): Promise<void> {
    while (this.sold.size < total) {
      const ids = Array.from({ length: Math.min(total - this.sold.size, concurrency) }, () => this.newId());
      // On a busy machine some requests get no response. They are repeated with the same ids, all at once.
      const sellRest = () => Promise.all(ids.filter((id) => !this.sold.has(id)).map((id) => this.buy(kiosk, id)));
      await expect.poll(async () => (await sellRest()).find(({ ok }) => !ok)).toBeUndefined();
    }
  }

  /**
   * Keeps selling at each of these kiosks while `work` runs, and returns its result. Sales at a kiosk end early if it fails or exits.
   * @param pauseMs the pause after each sale. Without one, the sales take all the processor time that they can get.
   */
  async whileSelling<T>(kiosks: readonly number[], work: () => Promise<T>, pauseMs = 0): Promise<T> {
    let isOver = false;
    const sellers = kiosks.map(async (kiosk) => {
      while (!isOver) {
        const response = await this.buy(kiosk, this.newId(), { timeoutMs: SHORT_TIMEOUT_MS });
        if (!response.ok && (response.reason === 'faulty' || response.reason === 'unreachable')) return;
        if (pauseMs > 0) await sleep(pauseMs);
      }
    });
    try {
      return await work();
    } finally {
      isOver = true;
      await Promise.all(sellers);
    }
  }

  /** Leaves out the warnings that a kiosk's processor is overloaded. They are true for as long as other tests keep this machine busy. */
  override async status(kiosk: number): Promise<StatusResponse> {
    const status = await super.status(kiosk);
    return status.ok ? { ...status, warnings: status.warnings.filter((warning) => !OVERLOAD_PATTERN.test(warning)) } : status;
  }

  async expectStatus(kiosk: number, fields: object): Promise<void> {
    await expect.poll(() => this.status(kiosk), { message: `the status of kiosk ${kiosk}` }).toMatchObject(fields);
  }

  /**
   * Waits until a kiosk's archive has a request, by default the newest sale. If the kiosk is killed before that, its disk may not know that
   * the request was chosen.
   */
  async waitUntilArchived(kiosk: number, id = [...this.sold.keys()].at(-1)): Promise<void> {
    const folder = path.join(this.dataFolder(kiosk), 'archive');
    const readFiles = async () => (await Promise.all((await readdir(folder)).map((name) => readFile(path.join(folder, name))))).join('');
    await expect.poll(readFiles, { message: `the archive of kiosk ${kiosk}` }).toContain(`"requestId":"${id}"`);
  }

  /** Waits until the first of `kiosks` knows a leader. Returns the kiosks reordered so that the first one has the given role. */
  async orderByRole(role: Role, kiosks: readonly number[] = THREE_KIOSKS): Promise<readonly [number, number, number]> {
    let leader: number | null = null;
    while (!kiosks.includes(leader ?? 0)) {
      await this.expectStatus(kiosks[0]!, { leader: expect.toBeOneOf([...kiosks]) });
      ({ leader } = await this.status(kiosks[0]!));
    }
    const first = kiosks.find((kiosk) => (kiosk === leader) === (role === 'leader'))!;
    return [first, ...kiosks.filter((kiosk) => kiosk !== first)] as [number, number, number];
  }

  /** Returns a kiosk's state, by default with its newest entry. Throws if the kiosk refuses. */
  async show(kiosk: number, range: { last: number } | { from: number } = { last: 1 }): Promise<ShowResponse> {
    const response = await this.ask(kiosk, { op: 'show', ...range });
    if (!response.ok) throw new Error(`kiosk ${kiosk}: ${response.message}`);
    return response as ShowResponse;
  }

  async firstEvent(kiosk: number) {
    return (await this.show(kiosk)).state.events[0]!;
  }

  /** Returns all log entries that a kiosk has applied, from slot 1 on. The ballots are left out, because they may differ between kiosks. */
  async log(kiosk: number): Promise<readonly Omit<LogEntryView, 'ballot'>[]> {
    const entries: LogEntryView[] = [];
    for (let from: number | undefined = 1; from !== undefined;) {
      const page: ShowResponse = await this.show(kiosk, { from });
      entries.push(...page.log);
      from = page.nextSlot;
    }
    return entries.map(({ ballot: _, ...entry }) => entry);
  }

  /**
   * Repeats the requests with an unknown outcome. Then checks that the kiosks reach the same state and log, that no acknowledged sale is
   * missing, and that no ticket was sold twice. Returns the log.
   */
  async checkLogs(kiosks: readonly number[] = THREE_KIOSKS): ReturnType<LiveSite['log']> {
    for (const id of this.unknown) await this.sellWithRetry(kiosks[0]!, id);
    const showAll = () => Promise.all(kiosks.map((kiosk) => this.show(kiosk)));
    await expect
      .poll(async () => (await showAll()).every(({ confirmed, state }, _, [first]) => confirmed && state.applied === first!.state.applied))
      .toBe(true);
    // A kiosk that has installed a snapshot fetches the older entries in the background.
    await expect.poll(async () => new Set((await showAll()).map(({ firstSlot }) => firstSlot)).size).toBe(1);
    const responses = await showAll();
    expect(new Set(responses.map(({ state }) => `${state.applied} ${state.hash}`)).size).toBe(1);
    const [log = [], ...others] = await Promise.all(kiosks.map((kiosk) => this.log(kiosk)));
    for (const other of others) expect(other).toEqual(log);
    const sales = log
      .flatMap(({ commands }) => commands)
      .flatMap(({ op, requestId, result }) => (op === 'buy' && result.ok && !result.duplicate ? [{ requestId, result }] : []));
    const loggedTickets = new Map(sales.map(({ requestId, result }) => [requestId, result.tickets]));
    const lostSales = [...this.sold].filter(([id, tickets]) => String(loggedTickets.get(id)) !== String(tickets));
    expect(lostSales, 'lost sales').toEqual([]);
    const numbers = sales.flatMap(({ result }) => result.tickets);
    expect(new Set(numbers).size).toBe(numbers.length);
    for (const { state } of responses) expect(state.events[0]!.sold).toBe(numbers.length);
    return log;
  }

  override async remove(): Promise<void> {
    this.connections.close();
    await super.remove();
  }
}
