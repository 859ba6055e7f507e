import { expect, it } from 'vitest';
import { ACTION_STATES } from '../../../shared/api/actions';
import type { Response } from '../../../shared/api/responses';
import { OPERATOR } from '../../../shared/domain/clerks/clerks';
import type { Payment } from '../../../shared/domain/money/payment';
import { computePaymentDetails } from '../../../shared/domain/money/takings';
import { assessCardSale, type CardFacts, type SaleFacts, type Step } from './cardRules';

const TOTAL = 3_000;
const ORDERS = { card: { kind: 'card' }, split: { kind: 'split', cash: 500 } } satisfies Record<string, Payment>;
const PROGRESS = {
  unsaved: { isSaved: false, response: null },
  waiting: { isSaved: true, response: null },
  applied: { isSaved: true, response: { ok: true } as Response },
  refused: { isSaved: true, response: { ok: false } as Response },
};
const refund = (total: number, kiosk = 2, clerk = 'bob') => ({ total, kiosk, clerk });
/** What others have done to the sale. */
const FATES = {
  untouched: {},
  'a third refunded': { reversals: [refund(1_000)] },
  'a third refunded here': { reversals: [refund(1_000, 1)] },
  'refunded by the operator': { status: 'void', reversals: [refund(TOTAL, 1, OPERATOR)] },
  'refunded in two steps': { status: 'void', reversals: [refund(1_000), refund(2_000, 3)] },
  cancelled: { status: 'cancelled', reversals: [refund(TOTAL)] },
  'edited to cash': { payment: computePaymentDetails('cash', TOTAL, TOTAL, 'USD') },
} satisfies Record<string, Partial<SaleFacts>>;

const CHOICES = {
  order: keys(ORDERS),
  buy: ['applied', 'waiting', 'refused', 'cash taken'],
  change: ['none', ...keys(PROGRESS)],
  cancel: ['none', ...keys(PROGRESS)],
  fate: keys(FATES),
  isOld: [false, true],
} as const;
type Case = { readonly [Name in keyof typeof CHOICES]: (typeof CHOICES)[Name][number] };

function keys<Table extends object>(table: Table) {
  return Object.keys(table) as (keyof Table)[];
}

function toFacts({ order, buy, change, cancel, fate, isOld }: Case): CardFacts {
  const step = (op: string, progress: Case['change'], payment?: Payment): Step[] =>
    progress === 'none' ? [] : [{ op, payment, isOld, ...PROGRESS[progress] }];
  const [kind, given] = change === 'applied' ? (['cash', 5_000] as const) : ([order, 500] as const);
  const sale = { kiosk: 1, clerk: 'ann', status: 'live', total: TOTAL, reversals: [] } as const;
  return {
    buy: buy === 'cash taken' ? null : step('buy', buy, ORDERS[order])[0]!,
    answers: [...step('payment', change, { kind: 'cash', given: 5_000 }), ...step('cancel', cancel)],
    sale:
      buy === 'waiting' || buy === 'refused'
        ? null
        : { ...sale, payment: computePaymentDetails(kind, given, TOTAL, 'USD'), ...FATES[fate] },
    currency: 'USD',
  };
}

const CASES = Object.entries(CHOICES)
  .reduce((cases, [name, values]) => cases.flatMap((old) => values.map((value) => ({ ...old, [name]: value }))), [{} as Case])
  .filter(({ buy, change, cancel }) => buy !== 'cash taken' || (cancel === 'none' && change !== 'none' && change !== 'unsaved'));

it('reaches every state', () => {
  expect(new Set(CASES.map((choice) => assessCardSale(toFacts(choice)).state))).toEqual(new Set(keys(ACTION_STATES)));
});

it('keeps the rules in every state', () => {
  for (const choice of CASES) {
    const facts = toFacts(choice);
    const { state, answers, card, isOver } = assessCardSale(facts);
    const rule = (text: string, holds: boolean) => holds || expect.fail(`${text}: ${state}, ${JSON.stringify({ choice, card })}`);
    const { buy, change, cancel, fate, isOld } = choice;
    const refunded = facts.sale?.reversals.reduce((cents, { total }) => cents + total, 0) ?? 0;
    rule('a sale is unpaid until the clerk ends its question', ACTION_STATES[state].isUnpaid === (buy === 'applied' || buy === 'waiting'));
    rule('only a cancellation in the log ends an unpaid sale', buy === 'cash taken' || !isOver || cancel === 'applied');
    rule('a sale that may still be made is kept', buy !== 'waiting' || (!isOver && ['checking', 'cancelling'].includes(state)));
    rule('one answer at a time', answers.length === 0 || (cancel === 'none' && change !== 'unsaved'));
    rule('an open question has an answer', !state.startsWith('asking') || answers.length > 0 || [change, cancel].includes('unsaved'));
    rule('no change to cash that the log would refuse', !answers.includes('payment') || refunded === 0);
    if (buy === 'cash taken') rule('cash that is taken is never asked for again', answers.length === 0 && card?.owed.cash === TOTAL);
    if (!answers.includes('acknowledge')) continue;
    const { owed, excess, mayBePaid, isChanged } = card!;
    rule('the valid tickets are paid in full', owed.cash + owed.card === TOTAL - refunded);
    rule(
      'no card is charged for a sale that will be in cash',
      owed.card === 0 || change === 'none' || change === 'refused' || refunded > 0,
    );
    rule('a question that returns warns of a second payment', mayBePaid === isOld);
    rule('a new amount is pointed out', isChanged || (refunded === 0 && change !== 'refused'));
    rule('a refund elsewhere is explained', excess.cash + excess.card === (/here|cancelled/.test(fate) ? 0 : refunded));
  }
});

const PLAIN: Case = { order: 'card', buy: 'applied', change: 'none', cancel: 'none', fate: 'untouched', isOld: false };

it.each<[Partial<Case>, string, object]>([
  [{}, 'asking', { owed: { cash: 0, card: 3_000 }, isChanged: false }],
  [{ order: 'split' }, 'asking', { owed: { cash: 500, card: 2_500 }, isChanged: false }],
  [{ change: 'unsaved' }, 'asking', { owed: { cash: 0, card: 3_000 } }],
  [{ cancel: 'waiting' }, 'cancelling', { owed: { cash: 0, card: 3_000 } }],
  [{ change: 'waiting' }, 'asking_cash', { owed: { cash: 3_000, card: 0 }, payment: { change: 2_000 }, isChanged: false }],
  [{ change: 'applied' }, 'asking_cash', { payment: { change: 2_000 }, isChanged: false }],
  [{ change: 'refused' }, 'asking', { owed: { card: 3_000 }, isChanged: true }],
  [{ fate: 'edited to cash' }, 'asking_cash', { owed: { cash: 3_000 }, isChanged: true }],
  [{ fate: 'a third refunded' }, 'asking', { owed: { card: 2_000 }, excess: { card: 1_000 } }],
  [{ fate: 'a third refunded', change: 'waiting' }, 'asking', { owed: { card: 2_000 } }],
  [{ fate: 'a third refunded', change: 'applied' }, 'asking_cash', { payment: { change: 3_000 }, excess: { cash: 1_000 } }],
  [{ fate: 'refunded in two steps', order: 'split' }, 'refunded', { excess: { cash: 500, card: 2_500 } }],
  [{ fate: 'refunded in two steps', cancel: 'refused' }, 'not_cancelled', { excess: { card: 3_000 } }],
  [{ buy: 'cash taken', change: 'waiting' }, 'changing', { payment: { kind: 'cash', change: 2_000 } }],
  [{ buy: 'cash taken', change: 'refused', order: 'split' }, 'not_changed', { owed: { cash: 3_000 }, excess: { card: 2_500 } }],
  [{ buy: 'cash taken', change: 'refused', fate: 'edited to cash' }, 'done', {}],
])('%j is %s', (choice, state, card) => {
  expect(assessCardSale(toFacts({ ...PLAIN, ...choice }))).toMatchObject({ state, card });
});

it('takes no payment for a sale that this kiosk does not have', () => {
  expect(assessCardSale({ ...toFacts(PLAIN), sale: null })).toMatchObject({ state: 'checking', answers: ['cancel'] });
});
