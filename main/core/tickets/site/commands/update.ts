import type { UpdateCommand } from '../../../../../shared/commands/site/update.format';
import { isOverdue, type Updates } from '../../../../../shared/domain/site/updates';
import type { CommandHandler, StateReader } from '../../handler';
import { refuse } from '../../refusals';

/** With fewer members, the rest are no majority while one restarts. */
const MEMBERS_MIN = 3;

/** Returns the state of updates. If the turn's kiosk is no member any more, it never returns, so the turn is over and has failed. */
export function readUpdates({ updates = {}, members }: Pick<StateReader, 'updates' | 'members'>): Updates {
  const { turn, ...rest } = updates;
  return turn === undefined || members.some(({ node }) => node === turn.kiosk) ? updates : { ...rest, failedPackage: turn.package };
}

/** Grants one turn at a time. A turn never expires, so a package that does not start takes down only one kiosk. */
export const update: CommandHandler<UpdateCommand> = {
  fingerprint: ({ action }) => [action],

  apply(state, { action, kiosk }, slot) {
    const updates = readUpdates(state);
    const { turn, ...rest } = updates;
    const { members, now } = state;
    switch (action.kind) {
      case 'take-turn': {
        const canBeSpared = members.length >= MEMBERS_MIN && members.some(({ node }) => node === kiosk);
        if (!canBeSpared || turn !== undefined || action.package === rest.failedPackage) return refuse('update', 'not_allowed', 'no_turn');
        state.site.setUpdates({ ...rest, turn: { kiosk, package: action.package, slot, at: now } });
        break;
      }
      case 'end-turn':
        if (turn?.kiosk !== kiosk || turn.slot !== action.turn) return refuse('update', 'not_allowed', 'no_turn');
        state.site.setUpdates(isOverdue(turn, now) ? { ...rest, failedPackage: turn.package } : rest);
        break;
      case 'finish':
        state.site.setUpdates({ ...updates, finished: { version: action.version, at: now } });
    }
    return { ok: true, op: 'update', slot };
  },
};
