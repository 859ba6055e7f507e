import { randomUUID } from 'node:crypto';
import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { KioskId } from '../../../../shared/ballot';
import type { CommandBase } from '../../../../shared/commands';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../../../shared/commands/fields.format';
import type { EnrolCommand } from '../../../../shared/commands/site/enrol.format';
import type { StolenCommand, StolenRequest } from '../../../../shared/commands/site/stolen.format';
import type { Enrolment } from '../../../../shared/domain/site/enrolment';
import { listKiosksIn } from '../../../../shared/domain/site/keys';
import { type LocalizedMessage, localized, messageFields } from '../../../../shared/i18n/messages';
import { checkTheftReport } from '../../../core/tickets';
import { chooseKioskNumber } from '../../../io/site/keyring';
import { type PublicKeys, signEnrolment } from '../../../io/site/keys';
import { type Attempt, final, refusedHere, tryAgain } from '../../outbox/attempt';
import { formatSuccessionId } from '../../status/reserveViews';
import { listEnrolledBy } from '../../status/view';
import type { Author, HandlerDeps, RequestOf, SendOptions } from '../handler';

/** A machine that has presented a valid invitation code, and the author of that invitation. */
export interface JoiningKiosk extends PublicKeys, Author, Pick<EnrolCommand, 'host' | 'port' | 'votes'> {
  /** The new kiosk's name. If it is null, the name is derived from the kiosk's number, as in "Kiosk 4". */
  readonly name: string | null;
  /** The kiosk that the machine was, if all its sales have just been handed in. */
  readonly handedIn?: KioskId | undefined;
}

export type EnrolResult = { readonly ok: true; readonly enrolment: Enrolment } | { readonly ok: false; readonly why: LocalizedMessage };

/**
 * Enrols a machine under the next free kiosk number, and resolves once the enrolment is in this kiosk's keyring. It is safe to retry with
 * the same keys: if the first attempt reached the log after all, the machine gets the same number.
 */
export async function enrolKiosk(joining: JoiningKiosk, { self, files, engine, driver }: HandlerDeps): Promise<EnrolResult> {
  const { link, signing, name, approver, handedIn, ...fields } = joining;
  for (const takenNumbers: KioskId[] = []; ;) {
    if (engine.problem !== null) return { ok: false, why: engine.problem };
    const earlier = engine.shop.roster.findByKey({ link, signing })?.enrolment;
    const kiosk = earlier?.kiosk ?? chooseKioskNumber([...takenNumbers, ...files.keyring.keys.map(({ enrolment }) => enrolment.kiosk)]);
    if (kiosk === null) return { ok: false, why: localized('numbers_used_up') };
    const id = handedIn === undefined ? null : formatSuccessionId(handedIn);
    const command: EnrolCommand = {
      op: 'enrol',
      requestId: id !== null && !engine.lookUp(id).decision?.stored ? id : `enrol:${randomUUID()}`,
      kiosk: self.id,
      issued: engine.shop.applied,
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
      return { ok: true, enrolment: engine.shop.roster.get(kiosk)!.enrolment };
    }
    if (result.said.code !== 'number_taken' || earlier !== undefined) return { ok: false, why: result.said };
    takenNumbers.push(kiosk);
  }
}

/** Locks out the kiosks that are reported as stolen, at this kiosk. Returns the command that records the theft in the log. */
export async function lockOutStolen({ op, kiosks }: StolenRequest, base: CommandBase, deps: HandlerDeps): Promise<StolenCommand | Refusal> {
  const { self, files, engine } = deps;
  const refuse = refusalFactory(op, base.requestId);
  if (kiosks.includes(self.id)) return refuse('not_allowed', messageFields('stolen_self', self.id));
  const unknown = kiosks.find((kiosk) => files.keyring.stateOf(kiosk) === 'unknown');
  if (unknown !== undefined)
    return refuse('unknown_kiosk', messageFields('no_such_kiosk', unknown, listKiosksIn(files.keyring.keys, 'known').join(', ')));

  files.keyring.markStolen(kiosks);
  await files.saveKeyring();
  // The lockout must not depend on the log, which the thief may have emptied or forged.
  if (checkTheftReport(engine.shop, self.id, kiosks) === null) return { op, ...base, kiosks };
  return refuse('not_allowed', messageFields(files.isKeyringSaved ? 'stolen_not_logged' : 'stolen_not_saved', kiosks.join(', ')));
}

/** Records a theft in the log. If that fails, the reconciler retries it later. */
export async function sendStolen(command: StolenCommand, deps: HandlerDeps, { timeoutMs }: SendOptions): Promise<Attempt> {
  const { op, requestId, kiosks } = command;
  const { self, files, submitter } = deps;
  const refuse = refusalFactory(op, requestId);
  const outcome = await submitter.send(command, timeoutMs);
  const lockedOut = messageFields(files.isKeyringSaved ? 'stolen_only_here' : 'stolen_not_saved', kiosks.join(', '));
  if (outcome.kind === 'try-again') return tryAgain(command, lockedOut);
  if (outcome.kind !== 'applied')
    return outcome.response.reason === 'no_majority' ? refusedHere(refuse('no_majority', lockedOut)) : outcome;
  const { result } = outcome;
  if (!result.ok && result.reason !== 'id_reused') return final(refuse(result.reason, result));
  if (!result.ok || result.op !== op) return final(refuse('id_reused', lockedOut));
  const { reserves, slot } = result;
  return final({ ok: true, op, requestId, kiosks, reserves, slot, enrolled: listEnrolledBy(kiosks, files.keyring, self.id) });
}

/** Refuses to write off a kiosk's reserve while that kiosk is reachable, unless it is reported stolen. */
export function checkWriteOff({ op, reserve: id, soldUpTo }: RequestOf['write-off'], base: CommandBase, deps: HandlerDeps) {
  const reserve = deps.engine.shop.reserves.get(id);
  if (soldUpTo !== 'stolen' && reserve !== undefined && deps.engine.isHolderReachable(reserve))
    return refusalFactory(op, base.requestId)('not_allowed', messageFields('holder_runs', reserve.kiosk));
  return null;
}
