/** The red variants of the rules for facts from a hand-in. */
import { patch } from './patch';
import type { RedVariant } from './variant';

const SIGNERS = 'main/core/tickets/site/signers.ts';

export const MERGE_VARIANTS: readonly RedVariant[] = [
  {
    name: 'refuses a code that the lost log has replaced',
    patches: [patch('main/core/tickets/sales/commands/merge.ts', ', handedIn: true', '')],
    scenario: (scenarios) => scenarios.mergeFacts(),
    caughtBy: /must stay valid with its old signer/,
  },
  {
    name: 'lets a thief sign a code that the lost log has replaced',
    patches: [patch(SIGNERS, "?.handedIn && standing !== 'stolen'", '?.handedIn')],
    scenario: (scenarios) => scenarios.mergeFacts(),
    caughtBy: /a thief must not sign/,
  },
  {
    name: 'sells a handed-in event in the order of the lost log',
    patches: [patch('main/core/tickets/events/commands/merge.ts', 'pool.recover(undefined, 0);', '')],
    scenario: (scenarios) => scenarios.mergeFacts(),
    caughtBy: /from the other end/,
  },
  {
    name: 'forgets a missing check whose sale was cancelled after the closing',
    patches: [patch('main/core/tickets/money/commands/merge.ts', '[...listed, ...withdrawn]', 'listed')],
    scenario: (scenarios) => scenarios.mergeFacts(),
    caughtBy: /must count the checks/,
  },
];
