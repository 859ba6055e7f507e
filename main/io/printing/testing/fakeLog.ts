import type { Response } from '../../../../shared/api/responses';
import type { SaleView } from '../../../../shared/api/service';
import type { ConfirmRequest } from '../../../../shared/commands/sales/confirm.format';
import type { PrintRequest } from '../../../../shared/commands/sales/print.format';
import { makeSale } from './job';

/** A fake of the replicated log. It holds one sale and applies claims and confirmations to it. */
export class FakeLog {
  sale: SaleView;
  /** The refusals that the next requests receive, in order. */
  readonly refusals: ('no_majority' | 'timeout')[] = [];
  readonly requests: (PrintRequest | ConfirmRequest)[] = [];
  /** Runs just before the next request, to simulate what another kiosk does. */
  beforeNextRequest: (() => void) | null = null;
  private readonly responses = new Map<string, Response>();

  constructor(ticketCount: number) {
    this.sale = makeSale(Array.from({ length: ticketCount }, (_, index) => index + 1));
  }

  get item() {
    return this.sale.items[0]!;
  }

  readonly execute = async (request: PrintRequest | ConfirmRequest): Promise<Response> => {
    this.beforeNextRequest?.();
    this.beforeNextRequest = null;
    this.requests.push(request);
    const refusal = this.refusals.shift();
    // As in a real kiosk, a request without an id gets a new one each time.
    const base = { requestId: request.id ?? `new-${this.requests.length}`, sale: '7.1', slot: 8 };
    // Simulate the worst case, in which a request that times out has still taken effect.
    if (refusal !== 'no_majority' && !this.responses.has(base.requestId)) this.responses.set(base.requestId, this.apply(request, base));
    if (refusal !== undefined) return { ok: false, op: request.op, requestId: base.requestId, reason: refusal, message: refusal };
    return request.op === 'print' ? this.responses.get(base.requestId)! : { ok: true, op: 'confirm', ...base };
  };

  /** Claims a ticket, and returns the number of its earlier claims. */
  claim(number: number): number {
    const earlierClaims = this.item.printed[number - 1]!;
    this.change({ printed: this.item.printed.map((claims, index) => (index === number - 1 ? claims + 1 : claims)) });
    return earlierClaims;
  }

  change(change: Partial<SaleView['items'][number]>): void {
    this.sale = { ...this.sale, items: [{ ...this.item, ...change }] };
  }

  refund(...numbers: readonly number[]): void {
    this.change({ states: this.item.states.map((state, index) => (numbers.includes(index + 1) ? 'void' : state)) });
    if (this.item.states.every((state) => state === 'void')) this.sale = { ...this.sale, status: 'void' };
  }

  private apply(request: PrintRequest | ConfirmRequest, base: { requestId: string; sale: string; slot: number }): Response {
    if (request.op === 'confirm') {
      const numbers = request.tickets.map(({ number }) => number);
      if (request.receipt === true) this.sale = { ...this.sale, receipts: this.sale.receipts - 1 };
      else if (request.missing !== undefined)
        this.change({ printed: this.item.printed.map((claims, index) => (numbers.includes(index + 1) ? claims - 1 : claims)) });
      else this.change({ confirmed: this.item.confirmed.map((confirmed, index) => confirmed || numbers.includes(index + 1)) });
      return { ok: true, op: 'confirm', ...base };
    }
    if (request.tickets.some(({ number }) => this.item.states[number - 1] === 'void'))
      return { ok: false, op: 'print', requestId: base.requestId, reason: 'already_void', message: 'refunded' };
    if (request.receipt === true) {
      this.sale = { ...this.sale, receipts: this.sale.receipts + 1 };
      return { ok: true, op: 'print', ...base, copies: [this.sale.receipts - 1] };
    }
    return { ok: true, op: 'print', ...base, copies: request.tickets.map(({ number }) => this.claim(number)) };
  }
}
