import type { KioskId, Slot } from '../../shared/ballot';
import type { TicketCode } from '../../shared/domain/codes';
import { type Enrolment, enrolmentSchema } from '../../shared/domain/enrolment';
import type { HeldBackReserve } from '../../shared/domain/reserves';
import { type Epoch, findCommonSlot } from '../log/epochs';
import { getFirstGovernedSlot, type MembershipEntry } from '../log/snapshot';
import type { Recovery } from '../log/values';
import type { State } from './commands/handler';
import { type Refused, refuse } from './refusals';
import { deriveReserveId, listEventNumbers } from './reserves';
import { findTicketIndex, listReplacements, listSecrets, type Sale } from './sales';

/**
 * How far a kiosk's signature is believed.
 * - `trusted`: it is a member, or may have become one since: it is joining, or is only in the site file.
 * - `retired`: it is a member no more, or was withdrawn while it was joining. A recovery or a restore retires the kiosks that it drops or names.
 * - `stolen`: it was marked as stolen.
 */
export type SignerStanding = 'trusted' | 'retired' | 'stolen';

/** Returns a kiosk's standing according to the applied log. */
export function findSignerStanding(state: State, kiosk: KioskId): SignerStanding {
  const { roster } = state;
  if (roster.isStolen(kiosk)) return 'stolen';
  if (state.members.some((member) => member.node === kiosk) || roster.isJoining(kiosk)) return 'trusted';
  return state.wasEverMember(kiosk) || roster.get(kiosk) !== undefined || roster.retiredKiosks.includes(kiosk) ? 'retired' : 'trusted';
}

/** Returns the retired kiosks in ascending order, without the stolen ones. */
export function listRetiredKiosks(state: State): KioskId[] {
  const known = [
    ...state.memberships.flatMap(({ members }) => members.map(({ node }) => node)),
    ...state.roster.enrolledKiosks.map(({ enrolment }) => enrolment.kiosk),
    ...state.roster.retiredKiosks,
  ];
  return [...new Set(known)].filter((kiosk) => findSignerStanding(state, kiosk) === 'retired').sort((a, b) => a - b);
}

/** Returns the keys that members were added with, in log order, and those that a restore has named. Their signatures are not checked. */
export function listMemberKeys({ memberships, roster }: State): Enrolment[] {
  const members = memberships.flatMap((entry) => entry.members);
  const added = members.flatMap(({ node, keys }) => {
    const enrolment = enrolmentSchema.safeParse(keys).data;
    // A key for another number would let a thief in past the list of members.
    return enrolment?.kiosk === node ? [enrolment] : [];
  });
  // An enrolled kiosk is no root. Its true enrolment could never replace a key that claims to be one.
  return [...added, ...roster.missedKeys].filter(({ kiosk, by }) => by !== null || roster.get(kiosk) === undefined);
}

/** What a keyring knows of the kiosks that have left. `retired` was right at the last of those epochs. */
export interface Departures {
  readonly stolen: Iterable<KioskId>;
  readonly retired?: readonly KioskId[] | undefined;
  readonly epochs?: readonly Epoch[] | undefined;
  /** The old kiosks' keys. Those that a restored log lacks are dropped like its members, because they may still be selling. */
  readonly enrolled?: readonly Enrolment[];
}

/** Returns the fields by which a recovery at kiosk `self` passes on what its keyring knows. Empty lists are omitted. */
export function listDepartures(state: State, known: Departures, self: KioskId): Pick<Recovery, 'retired' | 'stolen' | 'missed'> {
  // The log may be newer than the keyring, and have added a kiosk again. If the two have diverged, nobody can tell, so it is retired.
  const { memberships, roster } = state;
  const { epochs = [], enrolled = [] } = known;
  const knownSlot = findCommonSlot(state, { epochs });
  const isLogNewer = knownSlot === (epochs.at(-1)?.slot ?? 0);
  const isMemberAt = (index: number, kiosk: KioskId) => memberships[index]!.members.some(({ node }) => node === kiosk);
  const isBack = (kiosk: KioskId) =>
    memberships.some(({ slot }, index) => index > 0 && slot > knownSlot && isMemberAt(index, kiosk) && !isMemberAt(index - 1, kiosk));
  const retired = [...new Set(known.retired)].filter((kiosk) => kiosk !== self && !(isLogNewer && isBack(kiosk)));
  const stolen = [...known.stolen].filter((kiosk) => kiosk !== self && !roster.isStolen(kiosk));
  const isKnown = (kiosk: KioskId) =>
    state.wasEverMember(kiosk) || roster.get(kiosk) !== undefined || roster.missedKeys.some((other) => other.kiosk === kiosk);
  const missed = enrolled.filter(({ kiosk }) => !isKnown(kiosk));
  return Object.fromEntries(Object.entries({ retired, stolen, missed }).filter(([, list]) => list.length > 0));
}

/**
 * Decides whether a code's signer may have issued that ticket. Returns null if so, and otherwise the refusal. Whether the ticket is valid is
 * a separate question.
 *
 * Whoever has the disk of a retired or stolen kiosk can sign anything, and knows the earlier secrets. So such a signature is believed only
 * where the log bears it out. The two differ in one thing: a retired kiosk is still believed for the numbers of its unsettled reserve,
 * and for those that were held back when a recovery left it behind.
 * @param standing the signer's standing, if the caller knows more than the log
 */
export function checkSigner(state: State, code: TicketCode, signer: KioskId, standing = findSignerStanding(state, signer)): Refused | null {
  const sale = state.sales.findReported(code) ?? state.sales.find(code.sale);
  const reserve = state.reserves.get(deriveReserveId(code.sale));
  const heldBack = findHeldBackReserve(state, code);
  if (heldBack !== undefined && (standing === 'trusted' || (standing === 'retired' && heldBack.kiosks.includes(signer)))) return null;
  if (heldBack === undefined && sale === null && standing !== 'stolen' && state.logTags.isLost(code.sale))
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

/** Returns a recovery's reserve if a ticket may be from a sale that was lost: its number is held back, and the log does not know the ticket. */
export function findHeldBackReserve(state: State, ticket: Omit<TicketCode, 'secret'>): HeldBackReserve | undefined {
  const { sale: id, event, number } = ticket;
  const heldBack = state.reserves.findHeldBack(event, number);
  if (heldBack === undefined || state.reserves.findByTicket(event, number)?.id === deriveReserveId(id)) return undefined;
  // The log may have another sale with this id, if the recovery has committed a proposal that the old majority never chose.
  const sale = state.sales.find(id);
  return sale === null || findTicketIndex(sale, event, number) === -1 ? heldBack : undefined;
}

/** Reports whether the log allows that `signer` printed this code before it left the site. */
function mayHavePrinted(
  state: State,
  sale: Sale,
  { event, number, secret }: TicketCode,
  signer: KioskId,
  standing: SignerStanding,
): boolean {
  const ticketIndex = findTicketIndex(sale, event, number);
  const generation = listSecrets(sale, ticketIndex).lastIndexOf(secret);
  if (ticketIndex === -1 || generation === -1) return false;
  // An offline sale may enter the log after its kiosk has left.
  if (sale.kiosk === signer && generation === 0) return true;
  // This log has no record of who printed what in another one.
  if (sale.isHandedIn && generation === 0 && standing !== 'stolen') return true;
  // A kiosk that never finished joining has printed nothing. One that is only in the site file sells and prints without being a member.
  if (!state.wasEverMember(signer) && state.roster.get(signer) !== undefined) return false;
  const leftAt = findDepartureSlot(state, signer);
  const secretSlot = (listReplacements(sale, ticketIndex)[generation - 1] ?? sale).slot;
  if (secretSlot >= leftAt) return false;
  // A kiosk claims another kiosk's ticket in the log before it prints it, and the first claim is the owner's. A recovery may lose claims.
  const wasClaimed = sale.claims[ticketIndex]! > (state.findOwner(sale) === null ? 0 : 1);
  const findGeneration = (at: Slot) => state.memberships.findLast(({ slot }) => slot <= at)!.generation;
  return sale.kiosk === signer || wasClaimed || findGeneration(sale.slot) !== findGeneration(leftAt);
}

/** Returns the slot from which a kiosk that is retired or stolen has printed nothing, or infinity if the log does not say yet. */
function findDepartureSlot(state: State, kiosk: KioskId): Slot {
  const removal = findRemoval(state, kiosk);
  if (removal !== null) return getFirstGovernedSlot(removal);
  const barring = state.epochs[state.epochs.findLastIndex(({ barred }) => !barred.includes(kiosk)) + 1];
  return barring?.slot ?? Number.POSITIVE_INFINITY;
}

/** Returns the configuration that last removed a kiosk, or null if the kiosk is a member or never was one. */
function findRemoval({ memberships }: State, kiosk: KioskId): MembershipEntry | null {
  const last = memberships.findLastIndex(({ members }) => members.some((member) => member.node === kiosk));
  return last === -1 ? null : (memberships[last + 1] ?? null);
}
