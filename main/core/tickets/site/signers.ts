import type { KioskId, Slot } from '../../../../shared/ballot';
import type { TicketCode } from '../../../../shared/domain/gate/codes';
import type { FrozenReserve } from '../../../../shared/domain/reserves/reserves';
import type { KeyState } from '../../../../shared/domain/site/keys';
import type { StateReader } from '../handler';
import { type Refused, refuse } from '../refusals';
import { deriveReserveId, listEventNumbers } from '../reserves/reserves';
import { findTicketIndex, listReplacements, listSecrets, type Sale } from '../sales/sales';

/** How far a signature is believed. A key that was left behind counts as `retired`. */
export type SignerStanding = 'trusted' | 'retired' | 'stolen';

/** An unknown key is trusted, because the gate that has checked the signature knew it. */
export function toSignerStanding(state: KeyState | 'unknown'): SignerStanding {
  return state === 'known' || state === 'unknown' ? 'trusted' : state === 'stolen' ? state : 'retired';
}

/** Returns a kiosk's standing according to the applied log. */
export function findSignerStanding({ roster }: StateReader, kiosk: KioskId): SignerStanding {
  return toSignerStanding(roster.stateOf(kiosk));
}

/**
 * Decides whether a code's signer may have issued that ticket. Returns null if so, and otherwise the refusal. Whether the ticket is valid is
 * a separate question.
 *
 * Whoever has the disk of a retired or stolen kiosk can sign anything, and knows the earlier secrets. So such a signature is believed only
 * where the log bears it out. The two differ in one thing: a retired kiosk is still believed for the numbers of its unsettled reserve,
 * and for those that were frozen when a recovery left it behind.
 * @param standing the signer's standing, if the caller knows more than the log
 */
export function checkSigner(
  state: StateReader,
  code: TicketCode,
  signer: KioskId,
  standing = findSignerStanding(state, signer),
): Refused | null {
  const sale = state.sales.findReported(code) ?? state.sales.find(code.sale);
  const reserve = state.reserves.get(deriveReserveId(code.sale));
  const frozen = findFrozenReserve(state, code);
  if (frozen !== undefined && (standing === 'trusted' || (standing === 'retired' && frozen.kiosks.includes(signer)))) return null;
  if (frozen === undefined && sale === null && standing !== 'stolen' && state.logTags.isLost(code.sale))
    return refuse('admit', 'unknown_sale', 'sale_lost', code.sale, code.number);
  if (standing === 'trusted') {
    const holder = sale === null ? (reserve?.kiosk ?? signer) : signer;
    return holder === signer ? null : refuse('admit', 'bad_code', 'not_reported_by', holder, signer);
  }
  if (sale !== null && mayHavePrinted(state, sale, code, signer, standing)) return null;
  if (standing === 'stolen')
    return sale === null ? refuse('admit', 'bad_code', 'ticket_of_thief', signer) : refuse('admit', 'bad_code', 'ticket_forged', code.sale);
  const isOwnReserve = sale === null && reserve?.kiosk === signer && reserve.state !== 'stolen';
  return isOwnReserve && listEventNumbers(reserve, code.event).includes(code.number)
    ? null
    : refuse('admit', 'bad_code', 'ticket_of_retired', signer);
}

/** Returns a recovery's reserve if a ticket may be from a sale that was lost: its number is frozen, and the log does not know the ticket. */
export function findFrozenReserve(state: StateReader, ticket: Omit<TicketCode, 'secret'>): FrozenReserve | undefined {
  const { sale: id, event, number } = ticket;
  const frozen = state.reserves.findFrozen(event, number);
  if (frozen === undefined || state.reserves.findByTicket(event, number)?.id === deriveReserveId(id)) return undefined;
  // The log may have another sale with this id, if the recovery has committed a proposal that the old majority never chose.
  const sale = state.sales.find(id);
  return sale === null || findTicketIndex(sale, event, number) === -1 ? frozen : undefined;
}

/** Reports whether the log allows that `signer` printed this code before it left the site. */
function mayHavePrinted(
  state: StateReader,
  sale: Sale,
  { event, number, secret }: TicketCode,
  signer: KioskId,
  standing: SignerStanding,
): boolean {
  const ticketIndex = findTicketIndex(sale, event, number);
  const secretIndex = listSecrets(sale, ticketIndex).lastIndexOf(secret);
  if (ticketIndex === -1 || secretIndex === -1) return false;
  // A sale that is kept for pick-up is printed only after a claim, even by the kiosk that has sold it.
  const isSeller = sale.kiosk === signer && sale.pickUp === undefined;
  // An offline sale may enter the log after its kiosk has left.
  if (isSeller && secretIndex === 0) return true;
  // This log has no record of who printed what in another one.
  if (sale.isHandedIn && secretIndex === 0 && standing !== 'stolen') return true;
  if (listReplacements(sale, ticketIndex)[secretIndex - 1]?.handedIn && standing !== 'stolen') return true;
  const leftAt = state.roster.findRevocationSlot(signer) ?? Number.POSITIVE_INFINITY;
  const secretSlot = (listReplacements(sale, ticketIndex)[secretIndex - 1] ?? sale).slot;
  if (secretSlot >= leftAt) return false;
  // A kiosk claims another kiosk's ticket in the log before it prints it, and the first claim is the owner's. A recovery may lose claims.
  const wasClaimed = sale.claims[ticketIndex]! > (state.findOwner(sale) === null ? 0 : 1);
  const findGeneration = (at: Slot) => state.memberships.findLast(({ slot }) => slot <= at)!.generation;
  return isSeller || wasClaimed || findGeneration(sale.slot) !== findGeneration(leftAt);
}
