import { PassThrough, type Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError, print } from '../../main/app/cli/command';
import { Client } from '../../main/io/client/client';
import { isKioskRunning } from '../../main/io/client/connection';
import type { ShowResponse } from '../../shared/api/responses';
import type { StatusResponse } from '../../shared/commands/site/status';
import { Site } from '../harness/site';

export const KIOSKS = [1, 2, 3, 4, 5];
const CAPACITY = 100;
/** Only a site that hangs takes this long for one step. */
const STEP_TIMEOUT_MS = 120_000;
const POLL_MS = 50;
/** Makes a kiosk end by itself if this process is killed. */
const END_WITH_STORY = `--import "data:text/javascript,setInterval(() => { try { process.kill(${process.pid}, 0); } catch { process.exit(1); } }, 500).unref()"`;

/** What `npm start` shows where no window can open: real kiosks of a temporary site, the commands that they get, and their responses. */
export class Story extends Site {
  private commandCount = 0;
  private ticketsSold = 0;
  /** The kiosks that the story expects to be running. */
  private readonly running = new Set<number>();

  /** @throws CommandError if a kiosk does not do what the story says, or the logs differ at the end */
  async play(): Promise<void> {
    await this.createFiles({ name: 'story', kiosks: KIOSKS.length, events: [`ucla=${CAPACITY}:1500`] });
    // Only a demo site can be unplugged.
    await this.editSite((site) => ({ ...site, demo: true, events: site.events.map((event) => ({ ...event, name: 'UCSB v UCLA' })) }));

    print(`\n1. Three kiosks sell from one pool of ${CAPACITY} tickets. Each is a process with its own disk, and there is no server.`);
    await this.switchOn(1, 2, 3);
    await this.buy(1, 3);
    await this.buy(2, 2);

    const leader = (await this.waitFor(1, 'know a leader', (status) => status.leader !== null)).leader!;
    const others = [1, 2, 3].filter((kiosk) => kiosk !== leader);
    print(`\n2. Kiosk ${leader} is the leader, and is killed. The other two are a majority, so they elect a new one and sell on.`);
    this.running.delete(leader);
    await this.type(leader, 'exit', /^killed/);
    await this.process(leader).ended;
    for (const kiosk of others) await this.buy(kiosk, 1);

    print(`\n3. Kiosk ${leader} returns. It remembers its log, catches up, and sells the next numbers.`);
    await this.switchOn(leader);
    await this.buy(leader, 2);

    print('\n4. The site grows to five kiosks, by entries in the same log.');
    await this.switchOn(4, 5);
    await this.waitFor(1, 'see kiosks 4 and 5', ({ connected }) => connected.includes(4) && connected.includes(5));
    for (const kiosk of [4, 5]) await this.type(1, `add_kiosk ${kiosk}`, /is (now|already) a member/, { isRepeatable: true });
    await this.buy(5, 4);

    print('\n5. The network splits. Two of five are a minority and refuse to sell, while the other three go on.');
    for (const kiosk of [1, 2]) await this.type(kiosk, 'unplug 3 4 5', /^unplugged/);
    // While kiosk 2 still seems to lead or to reach the leader, a sale would be sent to it, and its outcome would be unknown.
    // A kiosk blames the plug only once it has no route to a leader, not even through a relay.
    for (const kiosk of [2, 1]) await this.waitFor(kiosk, 'notice the split', ({ notSelling }) => /unplugged/.test(notSelling ?? ''));
    await this.type(1, 'buy 1', /^nothing was sold/);
    await this.buy(4, 1);

    print('\n6. The network is mended. Kiosk 1 shows the state and the log, with the sale that it has missed.');
    for (const kiosk of [1, 2]) await this.type(kiosk, 'plug', /^plugged in/);
    for (const kiosk of KIOSKS) await this.waitFor(kiosk, 'sell again', ({ notSelling }) => notSelling === null);
    await this.waitForConvergence(KIOSKS);
    await this.type(1, 'show', new RegExp(`: ${CAPACITY - this.ticketsSold} of ${CAPACITY} left`));

    const { applied } = (await this.waitForConvergence(KIOSKS)).state;
    const shown = await Promise.all(KIOSKS.map((kiosk) => this.askUntilOk<ShowResponse>(kiosk, { op: 'show', from: 1 })));
    checkLogs(
      shown.map(({ log }) => log.filter(({ slot }) => slot <= applied)),
      this.ticketsSold,
    );
    print(`\nAll five kiosks have the same log of ${applied} slots. It has ${this.ticketsSold} tickets, and each was sold once.`);
  }

  /** Starts kiosks, and waits until they accept commands. */
  async switchOn(...kiosks: number[]): Promise<void> {
    // A kiosk also writes to the user's state folder, where this site must leave nothing.
    await this.startAll(kiosks, { env: { XDG_STATE_HOME: this.folder, LOCALAPPDATA: this.folder, NODE_OPTIONS: END_WITH_STORY } });
    for (const kiosk of kiosks) {
      this.running.add(kiosk);
      print(`(kiosk ${kiosk} has started, as process ${this.process(kiosk).pid})`);
    }
  }

  /** Returns the program's usual client for a kiosk. Close it after use. */
  createClient(kiosk: number, output: Writable): Client {
    return new Client({
      json: false,
      dataFolder: { ok: true, value: this.dataFolder(kiosk) },
      startCommand: `start ${kiosk}`,
      formatPeerStartCommand: (peer) => `start ${peer}`,
      isPeerRunning: (peer) => isKioskRunning(this.dataFolder(peer)),
      output,
      printProgress: print,
    });
  }

  private async buy(kiosk: number, n: number): Promise<void> {
    await this.type(kiosk, `buy ${n}`, new RegExp(`^sold tickets? ${this.ticketsSold + 1}\\b`), { isRepeatable: true });
    this.ticketsSold += n;
  }

  /**
   * Types a line at a kiosk, and prints the response, which must match `expected`.
   * @param isRepeatable whether the line is sent again with the same id until it succeeds, as a clerk's window does during an election
   */
  private async type(kiosk: number, line: string, expected: RegExp, { isRepeatable = false } = {}): Promise<void> {
    print(`kiosk ${kiosk}> ${line}`);
    this.commandCount += 1;
    const text = await this.poll(async (isLate) => {
      const output = new PassThrough({ encoding: 'utf8' });
      const chunks = output.toArray();
      const client = this.createClient(kiosk, output);
      await client.run(1, isRepeatable ? `${line} --id story-${this.commandCount}` : line);
      await client.close();
      output.end();
      return client.exitStatus !== 0 && isRepeatable && !isLate ? null : (await chunks).join('').trimEnd();
    });
    print(text);
    if (!expected.test(text)) throw new CommandError(`Kiosk ${kiosk} should have responded otherwise.`);
  }

  private waitFor(kiosk: number, what: string, isReached: (status: StatusResponse) => boolean): Promise<StatusResponse> {
    return this.poll(async (isLate) => {
      const status = await this.status(kiosk);
      if (isReached(status)) return status;
      if (isLate) throw new CommandError(`Kiosk ${kiosk} did not ${what} within ${STEP_TIMEOUT_MS / 1_000} s.`);
      return null;
    });
  }

  /** Repeats `attempt` until it returns something else than null. It is told when the step's time is up. */
  private async poll<T>(attempt: (isLate: boolean) => Promise<T | null>): Promise<T> {
    for (const deadline = performance.now() + STEP_TIMEOUT_MS; ; await sleep(POLL_MS)) {
      for (const kiosk of this.running) if (this.process(kiosk).hasEnded) throw new CommandError(`Kiosk ${kiosk} has ended.`);
      const result = await attempt(performance.now() > deadline);
      if (result !== null) return result;
    }
  }
}

/**
 * Checks that the logs of kiosks 1, 2 and so on are equal, and that they sell the tickets from 1 to `ticketsSold`, each once.
 * @throws CommandError
 */
export function checkLogs(logs: readonly ShowResponse['log'][], ticketsSold: number): void {
  // Kiosks may have learned the same entry in different ballots.
  const texts = logs.map((log) => JSON.stringify(log.map(({ ballot: _, ...entry }) => entry)));
  const other = texts.findIndex((text) => text !== texts[0]);
  if (other >= 0) throw new CommandError(`The logs of kiosks 1 and ${other + 1} differ.`);
  const tickets = logs[0]!
    .flatMap(({ commands }) => commands)
    .flatMap(({ op, result }) => (op === 'buy' && result.ok && !result.duplicate ? result.tickets : []));
  if (tickets.length !== ticketsSold || tickets.some((ticket, index) => ticket !== index + 1))
    throw new CommandError(`The kiosks have sold tickets 1-${ticketsSold}, but their log has ${tickets.join(' ')}.`);
}
