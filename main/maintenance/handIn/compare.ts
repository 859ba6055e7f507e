/**
 * Compares the facts of three states: the site's, the handed-in one, and that of their last common slot. What only the other log has
 * changed is entered. What both have changed stays, and is shown.
 */

import { listPossibleTwins } from '../../../shared/calendar/twins';
import { parseTime } from '../../../shared/domain/events/eventTimes';
import { type Fact, type FactOf, factSchema, getFactVersion, identifyFact, type Movement } from '../../../shared/domain/handIn/facts';
import { FEATURES } from '../../../shared/domain/site/features';
import { isTimeZone } from '../../../shared/domain/site/region';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import {
  findShiftNumber,
  identifySoldTicket,
  identifyTicket,
  listIndexes,
  listSecrets,
  type Sale,
  type ShopReader,
} from '../../core/tickets';
import { canonicalJson } from '../../lib/hash';
import { visitAll } from '../../lib/visitAll';
import { type Ancestry, findAncestry, readCommonFacts, type SiteHistory, type Source } from './ancestry';
import { type FactDifference, isTaken, type Verdict } from './differences';
import { type Facts, indexFacts, listFacts, toVisit } from './facts';
import type { HandedInLog, HandedInVisit } from './handIn';
import { describeRepeatedSales, findRepeated } from './repeats';

export interface Comparison {
  readonly differences: readonly FactDifference[];
  /** Null if the logs have no known common slot, or the other one has nothing after it. */
  readonly source: Source | null;
  /** It is the other log's last if that is only behind, and 0 if it is unknown. */
  readonly commonSlot: number;
  /** The last slot of the longest hand-in from that log that is completely entered, or 0. */
  readonly completedSlot: number;
  /** The facts that give things their names: the other log's, and then the site's. */
  readonly facts: readonly Facts[];
  /** Names the sales that the site seems to have made again. */
  readonly saleNotes: readonly LocalizedMessage[];
}

export const NO_DIFFERENCES: Comparison = { differences: [], source: null, commonSlot: 0, completedSlot: 0, facts: [], saleNotes: [] };

/** Whatever else the site has done with the thing, these are proposed, and the manager can leave out each. */
const PROPOSED_KINDS: ReadonlySet<Fact['kind']> = new Set(['cancelled', 'erased', 'disabled']);

const isSame = (a: unknown, b: unknown) => a === b || canonicalJson(a) === canonicalJson(b);

/** It changes nothing. @param isTrusted false if the data may be a thief's. Their differences are then only shown */
export async function compareLogs(log: HandedInLog, shop: ShopReader, history: SiteHistory, isTrusted: boolean): Promise<Comparison> {
  const found = await findAncestry(log, shop, history);
  const known = found === 'behind' ? null : found;
  const { source = null, completedSlot = 0, commonSlot = found === 'behind' ? log.slot : 0 } = known ?? {};
  if (completedSlot > log.slot) return { ...NO_DIFFERENCES, completedSlot };
  const [theirs, ours] = [await indexFacts(log.facts), await indexFacts(listFacts(shop))];
  const comparer = new Comparer(shop, log, theirs, ours);
  if (found !== 'behind') {
    const differing = await comparer.listDiffering();
    const common = known && (!known.isUnchanged && differing.some(needsCommonFacts) ? await readCommonFacts(log, known, history) : ours);
    await comparer.compare(differing, common && known && { ...known, facts: common });
  }
  comparer.addUncertain();
  const restrict = ({ fact, verdict }: FactDifference): Verdict => {
    if (!isTaken(verdict)) return verdict;
    if (!isTrusted) return 'distrusted';
    const version = fact.kind !== 'movement' ? getFactVersion(fact) : fact.value.direction === 'drop' ? FEATURES.safeDrops : 1;
    return shop.commandsVersion < version ? 'awaits_update' : verdict;
  };
  const differences = comparer.differences.map((difference) => ({ ...difference, verdict: restrict(difference) }));
  const saleNotes = known === null ? [] : describeRepeatedSales(known.ownEntries, log, commonSlot, shop);
  return { differences, source, commonSlot, completedSlot, facts: [theirs, ours], saleNotes };
}

function needsCommonFacts({ kind }: Fact): boolean {
  return kind !== 'shift' && kind !== 'replacement';
}

type Common = Ancestry & { readonly facts: Facts };

class Comparer {
  differences: FactDifference[] = [];
  /** The handed-in sales that the site has or will get, by their ids and secrets. */
  private handedInSales: Map<string, number | null> | undefined;

  constructor(
    private readonly shop: ShopReader,
    private readonly log: HandedInLog,
    private readonly theirs: Facts,
    private readonly ours: Facts,
  ) {}

  /** Returns the other log's facts where they differ from the site's. One that it lacks has the value null. */
  async listDiffering(): Promise<Fact[]> {
    const { theirs, ours } = this;
    const differing: Fact[] = [];
    const add = (key: string, fact: Fact) => {
      if (!isSame(this.read(theirs, key), this.read(ours, key)) && !this.isMoot(fact)) differing.push(fact);
    };
    await visitAll(theirs, ([key, fact]) => {
      add(key, { ...fact, value: this.read(theirs, key) } as Fact);
      // A new event is created closed, and opens once its sales are entered.
      const opening = fact.kind === 'event' && !ours.has(key) ? ({ kind: 'sales', event: fact.event, value: null } as const) : null;
      if (opening !== null && !theirs.has(identifyFact(opening))) differing.push(opening);
    });
    await visitAll(ours, ([key, fact]) => {
      const removal = theirs.has(key) ? undefined : factSchema.safeParse({ ...fact, value: null }).data;
      if (removal !== undefined) add(key, removal);
    });
    return differing;
  }

  async compare(differing: readonly Fact[], common: Common | null): Promise<void> {
    await visitAll(differing, (fact) => this.add(fact, this.judge(fact, common)));
    await visitAll(this.log.visits, (visit) => this.add(visit.fact, this.judgeVisit(visit, common)));
    for (const { slot, fact } of this.log.movements)
      if (common !== null && slot > common.commonSlot && !common.movements.has(fact.requestId)) this.add(fact, this.judgeInShift(fact));
    if (common !== null) this.markRepeated(common);
  }

  private markRepeated({ ownEntries, facts, entered }: Common): void {
    const isKnown = (fact: Fact) => [this.ours, facts, entered].some((known) => known.has(identifyFact(fact)));
    const repeated = findRepeated(this.differences, ownEntries, this.log, this.shop, isKnown);
    this.differences = this.differences.map((one) =>
      repeated.has(one) ? { ...one, verdict: one.verdict === 'entered' ? 'doubled' : 'repeated' } : one,
    );
  }

  addUncertain(): void {
    for (const fact of this.log.uncertain?.facts ?? []) {
      const isKnown =
        fact.kind === 'movement'
          ? this.shop.findStoredResult(fact.requestId) !== null
          : isSame(fact.value, this.ours.get(identifyFact(fact))?.value ?? null);
      if (!isKnown) this.add(fact, 'uncertain');
    }
  }

  private add(fact: Fact | Movement, verdict: Verdict | null): void {
    if (verdict !== null) this.differences.push({ kind: 'fact', fact, verdict });
  }

  private read(facts: Facts, key: string): Fact['value'] {
    return this.readValue(facts.get(key), facts);
  }

  /** A hold whose time has passed counts as gone in every state, because that is nobody's change. */
  private readValue(fact: Fact | undefined, facts: Facts): Fact['value'] {
    if (fact?.kind !== 'hold' || fact.value === null) return fact?.value ?? null;
    const isPostponed = find(facts, { kind: 'times', event: fact.event })?.postponed;
    return isPostponed || parseTime(fact.value.until) > this.shop.now ? fact.value : null;
  }

  /** Calling off and erasing settle the rest. And of a list or a shift that the site lacks, only that is said. */
  private isMoot(fact: Fact): boolean {
    const either = (key: Parameters<typeof find>[1]) => (find(this.theirs, key) ?? find(this.ours, key)) !== undefined;
    if (fact.kind === 'hold' || fact.kind === 'sales') return either({ kind: 'cancelled', event: fact.event });
    if (!('list' in fact)) return false;
    if (fact.kind === 'erased') return this.shop.lists.get(fact.list) === undefined;
    return either({ kind: 'erased', list: fact.list }) || (fact.kind !== 'list' && this.shop.lists.get(fact.list) === undefined);
  }

  /** Returns null if there is nothing to enter or to show. */
  private judge(fact: Fact, common: Common | null): Verdict | null {
    const { shop, ours } = this;
    if (fact.kind === 'replacement') return this.judgeReplacement(fact);
    // Without both histories, only the sums show that a pay-in or pay-out is missing.
    const hasMovements = common !== null && this.log.hashes.length >= this.log.slot;
    if (fact.kind === 'shift') return findShiftNumber(shop, fact) === undefined ? 'final' : hasMovements ? null : 'unrelated';
    if (fact.kind === 'list' && shop.lists.get(fact.list) === undefined) {
      // A namesake that the other log has erased is the list that this one has replaced.
      const namesake = shop.lists.findByName(fact.value.name);
      return namesake === undefined || find(this.theirs, { kind: 'erased', list: namesake.id }) ? 'no_list' : null;
    }
    if (common === null) return fact.value === null ? null : 'unrelated';
    const key = identifyFact(fact);
    const isOpening = fact.kind === 'sales' && fact.value !== 'closed';
    const isOfNewEvent = 'event' in fact && find(common.facts, { kind: 'event', event: fact.event }) === undefined;
    const entered = common.entered.get(key) ?? [];
    const readLast = (some: typeof entered) => (some.length > 0 ? this.readValue(some.at(-1)!.fact, ours) : this.read(common.facts, key));
    const fromSameLog = entered.filter(({ from }) => from?.log === common.source.log);
    if (fromSameLog.some(({ from }) => from!.slot > common.source.slot)) return null;
    const willBeCreated = isOfNewEvent && shop.inventory.get(fact.event) === undefined;
    if (isSame(fact.value, readLast(fromSameLog)) && !(isOpening && willBeCreated)) return null;
    if (PROPOSED_KINDS.has(fact.kind) && fact.value !== null) return 'proposed';
    const isStretched = fact.kind === 'capacity' && common.stretchedEvents.has(fact.event);
    if (!isSame(this.read(ours, key), readLast(entered)) && !isStretched) return fact.kind === 'closing' ? 'final' : 'kept';
    if (isOpening && isOfNewEvent) return this.judgeOpening(fact.event);
    switch (fact.kind) {
      case 'venue':
        return isTimeZone(fact.value.timeZone) ? 'entered' : 'refused';
      case 'float':
        return this.judgeInShift(fact);
      case 'closing':
        return common.usedShifts.has(findShiftNumber(shop, fact) ?? 0) ? 'kept' : this.judgeInShift(fact);
      case 'recount':
        return this.judgeRecount(fact, common);
      case 'payment':
        return this.judgePayment(fact);
      default:
        return 'entered';
    }
  }

  /** The site may have created the same game again under another id. Two pools would sell its seats twice. */
  private judgeOpening(event: string): Verdict | null {
    const { theirs, shop } = this;
    if (find(theirs, { kind: 'cancelled', event })) return null;
    const game = { id: event, name: find(theirs, { kind: 'name', event }) ?? '', ...find(theirs, { kind: 'times', event }) };
    const uid = find(theirs, { kind: 'uid', event });
    const own = shop.events().filter(({ id, cancelled }) => !cancelled && find(theirs, { kind: 'event', event: id }) === undefined);
    const hasTwin =
      (uid !== undefined && own.some((other) => other.uid === uid)) ||
      listPossibleTwins(game, own, shop.venueSettings!, shop.now).length > 0;
    return hasTwin ? 'twin' : 'entered';
  }

  private judgeInShift(fact: Movement | FactOf<'float' | 'closing'>): Verdict | null {
    const shift = findShiftNumber(this.shop, fact);
    return shift === undefined ? null : this.shop.shifts.isOpen(shift) ? 'entered' : 'final';
  }

  /** A recount corrects the other log's own count, so it needs that closing. */
  private judgeRecount({ kiosk, openedAt }: FactOf<'recount'>, common: Common): Verdict | null {
    const closing = { kind: 'closing', kiosk, openedAt, value: find(this.theirs, { kind: 'closing', kiosk, openedAt }) } as const;
    if (closing.value === undefined || findShiftNumber(this.shop, closing) === undefined) return null;
    const isCommon = isSame(closing.value, this.read(this.ours, identifyFact(closing as Fact)));
    return isCommon || this.judge(closing as Fact, common) === 'entered' ? 'entered' : 'final';
  }

  private judgePayment(fact: FactOf<'payment'>): Verdict | null {
    const { sales, shifts } = this.shop;
    const own = sales.findReported(fact);
    const shift = own === null ? this.findShiftOfNewSale(fact) : own.shift;
    if (shift === undefined || own?.status === 'cancelled') return null;
    const isRefunded = own?.returned.includes(true) && own.payment.kind !== fact.value.payment.kind;
    return isRefunded || (shift !== null && !shifts.isOpen(shift)) ? 'final' : 'entered';
  }

  /** If the site has replaced the ticket too, the old code is refused already, and the site's new one is the newest. */
  private judgeReplacement(fact: FactOf<'replacement'>): Verdict | null {
    const own = this.shop.sales.findReported(fact);
    if (own === null) return this.findShiftOfNewSale(fact) === undefined ? null : 'entered';
    if (listSecrets(own, fact.ticketIndex).includes(fact.newSecret)) return null;
    const isTheirs = (newSecret: number) => this.theirs.has(identifyFact({ ...fact, newSecret }));
    return listSecrets(own, fact.ticketIndex).slice(1).every(isTheirs) ? 'entered' : 'kept';
  }

  /** Returns the site's number for the shift of a sale that will be entered, or undefined if the sale will not. */
  private findShiftOfNewSale({ sale, secret }: Pick<FactOf<'payment'>, 'sale' | 'secret'>): number | null | undefined {
    const { sales, shifts } = this.log;
    this.handedInSales ??= new Map(
      sales.flatMap((item) =>
        item.history.reversals[0]?.status === 'cancelled' ? [] : [[`${item.sale.sale} ${item.sale.secret}`, item.sale.shift] as const],
      ),
    );
    const number = this.handedInSales.get(`${sale} ${secret}`);
    const shift = shifts.find((other) => other.shift === number);
    return number === undefined ? undefined : ((shift && findShiftNumber(this.shop, shift)) ?? null);
  }

  /** A used code always counts. An exit, an undo or a new round counts only if the other log knew every scan that the site has. */
  private judgeVisit({ fact, scannedAt }: HandedInVisit, common: Common | null): Verdict | null {
    const { inventory, lists, sales, scans } = this.shop;
    const { event, value } = fact;
    const pool = inventory.get(event);
    if (fact.kind === 'guest' && !this.isListFor(fact)) return null;
    const number = fact.kind === 'guest' ? lists.findNumber(fact.list, fact.digest) : fact.number;
    const own = pool === undefined || number === null ? [] : scans.list(identifyTicket(pool, { ...fact, number }));
    const visit = toVisit(own);
    // A second exit of somebody who is outside changes nothing, so its time does not count.
    const hasLeft = visit?.leftAt !== undefined;
    if (visit?.at === value?.at && hasLeft === (value?.leftAt !== undefined)) return null;
    // No scan takes back an entry after its exit. Such a code is as good as unused, as long as guests may return.
    if (value === null && hasLeft && this.willAllowReentry(event)) return null;
    const sold = fact.kind === 'visit' ? sales.findTicket(fact.sale, event, fact.number) : null;
    // Counted entries move between tickets, so the other log must have known every scan of the sale. Otherwise they come with the sale.
    if (sold !== null && own.some(({ byCount }) => byCount) && !sold.sale.returned[sold.ticketIndex])
      return common !== null && this.knewAllScans(fact as FactOf<'visit'>, sold.sale)
        ? value === null && hasLeft
          ? 'refused'
          : 'entered'
        : null;
    const isOutdated = value !== null && value.at !== visit?.at && own.some(({ at }) => at === value.at);
    if (sold?.sale.returned[sold.ticketIndex] || isOutdated || (value !== null && value.at < (pool?.revalidation?.at ?? 0))) return null;
    // The first entry of a sold ticket comes with its sale, and so does the alarm about a second one.
    const hasSale = fact.kind === 'visit' && (sold !== null || this.hasSale(fact.sale));
    if (visit === null) return hasSale ? null : 'entered';
    if (own.every(({ at }) => scannedAt.includes(at)))
      return common === null ? 'unrelated' : value === null && hasLeft ? 'refused' : 'entered';
    return hasSale || value === null || value.at === visit.at ? null : 'kept';
  }

  /** Reports whether the other log has every scan that the site has of a sale's tickets for an event. */
  private knewAllScans({ sale: id, event }: FactOf<'visit'>, sale: Sale): boolean {
    const { inventory, scans } = this.shop;
    const known = this.listScanTimes().get(id);
    return listIndexes(sale, inventory.get(event)!).every((index) =>
      scans.list(identifySoldTicket(sale, index).id).every(({ at }) => known?.has(at)),
    );
  }

  private scanTimes: Map<string, Set<number>> | undefined;

  /** Returns the times of the other log's scans, by sale. */
  private listScanTimes(): Map<string, Set<number>> {
    if (this.scanTimes !== undefined) return this.scanTimes;
    const { sales, visits } = this.log;
    this.scanTimes = new Map(sales.map(({ sale, history }) => [sale.sale, new Set(history.admissions.map(({ at }) => at))]));
    for (const { fact, scannedAt } of visits)
      for (const at of fact.kind === 'visit' ? scannedAt : []) this.scanTimes.get((fact as FactOf<'visit'>).sale)?.add(at);
    return this.scanTimes;
  }

  private willAllowReentry(event: string): boolean {
    const change = this.differences.find(({ fact, verdict }) => fact.kind === 'reentry' && fact.event === event && isTaken(verdict));
    return (change === undefined ? this.shop.inventory.get(event)?.spec.reentry : change.fact.value) === true;
  }

  /** Reports whether the site has this list, and it is, was or will be for this event. */
  private isListFor({ list, event }: FactOf<'guest'>): boolean {
    const own = this.shop.lists.current.find(({ id }) => id === list);
    const willBe = find(this.theirs, { kind: 'list', list })?.events.includes(event) === true;
    return own !== undefined && (willBe || own.events.some((other) => other.event === event));
  }

  private saleIds: Set<string> | undefined;

  private hasSale(id: string): boolean {
    this.saleIds ??= new Set(this.log.sales.map(({ sale }) => sale.sale));
    return this.saleIds.has(id);
  }
}

type Key = { [Kind in Fact['kind']]: Omit<FactOf<Kind>, 'value'> }[Fact['kind']];

/** Returns the value of a fact, or undefined if it is null. */
export function find<K extends Key>(facts: Facts, key: K): NonNullable<FactOf<K['kind']>['value']> | undefined {
  return facts.get(identifyFact({ ...key, value: null } as Fact))?.value as never;
}
