import type { LendCommand } from '../../../shared/commands/lend';
import { numbersOfReserve } from '../reserves';
import type { CommandHandler } from './handler';

/** Lends a reserve to a kiosk. Only members get one, and each holds at most one at a time. */
export const lend: CommandHandler<LendCommand> = {
  fingerprint: ({ incarnation, after }) => [incarnation, after],
  apply(state, command, slot, index) {
    const { reserves, now } = state;
    const { kiosk, incarnation, certificate } = command;
    const shares = reserves.shares(kiosk, now);
    if (shares.size === 0 || !state.isMember(incarnation) || !reserves.isNext(command))
      return { ok: true, op: 'lend', reserve: null, lent: [], slot };
    const reserve = reserves.lend({ id: `${slot}.${index}`, kiosk, incarnation, certificate, since: now }, shares);
    return { ok: true, op: 'lend', reserve: reserve.id, lent: numbersOfReserve(reserve), slot };
  },
};
