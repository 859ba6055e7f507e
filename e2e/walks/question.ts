/** The one question after a loss, as a manager answers it who has taken no notes. */
import { unwrap } from '../../main/app/cli/command';
import { deriveReserveId, type ShopState } from '../../main/core/tickets';
import { planLoss } from '../../main/core/tickets/reserves/loss';
import { HistoryVerifier } from '../../main/maintenance/operator/historyVerifier';
import { openSource } from '../../main/maintenance/operator/source';
import type { ShowResponse } from '../../shared/api/responses';
import { splitId } from '../../shared/domain/ids';
import type { Sale } from './receipts';
import { demand, EVENT, type Kiosk, type Log } from './venue';

/** Returns the state of a kiosk's log, once its folder has that up to `slot`. A walk's kiosks have no window to ask. */
export function readShop({ data }: Kiosk, slot = 0): Promise<ShopState> {
  return demand(`${data} has slot ${slot}`, async () => {
    const verifier = new HistoryVerifier();
    for await (const entry of unwrap(await openSource(data)).entries) verifier.verify(entry);
    return verifier.slots >= slot && verifier.shop;
  });
}

/**
 * Takes the proposed answer. Without one, the manager judges by the cash, which shows nothing of a sale that was refunded again.
 * @param reserve the one whose button the manager taps
 * @param missing the sales that customers have made and not had refunded, and that the log lacks
 * @returns the answer, the requests that the dialog sends for it, and the numbers that must stay off sale
 */
export function answerQuestion(shop: ShopState, state: ShowResponse['state'], reserve: string, log: Log, missing: readonly Sale[]) {
  const facts = { reserves: state.reserves ?? [], frozen: state.heldBack ?? [] };
  const isProposed = planLoss(shop, facts, { reserve, isCorrection: false, noneSold: [] }).events.every(({ isHandedIn }) => isHandedIn);
  const answer = isProposed || missing.length === 0 ? 'none' : 'some';
  const noneSold = answer === 'none' ? [EVENT] : [];
  const { requests, hasRecovery, events } = planLoss(shop, facts, { reserve, isCorrection: false, noneSold });

  const isAnswered = (id: string | undefined) => requests.some((request) => request.reserve === id);
  // Nothing is promised about a log that has branched off elsewhere, or about a number for which a recovery's estimate was too low.
  const isPromised = (sale: Sale, number: number) => {
    const generation = log.ancestors.indexOf(sale.log);
    if (isAnswered(deriveReserveId(sale.id)) || (generation >= 0 && isProposed && hasRecovery)) return true;
    const holder = shop.reserves.findFrozen(EVENT, number)?.id;
    return generation >= 0 && isAnswered(holder) && splitId(holder!).tag === shop.logTags.all[generation]!.tag;
  };
  const promised = missing.flatMap((sale) => sale.tickets.flatMap(({ number }) => (isPromised(sale, number) ? number : [])));
  return { answer, isProposed, requests, promised, freed: events[0]?.freed ?? 0 };
}
