import type { KioskId } from '../../../../../shared/ballot';
import type { EnrolCommand } from '../../../../../shared/commands/site/enrol.format';
import type { StolenCommand } from '../../../../../shared/commands/site/stolen.format';
import { KNOWN_KEYS_MAX, listKiosksIn } from '../../../../../shared/domain/site/keys';
import { isOutOfEpochs } from '../../../formats/epochs';
import type { CommandHandler, StateReader } from '../../handler';
import { type Refused, refuse } from '../../refusals';

/** The message for each reason why a key is revoked. */
export const REVOCATION_MESSAGES = { left_behind: 'kiosk_left_behind', retired: 'kiosk_retired', stolen: 'kiosk_stolen' } as const;

/** Permanently assigns a kiosk number to a new machine's keys. The signature is not checked, because the link proves who has sent this. */
export const enrol: CommandHandler<EnrolCommand> = {
  fingerprint: ({ enrolment }) => [enrolment.kiosk, enrolment.link, enrolment.signing],
  apply(state, { kiosk: issuer, enrolment, name, host, port, votes, clerk, approver, at }, slot) {
    const { roster } = state;
    const { kiosk, link, signing, by } = enrolment;
    const refusal = refuseRevoked('enrol', state, issuer);
    if (refusal !== null) return refusal;
    if (by !== issuer) return refuse('enrol', 'not_allowed', 'enrolment_of_other', issuer);
    const earlier = roster.get(kiosk)?.enrolment;
    // The machine has asked again, because it has missed its welcome.
    if (earlier?.link === link && earlier.signing === signing && roster.stateOf(kiosk) === 'known') return { ok: true, op: 'enrol', slot };
    if (roster.stateOf(kiosk) !== 'unknown' || roster.findByKey(enrolment) !== undefined)
      return refuse('enrol', 'not_allowed', 'number_taken', kiosk);
    if (listKiosksIn(roster.keys, 'known').length >= KNOWN_KEYS_MAX) return refuse('enrol', 'not_allowed', 'site_full', KNOWN_KEYS_MAX);
    if (isOutOfEpochs(state)) return refuse('enrol', 'not_allowed', 'too_many_changes');
    roster.enrol({ enrolment, name, host, port, clerk: approver ?? clerk, at }, votes, slot);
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
    const { keys } = state.roster;
    for (const kiosk of kiosks) state.roster.revoke(kiosk, 'stolen', slot);
    if (state.roster.keys !== keys) state.staff.setResetCode(null);
    return { ok: true, op: 'stolen', reserves: state.reserves.endStolen(kiosks), slot };
  },
};

/** Returns a refusal if the log can't take this report. It must keep a member that is not stolen, or nobody could remove the others. */
export function checkTheftReport(state: StateReader, issuer: KioskId, kiosks: readonly KioskId[]): Refused | null {
  const { roster, members } = state;
  if (kiosks.includes(issuer)) return refuse('stolen', 'not_allowed', 'stolen_self', issuer);
  const unknown = kiosks.find((kiosk) => roster.stateOf(kiosk) === 'unknown');
  if (unknown !== undefined) return refuseUnknownKiosk('stolen', state, unknown);
  const keepsMember = members.some(({ node }) => !kiosks.includes(node) && !roster.isStolen(node));
  return refuseRevoked('stolen', state, issuer) ?? (keepsMember ? null : refuse('stolen', 'not_allowed', 'stolen_all_members'));
}

export function refuseUnknownKiosk(op: 'change' | 'stolen', { roster }: StateReader, kiosk: KioskId): Refused {
  return refuse(op, 'unknown_kiosk', 'no_such_kiosk', kiosk, listKiosksIn(roster.keys, 'known').join(', '));
}

/** Returns a refusal that says why a kiosk's key is revoked, or null if it is not. */
export function refuseRevoked(op: 'change' | 'enrol' | 'stolen', { roster }: StateReader, kiosk: KioskId): Refused | null {
  const state = roster.stateOf(kiosk);
  return state === 'known' || state === 'unknown' ? null : refuse(op, 'not_allowed', REVOCATION_MESSAGES[state], kiosk);
}
