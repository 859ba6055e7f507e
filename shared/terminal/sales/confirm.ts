import type { ConfirmResult } from '../../commands/sales/confirm.format';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';

/** Also for `paid`. Nobody types these. */
export const confirmWords = {
  formatResponse: ({ sale }: Pick<ConfirmResult, 'sale'>) => `sale ${formatId(sale)}: noted`,
} as const satisfies CommandWords;
