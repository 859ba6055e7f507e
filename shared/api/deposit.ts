// Takes the deposit from a period's drawers. The page loads this file, so it has no schemas.
import type { Deposit, DepositSums } from '../domain/money/deposit';
import { formatZNumber } from '../i18n/ticketText';
import type { DrawerFigures, DrawersReport } from './drawers';

/** Only what was counted goes to the bank. So neither a shortage nor a refund that the business office owes is in these sums. */
export function sumDeposit({ counted, float, drops, checks }: DrawerFigures): DepositSums {
  return { cash: counted - float, drops, checks, total: counted - float + drops + checks };
}

export function toDeposit({ totals, shifts, statement }: DrawersReport): Deposit {
  const checks = shifts.flatMap(({ checkList }) => checkList);
  return {
    sums: sumDeposit(totals),
    shifts: shifts.map((drawer) => {
      const { shift, kiosk, clerk, closed } = drawer;
      const isRecounted = closed.recounts !== undefined;
      return { shift, kiosk, clerk, z: formatZNumber(closed), closedAt: closed.at, isRecounted, ...sumDeposit(drawer) };
    }),
    checks: checks.filter(({ isMissing }) => !isMissing),
    missingChecks: checks.filter(({ isMissing }) => isMissing),
    otherShifts: statement.countedElsewhere.map(({ shift, kiosk, closedAt }) => ({ shift, kiosk, closedAt })),
  };
}
