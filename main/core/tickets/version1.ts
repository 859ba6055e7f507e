import type { Command } from '../../../shared/commands';
import type { TicketNumbers } from '../../../shared/domain/reserves';
import type { State } from './commands/handler';
import { listReserveNumbers } from './reserves';
import { canStore } from './resultTable';
import { type Sale, toSoldItems } from './sales';

/** So many packages fit the row of a sale, however long their names are. */
const PACKAGES_PER_ROW_MAX = 75;

/**
 * Reports whether release 0.4.0, which has command version 1, might throw as it applies a command. It needs one row to hold a sale, or
 * a command's fingerprint and result, and expects no sale that a kiosk can't make. This errs on the side of true, because the state may still change.
 */
export function mayStopVersion1(state: State, command: Command): boolean {
  const meetsImpossibleSale = (items: readonly TicketNumbers[]) =>
    items.some(({ event, tickets }) => tickets.some((number) => state.inventory.get(event)?.impossibleNumbers.has(number)));
  const mayFailOn = (sale: Sale | null) => sale !== null && meetsImpossibleSale(toSoldItems(sale));
  switch (command.op) {
    case 'write-off': {
      const reserve = state.reserves.get(command.reserve);
      const numbers = reserve === undefined ? [] : listReserveNumbers(reserve);
      // An event is listed twice if only some of its numbers are freed.
      const mayBeDivided = command.soldUpTo === 'stolen' ? [] : numbers.filter(({ tickets }) => tickets.length > 1);
      return meetsImpossibleSale(numbers) || !canStore([command.soldUpTo, numbers, mayBeDivided]);
    }
    case 'hold':
      return command.action.kind === 'release' && !canStore(state.inventory.findHold(command.action.hold, true)?.hold ?? null);
    case 'shift':
      return command.action.kind === 'close' && !canStore(state.shifts.view(command.action.shift));
    case 'buy':
      return (command.packages ?? []).reduce((count, { n }) => count + n, 0) > PACKAGES_PER_ROW_MAX;
    case 'import':
      return meetsImpossibleSale(command.sale.items) || mayFailOn(state.sales.findReported(command.sale)) || !canStore(command.sale);
    case 'cancel':
      return mayFailOn(state.sales.findByRequest(command.target));
    case 'replace':
    case 'void':
      return mayFailOn(state.sales.find(command.sale));
    default:
      return false;
  }
}
