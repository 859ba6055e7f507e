import { type Refusal, type Response, refusalFactory } from '../../../../shared/api/responses';
import type { SaleView } from '../../../../shared/api/service';
import type { ReplaceResponse } from '../../../../shared/commands/sales/replace.format';
import type { ReprintRequest, ReprintResponse } from '../../../../shared/commands/sales/reprint';
import type { PickUpRequest, PickUpResponse } from '../../../../shared/commands/sales/willCall';
import { isReplacementPrint } from '../../../../shared/domain/sales/sales';
import { describeError, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import type { EngineReader } from '../../../core/engine';
import { findTicketStatus, isSameTicket } from '../../../io/printing/jobs';
import { canonicalJson } from '../../../lib/hash';
import type { WindowParts } from '../windowParts';

const CACHED_RESPONSES_MAX = 1_000;

type PrintingRequest = ReprintRequest | PickUpRequest;

interface ReprinterDeps {
  readonly engine: Pick<EngineReader, 'findSale' | 'problem'>;
  readonly window: Pick<WindowParts, 'print'> | null;
  readonly log: (line: string) => void;
}

/** Adds reprints, pick-ups and replacements to the window's print queue. It claims each ticket in the log, so that copies are counted. */
export class Reprinter {
  /** The recent responses by request id, with what was asked for, so that a repeated request does not print again. */
  private readonly responses = new Map<string, { readonly content: string; readonly response: ReprintResponse | PickUpResponse }>();

  constructor(private readonly deps: ReprinterDeps) {}

  /**
   * Queues the replacement tickets from a `replace` command. A repeated request must not print them twice, so tickets are skipped if they
   * are already queued or have been claimed for printing since the replacement.
   */
  async printReplacements(response: ReplaceResponse): Promise<ReplaceResponse> {
    const sale = this.deps.engine.findSale(response.sale)!;
    const tickets = (sale.replacements ?? []).filter((replacement) => {
      const status = findTicketStatus(sale, replacement)!;
      return replacement.slot === response.slot && !status.isVoid && status.claimCount === replacement.copy;
    });
    const references = tickets.map(({ event, number }) => ({ event, number }));
    if (references.length === 0) return response;
    if (this.deps.window === null) return { ...response, notQueued: true };
    try {
      await this.deps.window.print({ sale, tickets: references, skipQueued: true });
      return response;
    } catch (error) {
      this.deps.log(`the new tickets of sale ${sale.sale} were not queued: ${(error as Error).message}`);
      return { ...response, notQueued: true };
    }
  }

  /** Runs a request that prints, unless it has succeeded before. It is no command, so the log can't answer a repeat. */
  async runOnce(request: PrintingRequest, requestId: string, run: () => Promise<Response>): Promise<Response> {
    const { op, sale } = request;
    const content = canonicalJson([op, sale, ('tickets' in request && request.tickets) || null]);
    const previous = this.responses.get(requestId);
    if (previous !== undefined)
      return previous.content === content
        ? previous.response
        : refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
    const response = await run();
    if (response.ok && (response.op === 'reprint' || response.op === 'pick-up')) this.responses.set(requestId, { content, response });
    if (this.responses.size > CACHED_RESPONSES_MAX) this.responses.delete(this.responses.keys().next().value!);
    return response;
  }

  /** Returns the sale that a request names, or a refusal if this kiosk can't print any of its tickets. */
  findLiveSale({ op, sale: id }: PrintingRequest, requestId: string): SaleView | Refusal {
    const refuse = refusalFactory(op, requestId);
    const problem = this.deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const sale = this.deps.engine.findSale(id);
    if (sale === null) return refuse('unknown_sale', messageFields('unknown_here', id));
    if (sale.status === 'live') return sale;
    return refuse(sale.status === 'void' ? 'already_void' : 'cancelled', messageFields('no_tickets_left', sale.sale));
  }

  reprint(request: ReprintRequest, requestId: string): Promise<Response> {
    return this.runOnce(request, requestId, () => this.queueCopies(request, requestId));
  }

  private async queueCopies(request: ReprintRequest, requestId: string): Promise<Response> {
    const refuse = refusalFactory('reprint', requestId);
    const sale = this.findLiveSale(request, requestId);
    if ('ok' in sale) return sale;
    const validTickets = sale.items.flatMap(({ event, tickets, printed, states }) =>
      tickets.flatMap((number, index) => (states[index] === 'void' ? [] : [{ event, number, copy: printed[index] ?? 0 }])),
    );
    const requestedTickets = request.tickets ?? validTickets.map(({ event, number }) => ({ event, number }));
    const matches = requestedTickets.flatMap((ticket) => validTickets.find((other) => isSameTicket(other, ticket)) ?? []);
    if (matches.length < requestedTickets.length) return refuse('unknown_sale', messageFields('not_all_of_sale', sale.sale));
    if (this.deps.window === null) return refuse('not_allowed', messageFields('no_window', sale.sale));
    try {
      await this.deps.window.print({ sale, tickets: requestedTickets });
    } catch (error) {
      return refuse('not_allowed', toMessageFields(describeError(error)));
    }
    const replacements = matches.filter((ticket) => isReplacementPrint(sale, ticket)).length;
    const counts = { copies: matches.map(({ copy }) => copy), ...(replacements > 0 && { replacements }) };
    return { ok: true, op: 'reprint', requestId, sale: sale.sale, ...counts };
  }
}
