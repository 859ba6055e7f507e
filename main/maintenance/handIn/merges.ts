/** Enters the facts that a comparison has found. Each command stands by itself, so a hand-in that was broken off can be repeated. */

import type { Refusal, Response } from '../../../shared/api/responses';
import type { CommandBase } from '../../../shared/commands';
import { FACTS_PER_MERGE_MAX, type MergeDetails } from '../../../shared/commands/handIn/merge.format';
import { groupBy } from '../../../shared/domain/groupBy';
import type { Fact, FactOf, Movement } from '../../../shared/domain/handIn/facts';
import { CHECKS_PER_SHIFT_MAX } from '../../../shared/domain/money/bankChecks';
import { supports } from '../../../shared/domain/site/features';
import { findShiftNumber, type ShopReader } from '../../core/tickets';
import { sha256 } from '../../lib/hash';
import type { Source } from './ancestry';
import { listValidPrices, sum } from './differences';
import type { HandedInLog } from './handIn';
import type { EnteredCommand } from './stages';

type Entry = Fact | Movement;

/** The steps of a hand-in, in their order. Its sales are entered in the step `sales`. */
const STEPS = [
  ...['event', 'hold', 'package', 'list', 'code', 'visit', 'knownPayment'],
  'sales',
  ...['replacement', 'payment', 'payIn', 'float', 'payOut', 'closing', 'recount', 'capacity', 'opening', 'erased', 'manager', 'clerk'],
] as const;
type Step = (typeof STEPS)[number];

interface Sender {
  readonly engine: { readonly shop: ShopReader };
  readonly importedBy: number;
  buildBaseFields(): CommandBase;
  submit(command: EnteredCommand): Promise<Response>;
}

export class Merges {
  /** What the log could not take. */
  readonly skipped = new Set<Entry>();
  private readonly steps = new Map<Step, Entry[]>();

  constructor(
    facts: readonly Entry[],
    private readonly from: Source | null,
    private readonly log: HandedInLog | null,
    private readonly sender: Sender,
  ) {
    const managers = facts.flatMap((fact) => (fact.kind === 'permissions' && fact.value.includes('clerks') ? fact.clerk : []));
    const enabled = facts.flatMap((fact) => (fact.kind === 'disabled' && fact.value === null ? fact.clerk : []));
    const disabled = facts.flatMap((fact) => (fact.kind === 'disabled' && fact.value !== null ? fact.clerk : []));
    // The site must keep a manager at every moment, so those who may become one are entered before those who may cease to be one.
    const first = new Set([...managers, ...enabled].filter((clerk) => !disabled.includes(clerk)));
    const add = (step: Step, fact: Entry) => (this.steps.get(step) ?? this.steps.set(step, []).get(step)!).push(fact);
    for (const fact of facts) {
      add('clerk' in fact && first.has(fact.clerk) ? 'manager' : this.findStep(fact), fact);
      if (fact.kind === 'event') add('event', { kind: 'sales', event: fact.event, value: 'closed' });
      // The sales may raise it, if they have numbers that a lower capacity has left out.
      if (fact.kind === 'capacity' && this.findStep(fact) === 'event') add('capacity', fact);
    }
  }

  /** Enters what the sales depend on. Returns the refusal that has stopped it, if any. */
  enterBeforeSales(): Promise<Refusal | undefined> {
    return this.enter(STEPS.slice(0, STEPS.indexOf('sales')));
  }

  enterAfterSales(): Promise<Refusal | undefined> {
    return this.enter(STEPS.slice(STEPS.indexOf('sales')));
  }

  /** Tells later hand-ins from the same log that they have nothing new unless they are longer. */
  complete(): Promise<Refusal | undefined> {
    return this.merge([]);
  }

  private findStep(fact: Entry): Step {
    const { inventory, sales } = this.sender.engine.shop;
    switch (fact.kind) {
      case 'capacity':
        return fact.value < (inventory.get(fact.event)?.spec.capacity ?? 0) ? 'capacity' : 'event';
      case 'sales':
        return fact.value === 'closed' ? 'event' : 'opening';
      // A refund is paid back in the way that the sale was paid.
      case 'payment':
        return sales.findReported(fact) === null ? 'payment' : 'knownPayment';
      case 'movement':
        return fact.value.direction === 'in' ? 'payIn' : 'payOut';
      case 'cards':
      case 'declined':
        return 'list';
      case 'guest':
        return 'visit';
      case 'permissions':
      case 'pin':
      case 'disabled':
        return 'clerk';
      default:
        return STEPS.find((step) => step === fact.kind) ?? 'event';
    }
  }

  private async enter(steps: readonly Step[]): Promise<Refusal | undefined> {
    for (const step of steps) {
      const facts = (this.steps.get(step) ?? []).filter((fact) => this.isDue(fact));
      for (const group of groupBy(facts, findSubject))
        for (let start = 0; start < group.length; start += FACTS_PER_MERGE_MAX) {
          const [first] = group;
          const part = group.slice(start, start + FACTS_PER_MERGE_MAX) as Fact[];
          const refusal = await (first!.kind === 'movement' ? this.move(first as Movement) : this.merge(part));
          if (refusal !== undefined) return refusal;
        }
    }
    return undefined;
  }

  private isDue(fact: Entry): boolean {
    if (fact.kind === 'capacity') return this.sender.engine.shop.inventory.get(fact.event)?.spec.capacity !== fact.value;
    // A Z report that lacks an entry could never be put right.
    const isOfShift = (other: Entry) => 'openedAt' in other && 'openedAt' in fact && other.openedAt === fact.openedAt;
    if (fact.kind === 'closing' && [...this.skipped].some(isOfShift)) this.skipped.add(fact);
    return !this.skipped.has(fact);
  }

  private async merge(facts: Fact[]): Promise<Refusal | undefined> {
    const { engine, buildBaseFields, submit } = this.sender;
    const details = supports(engine.shop, 'mergeDetails') && this.findDetails(facts);
    const command = { op: 'merge', ...buildBaseFields(), from: this.from, facts, ...details } as const;
    const response = await submit(command);
    const result = engine.shop.findKnownResult(command);
    if (!result?.ok || result.op !== 'merge') return response as Refusal;
    for (const index of result.skipped) this.skipped.add(facts[index]!);
    return undefined;
  }

  /** Takes facts about one subject. */
  private findDetails([fact]: readonly Fact[]): MergeDetails {
    const { shop } = this.sender.engine;
    if (fact === undefined) return {};
    if ('list' in fact) return { listName: shop.lists.get(fact.list)?.name };
    if ('clerk' in fact) return shop.clerks.has(fact.clerk) ? {} : { isNew: true };
    if (fact.kind === 'package') return shop.packages.has(fact.package) ? {} : { isNew: true };
    if (!('openedAt' in fact)) return {};
    const withdrawnChecks = fact.kind === 'closing' || fact.kind === 'recount' ? this.listWithdrawnChecks(fact) : [];
    return { shift: findShiftNumber(shop, fact), ...(withdrawnChecks.length > 0 && { withdrawnChecks }) };
  }

  /** Lists the checks that belonged in a drawer when the other log closed it, and whose sales were cancelled or unpaid afterwards. */
  private listWithdrawnChecks({ kiosk, openedAt }: FactOf<'closing' | 'recount'>) {
    const { shifts = [], facts = [], sales = [] } = this.log ?? {};
    const isOfShift = (other: { kiosk: number; openedAt: number }) => other.kiosk === kiosk && other.openedAt === openedAt;
    const shift = shifts.find(isOfShift)?.shift;
    const closing = facts.find((other): other is FactOf<'closing'> => other.kind === 'closing' && isOfShift(other));
    if (closing === undefined) return [];
    const checks = sales.flatMap(({ sale, history: { reversals } }) => {
      if (sale.shift !== shift || sale.payment.kind !== 'check' || sale.at > closing.value.at) return [];
      const isWithdrawn = reversals.some(({ status, unpaid, at }) => (status === 'cancelled' || unpaid) && at > closing.value.at);
      return isWithdrawn ? { sale: sale.sale, cents: sum(listValidPrices({ sale })) } : [];
    });
    return checks.slice(0, CHECKS_PER_SHIFT_MAX);
  }

  /** It is sent like a report of offline work, whose result the log keeps for good, and which the shift's report lists. */
  private async move(movement: Movement): Promise<Refusal | undefined> {
    const { engine, importedBy, buildBaseFields, submit } = this.sender;
    const { requestId: offline, kiosk, value } = movement;
    const { cents, at, clerk, approver } = value;
    const shift = findShiftNumber(engine.shop, movement)!;
    const stamp = { kiosk, at, clerk, ...(approver !== null && { approver }) };
    const { issued } = buildBaseFields();
    const requestId = `hand-in:${sha256(`${offline} ${at}`).slice(0, 32)}`;
    const about = value.direction === 'drop' ? { kind: value.direction } : { kind: value.direction, reason: value.reason };
    const command = { op: 'shift', requestId, offline, importedBy, issued, ...stamp, action: { ...about, shift, cents } } as const;
    // A refusal would be kept for good too.
    const response = engine.shop.shifts.hasCash(shift, about.kind === 'in' ? 0 : cents) ? await submit(command) : null;
    if (response?.ok === false && engine.shop.findKnownResult(command) === null) return response;
    if (!response?.ok) this.skipped.add(movement);
    return undefined;
  }
}

/** The facts about one subject go into one command, if they fit. So no event or clerk is ever half created. */
function findSubject(fact: Entry): string {
  if (fact.kind === 'movement') return fact.requestId;
  if (fact.kind === 'package') return fact.package;
  if ('openedAt' in fact) return `${fact.kiosk} ${fact.openedAt}`;
  return 'clerk' in fact ? fact.clerk : 'list' in fact ? fact.list : 'event' in fact ? fact.event : '';
}
