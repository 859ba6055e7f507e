/** Finds the entries that change a drawer's expected cash, and that a hand-in does not enter. A manager has to repeat them. */
import { SECOND_MS } from '../../../shared/constants';
import type { ShiftReport, ShiftView } from '../../../shared/domain/shifts';
import { nameIdSchema } from '../../../shared/domain/site';
import { formatClockTime, formatMoney } from '../../../shared/i18n/formatters';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { formatId } from '../../../shared/i18n/ticketText';
import { formatSaleId, type ShopState, spansRecovery } from '../../core/tickets';
import { formatTime, type ParsedPayment, type ParsedShift, parsePayment, parseShift } from './describe';
import { listValidPrices, sum } from './differences';
import type { HandedInLog, HandedInSale } from './handIn';

/** The file of differences has the rest. */
export const DRAWER_LINES_MAX = 12;

export interface MovementReader {
  shiftReport(view: ShiftView): Promise<Pick<ShiftReport, 'movements'>>;
}

/** What a manager is told to do about the lines below each. */
const HEADINGS = ['lost_repeatable', 'lost_final', 'lost_edits'] as const;

interface Line {
  readonly note: LocalizedMessage;
  readonly heading: (typeof HEADINGS)[number];
}

/**
 * Says which of the `shift` and `payment` lines of `compareStates` this log lacks, and what to do. It leaves out those that differ only
 * because the other log is behind, or because they have been repeated. Of the other log's texts, it quotes only ids.
 */
export async function describeDrawers(shop: ShopState, log: HandedInLog | null, reader: MovementReader): Promise<LocalizedMessage[]> {
  if (log === null) return [];
  const comparison = new Comparison(shop, log, reader);
  const [certain, uncertain] = [new Map(log.descriptions), new Map(log.uncertain?.descriptions)];
  const lines: Line[] = [];
  for (const name of new Set([...certain.keys(), ...uncertain.keys()])) {
    const sure = await comparison.compare(name, certain.get(name), true);
    const unsure = await comparison.compare(name, uncertain.get(name), false);
    const isNew = ({ note }: Line) => !sure.some((line) => JSON.stringify(line.note) === JSON.stringify(note));
    lines.push(...sure, ...unsure.filter(isNew).map((line) => ({ ...line, note: localized('lost_perhaps', line.note) })));
  }
  return HEADINGS.flatMap((heading) => {
    const notes = lines.flatMap((line) => (line.heading === heading ? line.note : []));
    const rest = notes.splice(DRAWER_LINES_MAX).length;
    return notes.length === 0 ? [] : [localized(heading), ...notes, ...(rest === 0 ? [] : [localized('lost_more', rest)])];
  });
}

class Comparison {
  /** This log's shifts, by their kiosk and the time of their opening. A number may stand for different shifts in the two logs. */
  private readonly ownShifts: ReadonlyMap<string, ShiftView>;
  /** When each shift of the other log was opened, to the millisecond. */
  private readonly openings: ReadonlyMap<number, number>;
  private readonly sales: ReadonlyMap<string, HandedInSale>;

  constructor(
    private readonly shop: ShopState,
    log: HandedInLog,
    private readonly reader: MovementReader,
  ) {
    const keys = ({ kiosk, openedAt }: ShiftView) => [`${kiosk} ${openedAt}`, `${kiosk} ${formatTime(openedAt)}`];
    this.ownShifts = new Map(shop.shifts.list(null, Infinity).flatMap((shift) => keys(shift).map((key) => [key, shift])));
    this.openings = new Map(log.shifts.map(({ shift, openedAt }) => [shift, openedAt]));
    // Of two sales with one id, the first has kept it.
    this.sales = new Map(log.sales.toReversed().map((item) => [formatId(item.sale.sale), item]));
  }

  async compare(name: string, text: string | undefined, isCertain: boolean): Promise<Line[]> {
    if (text === undefined) return [];
    const [shift, payment] = [parseShift(name, text), parsePayment(name, text)];
    if (shift !== null) return this.compareShift(shift);
    return payment === null ? [] : this.comparePayment(payment, isCertain);
  }

  private money(cents: number): string {
    return formatMoney(cents, this.shop.venueSettings!);
  }

  private async compareShift(there: ParsedShift): Promise<Line[]> {
    const { kiosk, float, cashIn, cashOut, counted } = there;
    const own = this.ownShifts.get(`${kiosk} ${this.openings.get(there.shift) ?? formatTime(there.openedAt)}`);
    if (own === undefined) {
      const opened = formatClockTime(there.openedAt, this.shop.venueSettings!);
      const note = localized('lost_shift', kiosk, opened, this.money(float), this.money(cashIn), this.money(cashOut));
      return [{ note, heading: 'lost_final' }];
    }
    const { shift, totals, closed } = own;
    const notes: LocalizedMessage[] = [];
    const add = (code: 'lost_float' | 'lost_pay_in' | 'lost_pay_out', theirs: number, ours: number) =>
      notes.push(localized(code, shift, kiosk, this.money(theirs), this.money(ours)));
    const hadFloat = this.shop.shifts.corrections.some((one) => one.shift === shift && one.from === float);
    if (own.float !== float && (!hadFloat || spansRecovery(this.shop, own))) add('lost_float', float, own.float);
    if (!(await this.hasMovements(own, 'in', cashIn, totals.cashIn))) add('lost_pay_in', cashIn, totals.cashIn);
    if (!(await this.hasMovements(own, 'out', cashOut, totals.cashOut))) add('lost_pay_out', cashOut, totals.cashOut);
    if (counted !== null && closed === null) notes.push(localized('lost_closing', shift, kiosk, this.money(counted)));
    return notes.map((note) => ({ note, heading: closed === null ? 'lost_repeatable' : 'lost_final' }));
  }

  /**
   * Reports whether the other log's sum of pay-ins or pay-outs is the same as here, or only behind. Across a recovery a larger sum here
   * proves nothing, because new ones may hide a lost one. Only a person can tell then.
   */
  private async hasMovements(shift: ShiftView, kind: 'in' | 'out', theirs: number, ours: number): Promise<boolean> {
    if (theirs === 0 || theirs === ours) return true;
    if (spansRecovery(this.shop, shift)) return false;
    const { movements } = await this.reader.shiftReport(shift);
    const amounts = movements.flatMap((movement) => (movement.kind === kind ? movement.cents : []));
    return amounts.some((_, index) => sum(amounts.slice(0, index + 1)) === theirs);
  }

  private comparePayment({ sale: id, to, clerk, at }: ParsedPayment, isCertain: boolean): Line[] {
    const { sales, shifts } = this.shop;
    // A sale that only may have happened is listed with its payment.
    const { sale, history } = this.sales.get(id) ?? {};
    if (sale === undefined || history === undefined) return [];
    const own = sales.findReported(sale);
    // A new sale is entered with the payment that it has there.
    const { payment, shift } = own ?? sale;
    const isSame = to === payment.kind && (to !== 'split' || !isCertain || sale.payment.given === payment.given);
    const corrections = own === null ? [] : shifts.findCorrections(formatSaleId(own));
    // This log has the same correction, or a later one. `at` is rounded down to a second.
    const isOutdated = corrections.some((one) => one.at >= at + (one.to === to ? 0 : SECOND_MS));
    const isCancelled = own?.status === 'cancelled' || history.reversals.some(({ status }) => status === 'cancelled');
    if (isOutdated || isCancelled) return [];
    const [total, cash] = [this.money(sum(listValidPrices({ sale }))), this.money(sale.payment.given)];
    const editor = nameIdSchema.safeParse(clerk).success ? clerk : '?';
    const note = localized(
      'lost_payment',
      own === null ? sale.sale : formatSaleId(own),
      total,
      to,
      to === 'split' && isCertain ? cash : '?',
      editor,
    );
    // The drawer is right then, but the report can't show who has lowered its cash.
    if (isSame)
      return isCertain && to !== 'cash' && corrections.length === 0 && own?.isHandedIn !== false ? [{ note, heading: 'lost_edits' }] : [];
    const isRefunded = history.reversals.length > 0 || own?.returned.includes(true) === true;
    const isClosed = shift !== null && Boolean(shifts.view(shift)?.closed);
    return [{ note, heading: isRefunded || isClosed ? 'lost_final' : 'lost_repeatable' }];
  }
}
