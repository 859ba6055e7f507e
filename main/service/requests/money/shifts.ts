import { type Refusal, type Response, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { ShiftCommand } from '../../../../shared/commands/money/shift.format';
import { DEFAULT_SHIFT_LIMIT, type ShiftsRequest } from '../../../../shared/commands/money/shifts';
import { listDropsInSafe } from '../../../../shared/domain/money/shifts';
import { messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { canonicalJson } from '../../../lib/hash';
import { copyFields, type Handler, type HandlerDeps } from '../handler';
import type { Earlier } from '../repeats';
import { resolveChecks } from './bankChecks';
import { openDrawerIfNeeded } from './cashDrawer';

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
      earlier?.kind === action.kind &&
      (isDone ||
        canonicalJson({ ...('drop' in earlier && { drop: earlier.drop }), ...action, shift: earlier.shift }) === canonicalJson(earlier));
    const shift = action.shift ?? (isRepeat ? earlier.shift : ownShift);
    if (shift === undefined) return refuse('no_shift', messageFields('no_open_shift'));
    const mustWait = action.kind === 'close' && shift === ownShift && deps.cards.hasOpenSale;
    if (mustWait && !isDone) return refuse('not_allowed', messageFields('card_open'));
    if (action.kind === 'take-back') {
      const drop = action.drop ?? (isRepeat && 'drop' in earlier ? earlier.drop : undefined);
      if (drop !== undefined && isDone) return { op: 'shift', ...base, action: { ...action, shift, drop } };
      return buildTakingBack({ ...action, shift, drop }, base, deps);
    }
    if (action.kind !== 'close') return { op: 'shift', ...base, action: { ...action, shift } };
    const checks = resolveChecks(deps.engine, { shift, checks: action.checks }, 'shift', base.requestId);
    return 'ok' in checks ? checks : { op: 'shift', ...base, action: { kind: 'close', shift, counted: action.counted, ...checks } };
  },
  explain: (refusal, { action }) => (['float', 'close', 'take-back'].includes(action.kind) ? explainCorrection(refusal) : refusal),
  onOutcome: openDrawerIfNeeded,
};

/** Finds the safe drop in the history, because the log can check only that it is not taken back twice. */
async function buildTakingBack(
  { shift: number, cents, drop: named }: { shift: number; cents: number; drop: string | undefined },
  base: CommandBase,
  { engine, reports }: HandlerDeps,
): Promise<ShiftCommand | Refusal> {
  const view = engine.shop.shifts.view(number);
  const { movements = [] } = view === null ? {} : await reports.shiftReport(view);
  const drop = listDropsInSafe(movements).findLast((one) => one.cents === cents && one.requestId === (named ?? one.requestId))?.requestId;
  if (drop === undefined) return refusalFactory('shift', base.requestId)('not_allowed', messageFields('no_such_drop', number));
  return { op: 'shift', ...base, action: { kind: 'take-back', shift: number, cents, drop } };
}

export const recount: Handler<'recount'> = {
  build(request, base, { engine }) {
    const { checks: _, ...fields } = copyFields(request, base);
    const checks = resolveChecks(engine, request, 'recount', base.requestId);
    return 'ok' in checks ? checks : { ...fields, ...checks };
  },
};

/** Rewords the refusal of a correction to a closed shift. The log's message says to open a new one, which does not help there. */
export function explainCorrection(refusal: Refusal): Refusal {
  return refusal.said?.code === 'shift_closed' ? { ...refusal, ...toMessageFields({ ...refusal.said, code: 'shift_final' }) } : refusal;
}

export async function handleShifts({ shift }: ShiftsRequest, { engine, reports }: HandlerDeps): Promise<Response> {
  if (shift !== undefined && engine.shop.shifts.view(shift) === null)
    return { ok: false, op: 'shifts', reason: 'no_shift', ...messageFields('unknown_shift', shift) };
  const views = shift === undefined ? reports.shifts(null, DEFAULT_SHIFT_LIMIT) : reports.shifts(shift + 1, 1);
  return { ok: true, op: 'shifts', shifts: await Promise.all(views.map((view) => reports.shiftReport(view))) };
}
