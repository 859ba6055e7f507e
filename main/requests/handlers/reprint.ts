import type { Response } from '../../../shared/api/responses';
import type { SaleView } from '../../../shared/api/service';
import type { ReprintRequest, ReprintResponse } from '../../../shared/commands/reprint';
import { describeError, messageFields, toMessageFields } from '../../../shared/i18n/messages';
import { type HandlerDeps, refusing } from './submitter';

const REPRINTS_KEPT = 1_000;

/** The print queue of a window. @throws AppError if it refuses the job */
export type Reprint = (sale: SaleView, tickets: readonly { readonly event: string; readonly number: number }[]) => Promise<unknown>;

/** Puts tickets into the print queue of this kiosk's window, which claims and counts the copies. */
export class Reprinter {
  /** Null without a window. */
  printer: Reprint | null = null;
  /** The recent responses by request id, so that a repeated request does not print again. */
  private readonly responses = new Map<string, ReprintResponse>();

  constructor(private readonly deps: HandlerDeps) {}

  async reprint(request: ReprintRequest, requestId: string): Promise<Response> {
    const refuse = refusing('reprint', requestId);
    const before = this.responses.get(requestId);
    if (before !== undefined) return before.sale === request.sale ? before : refuse('id_reused', messageFields('id_reused', requestId));
    const problem = this.deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const sale = this.deps.engine.sale(request.sale);
    if (sale === null) return refuse('unknown_sale', messageFields('unknown_here', request.sale));
    if (sale.status !== 'live')
      return refuse(sale.status === 'void' ? 'already_void' : 'cancelled', messageFields('no_tickets_left', sale.sale));
    const all = sale.items.flatMap(({ event, tickets, printed, states }) =>
      tickets.flatMap((number, place) => (states[place] === 'void' ? [] : [{ event, number, copy: printed[place] ?? 0 }])),
    );
    const wanted = request.tickets ?? all.map(({ event, number }) => ({ event, number }));
    const found = wanted.map((ticket) => all.find(({ event, number }) => event === ticket.event && number === ticket.number));
    if (found.includes(undefined)) return refuse('unknown_sale', messageFields('not_all_of_sale', sale.sale));
    if (this.printer === null) return refuse('not_allowed', messageFields('no_window', sale.sale));
    try {
      await this.printer(sale, wanted);
    } catch (error) {
      return refuse('not_allowed', toMessageFields(describeError(error)));
    }
    const response: ReprintResponse = {
      ok: true,
      op: 'reprint',
      requestId,
      sale: sale.sale,
      copies: found.map((ticket) => ticket?.copy ?? 0),
    };
    this.responses.set(requestId, response);
    if (this.responses.size > REPRINTS_KEPT) this.responses.delete(this.responses.keys().next().value!);
    return response;
  }
}
