// The part of `errors.ts` about checks and invoices.

export const checkErrors = {
  check_needs_network: () => 'this kiosk is cut off, and checks and invoices need the network; take cash or a card, or wait',
  invoice_needs_manager: () => 'an invoice needs the approval of a manager; ask one for a PIN',
  too_many_checks: (max: number) => `a shift takes at most ${max} checks; close it, and open a new one`,
  checks_not_ticked: (references: string) =>
    `the drawer should have these checks: ${references}; name those that are there with --checks, or add --checks none`,
  check_too_seldom: (reference: string, sales: string) =>
    `check ${reference} was entered for several sales; in place of its number, name each sale that it pays for: ${sales}`,
  unknown_check: (name: string, shift: number) => `shift ${shift} has no check ${name}, or has it less often; look at its report`,
} as const;
