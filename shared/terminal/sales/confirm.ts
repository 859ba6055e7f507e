import type { ResponseTo } from '../../commands/definition';
import type { ConfirmResult } from '../../commands/sales/confirm.format';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';

export const confirmWords = {
  formatResponse: ({ sale }: ResponseTo<ConfirmResult>) => `sale ${formatId(sale)}: noted`,
} as const satisfies CommandWords;
