import type { RequestId } from '../../../shared/domain/ids';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import type { Ledger, Sale, ShopReader, StoredResult } from '../tickets';
import type { PendingRequest } from './proposals/pendingRequest';

/** This kiosk's record of a request without an outcome. It changes with the engine's next step. */
export type Pending = Readonly<Pick<PendingRequest, 'command' | 'phase' | 'isInFlight' | 'journaled' | 'chosenSlot'>>;

/** What the ledger has served. `sale` is null for a print, a scan or the opening of a shift. */
interface ServedOffline {
  readonly sale: ReserveSale | null;
}

/** What the log has under the id: a sale, or the result of any other outcome. A request that was cancelled first has a sale that was `never` made. */
interface Decision {
  readonly sale: Sale | null;
  readonly stored: StoredResult | null;
}

/**
 * What a kiosk knows of a request id. `state` names the furthest point that the id has reached:
 *
 * - `unknown`: nothing here has the id. Another kiosk may still have it, and the log forgets old results other than sales.
 * - `pending`: this kiosk has a command with the id, and no outcome.
 * - `served-offline`: the ledger has its result, and the log has none.
 * - `decided`: the log has its result. A command with the id has no effect any more: it gets that result, or `id_reused`.
 *
 * The earlier points may hold as well. For example, a sale from the reserve is `decided` once it is reported, and keeps its `offline`. A
 * membership change is `decided` once it is chosen, and keeps its `pending` until it is in force.
 */
export type KnownRequest =
  | { readonly state: 'unknown'; readonly pending: null; readonly offline: null; readonly decision: null }
  | { readonly state: 'pending'; readonly pending: Pending; readonly offline: null; readonly decision: null }
  | { readonly state: 'served-offline'; readonly pending: Pending | null; readonly offline: ServedOffline; readonly decision: null }
  | { readonly state: 'decided'; readonly pending: Pending | null; readonly offline: ServedOffline | null; readonly decision: Decision };

const UNKNOWN: KnownRequest = { state: 'unknown', pending: null, offline: null, decision: null };

/** @param pending this kiosk's record for the id, if it has one */
export function lookUp(
  id: RequestId,
  shop: ShopReader,
  ledger: Pick<Ledger, 'has' | 'findByRequest'>,
  pending: Pending | null,
): KnownRequest {
  const offline = ledger.has(id) ? { sale: ledger.findByRequest(id) ?? null } : null;
  const [sale, stored] = [shop.sales.findByRequest(id), shop.findStoredResult(id)];
  if (sale !== null || stored !== null) return { state: 'decided', pending, offline, decision: { sale, stored } };
  if (offline !== null) return { state: 'served-offline', pending, offline, decision: null };
  return pending === null ? UNKNOWN : { state: 'pending', pending, offline, decision: null };
}
