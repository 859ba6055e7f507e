import { setTimeout as sleep } from 'node:timers/promises';
import { listTickets } from '../../main/core/tickets/testing/model';
import type { Random } from '../../main/simulator/random';
import type { KioskId } from '../../shared/ballot';
import type { BuyItem, BuyResponse } from '../../shared/commands/sales/buy.format';
import { type Attempt, type CommandCall, isSettled } from './history';
import type { TestSite } from './scenario';

export interface TestEvent {
  readonly event: string;
  readonly category: string;
  readonly capacity: number;
  readonly priceCents: number;
  /** The size of each kiosk's reserve. */
  readonly keep?: number;
}

/** Two events: a small one that is nearly sold out all the time, and a large one that never sells out. */
export const SCARCE_EVENT = { event: 'match', category: 'adult', capacity: 40, priceCents: 1_200 };
export const LARGE_EVENT = { event: 'final', category: 'adult', capacity: 500_000, priceCents: 0 };

const CLIENTS_PER_KIOSK = 2;
/** The minimum and maximum timeout of a request. The shortest timeouts expire before a kiosk notices that it is cut off. */
const TIMEOUT_MS = [300, 2_500] as const;
const RETRY_MS = 40;
export const TRIES_MAX = 4;

/** The probabilities that decide when and where a client repeats a request. */
export interface RetryChances {
  readonly withoutFinalResponse: number;
  /** The client ignores a final response, as if it had been lost. */
  readonly afterFinalResponse: number;
  /** The client picks any kiosk instead of its home kiosk. */
  readonly atRandomKiosk: number;
}

/** A client of one kiosk, its home. It sends one request at a time, and every attempt is recorded in the history. */
export class Client {
  private idCounter = 0;

  constructor(
    readonly name: string,
    readonly home: KioskId,
    readonly site: TestSite,
    readonly random: Random,
    private readonly retryChances: RetryChances,
  ) {}

  /** Sends a request, and repeats it as the retry chances decide. Returns the last attempt. */
  async send(call: CommandCall, kiosk = this.home, tries = TRIES_MAX): Promise<Attempt> {
    const { random, retryChances } = this;
    const attempt = await this.site.requester.ask(this.name, kiosk, call, random.int(...TIMEOUT_MS));
    const retryChance = isSettled(attempt) ? retryChances.afterFinalResponse : retryChances.withoutFinalResponse;
    if (tries === 1 || !random.chance(retryChance)) return attempt;
    await sleep(RETRY_MS);
    return this.send(call, this.pickKiosk(), tries - 1);
  }

  pickKiosk(): KioskId {
    return this.random.chance(this.retryChances.atRandomKiosk) ? this.random.pick(this.site.kiosks.all) : this.home;
  }

  newId(): string {
    this.idCounter += 1;
    return `${this.name}:${this.idCounter}`;
  }
}

export function createClients(site: TestSite, random: Random, retryChances: RetryChances): readonly Client[] {
  return site.kiosks.all.flatMap((home) =>
    Array.from({ length: CLIENTS_PER_KIOSK }, (_, index) => new Client(`c${home}-${index + 1}`, home, site, random, retryChances)),
  );
}

export function makeItem({ event, category }: TestEvent, n: number): BuyItem {
  return { event, category, n };
}

export function makePrintCall(requestId: string, { sale, items }: BuyResponse): CommandCall {
  return { op: 'print', requestId, sale, tickets: listTickets(items) };
}

const RETRY_CHANCES: RetryChances = { withoutFinalResponse: 0.65, afterFinalResponse: 0, atRandomKiosk: 1 };
/** The probability that a client cancels a request whose outcome is still unknown after its retries. Otherwise it abandons the request. */
const CANCEL_CHANCE = 0.2;
const THINK_MS = [5, 60] as const;
const TICKETS_MAX = 4;
/** The number of sales, and of requests, that the clients remember. */
const MEMORY_SIZE = 300;

/** Runs clients at all kiosks until the signal is aborted. They buy, cancel, void, print, repeat requests and read. */
export async function runClients(site: TestSite, random: Random, signal: AbortSignal): Promise<void> {
  // Any client may pick a recent sale or request to cancel, void, print or repeat.
  const sales: BuyResponse[] = [];
  const calls: CommandCall[] = [];
  const sendCommand = async (client: Client) => {
    const call = chooseCall(random, client.newId(), sales, calls);
    remember(calls, call);
    const { outcome } = await client.send(call);
    if (call.op === 'buy' && outcome.kind === 'ok') remember(sales, outcome.answer as BuyResponse);
    if (outcome.kind === 'unknown' && random.chance(CANCEL_CHANCE))
      await client.send({ op: 'cancel', requestId: client.newId(), target: call.requestId });
  };
  await Promise.all(
    createClients(site, random, RETRY_CHANCES).map(async (client) => {
      while (!signal.aborted) {
        if (random.chance(0.2)) await site.requester.ask(client.name, client.home, { op: 'show' }, 0, random.int(1, 5));
        else await sendCommand(client);
        await sleep(random.int(...THINK_MS));
      }
    }),
  );
}

function chooseCall(random: Random, requestId: string, sales: readonly BuyResponse[], calls: readonly CommandCall[]): CommandCall {
  const sale = sales.length > 0 ? random.pick(sales) : null;
  const earlierCall = calls.length > 0 ? random.pick(calls) : null;
  const roll = random.next();
  if (roll < 0.1 && earlierCall !== null) return earlierCall;
  if (roll < 0.27 && earlierCall !== null) return { op: 'cancel', requestId, target: earlierCall.requestId };
  if (roll < 0.37 && sale !== null) return { op: 'void', requestId, sale: sale.sale };
  if (roll < 0.42 && sale !== null) return makePrintCall(requestId, sale);
  // Sometimes reuse the id of another request, as a buggy client might.
  const reusesId = roll > 0.99 && earlierCall !== null;
  const events = random.chance(0.1) ? [SCARCE_EVENT, LARGE_EVENT] : [random.pick([SCARCE_EVENT, LARGE_EVENT])];
  const items = events.map((event) => makeItem(event, random.int(1, TICKETS_MAX)));
  return { op: 'buy', requestId: reusesId ? earlierCall.requestId : requestId, items };
}

function remember<T>(list: T[], item: T): void {
  list.push(item);
  if (list.length > MEMORY_SIZE) list.shift();
}
