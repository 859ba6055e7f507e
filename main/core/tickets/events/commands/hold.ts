import type { HoldCommand } from '../../../../../shared/commands/events/hold.format';
import { parseTime } from '../../../../../shared/domain/events/eventTimes';
import type { ChoosingHandler } from '../../handler';
import { checkOnSale, refuse, refuseUnknownEvent, refuseUnknownHold } from '../../refusals';
import { checkAvailability, recallIfNeeded } from '../../reserves/commands/recall';
import { MAX_HOLDS } from '../holds';

/** Holds tickets for a customer until a deadline, changes such a hold, or releases it. */
export const hold: ChoosingHandler<HoldCommand, { readonly event: string }> = {
  // The fingerprint omits the hold's end time, because a retry may resolve a time such as `18:30` to a different day.
  fingerprint: ({ action }) => (action.kind === 'release' ? [action] : [action.event, action.n, action.for, action.replaces ?? null]),
  readChoices: ([event]: [eventOrRelease: string | object]) => (typeof event === 'string' ? { op: 'hold', event } : null),

  apply(state, command, slot, index) {
    const { inventory, now } = state;
    const { action } = command;
    if (action.kind === 'release') {
      const match = inventory.findHold(action.hold, true);
      if (match === null) return refuseUnknownHold('hold', action.hold);
      const { pool, hold: releasedHold } = match;
      pool.holds.release(releasedHold);
      inventory.updateDeadline();
      const { id, n, until } = releasedHold;
      return { ok: true, op: 'hold', hold: id, event: pool.spec.id, n, until, remaining: pool.remaining, slot };
    }
    const { event, n, until, replaces } = action;
    const pool = inventory.get(event);
    if (pool === undefined) return refuseUnknownEvent('hold', event, inventory.ids);
    const old = replaces === undefined ? undefined : pool.holds.find(replaces);
    if (replaces !== undefined && old === undefined) return refuseUnknownHold('hold', replaces);
    const demand = { pool, n, available: pool.available + (old?.n ?? 0) };
    const refusal = checkOnSale('hold', pool) ?? checkAvailability(state, command, demand);
    if (refusal !== null) return refusal;
    if (now >= parseTime(until)) return refuse('hold', 'too_late', 'hold_past');
    if (parseTime(until) > (pool.salesEndTime ?? Number.POSITIVE_INFINITY))
      return refuse('hold', 'too_late', 'hold_after_sales', pool.spec.name);
    if (old === undefined && pool.holds.all.length >= MAX_HOLDS)
      return refuse('hold', 'not_allowed', 'holds_full', pool.spec.name, MAX_HOLDS);
    const recallResult = recallIfNeeded(state, command, [demand]);
    if (recallResult !== null) return recallResult;
    const id = replaces ?? state.logTags.formatId(slot, index);
    pool.holds.add({ id, n, for: action.for, until });
    inventory.updateDeadline();
    return { ok: true, op: 'hold', hold: id, event, n, until, remaining: pool.remaining, slot };
  },
};
