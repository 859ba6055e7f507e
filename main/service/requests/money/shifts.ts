/** Clerks and their shifts. */

import { type Refusal, type Response, refusalFactory } from '../../../../shared/api/responses';
import { DEFAULT_SHIFT_LIMIT, type ShiftsRequest } from '../../../../shared/commands/money/shifts';
import { addNeeded, findNameHolder } from '../../../../shared/domain/clerks/clerkRules';
import { findCaseTwin } from '../../../../shared/domain/names';
import { type MessageFields, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { canonicalJson } from '../../../lib/hash';
import { hashPin } from '../../signIn/pins';
import { copyFields, type Handler, type HandlerDeps } from '../handler';
import { resolveChecks } from './bankChecks';
import type { Earlier } from '../repeats';

/** Adds or changes a clerk. The PIN is hashed first, so that it never enters the log. */
export const clerk: Handler<'clerk'> = {
  check({ action }, { requestId }, { engine: { shop } }) {
    const refuse = (why: MessageFields) => refusalFactory('clerk', requestId)('not_allowed', why);
    const twin = action.kind === 'add' ? findCaseTwin(action.target, shop.clerks.keys()) : undefined;
    if (twin !== undefined) return refuse(messageFields('clerk_exists', twin));
    const before = shop.clerks.get(action.target);
    // The log says what is wrong with the id.
    if ((action.kind === 'add') !== (before === undefined)) return null;
    const active = action.kind === 'add' || (action.active ?? before!.active);
    const holder = findNameHolder({ id: action.target, name: action.name ?? before!.name, active }, [...shop.clerks.values()]);
    return holder === undefined ? null : refuse(messageFields('clerk_name_taken', holder.name, holder.id));
  },
  async build({ action }, base) {
    if (action.kind === 'add')
      return { op: 'clerk', ...base, action: { ...action, permissions: addNeeded(action.permissions), pin: await hashPin(action.pin) } };
    const { pin, permissions, ...rest } = action;
    const pinField = pin === undefined ? {} : { pin: await hashPin(pin) };
    return { op: 'clerk', ...base, action: { ...rest, ...(permissions && { permissions: addNeeded(permissions) }), ...pinField } };
  },
};

/** Opens, closes or updates a shift. If the request names no shift, it applies to this kiosk's open shift. */
export const shift: Handler<'shift'> = {
  build({ action, isRepeat: wasTried }, base, deps, choices?: Earlier<'shift'>) {
    const earlier = choices?.action;
    const refuse = refusalFactory('shift', base.requestId);
    const isDone = deps.engine.lookUp(base.requestId).state === 'decided';
    // The first attempt may have been made at another kiosk, and its count would close this kiosk's drawer for good.
    if (wasTried && !isDone && earlier === undefined && (action.kind === 'open' || action.shift === undefined))
      return { ...refuse('not_allowed', messageFields('repeat_needs_shift')), mayBeRepeat: true };
    if (action.kind === 'open') return { op: 'shift', ...base, action };
    const ownShift = deps.engine.shop.shifts.findOpen(deps.self.id)?.shift;
    // An undecided attempt may be for another drawer. Only the very same action was authorized for that.
    const isRepeat =
      earlier?.kind === action.kind && (isDone || canonicalJson({ ...action, shift: earlier.shift }) === canonicalJson(earlier));
    const shift = action.shift ?? (isRepeat ? earlier.shift : ownShift);
    if (shift === undefined) return refuse('no_shift', messageFields('no_open_shift'));
    const isHeldUp = action.kind === 'close' && shift === ownShift && deps.cards.hasOpenSale;
    if (isHeldUp && !isDone) return refuse('not_allowed', messageFields('card_open'));
    if (action.kind !== 'close') return { op: 'shift', ...base, action: { ...action, shift } };
    const checks = resolveChecks(deps.engine.shop, { shift, checks: action.checks }, 'shift', base.requestId);
    return 'ok' in checks ? checks : { op: 'shift', ...base, action: { kind: 'close', shift, counted: action.counted, ...checks } };
  },
  explain: (refusal, { action }) => (action.kind === 'float' || action.kind === 'close' ? explainCorrection(refusal) : refusal),
};

export const recount: Handler<'recount'> = {
  build(request, base, { engine }) {
    const { checks: _, ...fields } = copyFields(request, base);
    const checks = resolveChecks(engine.shop, request, 'recount', base.requestId);
    return 'ok' in checks ? checks : { ...fields, ...checks };
  },
};

/** If a shift is closed, the log's message says to open a new one. That does not help with a correction of the old one. */
export function explainCorrection(refusal: Refusal): Refusal {
  return refusal.said?.code === 'shift_closed' ? { ...refusal, ...toMessageFields({ ...refusal.said, code: 'shift_final' }) } : refusal;
}

export async function handleShifts({ shift }: ShiftsRequest, { engine, reports }: HandlerDeps): Promise<Response> {
  if (shift !== undefined && engine.shop.shifts.view(shift) === null)
    return { ok: false, op: 'shifts', reason: 'no_shift', ...messageFields('unknown_shift', shift) };
  const views = shift === undefined ? reports.shifts(null, DEFAULT_SHIFT_LIMIT) : reports.shifts(shift + 1, 1);
  return { ok: true, op: 'shifts', shifts: await Promise.all(views.map((view) => reports.shiftReport(view))) };
}
