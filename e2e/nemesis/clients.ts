import { setTimeout as pause } from 'node:timers/promises';
import type { Random } from '../../main/simulator/random';
import { listTickets } from '../../main/tickets/testing/model';
import type { KioskId } from '../../shared/ballot';
import type { BuyItem, BuyResponse } from '../../shared/commands/buy';
import { type Attempt, type CommandCall, isSettled } from './history';
import type { Requester } from './requester';

/** Two events: a small one that is nearly sold out all the time, and a large one that never sells out. */
export const SCARCE_EVENT = { event: 'match', category: 'adult', capacity: 40, priceCents: 1_200 };
export const LARGE_EVENT = { event: 'final', category: 'adult', capacity: 500_000, priceCents: 0 };

const CLIENTS_PER_KIOSK = 2;
const THINK_MS = [5, 60] as const;
const TIMEOUT_MS = [300, 2_500] as const;
const RETRY_MS = 40;
const TRIES_MAX = 4;
/** The probabilities that a client retries or cancels a request with an unknown outcome. If it does neither, it abandons the request. */
const RETRY_CHANCE = 0.65;
const CANCEL_CHANCE = 0.2;
const TICKETS_MAX = 4;
/** The number of sales, and of requests, that the clients remember. */
const MEMORY_SIZE = 300;

/** Recent sales and requests, which any client may pick to cancel, void, print or repeat. */
interface SharedMemory {
  readonly sales: BuyResponse[];
  readonly calls: CommandCall[];
}

/** Runs clients at all kiosks until the signal is aborted. They buy, cancel, void, print, repeat requests and read. */
export async function runClients(kiosks: readonly KioskId[], requester: Requester, random: Random, signal: AbortSignal): Promise<void> {
  const memory: SharedMemory = { sales: [], calls: [] };
  const clients = kiosks.flatMap((home) =>
    Array.from({ length: CLIENTS_PER_KIOSK }, (_, index) => new Client(`c${home}-${index + 1}`, home, kiosks, requester, random, memory)),
  );
  await Promise.all(clients.map((client) => client.run(signal)));
}

class Client {
  private idCounter = 0;

  constructor(
    private readonly name: string,
    private readonly home: KioskId,
    private readonly kiosks: readonly KioskId[],
    private readonly requester: Requester,
    private readonly random: Random,
    private readonly memory: SharedMemory,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.step();
      await pause(this.random.int(...THINK_MS));
    }
  }

  private async step(): Promise<void> {
    const { random, memory } = this;
    if (random.chance(0.2)) {
      await this.requester.ask(this.name, this.home, { op: 'show' }, 0, random.int(1, 5));
      return;
    }
    const call = this.chooseCall();
    remember(memory.calls, call);
    const attempt = await this.sendWithRetries(call);
    if (attempt.outcome.kind !== 'unknown') return;
    if (random.chance(CANCEL_CHANCE)) await this.sendWithRetries({ op: 'cancel', requestId: this.newId(), target: call.requestId });
  }

  /** Sends a request to the home kiosk, and retries it at random kiosks until its outcome is known or the client gives up. */
  private async sendWithRetries(call: CommandCall): Promise<Attempt> {
    const { random } = this;
    let attempt = await this.ask(this.home, call);
    for (let tries = 1; tries < TRIES_MAX && !isSettled(attempt); tries += 1) {
      if (!random.chance(RETRY_CHANCE)) break;
      await pause(RETRY_MS);
      attempt = await this.ask(random.pick(this.kiosks), call);
    }
    return attempt;
  }

  private async ask(kiosk: KioskId, call: CommandCall): Promise<Attempt> {
    const attempt = await this.requester.ask(this.name, kiosk, call, this.random.int(...TIMEOUT_MS));
    if (attempt.call.op === 'buy' && attempt.outcome.kind === 'ok') remember(this.memory.sales, attempt.outcome.answer as BuyResponse);
    return attempt;
  }

  private chooseCall(): CommandCall {
    const { random, memory } = this;
    const requestId = this.newId();
    const sale = memory.sales.length > 0 ? random.pick(memory.sales) : null;
    const earlierCall = memory.calls.length > 0 ? random.pick(memory.calls) : null;
    const roll = random.next();
    if (roll < 0.1 && earlierCall !== null) return earlierCall;
    if (roll < 0.27 && earlierCall !== null) return { op: 'cancel', requestId, target: earlierCall.requestId };
    if (roll < 0.37 && sale !== null) return { op: 'void', requestId, sale: sale.sale };
    if (roll < 0.42 && sale !== null) return { op: 'print', requestId, sale: sale.sale, tickets: listTickets(sale.items) };
    // Sometimes reuse the id of another request, as a buggy client might.
    const reusesId = roll > 0.99 && earlierCall !== null;
    return { op: 'buy', requestId: reusesId ? earlierCall.requestId : requestId, items: this.drawItems() };
  }

  private drawItems(): readonly BuyItem[] {
    const { random } = this;
    const makeItem = ({ event, category }: { readonly event: string; readonly category: string }): BuyItem => ({
      event,
      category,
      n: random.int(1, TICKETS_MAX),
    });
    const roll = random.next();
    if (roll < 0.1) return [makeItem(SCARCE_EVENT), makeItem(LARGE_EVENT)];
    return [makeItem(roll < 0.55 ? SCARCE_EVENT : LARGE_EVENT)];
  }

  private newId(): string {
    this.idCounter += 1;
    return `${this.name}:${this.idCounter}`;
  }
}

function remember<T>(list: T[], item: T): void {
  list.push(item);
  if (list.length > MEMORY_SIZE) list.shift();
}
