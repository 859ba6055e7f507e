import type { ShopStatuses } from '../health/shopStatuses';
import type { EngineReader } from '../reader';
import type { Fences } from '../trust/fences';
import type { Peers } from '../trust/peers';

/** Returns hidden parts of an engine, for the checks that look deeper than a kiosk does. */
export function exposeParts(engine: EngineReader) {
  return engine as unknown as { readonly fences: Fences; readonly peers: Peers; readonly statuses: ShopStatuses };
}
