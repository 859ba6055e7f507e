import { setTimeout as sleep } from 'node:timers/promises';
import type { BuyResponse } from '../../../shared/commands/sales/buy.format';
import { type Client, makeItem, makePrintCall, type RetryChances, TRIES_MAX } from '../clients';
import { type BuyAttempt, type CommandCall, isSettled } from '../history';

/** The event to sell. At the clients' pace, a kiosk's reserve (`keep`) lasts several seconds, and the whole capacity several minutes. */
export const RESERVE_EVENT = { event: 'match', category: 'adult', capacity: 30_000, priceCents: 1_200, keep: 200 };

export const RETRY_CHANCES: RetryChances = { withoutFinalResponse: 1, afterFinalResponse: 0.08, atRandomKiosk: 0.3 };
const THINK_MS = [20, 160] as const;
const LONG_TIMEOUT_MS = 30_000;
const TICKETS_MAX = 3;
const PRINT_CHANCE = 0.8;
const REPRINT_CHANCE = 0.3;
const RECENT_SALE_COUNT = 15;

export function makeBuyCall(requestId: string, n: number): CommandCall {
  return { op: 'buy', requestId, items: [makeItem(RESERVE_EVENT, n)] };
}

/** Buys, prints and reprints tickets until the signal is aborted. */
export async function buyAndPrint(client: Client, signal: AbortSignal): Promise<void> {
  const { random } = client;
  const sales: BuyResponse[] = [];
  while (!signal.aborted) {
    const { kiosk, outcome } = (await client.send(makeBuyCall(client.newId(), random.int(1, TICKETS_MAX)))) as BuyAttempt;
    if (outcome.kind === 'ok') {
      sales.push(outcome.answer);
      if (random.chance(PRINT_CHANCE)) await client.send(makePrintCall(client.newId(), outcome.answer), kiosk);
      if (random.chance(REPRINT_CHANCE))
        await client.send(makePrintCall(client.newId(), random.pick(sales.slice(-RECENT_SALE_COUNT))), client.pickKiosk());
    }
    await sleep(random.int(...THINK_MS));
  }
}

/** Buys `n` tickets at a connected kiosk, and reports whether they were sold. Throws if there is no final response. */
export async function buy(client: Client, n: number): Promise<boolean> {
  const call = makeBuyCall(client.newId(), n);
  for (let tries = 0; tries < TRIES_MAX; tries += 1) {
    const attempt = await client.site.requester.ask(client.name, client.home, call, LONG_TIMEOUT_MS);
    if (isSettled(attempt)) return attempt.outcome.kind === 'ok';
  }
  throw new Error(`kiosk ${client.home} gave no final answer to ${call.requestId}`);
}
