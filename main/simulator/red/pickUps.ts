/** The red variants about sales that are kept for pick-up. */
import { patch } from './patch';
import type { RedVariant } from './variant';

const PRINT = 'main/core/tickets/sales/commands/print.ts';

export const PICK_UP_VARIANTS: readonly RedVariant[] = [
  {
    name: 'hands a pick-up over twice',
    patches: [patch(PRINT, 'pickedUp === null || isContinued || isRest', 'true')],
    scenario: (scenarios) => scenarios.handOverTwice(),
    caughtBy: /print should be refused as printed/,
  },
  {
    name: "shares a pick-up's originals between two kiosks",
    patches: [patch(PRINT, 'sale.handOver?.keeper === command.kiosk && ', '')],
    scenario: (scenarios) => scenarios.handOverTwice(),
    caughtBy: /print should be refused as printed/,
  },
  {
    name: 'shares the rest of a pick-up between two kiosks',
    patches: [patch(PRINT, 'command.after === taken.filter(Boolean).length', 'command.after !== undefined')],
    scenario: (scenarios) => scenarios.handOverRestTwice(),
    caughtBy: /print should be refused as printed/,
  },
  {
    name: 'hands a pick-up over offline',
    patches: [patch('main/core/engine/offline/offlineHandler.ts', 'if (sale.pickUp !== undefined) return null;', '')],
    scenario: (scenarios) => scenarios.handOverWhileCutOff(),
    caughtBy: /the second pick-up/,
  },
];
