/** The red variants about counted entries, codes on several lists, and lists whose key is lost. */
import { patch } from './patch';
import type { RedVariant } from './variant';

const ADMIT = 'main/core/tickets/gate/commands/admit.ts';

export const GATE_VARIANTS: readonly RedVariant[] = [
  {
    name: 'moves a scanned entry as it would a counted one',
    patches: [patch(ADMIT, "action === 'in' && group?.byCount", "action === 'in'")],
    scenario: (scenarios) => scenarios.admitByCount(),
    caughtBy: /admit should be refused as already_used/,
  },
  {
    name: 'admits an unused code through a list that it has left',
    patches: [patch(ADMIT, '&& hasEntry(withOwnScans(scans, ownScans))', '')],
    scenario: (scenarios) => scenarios.admitThroughOtherList(),
    caughtBy: /admit should be refused as unlisted/,
  },
  {
    name: 'takes the places of a replaced list twice',
    patches: [patch('main/core/tickets/gate/commands/list.ts', 'entry.places - inherited(entry.event)', 'entry.places')],
    scenario: (scenarios) => scenarios.admitThroughOtherList(),
    caughtBy: /buy should/,
  },
];
