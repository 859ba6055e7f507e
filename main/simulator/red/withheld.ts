/** The red variants about numbers in doubt. */
import { patch } from './patch';
import type { RedVariant } from './variant';

const POOL = 'main/core/tickets/events/pool.ts';

export const WITHHELD_VARIANTS: readonly RedVariant[] = [
  {
    name: 'leaves a free number on sale that is in doubt',
    patches: [patch(POOL, 'this.keepWithheldOffSale(this.freeRanges);', '')],
    scenario: (scenarios) => scenarios.withholdForgedNumbers(),
    caughtBy: /pool: a number of demo is more than one of/,
  },
  {
    name: 'frees a number in doubt when its reserve ends',
    patches: [patch(POOL, 'this.keepWithheldOffSale([[first, count]]);', '')],
    scenario: (scenarios) => scenarios.withholdLentNumbers(),
    caughtBy: /pool: a number of demo is more than one of/,
  },
  {
    name: 'keeps a reserve that has a number in doubt',
    patches: [patch('main/core/engine/offline/borrower.ts', 'reserve.items.some(hasWithheld)', 'false')],
    scenario: (scenarios) => scenarios.withholdLentNumbers(),
    caughtBy: /the numbers that are off sale/,
  },
  {
    name: 'gives each outvoted log a tenth of its own',
    patches: [patch('main/core/tickets/reserves/withheld.ts', "doubt.kind === 'outvoted' && !isConfirmed", 'false')],
    scenario: (scenarios) => scenarios.withholdForgedNumbers(),
    caughtBy: /withheld: .* more than a tenth/,
  },
  {
    name: 'admits a ticket because its number is withheld',
    patches: [
      patch(
        'main/core/tickets/gate/commands/admit.ts',
        'if (sale === null) return findUnreportedTicket(state, scan);',
        'if (state.inventory.get(event)?.withheld.has(number)) return toUnreportedTicket(state, scan); $&',
      ),
    ],
    scenario: (scenarios) => scenarios.withholdForgedNumbers(),
    caughtBy: /admit should be refused as unknown_sale/,
  },
];
