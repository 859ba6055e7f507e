import type { Till } from '../../shared/api/till';
import { EMPTY_TILL } from '../../shared/constants';
import { notify } from '../api/call';
import { cached, queryClient } from '../api/queries';

/** The cart and the current sale. The main process keeps them while the page reloads or the screen is locked. */
export function rememberedTill(): Till {
  return cached('till') ?? EMPTY_TILL;
}

/** The main process handles calls in order, so a sale is saved before it is sent. */
export function keepTill(part: Partial<Till>): void {
  const till = queryClient.setQueryData<Till>(['till'], (old) => old && { ...old, ...part });
  if (till !== undefined) notify('keepTill', till);
}
