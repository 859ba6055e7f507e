import { z } from 'zod';
import { SALES_ACCESS } from '../../../../shared/api/access';
import { groupQuerySchema } from '../../../../shared/api/gateGroups';
import type { RouteTable } from '../../../../shared/api/ipc';
import { reportQuerySchema, searchQuerySchema } from '../../../../shared/api/reports';
import { gateQuerySchema } from '../../../../shared/commands/gate/admit.format';
import { willCallQuerySchema } from '../../../../shared/commands/sales/willCall';
import { CODE_HEAD_LENGTH } from '../../../../shared/domain/gate/codes';
import { saleIdSchema } from '../../../../shared/domain/ids';
import { nameIdSchema } from '../../../../shared/domain/site/site';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';
import { getClerkId } from './access';

/** The routes that look up sales and tickets, and add them up. */
export function createSalesRoutes({ kiosk }: RouteDeps) {
  const { service, reports } = kiosk;
  return {
    /** The Log screen has every sale too, and asks what has become of it. */
    sale: route(['kiosks', ...SALES_ACCESS], saleIdSchema, (id) => service.sale(id)),
    refundFacts: route(SALES_ACCESS, saleIdSchema, (id) => service.refundFacts(id, getClerkId(kiosk.session))),
    search: route(SALES_ACCESS, searchQuerySchema, (query) => reports.search(query)),
    /** The sales that were kept for pick-up. It has no money and no codes in it, so whoever may admit by number may see it. */
    willCall: route(['sell', 'manual'], willCallQuerySchema, (query) => service.willCall(query)),
    gateTickets: route(['manual'], gateQuerySchema, (query) => service.gateTickets(query)),
    gateGroups: route(['manual'], groupQuerySchema, (query) => service.gateGroups(query)),
    /** The name of a ticket's price, or null if this kiosk does not know the ticket. */
    ticketCategory: route(
      ['admit'],
      z.strictObject({ sale: saleIdSchema, event: nameIdSchema, number: z.int().min(1) }),
      ({ sale, event, number }) =>
        service.sale(sale)?.items.find((item) => item.event === event && item.tickets.includes(number))?.categoryName ?? null,
    ),
    codeLength: route(['admit'], z.string().length(CODE_HEAD_LENGTH), (head) => service.codeLength(head)),
    refunds: route(SALES_ACCESS, noArgument, () => service.handle({ op: 'refunds' }, { kind: 'operator' })),
    report: route(['reports'], reportQuerySchema, (query) => reports.report(query)),
    movements: route(['reports'], reportQuerySchema, (query) => reports.movements(query)),
    soldByPrice: route(['events'], nameIdSchema, (event) => service.soldByPrice(event)),
    /** What would have to be refunded if an event were called off now, in cents. */
    refundable: route(['events'], nameIdSchema, async (event) => {
      const { totals } = await reports.report({ event });
      return totals.cents - totals.refundedCents;
    }),
    /** Who has come to an event since its tickets were last made valid again. It has no money in it, so a steward may see it. */
    attendance: route(['admit'], nameIdSchema, async (event) => (await reports.attendance.ofEvent(event)).at(-1) ?? null),
  } satisfies RouteTable;
}
