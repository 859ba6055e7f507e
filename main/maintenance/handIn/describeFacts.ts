/** Words the facts that differ, as messages that a window can show in its own language. */
import type { HandInChange } from '../../../shared/commands/site/invite';
import { groupBy } from '../../../shared/domain/groupBy';
import { type Fact, type FactOf, identifyFact, type Movement } from '../../../shared/domain/handIn/facts';
import { formatClockTime, formatMoney } from '../../../shared/i18n/formatters';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { findShiftNumber, type ShopReader } from '../../core/tickets';
import { sha256 } from '../../lib/hash';
import { find } from './compare';
import { type FactDifference, isTaken, limitNotes, NOTES_MAX, type Verdict } from './differences';
import type { Facts } from './facts';

/** What a manager is told above the facts that are not entered. */
const HEADINGS = {
  awaits_update: 'lost_awaits_update',
  twin: 'lost_twin',
  no_list: 'lost_no_list',
  kept: 'lost_kept',
  final: 'lost_final',
  refused: 'lost_refused',
  unrelated: 'lost_unrelated',
  distrusted: 'lost_distrusted',
  repeated: 'lost_repeated',
  declined: 'lost_declined',
  uncertain: 'lost_uncertain',
} as const satisfies Record<Exclude<Verdict, 'entered' | 'proposed' | 'doubled'>, string>;

/** Returns the name by which a manager leaves out a proposed fact, or takes a doubled one. It is the same each time that the data are read. */
export function identifyChange(fact: Fact | Movement): string {
  return sha256(identifyFact(fact)).slice(0, 6);
}

export class FactWords {
  /** @param facts where to look for the name of a thing, in this order */
  constructor(
    private readonly shop: ShopReader,
    private readonly facts: readonly Facts[],
  ) {}

  /** Lists all that may be entered. What the manager can tick or untick comes first, and then the clerks. */
  listChanges(differences: readonly FactDifference[]): HandInChange[] {
    const taken = differences.filter(({ verdict }) => isTaken(verdict));
    const entered = taken.flatMap(({ fact, verdict }) => (verdict === 'entered' ? fact : []));
    const ordered = [...entered.filter((fact) => 'clerk' in fact), ...entered.filter((fact) => !('clerk' in fact))];
    const toChoice = (fact: Fact | Movement) => ({ note: this.describe(fact, 1), id: identifyChange(fact) });
    const explain = ({ kind }: Fact | Movement) => localized(kind === 'hold' ? 'lost_hold_again' : 'lost_cash_again');
    return [
      ...taken.flatMap(({ fact, verdict }) => (verdict === 'doubled' ? { ...toChoice(fact), unticked: explain(fact) } : [])),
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

  /** Codes and scans are counted. A new event or clerk has one line for its name. */
  describeAll(facts: readonly (Fact | Movement)[]): LocalizedMessage[] {
    const newEvents = new Set(facts.flatMap((fact) => (fact.kind === 'event' ? fact.event : [])));
    const isImplied = (fact: Fact | Movement) =>
      'event' in fact &&
      newEvents.has(fact.event) &&
      (fact.kind === 'name' || fact.kind === 'uid' || (fact.kind === 'times' && !fact.value.starts && !fact.value.postponed));
    const getKey = (fact: Fact | Movement) => {
      if (fact.kind === 'code') return `code ${fact.list} ${fact.value}`;
      if (fact.kind === 'visit' || fact.kind === 'guest') return `scan ${fact.event} ${toScanState(fact)}`;
      return fact.kind === 'replacement' ? fact.kind : identifyFact(fact);
    };
    const shown = facts.filter((fact) => !isImplied(fact));
    return groupBy(shown, getKey).map((group) => this.describe(group[0]!, group.length));
  }

  private lookUp<K extends Parameters<typeof find>[1]>(key: K) {
    return this.facts.map((facts) => find(facts, key)).find((value) => value !== undefined);
  }

  /** @param n how many facts of this kind the line stands for */
  private describe(fact: Fact | Movement, n: number): LocalizedMessage {
    const { shop } = this;
    const site = shop.venueSettings!;
    const money = (cents: number) => formatMoney(cents, site);
    const time = (at: string | number | undefined) => (at === undefined ? '' : formatClockTime(at, site));
    const nameEvent = (event: string) => shop.inventory.get(event)?.spec.name ?? this.lookUp({ kind: 'name', event }) ?? event;
    const event = 'event' in fact ? nameEvent(fact.event) : '';
    const clerk =
      'clerk' in fact ? (shop.clerks.get(fact.clerk)?.name ?? this.lookUp({ kind: 'clerk', clerk: fact.clerk }) ?? fact.clerk) : '';
    const list = 'list' in fact ? (this.lookUp({ kind: 'list', list: fact.list })?.name ?? fact.list) : '';
    const shift = 'openedAt' in fact ? ([findShiftNumber(shop, fact) ?? 0, fact.kiosk] as const) : ([0, 0] as const);
    switch (fact.kind) {
      case 'venue':
        return localized('lost_venue', fact.value.place, fact.value.timeZone, fact.value.region);
      case 'event':
        return localized('lost_event', event);
      case 'name':
        return localized('lost_name', event, fact.value);
      case 'times': {
        const { starts, ends, salesEnd, postponed } = fact.value;
        return postponed ? localized('lost_postponed', event) : localized('lost_times', event, time(starts), time(ends), time(salesEnd));
      }
      case 'uid':
        return localized('lost_uid', event);
      case 'reentry':
        return localized('lost_reentry', event, fact.value !== null);
      case 'keep':
        return localized('lost_keep', event, fact.value ?? 0);
      case 'capacity':
        return localized('lost_capacity', event, fact.value);
      case 'sales':
        return localized('lost_sales', event, fact.value !== 'closed');
      case 'cancelled':
        return localized('lost_cancelled', event);
      case 'price': {
        if (fact.value === null) return localized('lost_no_price', event, this.lookUp(fact)?.name ?? fact.category);
        const { name, price, quota = 0, checkId = false, comp = false } = fact.value;
        return localized('lost_price', event, name, money(price), quota, checkId, comp);
      }
      case 'hold':
        return fact.value === null
          ? localized('lost_no_hold', event, this.lookUp(fact)?.for ?? fact.hold)
          : localized('lost_hold', event, fact.value.n, fact.value.for, time(fact.value.until));
      case 'package':
        return fact.value === null
          ? localized('lost_no_package', this.lookUp(fact)?.name ?? fact.package)
          : localized('lost_package', fact.value.name, money(fact.value.price));
      case 'clerk':
        return shop.clerks.has(fact.clerk) ? localized('lost_clerk_name', clerk, fact.value) : localized('lost_clerk', clerk);
      case 'permissions':
        return localized('lost_permissions', clerk, fact.value.join(' '));
      case 'pin':
        return localized('lost_pin', clerk);
      case 'disabled':
        return localized('lost_disabled', clerk, fact.value !== null);
      case 'list':
        return localized('lost_list', list, fact.value.events.map(nameEvent).join(', '), fact.value.takesPlaces);
      case 'cards':
        return localized('lost_cards', list);
      case 'declined':
        return localized('lost_list_declined', list, event, fact.value !== null);
      case 'erased':
        return localized('lost_erased', list);
      case 'code':
        return localized('lost_codes', list, n, fact.value !== null);
      case 'visit':
      case 'guest':
        return localized('lost_scans', event, n, toScanState(fact));
      case 'replacement':
        return localized('lost_replaced', n);
      case 'shift':
        return localized(
          'lost_shift',
          fact.kiosk,
          time(fact.openedAt),
          money(fact.value.float),
          money(fact.value.cashIn),
          money(fact.value.cashOut),
          fact.value.drops === undefined ? '' : money(fact.value.drops),
        );
      case 'movement':
        if (fact.value.direction === 'drop') return localized('lost_drop', ...shift, money(fact.value.cents));
        return localized('lost_movement', ...shift, fact.value.direction, money(fact.value.cents), fact.value.reason);
      case 'float':
        return localized('lost_starting_cash', ...shift, money(fact.value.float));
      case 'closing':
      case 'recount':
        return localized('lost_count', ...shift, money(fact.value.counted), fact.kind === 'recount');
      case 'payment': {
        const { payment, clerk: editor } = fact.value;
        return localized('lost_edit', fact.sale, payment.kind, payment.kind === 'split' ? money(payment.cash) : '', editor);
      }
    }
  }
}

function toScanState({ value }: FactOf<'visit' | 'guest'>) {
  return value === null ? 'unused' : value.leftAt === undefined ? 'inside' : 'left';
}
