import { pluralize } from '../pluralize';

export const checks = {
  other: 'Check or invoice',
  reference: { check: 'Check number', invoice: 'Who is billed' },
  hints: {
    check: 'Put the check into the drawer. It is ticked off when the shift is closed.',
    invoice: 'An invoice needs a manager. The business office collects it.',
  },
  named: { check: (reference: string) => `Check ${reference}`, invoice: (reference: string) => `Invoice to ${reference}` },
  amount: { check: (amount: string) => `${amount} by check`, invoice: (amount: string) => `${amount} on invoice` },
  lists: { check: 'Checks', invoice: 'Invoices' },
  changedMeanwhile: 'The payment was changed meanwhile, so don’t charge the card.',

  tickOff: 'Tick off each check that is in the drawer',
  tickOffHint: (amount: string) => `Not ticked off, and so short: ${amount}`,
  allThere: 'All checks are there.',
  ticked: (n: number, all: number) => `Checks: ${n} of ${all}`,
  together: (reference: string, n: number) => `Check ${reference}, ${pluralize(n, 'sale')} together`,
  missing: 'missing',
  missingOf: (reference: string, amount: string, clerk: string) => `check ${reference} of ${amount} is missing, taken by ${clerk}`,
  missingChecks: 'Missing checks',
  foundChecks: 'Checks in the drawer',

  handBack: 'Hand back the check',
  handedBack: 'Check handed back',
  inOtherDrawer: (kiosk: number) => `The check is in the drawer of kiosk ${kiosk}.`,
  plannedHandBack: 'Check to hand back',
  owed: 'Owed by the business office',
  owedHint: 'Pay nothing from the drawer.',
  noLongerOwed: 'No longer owed',
  askBack: (amount: string) =>
    `The ${amount} that was refunded earlier is no longer owed. If the business office has paid it, ask for it back.`,

  table: {
    title: 'Checks and invoices',
    reference: 'Reference',
    status: 'Status',
    fates: {
      inDrawer: 'in the drawer',
      tickedOff: 'ticked off',
      missing: 'missing',
      handedBack: 'handed back',
      noDrawer: 'in no drawer',
      failed: 'payment failed',
    },
    refunded: (amount: string) => `${amount} refunded`,
    askBack: 'The payment has failed. Ask for this amount back if it was paid.',
    taken: 'Checks taken, less those handed back',
    kept: 'Checks refunded or bounced, and not handed back',
    hint: 'As they were sold, before refunds. The bank should have each check, and the business office each invoice.',
    owedHint: 'These refunds were paid from no drawer, and change no deposit. For an invoice, the business office bills that much less.',
    csv: { referenced: 'check or invoice', owed: 'owed by the business office' },
  },
};
