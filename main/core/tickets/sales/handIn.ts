/** What a hand-in does with sales, their refunds and their replaced tickets. */
import { identifyFact } from '../../../../shared/domain/handIn/facts';
import type { SaleExtras } from '../../../../shared/domain/sales/saleExtras';
import { localized } from '../../../../shared/i18n/messages';
import { type Comparing, indexOnce, type Verdict } from '../handIn/comparison';
import type { OfKind, SubjectTable, Unread } from '../handIn/row';
import type { Reversal } from './reversals';
import { formatSaleId, listSecrets, type Sale, toTicketSaleId } from './sales';

export const SALES = {
  sales: {
    rows: {
      requestId: 'with its sale',
      offlineId: 'with its sale',
      kiosk: 'with its sale',
      clerk: 'with its sale',
      at: 'with its sale',
      shift: 'with its sale',
      secret: 'with its sale',
      remaining: 'with its sale',
      items: 'with its sale',
      confirmed: 'with its sale',
      status: 'with its sale',
      returned: 'with its sale',
      // Its last edit is a fact of the kind `payment`.
      payment: 'with its sale',
      replacements: 'in replacement',
      // Its tickets count as printed.
      claims: 'derived',
      isHandedIn: 'derived',
      handOver: 'with its sale',
      receipts: 'never',
      // The hold is entered as the other log has left it.
      fromHold: 'never',
      own: 'never',
      row: 'never',
      slot: 'never',
      index: 'never',
      tag: 'never',
      claimsOffset: 'never',
    },
  } satisfies Unread<Omit<Sale, keyof SaleExtras>>,
  references: 'with its sale',
  keepers: 'never',
  undone: {
    rows: {
      ticketIndexes: 'with its sale',
      status: 'with its sale',
      at: 'with its sale',
      kiosk: 'with its sale',
      clerk: 'with its sale',
      approver: 'with its sale',
      reason: 'with its sale',
      unpaid: 'with its sale',
      cashTaken: 'with its sale',
      afterClose: 'derived',
      sale: 'derived',
      slot: 'never',
    },
  } satisfies Unread<Reversal>,
  replacements: {
    kind: 'replacement',
    *read({ sales }) {
      for (const { row, ticketIndex, secret: newSecret, at, kiosk, clerk } of sales.replacements)
        yield { ...identifySale(sales.read(row)), ticketIndex, newSecret, value: { at, kiosk, clerk } };
    },
    describe: (_fact, _words, n) => localized('lost_replaced', n),
    countBy: () => 'replacement',
    judge: judgeReplacement,
    ignoresCommonFacts: true,
    step: 'replacement',
  },
} satisfies SubjectTable;

/** Returns the fields by which a fact names a sale. */
export function identifySale(sale: Sale) {
  return { sale: toTicketSaleId(formatSaleId(sale), sale.secret), secret: sale.secret };
}

const indexSales = indexOnce(
  ({ sales }) =>
    new Map(
      sales.flatMap(({ sale, history }) =>
        history.reversals[0]?.status === 'cancelled' ? [] : [[`${sale.sale} ${sale.secret}`, sale] as const],
      ),
    ),
);

/** Returns a sale of the other log, or undefined if the hand-in does not bring it. */
export function findHandedInSale({ sale, secret }: ReturnType<typeof identifySale>, comparing: Comparing) {
  return indexSales(comparing).get(`${sale} ${secret}`);
}

/** Enters a replacement unless the site has replaced the ticket too. Then the old code is refused already, and the site's is the newest. */
function judgeReplacement(fact: OfKind<'replacement'>, comparing: Comparing): Verdict | null {
  const own = comparing.shop.sales.findReported(fact);
  if (own === null) return findHandedInSale(fact, comparing) === undefined ? null : 'entered';
  if (listSecrets(own, fact.ticketIndex).includes(fact.newSecret)) return null;
  const isTheirs = (newSecret: number) => comparing.theirs.has(identifyFact({ ...fact, newSecret }));
  return listSecrets(own, fact.ticketIndex).slice(1).every(isTheirs) ? 'entered' : 'kept';
}
