/**
 * Compares the facts of three states: the site's, the handed-in one, and that of their last common slot. What only the other log has
 * changed is entered. What both have changed stays, and is shown. The subjects' tables have the exceptions.
 */

import { type Fact, factSchema, getFactVersion, identifyFact } from '../../../../shared/domain/handIn/facts';
import type { LocalizedMessage } from '../../../../shared/i18n/messages';
import {
  type AnyFact,
  type Comparing,
  type Facts,
  findRules,
  isSameValue,
  isTaken,
  listFacts,
  type ShopReader,
  type Verdict,
} from '../../../core/tickets';
import { visitAll } from '../../../lib/visitAll';
import type { FactDifference } from '../differences';
import type { HandedInLog } from '../handIn';
import { type Ancestry, findAncestry, readCommonFacts, type SiteHistory, type Source } from './ancestry';
import { indexFacts } from './facts';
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

/**
 * Returns the facts in which a log differs from the site's, each with its verdict. It changes nothing.
 * @param isTrusted false if the data may be a thief's. Their differences are then only shown
 */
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
    return shop.commandsVersion < getFactVersion(fact) ? 'awaits_update' : verdict;
  };
  const differences = comparer.differences.map((difference) => ({ ...difference, verdict: restrict(difference) }));
  const saleNotes = known === null ? [] : describeRepeatedSales(known.ownEntries, log, commonSlot, shop);
  return { differences, source, commonSlot, completedSlot, facts: [theirs, ours], saleNotes };
}

function needsCommonFacts(fact: Fact): boolean {
  return !findRules(fact).ignoresCommonFacts;
}

type Common = Ancestry & { readonly facts: Facts };

class Comparer implements Comparing {
  differences: FactDifference[] = [];
  common: Common | null = null;

  constructor(
    readonly shop: ShopReader,
    readonly log: HandedInLog,
    readonly theirs: Facts,
    readonly ours: Facts,
  ) {}

  /** Returns the other log's facts where they differ from the site's. One that it lacks has the value null. */
  async listDiffering(): Promise<Fact[]> {
    const { theirs, ours } = this;
    const differing: Fact[] = [];
    const add = (key: string, fact: Fact) => {
      if (!isSameValue(this.read(theirs, key), this.read(ours, key)) && !findRules(fact).isMoot?.(fact, this)) differing.push(fact);
    };
    await visitAll(theirs, ([key, fact]) => {
      add(key, { ...fact, value: this.read(theirs, key) } as Fact);
      differing.push(...(findRules(fact).listImplied?.(fact, this) ?? []));
    });
    await visitAll(ours, ([key, fact]) => {
      const removal = theirs.has(key) ? undefined : factSchema.safeParse({ ...fact, value: null }).data;
      if (removal !== undefined) add(key, removal);
    });
    return differing;
  }

  async compare(differing: readonly Fact[], common: Common | null): Promise<void> {
    this.common = common;
    await visitAll(differing, (fact) => this.add(fact, this.judge(fact)));
    await visitAll(this.log.visits, (visit) => this.add(visit.fact, findRules(visit.fact).judgeVisit(visit, this)));
    for (const { slot, fact } of this.log.movements)
      if (common !== null && slot > common.commonSlot && !common.movements.has(fact.requestId)) this.add(fact, this.judge(fact));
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
          : isSameValue(fact.value, this.ours.get(identifyFact(fact))?.value ?? null);
      if (!isKnown) this.add(fact, 'uncertain');
    }
  }

  private add(fact: AnyFact, verdict: Verdict | null): void {
    if (verdict !== null) this.differences.push({ kind: 'fact', fact, verdict });
  }

  private read(facts: Facts, key: string): Fact['value'] {
    return this.readValue(facts.get(key), facts);
  }

  private readValue(fact: Fact | undefined, facts: Facts): Fact['value'] {
    return fact === undefined || findRules(fact).hasLapsed?.(fact, facts, this.shop) ? null : fact.value;
  }

  private judge(fact: AnyFact): Verdict | null {
    const { judge } = findRules(fact);
    return judge === undefined ? this.weigh(fact as Fact) : judge(fact, this);
  }

  weigh(fact: Fact, countsAsChanged = false): ReturnType<Comparing['weigh']> {
    const { common, ours } = this;
    if (common === null) return fact.value === null ? null : 'unrelated';
    const key = identifyFact(fact);
    const entered = common.entered.get(key) ?? [];
    const readLast = (some: typeof entered) => (some.length > 0 ? this.readValue(some.at(-1)!.fact, ours) : this.read(common.facts, key));
    const fromSameLog = entered.filter(({ from }) => from?.log === common.source.log);
    if (fromSameLog.some(({ from }) => from!.slot > common.source.slot)) return null;
    if (isSameValue(fact.value, readLast(fromSameLog)) && !countsAsChanged) return null;
    return isSameValue(this.read(ours, key), readLast(entered)) ? 'entered' : 'kept';
  }
}
