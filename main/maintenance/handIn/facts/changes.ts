/** Arranges the facts that differ into the lists that a manager reads. Their rows word them, as messages for any language. */
import type { HandInChange } from '../../../../shared/commands/site/invite';
import { groupBy } from '../../../../shared/domain/groupBy';
import { identifyFact } from '../../../../shared/domain/handIn/facts';
import { formatClockTime, formatMoney } from '../../../../shared/i18n/formatters';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { type AnyFact, type Facts, findRules, findValue, isTaken, type ShopReader, type Verdict, type Words } from '../../../core/tickets';
import { sha256 } from '../../../lib/hash';
import { type FactDifference, limitNotes, NOTES_MAX } from '../differences';
import { explainRepeat } from './repeats';

/** What a manager is told above the facts that are not entered. */
const HEADINGS = {
  awaits_update: 'lost_awaits_update',
  twin: 'lost_twin',
  no_list: 'lost_no_list',
  kept: 'lost_kept',
  final: 'lost_final',
  banked: 'lost_banked',
  refused: 'lost_refused',
  unrelated: 'lost_unrelated',
  distrusted: 'lost_distrusted',
  repeated: 'lost_repeated',
  declined: 'lost_declined',
  uncertain: 'lost_uncertain',
} as const satisfies Record<Exclude<Verdict, 'entered' | 'proposed' | 'doubled'>, string>;

/** Returns the name by which a manager leaves out a proposed fact, or takes a doubled one. It is the same each time that the data are read. */
export function identifyChange(fact: AnyFact): string {
  return sha256(identifyFact(fact)).slice(0, 6);
}

export class FactWords {
  private readonly words: Words;

  /** @param facts where to look for the name of a thing, in this order */
  constructor(shop: ShopReader, facts: readonly Facts[]) {
    this.words = {
      shop,
      money: (cents) => formatMoney(cents, shop.venueSettings!),
      time: (at) => (at === undefined ? '' : formatClockTime(at, shop.venueSettings!)),
      lookUp: (key) => facts.map((some) => findValue(some, key)).find((value) => value !== undefined),
    };
  }

  /** Lists all that may be entered. What the manager can tick or untick comes first, and then the clerks. */
  listChanges(differences: readonly FactDifference[]): HandInChange[] {
    const taken = differences.filter(({ verdict }) => isTaken(verdict));
    const entered = taken.flatMap(({ fact, verdict }) => (verdict === 'entered' ? fact : []));
    const ordered = [...entered.filter((fact) => 'clerk' in fact), ...entered.filter((fact) => !('clerk' in fact))];
    const toChoice = (fact: AnyFact) => ({ note: this.describe(fact, 1), id: identifyChange(fact) });
    return [
      ...taken.flatMap(({ fact, verdict }) => (verdict === 'doubled' ? { ...toChoice(fact), unticked: explainRepeat(fact) } : [])),
      ...taken.flatMap(({ fact, verdict }) => (verdict === 'proposed' ? toChoice(fact) : [])),
      ...this.describeAll(ordered).map((note) => ({ note })),
    ];
  }

  /** Lists what is not entered, each kind below a heading that says why, and what to do. */
  listNotes(differences: readonly FactDifference[], limit = NOTES_MAX): LocalizedMessage[] {
    return Object.entries(HEADINGS).flatMap(([heading, code]) => {
      const notes = this.describeAll(differences.flatMap(({ fact, verdict }) => (verdict === heading ? fact : [])));
      return limitNotes(localized(code), notes, limit);
    });
  }

  /** Returns a line for each fact, or for each group that its row counts. It leaves out what the line of a new event implies. */
  describeAll(facts: readonly AnyFact[]): LocalizedMessage[] {
    const newEvents = new Set(facts.flatMap((fact) => (fact.kind === 'event' ? fact.event : [])));
    const isImplied = (fact: AnyFact) => 'event' in fact && newEvents.has(fact.event) && findRules(fact).isImpliedIfNew?.(fact);
    const getKey = (fact: AnyFact) => findRules(fact).countBy?.(fact) ?? identifyFact(fact);
    const shown = facts.filter((fact) => !isImplied(fact));
    return groupBy(shown, getKey).map((group) => this.describe(group[0]!, group.length));
  }

  private describe(fact: AnyFact, n: number): LocalizedMessage {
    return findRules(fact).describe(fact, this.words, n);
  }
}
