import type { KioskId } from '../../../shared/ballot';
import type { EnrolCommand } from '../../../shared/commands/enrol';
import type { StolenCommand } from '../../../shared/commands/stolen';
import { isOutOfEpochs } from '../../log/epochs';
import { MEMBERS_MAX } from '../../log/values';
import { type Refused, refuse } from '../refusals';
import type { CommandHandler, State } from './handler';

/**
 * Permanently assigns a kiosk number to a new machine's keys. The enrolment's signature is not checked here, because the signer's key may
 * be in the site file rather than the log. Each kiosk's keyring checks it instead.
 */
export const enrol: CommandHandler<EnrolCommand> = {
  fingerprint: ({ enrolment }) => [enrolment.kiosk, enrolment.link, enrolment.signing],
  apply(state, { kiosk: issuer, enrolment, name, host, port, clerk, approver, at }, slot) {
    const { roster, members } = state;
    const { kiosk, link, signing, by } = enrolment;
    const refusal = checkIssuer(state, 'enrol', issuer);
    if (refusal !== null) return refusal;
    if (by !== issuer) return refuse('enrol', 'not_allowed', 'enrolment_of_other', issuer);
    const earlier = roster.get(kiosk)?.enrolment ?? roster.findByKey(enrolment);
    const hasOtherKeys =
      earlier === undefined
        ? roster.retiredKiosks.includes(kiosk)
        : earlier.kiosk !== kiosk || earlier.link !== link || earlier.signing !== signing;
    if (hasOtherKeys || roster.isStolen(kiosk) || state.wasEverMember(kiosk)) return refuse('enrol', 'not_allowed', 'number_taken', kiosk);
    if (members.length >= MEMBERS_MAX) return refuse('enrol', 'not_allowed', 'site_full', MEMBERS_MAX);
    if (isOutOfEpochs(state)) return refuse('enrol', 'not_allowed', 'too_many_changes');
    roster.add({ enrolment, name, host, port, clerk: approver ?? clerk, at });
    return { ok: true, op: 'enrol', slot };
  },
};

/**
 * Records a theft. The reconciler later removes those kiosks from the membership.
 *
 * The reset code ends, because the thief may have set it, or have its PDF. A recovery that names a theft keeps the code, because the only
 * manager's new PIN may still depend on it; see `PinReset`.
 */
export const stolen: CommandHandler<StolenCommand> = {
  fingerprint: ({ kiosks }) => kiosks,
  apply(state, { kiosk: issuer, kiosks }, slot) {
    const refusal = checkTheftReport(state, issuer, kiosks);
    if (refusal !== null) return refusal;
    if (kiosks.some((kiosk) => !state.roster.isStolen(kiosk))) state.resetCodeHash = null;
    return { ok: true, op: 'stolen', reserves: recordThefts(state, kiosks), slot };
  },
};

/** Marks kiosks as stolen, and withholds their reserves from sale. Returns the ids of those reserves. */
export function recordThefts({ roster, reserves }: State, kiosks: readonly KioskId[]): string[] {
  for (const kiosk of kiosks) roster.markStolen(kiosk);
  const stolenReserves = reserves.all.filter((reserve) => kiosks.includes(reserve.kiosk) && reserve.state !== 'stolen');
  for (const reserve of stolenReserves) reserves.end(reserve, 'stolen', () => false);
  return stolenReserves.map(({ id }) => id);
}

/**
 * Returns a refusal if `issuer` may not report these kiosks as stolen. The issuer must be a member, must not be stolen, and can't report
 * itself. This ensures that the site always keeps at least one member that is not stolen.
 */
export function checkTheftReport(state: State, issuer: KioskId, kiosks: readonly KioskId[]): Refused | null {
  if (kiosks.includes(issuer)) return refuse('stolen', 'not_allowed', 'stolen_self', issuer);
  return checkIssuer(state, 'stolen', issuer);
}

function checkIssuer({ roster, members }: State, op: 'enrol' | 'stolen', issuer: KioskId): Refused | null {
  if (roster.isStolen(issuer)) return refuse(op, 'not_allowed', 'kiosk_stolen', issuer);
  return members.some(({ node: kiosk }) => kiosk === issuer) ? null : refuse(op, 'not_allowed', 'members_only', issuer);
}
