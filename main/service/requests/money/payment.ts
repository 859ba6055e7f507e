import { copyFields, type Handler } from '../handler';
import { checkSale } from '../sales/soldTickets';
import { openDrawerIfNeeded } from './cashDrawer';
import { explainCorrection } from './shifts';

/** Corrects how a sale was paid. */
export const payment: Handler<'payment'> = {
  check: (request, base, deps) => checkSale(request, 'money', base, deps),
  build: copyFields,
  explain: explainCorrection,
  onOutcome: openDrawerIfNeeded,
};
