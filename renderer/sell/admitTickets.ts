import type { Refusal, Response } from '../../shared/api/responses';
import type { SaleView } from '../../shared/api/service';
import type { Approval } from '../../shared/api/session';
import { findReplacements } from '../../shared/domain/sales/sales';
import type { RefusedTicket } from '../../shared/i18n/checkInText';
import { send } from '../api/call';
import { acknowledge, newRequestId, setWatch } from '../features/actions/useAction';

/** A check-in of a sale's tickets for one event, or its undo. */
interface Admission {
  readonly sale: SaleView;
  readonly event: string;
  readonly action: RefusedTicket['action'];
  readonly approval: Approval | undefined;
  /** Reports whether the result is still on the screen. Once it is gone, Messages keeps a refusal. */
  readonly isShown: () => boolean;
}

export const isWrongPin = (response: Response): response is Refusal => !response.ok && response.reason === 'wrong_pin';

/** Sends a request for each ticket, and returns the responses in the order of `numbers`. */
export async function admitTickets(admission: Admission, numbers: readonly number[]): Promise<Response[]> {
  // All go at once, so that a lock stops none. With a PIN they go one by one, so that a wrong one counts once.
  if (admission.approval === undefined) return Promise.all(numbers.map((number) => admitTicket(admission, number)));
  const responses: Response[] = [];
  for (const number of numbers) responses.push(responses.find(isWrongPin) ?? (await admitTicket(admission, number, true)));
  return responses;
}

/** If it is too late for a clerk, this tries again as a manager, which the clerk may be. */
async function admitTicket(admission: Admission, number: number, manager?: true): Promise<Response> {
  const { sale, event, action, approval, isShown } = admission;
  const [id, replacement] = [newRequestId(), findReplacements(sale, { event, number }).length];
  setWatch(id, id);
  const response = await send({ op: 'admit', id, action, manager, ticket: { sale: sale.sale, event, number, replacement } }, approval);
  if (response.ok || isShown()) void acknowledge(id);
  else setWatch(id, undefined);
  return !response.ok && response.reason === 'too_late' && !manager ? admitTicket(admission, number, true) : response;
}
