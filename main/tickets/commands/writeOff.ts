import type { WriteOffCommand } from '../../../shared/commands/writeOff';
import { messageFields } from '../../../shared/i18n/messages';
import { refused } from '../refusals';
import { numbersOfReserve } from '../reserves';
import { wasAdmittedUnreported } from './admit';
import type { CommandHandler } from './handler';

/**
 * Writes off the reserve of a lost kiosk. A reserve sells its lowest number first, so all numbers above the last one sold are freed. A
 * second write-off may free more.
 */
export const writeOff: CommandHandler<WriteOffCommand> = {
  fingerprint: ({ reserve, soldUpTo }) => [reserve, soldUpTo],
  apply(state, { reserve: id, soldUpTo }, slot) {
    const reserve = state.reserves.get(id);
    const isStolen = soldUpTo === 'stolen';
    if (reserve === undefined || (reserve.state === 'stolen' && !isStolen))
      return refused('write-off', 'not_allowed', messageFields('unknown_reserve', id));
    const lastSold = new Map<string, number>();
    for (const { event, first, tickets } of reserve.items) {
      if (isStolen || tickets.length === 0) continue;
      const given = soldUpTo.filter((one) => one.event === event);
      const upTo = given.length === 1 ? given[0]!.upTo : undefined;
      // A number below the reserve's range suggests that the operator typed a count instead of a ticket number.
      if (upTo === undefined || (upTo > 0 && upTo < first))
        return refused('write-off', 'not_allowed', messageFields('write_off_asks', event, first, tickets.at(-1)!));
      // A number that a gate has admitted was sold, whatever the operator says.
      lastSold.set(event, Math.max(upTo, ...tickets.filter((number) => wasAdmittedUnreported(state, event, number))));
    }
    const freed = state.reserves.end(
      reserve,
      isStolen ? 'stolen' : 'written_off',
      (event, number) => !isStolen && number > lastSold.get(event)!,
    );
    return { ok: true, op: 'write-off', reserve: id, freed, heldBack: numbersOfReserve(reserve), slot };
  },
};
