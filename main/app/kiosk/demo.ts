import { setTimeout } from 'node:timers/promises';
import { SPLIT_OFF_KIOSKS } from '../../../shared/api/guide';
import type { Request } from '../../../shared/api/requests';
import { isFinal } from '../../../shared/api/responses';
import type { KioskService } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import { DEMO_CLERK, DEMO_REQUEST_PREFIX, PERMISSIONS } from '../../../shared/constants';
import type { EngineReader } from '../../core/engine';
import type { Driver } from '../../io/driver/driver';
import type { ClerkSession } from '../../service/signIn/session';
import type { Parts } from './assemble';

const RETRY_MS = 250;

export interface DemoDeps {
  readonly self: { readonly id: KioskId };
  readonly engine: Pick<EngineReader, 'shop' | 'findOpenShift'>;
  readonly driver: Pick<Driver, 'confirm'>;
  readonly requests: Pick<KioskService, 'handle'>;
  readonly session: Pick<ClerkSession, 'signInWithoutPin'>;
}

/** Signs in the demo's clerk, with an open shift, as soon as the site has a majority. */
export function openDemo(deps: DemoDeps): Promise<void> {
  return deps.session.signInWithoutPin(async () => {
    for (; ; await setTimeout(RETRY_MS)) {
      const outcome = await seedDemo(deps);
      if (outcome !== 'try_again') return outcome === 'ready' ? DEMO_CLERK.id : null;
    }
  });
}

/**
 * Creates the demo's clerk and opens a shift, unless they already exist. Neither is requested twice, because the second request would be a
 * refusal in the log.
 */
export async function seedDemo({ self, engine, driver, requests }: DemoDeps): Promise<'ready' | 'refused' | 'try_again'> {
  const { id, name, pin, float } = DEMO_CLERK;
  const runAsOperator = (request: Request) => requests.handle(request, { kind: 'operator' });
  // What is missing here may be in the part of the log that this kiosk has not applied yet.
  if (engine.findOpenShift() === null && !(await driver.confirm())) return 'try_again';
  if (engine.shop.clerks.get(id) === undefined) {
    // All demo kiosks use the same request id, so the clerk is created only once.
    const response = await runAsOperator({
      op: 'clerk',
      action: { kind: 'add', target: id, name, permissions: [...PERMISSIONS], pin },
      id: `${DEMO_REQUEST_PREFIX}clerk`,
    });
    if (!response.ok) return isFinal(response) ? 'refused' : 'try_again';
  }
  if (engine.findOpenShift() === null) {
    // The id is the same for an attempt that has timed out and its retry, even after a restart.
    const requestId = `${DEMO_REQUEST_PREFIX}shift-${self.id}-${engine.shop.shifts.closedCount}`;
    const response = await runAsOperator({ op: 'shift', action: { kind: 'open', float }, clerk: id, id: requestId });
    if (!response.ok) return isFinal(response) ? 'refused' : 'try_again';
  }
  return 'ready';
}

/** Cuts or restores this kiosk's links after *Split* or *Mend*. The smaller side does that, and the other only finds it gone. */
export function followSplit({ self, split, links, feed }: Pick<Parts, 'self' | 'split' | 'links' | 'feed'>): void {
  const farSide = links.addresses.all().flatMap(({ kiosk }) => (SPLIT_OFF_KIOSKS.includes(kiosk) ? [] : kiosk));
  if (SPLIT_OFF_KIOSKS.includes(self.id)) void links.setUnplugged(split.isOn ? farSide : []);
  feed.scheduleUrgentUpdate();
}
