/** Enters the facts that a comparison has found. Each command stands by itself, so a hand-in that was broken off can be repeated. */

import type { Refusal, Response } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import { FACTS_PER_MERGE_MAX } from '../../../../shared/commands/handIn/merge.format';
import type { ShiftAction } from '../../../../shared/commands/money/shift.format';
import { groupBy } from '../../../../shared/domain/groupBy';
import type { Fact, Movement } from '../../../../shared/domain/handIn/facts';
import { supports } from '../../../../shared/domain/site/features';
import { type AnyFact, findRules, findShiftNumber, type ShopReader, STEPS, type Step } from '../../../core/tickets';
import { sha256 } from '../../../lib/hash';
import type { HandedInLog } from '../handIn';
import type { EnteredCommand } from '../stages';
import type { Source } from './ancestry';

interface Sender {
  readonly engine: { readonly shop: ShopReader };
  readonly importedBy: number;
  buildBaseFields(): CommandBase;
  submit(command: EnteredCommand): Promise<Response>;
}

export class Merges {
  /** What the log could not take. */
  readonly skipped = new Set<AnyFact>();
  private readonly steps = new Map<Step, AnyFact[]>();

  constructor(
    facts: readonly AnyFact[],
    private readonly from: Source | null,
    private readonly log: HandedInLog | null,
    private readonly sender: Sender,
  ) {
    const { shop } = sender.engine;
    const related = Map.groupBy(facts, identifyThing);
    const add = (step: Step, fact: AnyFact) => (this.steps.get(step) ?? this.steps.set(step, []).get(step)!).push(fact);
    for (const fact of facts) {
      const { step = STEPS[0], addEntry } = findRules(fact);
      add(typeof step === 'string' ? step : step(fact, shop, related.get(identifyThing(fact))!), fact);
      const added = addEntry?.(fact, shop);
      if (added) add(...added);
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

  private async enter(steps: readonly Step[]): Promise<Refusal | undefined> {
    for (const step of steps) {
      const facts = (this.steps.get(step) ?? []).filter((fact) => this.isDue(fact));
      for (const group of groupBy(facts, identifyThing))
        for (let start = 0; start < group.length; start += FACTS_PER_MERGE_MAX) {
          const [first] = group;
          const part = group.slice(start, start + FACTS_PER_MERGE_MAX) as Fact[];
          const refusal = await (first!.kind === 'movement' ? this.move(first as Movement) : this.merge(part));
          if (refusal !== undefined) return refusal;
        }
    }
    return undefined;
  }

  private isDue(fact: AnyFact): boolean {
    const { isDue, dependsOn } = findRules(fact);
    if (isDue !== undefined) return isDue(fact, this.sender.engine.shop);
    if (dependsOn !== undefined && [...this.skipped].some((other) => dependsOn(fact, other))) this.skipped.add(fact);
    return !this.skipped.has(fact);
  }

  private async merge(facts: Fact[]): Promise<Refusal | undefined> {
    const { engine, buildBaseFields, submit } = this.sender;
    const [first] = facts;
    const details = first && supports(engine.shop, 'mergeDetails') && findRules(first).findDetails?.(first, engine.shop, this.log);
    const command = { op: 'merge', ...buildBaseFields(), from: this.from, facts, ...details } as const;
    const response = await submit(command);
    const result = engine.shop.findKnownResult(command);
    if (!result?.ok || result.op !== 'merge') return response as Refusal;
    for (const index of result.skipped) this.skipped.add(facts[index]!);
    return undefined;
  }

  /** Enters a movement like a report of offline work, whose result the log keeps for good, and which the shift's report lists. */
  private async move(movement: Movement): Promise<Refusal | undefined> {
    const { engine, importedBy, buildBaseFields, submit } = this.sender;
    const { requestId: offline, kiosk, value } = movement;
    const { at, clerk, approver, direction: kind, ...about } = value;
    const shift = findShiftNumber(engine.shop, movement)!;
    const stamp = { kiosk, at, clerk, ...(approver !== null && { approver }) };
    const { issued } = buildBaseFields();
    const requestId = `hand-in:${sha256(`${offline} ${at}`).slice(0, 32)}`;
    const action = { kind, shift, ...about } as ShiftAction;
    const command = { op: 'shift', requestId, offline, importedBy, issued, ...stamp, action } as const;
    // It is not sent if the drawer or the safe lacks the cash, because a refusal would be kept for good too.
    const { shifts } = engine.shop;
    const isPossible = action.kind === 'take-back' ? shifts.mayTakeBack(action) : shifts.hasCash(shift, kind === 'in' ? 0 : about.cents);
    const response = isPossible ? await submit(command) : null;
    if (response?.ok === false && engine.shop.findKnownResult(command) === null) return response;
    if (!response?.ok) this.skipped.add(movement);
    return undefined;
  }
}

/** Names the thing that a fact is about. The facts about one thing go into one command if they fit, so that none is ever half created. */
function identifyThing(fact: AnyFact): string {
  if ('requestId' in fact) return fact.requestId;
  if (fact.kind === 'package') return fact.package;
  if ('openedAt' in fact) return `${fact.kiosk} ${fact.openedAt}`;
  return 'clerk' in fact ? fact.clerk : 'list' in fact ? fact.list : 'event' in fact ? fact.event : '';
}
