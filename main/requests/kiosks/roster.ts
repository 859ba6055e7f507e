import { randomUUID } from 'node:crypto';
import { type Refusal, type Response, refusalFactory } from '../../../shared/api/responses';
import type { KioskId } from '../../../shared/ballot';
import type { EnrolCommand } from '../../../shared/commands/enrol';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../../shared/commands/fields';
import type { StolenCommand } from '../../../shared/commands/stolen';
import type { Enrolment } from '../../../shared/domain/enrolment';
import { listKiosksIn } from '../../../shared/domain/keys';
import { type LocalizedMessage, localized, messageFields } from '../../../shared/i18n/messages';
import { chooseKioskNumber } from '../../site/keyring';
import { type PublicKeys, signEnrolment } from '../../site/keys';
import { formatSuccessionId } from '../../status/reserveViews';
import { listEnrolledBy } from '../../status/view';
import { checkTheftReport } from '../../tickets';
import type { HandlerDeps } from '../handler';
import type { Submitter } from '../submitter';

/**
 * A machine that is joining the site and has presented a valid invitation code. `clerk` is the clerk who created the invitation, and
 * `approver` is the manager who approved it.
 */
export type JoiningKiosk = PublicKeys &
  Pick<EnrolCommand, 'host' | 'port' | 'votes' | 'clerk' | 'approver'> & {
    /** The new kiosk's name. If it is null, the name is derived from the kiosk's number, as in "Kiosk 4". */
    readonly name: string | null;
    /** The kiosk that the machine was, if all its sales have just been handed in. */
    readonly handedIn?: KioskId | undefined;
  };

export type EnrolResult = { readonly ok: true; readonly enrolment: Enrolment } | { readonly ok: false; readonly why: LocalizedMessage };

/**
 * Enrols a machine under the next free kiosk number, and resolves once the enrolment is in this kiosk's keyring. It is safe to retry with
 * the same keys: if the first attempt reached the log after all, the machine gets the same number.
 */
export async function enrolKiosk(
  { link, signing, name, approver, handedIn, ...fields }: JoiningKiosk,
  deps: Pick<HandlerDeps, 'self' | 'files' | 'engine' | 'driver'>,
): Promise<EnrolResult> {
  const { self, files, engine, driver } = deps;
  for (const takenNumbers: KioskId[] = []; ; ) {
    if (engine.problem !== null) return { ok: false, why: engine.problem };
    const earlier = engine.tickets.roster.findByKey({ link, signing })?.enrolment;
    const kiosk = earlier?.kiosk ?? chooseKioskNumber([...takenNumbers, ...files.keyring.keys.map(({ enrolment }) => enrolment.kiosk)]);
    if (kiosk === null) return { ok: false, why: localized('numbers_used_up') };
    const id = handedIn === undefined ? null : formatSuccessionId(handedIn);
    const command: EnrolCommand = {
      op: 'enrol',
      requestId: id !== null && engine.tickets.findStoredResult(id) === null ? id : `enrol:${randomUUID()}`,
      kiosk: self.id,
      issued: engine.tickets.applied,
      at: engine.siteTime,
      ...fields,
      name: name ?? `Kiosk ${kiosk}`,
      ...(approver === undefined ? {} : { approver }),
      enrolment: signEnrolment(files.site.uid, { kiosk, link, signing, by: self.id }, files.keys.signing),
    };
    const outcome = await driver.request(command, DEFAULT_REQUEST_TIMEOUT_MS);
    if (outcome.kind !== 'applied') return { ok: false, why: outcome.kind === 'refused' ? outcome.why : localized('enrol_no_majority') };
    const { result } = outcome;
    if (result.ok) {
      await files.saveKeyring();
      return { ok: true, enrolment: engine.tickets.roster.get(kiosk)!.enrolment };
    }
    if (result.said.code !== 'number_taken' || earlier !== undefined) return { ok: false, why: result.said };
    takenNumbers.push(kiosk);
  }
}

/** Locks out the kiosks that are reported as stolen, at this kiosk. Returns the command that records the theft in the log. */
export async function lockOutStolen(command: StolenCommand, deps: HandlerDeps): Promise<StolenCommand | Refusal> {
  const { op, requestId, kiosks } = command;
  const { self, files, engine } = deps;
  const refuse = refusalFactory(op, requestId);
  if (kiosks.includes(self.id)) return refuse('not_allowed', messageFields('stolen_self', self.id));
  const unknown = kiosks.find((kiosk) => files.keyring.stateOf(kiosk) === 'unknown');
  if (unknown !== undefined)
    return refuse('unknown_kiosk', messageFields('no_such_kiosk', unknown, listKiosksIn(files.keyring.keys, 'known').join(', ')));

  files.keyring.markStolen(kiosks);
  await files.saveKeyring();
  // The lockout must not depend on the log, which the thief may have emptied or forged.
  if (checkTheftReport(engine.tickets, self.id, kiosks) === null) return command;
  return refuse('not_allowed', messageFields(files.isKeyringSaved ? 'stolen_not_logged' : 'stolen_not_saved', kiosks.join(', ')));
}

/** Records a theft in the log. If that fails, the reconciler retries it later. */
export async function sendStolen(command: StolenCommand, submitter: Submitter, deps: HandlerDeps, timeoutMs?: number): Promise<Response> {
  const { op, requestId, kiosks } = command;
  const { self, files } = deps;
  const refuse = refusalFactory(op, requestId);
  const outcome = await submitter.sendForOutcome(command, timeoutMs);
  const refuseLockedOut = (reason: Refusal['reason']) =>
    refuse(reason, messageFields(files.isKeyringSaved ? 'stolen_only_here' : 'stolen_not_saved', kiosks.join(', ')));
  if ('ok' in outcome) return outcome.reason === 'no_majority' || outcome.reason === 'timeout' ? refuseLockedOut(outcome.reason) : outcome;
  const { result } = outcome;
  if (!result.ok && result.reason !== 'id_reused') return refuse(result.reason, result);
  if (!result.ok || result.op !== op) return refuseLockedOut('id_reused');
  const { reserves, slot } = result;
  const enrolled = listEnrolledBy(kiosks, files.keyring, self.id);
  return { ok: true, op, requestId, kiosks, reserves, slot, enrolled };
}
