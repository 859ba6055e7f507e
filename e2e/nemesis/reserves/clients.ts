import { setTimeout as pause } from 'node:timers/promises';
import type { Random } from '../../../main/simulator/random';
import { listTickets } from '../../../main/tickets/testing/model';
import type { KioskId } from '../../../shared/ballot';
import type { BuyResponse } from '../../../shared/commands/buy';
import { type Attempt, type BuyAttempt, type CommandCall, isSettled } from '../history';
import type { Requester } from '../requester';

/** The event to sell. At the clients' pace, a kiosk's reserve (`keep`) lasts several seconds, and the whole capacity several minutes. */
export const RESERVE_EVENT = { event: 'match', category: 'adult', capacity: 30_000, priceCents: 1_200, keep: 200 };

const THINK_MS = [20, 160] as const;
/** The minimum and maximum timeout of a request. The shortest timeouts expire before a kiosk notices that it is cut off. */
const TIMEOUT_MS = [300, 2_500] as const;
const LONG_TIMEOUT_MS = 30_000;
const RETRY_MS = 40;
const TRIES_MAX = 4;
const TICKETS_MAX = 3;
const OTHER_KIOSK_CHANCE = 0.3;
/** The chance that the client ignores a response and retries, as if it had been lost. */
const LOST_RESPONSE_CHANCE = 0.08;
const PRINT_CHANCE = 0.8;
const REPRINT_CHANCE = 0.3;
const RECENT_SALE_COUNT = 15;

export class Client {
  private idCounter = 0;
  private readonly sales: BuyResponse[] = [];

  constructor(
    private readonly name: string,
    private readonly home: KioskId,
    private readonly kiosks: readonly KioskId[],
    private readonly requester: Requester,
    private readonly random: Random,
  ) {}

  async run(stop: AbortSignal): Promise<void> {
    const { random, sales } = this;
    while (!stop.aborted) {
      const { kiosk, outcome } = (await this.sendWithRetries(this.home, this.buyCall(random.int(1, TICKETS_MAX)))) as BuyAttempt;
      if (outcome.kind === 'ok') {
        sales.push(outcome.answer);
        if (random.chance(PRINT_CHANCE)) await this.sendWithRetries(kiosk, this.printCall(outcome.answer));
        if (random.chance(REPRINT_CHANCE))
          await this.sendWithRetries(this.pickKiosk(), this.printCall(random.pick(sales.slice(-RECENT_SALE_COUNT))));
      }
      await pause(random.int(...THINK_MS));
    }
  }

  /** Buys `n` tickets at a connected kiosk, and reports whether they were sold. Throws if there is no final response. */
  async buy(n: number): Promise<boolean> {
    const call = this.buyCall(n);
    for (let tries = 0; tries < TRIES_MAX; tries += 1) {
      const attempt = await this.requester.ask(this.name, this.home, call, LONG_TIMEOUT_MS);
      if (isSettled(attempt)) return attempt.outcome.kind === 'ok';
    }
    throw new Error(`kiosk ${this.home} gave no final answer to ${call.requestId}`);
  }

  /** Repeats a request, sometimes at another kiosk, until it is answered or the client gives up. */
  private async sendWithRetries(kiosk: KioskId, call: CommandCall, tries = TRIES_MAX): Promise<Attempt> {
    const attempt = await this.requester.ask(this.name, kiosk, call, this.random.int(...TIMEOUT_MS));
    if (tries === 1 || (isSettled(attempt) && !this.random.chance(LOST_RESPONSE_CHANCE))) return attempt;
    await pause(RETRY_MS);
    return this.sendWithRetries(this.pickKiosk(), call, tries - 1);
  }

  private pickKiosk(): KioskId {
    return this.random.chance(OTHER_KIOSK_CHANCE) ? this.random.pick(this.kiosks) : this.home;
  }

  private buyCall(n: number): CommandCall {
    return { op: 'buy', requestId: this.newId(), items: [{ event: RESERVE_EVENT.event, category: RESERVE_EVENT.category, n }] };
  }

  private printCall({ sale, items }: BuyResponse): CommandCall {
    return { op: 'print', requestId: this.newId(), sale, tickets: listTickets(items) };
  }

  private newId(): string {
    this.idCounter += 1;
    return `${this.name}:${this.idCounter}`;
  }
}
