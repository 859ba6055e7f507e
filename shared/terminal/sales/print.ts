import type { PrintResponse } from '../../commands/sales/print.format';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';

export const printWords = {
  formatResponse: ({ sale, copies }: PrintResponse) => `sale ${formatId(sale)}: ${copies.length} claimed for the printer`,
} as const satisfies CommandWords;
