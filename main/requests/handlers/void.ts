import type { Response } from '../../../shared/api/responses';
import type { VoidRequest } from '../../../shared/commands/void';
import { messageFields } from '../../../shared/i18n/messages';
import type { HandlerDeps } from './deps';
import { refusing } from './responses';
import type { Submitter } from './submitter';

/** Finds the events of tickets that were only named by their numbers. The refund comes from the clerk's drawer. */
export async function voidSale(
  { id, timeoutMs, tickets, ...asked }: VoidRequest,
  approver: string | undefined,
  submitter: Submitter,
  deps: HandlerDeps,
): Promise<Response> {
  const base = submitter.base({ id, clerk: asked.clerk }, approver);
  const refuse = refusing('void', base.requestId);
  const items = deps.sale(asked.sale)?.items ?? [];
  const named: { event: string; number: number }[] = [];
  for (const { event, number } of tickets ?? []) {
    const events = event === undefined ? items.filter((item) => item.tickets.includes(number)).map((item) => item.event) : [event];
    if (events.length === 0) return refuse('unknown_sale', messageFields('not_all_of_sale', asked.sale));
    if (events.length > 1) return refuse('bad_request', messageFields('which_ticket', number, asked.sale));
    named.push({ event: events[0]!, number });
  }
  return submitter.submit(
    { ...asked, ...base, ...submitter.drawer(base.clerk), ...(tickets === undefined ? {} : { tickets: named }) },
    timeoutMs,
  );
}
