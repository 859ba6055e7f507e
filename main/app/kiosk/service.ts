import type { GateGroup, GroupQuery } from '../../../shared/api/gateGroups';
import type { GateTicket, LogPageView, SaleView } from '../../../shared/api/service';
import type { GateQuery } from '../../../shared/commands/gate/admit.format';
import type { WillCallQuery } from '../../../shared/commands/sales/willCall';
import { measureCode } from '../../io/site/ticketCode';
import { searchWillCall } from '../../reports/sales/willCall';
import type { Actions } from '../../service/outbox/actions';
import { findGateGroups, listGateTickets } from '../../service/requests/gate/admit';
import type { HandlerDeps } from '../../service/requests/handler';
import type { Requests } from '../../service/requests/requests';
import { findRefundFacts } from '../../service/requests/sales/refund';
import { handleTrace } from '../../service/requests/site/status';
import { getVenueSettings } from '../../service/status/status';

/** Returns the `KioskService` for the command line, together with what only the window asks for. */
export function createService(requests: Requests, actions: Actions, deps: HandlerDeps) {
  const { engine, feed, history, links, outbox } = deps;
  return {
    handle: requests.handle.bind(requests),
    get format() {
      const { currency, timeZone, region } = getVenueSettings(deps);
      return { currency, timeZone, region };
    },
    get slowdown() {
      return links.slowdown;
    },
    nameEvent: (id: string) => engine.shop.inventory.get(id)?.spec.name ?? id,
    view: () => feed.view,
    subscribe: feed.subscribe.bind(feed),
    sale(id: string): SaleView | null {
      const sale = engine.findSale(id);
      return sale?.status === 'live' && deps.shutDrawerSales.has(id) ? { ...sale, isDrawerDue: true } : sale;
    },
    refundFacts: (id: string, clerk: string) => findRefundFacts(id, clerk, deps),
    willCall: (query: WillCallQuery) => searchWillCall(query, engine),
    trace: (after?: number, limit?: number) => handleTrace(deps, after, limit),
    gateGroups: (query: GroupQuery): readonly GateGroup[] => findGateGroups(query, deps),
    gateTickets: (query: GateQuery): Promise<readonly GateTicket[]> => listGateTickets(query, deps),

    /** Returns how many tickets each price of an event has sold, by the price's id. */
    soldByPrice(event: string): Record<string, number> {
      const pool = engine.shop.inventory.get(event);
      return Object.fromEntries(pool?.spec.categories.map(({ id }, index) => [id, pool.countSold(index)]) ?? []);
    },

    /** Returns the length of the code that begins with `head`, or null if the gate can't tell from the head which code it is. */
    codeLength(head: string): number | null {
      const code = engine.ledger.findCode(head);
      return code && measureCode(code);
    },

    /** Returns up to `limit` applied entries, starting at slot `from`. If they are up to date, they show what became of lost actions. */
    async log(from: number, limit: number): Promise<LogPageView> {
      if (engine.isOnline) void outbox.endLostWarning();
      return { entries: await history.range(from, from + limit - 1), firstSlot: history.firstSlot, applied: history.lastSlot };
    },

    /** Records that a clerk has seen an outcome, or has taken the payment of a card sale; see `Actions.acknowledge`. */
    async acknowledge(...args: Parameters<Actions['acknowledge']>): Promise<void> {
      const taken = await actions.acknowledge(...args);
      if (taken !== null && taken.cash > 0) deps.window?.openDrawer();
    },
  };
}
