/** Finds the last slot that a handed-in log has in common with the site's, and what the site has done since. */

import type { Slot } from '../../../../shared/ballot';
import type { Command } from '../../../../shared/commands';
import type { MergeCommand } from '../../../../shared/commands/handIn/merge.format';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { type Fact, identifyFact } from '../../../../shared/domain/handIn/facts';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import { type Common, type Facts, listFacts, type ShopReader, ShopState } from '../../../core/tickets';
import { visitAll } from '../../../lib/visitAll';
import type { HandedInLog } from '../handIn';
import { listEffective, shortenHash } from '../trail';
import { indexFacts } from './facts';
import { OwnEntries } from './repeats';

const SLOTS_PER_READ = 500;

/** The site's applied entries. It may lack the oldest. */
export interface SiteHistory {
  readHash(slot: Slot): Promise<string | null>;
  readEntries(from: Slot, to: Slot): Promise<readonly AppliedEntry[]>;
}

export type Source = NonNullable<MergeCommand['from']>;

/** Selling and admitting change no fact, unless a hold is involved. Every command that is not named here may. */
function keepsFacts(command: Command, result: CommandResult & { ok: true }): boolean {
  if ('notes' in result) return result.notes.every(({ kind }) => kind !== 'capacity_raised');
  if (command.op === 'buy') return command.hold === undefined;
  if (command.op === 'void' || command.op === 'cancel') return !command.restoresHold;
  if (command.op === 'shift') return command.action.kind !== 'float' && command.action.kind !== 'close';
  return ['print', 'confirm', 'admit', 'lend', 'write-off', 'withhold', 'enrol', 'change'].includes(command.op);
}

export interface Ancestry extends Omit<Common, 'facts'> {
  readonly commonSlot: Slot;
  /** The handed-in log, as its `merge` commands name it. */
  readonly source: Source;
  /** The last slot of the longest hand-in from this log that is completely entered, or 0. */
  readonly completedSlot: Slot;
  /** What hand-ins have entered since, oldest first, by `identifyFact`. */
  readonly entered: ReadonlyMap<string, readonly { readonly fact: Fact; readonly from: Source | null }[]>;
  /** The request ids of the pay-ins and pay-outs since. */
  readonly movements: ReadonlySet<string>;
  readonly ownEntries: OwnEntries;
  /** If set, the site's facts are still those of the common slot, which saves replaying a season. */
  readonly isUnchanged: boolean;
}

/** Returns `behind` if the site has every entry of that log, and null if either history lacks what is needed. */
export async function findAncestry(log: HandedInLog, shop: ShopReader, history: SiteHistory): Promise<Ancestry | 'behind' | null> {
  const { applied } = shop;
  const readHash = async (slot: Slot) => shortenHash(shop.findHash(slot) ?? (await history.readHash(slot)) ?? '');
  if (log.slot <= applied && (await readHash(log.slot)) === log.hash) return 'behind';
  // The hashes form a chain, so the logs agree up to some slot, and nowhere after it.
  let commonSlot = 0;
  for (let last = Math.min(applied, log.hashes.length); commonSlot < last;) {
    const middle = Math.ceil((commonSlot + last) / 2);
    const hash = await readHash(middle);
    if (hash === '') return null;
    if (hash === log.hashes[middle - 1]) commonSlot = middle;
    else last = middle - 1;
  }
  const firstOwn = log.hashes[commonSlot];
  if (commonSlot === 0 || firstOwn === undefined) return null;

  const source = { log: firstOwn, slot: log.slot };
  const entered = new Map<string, { fact: Fact; from: Source | null }[]>();
  const [movements, usedShifts, stretched, resized] = [new Set<string>(), new Set<number>(), new Set<string>(), new Set<string>()];
  const ownEntries = new OwnEntries();
  let completedSlot = 0;
  let isUnchanged = true;
  const isWhole = await visitEntries(history, commonSlot + 1, applied, (entry) => {
    if (entry.value.kind === 'batch' && entry.value.setsTimeBack) isUnchanged = false;
    for (const [command, result] of listEffective(entry)) {
      isUnchanged &&= keepsFacts(command, result);
      ownEntries.add(command, result);
      if (command.op === 'merge' && result.op === 'merge') {
        const { from, facts } = command;
        if (facts.length === 0 && from?.log === source.log) completedSlot = Math.max(completedSlot, from.slot);
        for (const fact of facts.filter((_, index) => !result.skipped.includes(index)))
          entered.set(identifyFact(fact), [...(entered.get(identifyFact(fact)) ?? []), { fact, from }]);
      }
      if (command.op === 'shift' && 'cents' in command.action) movements.add(command.offline ?? command.requestId);
      if (command.op === 'shift' && 'shift' in command.action && command.importedBy === undefined) usedShifts.add(command.action.shift);
      if ((command.op === 'buy' || command.op === 'void') && command.shift !== undefined) usedShifts.add(command.shift);
      if (command.op === 'event' && 'capacity' in command.action) resized.add(command.action.event);
      if ('notes' in result) for (const note of result.notes) if (note.kind === 'capacity_raised') stretched.add(note.event);
    }
  });
  const stretchedEvents = new Set([...stretched].filter((event) => !resized.has(event)));
  return isWhole ? { commonSlot, source, completedSlot, entered, movements, ownEntries, usedShifts, stretchedEvents, isUnchanged } : null;
}

/** Keeps the common facts of each log, because the question and the entering both need them. */
const commonFacts = new WeakMap<HandedInLog, { readonly slot: Slot; readonly facts: Facts }>();

/** Returns the facts after the common slot, by replaying the site's history. Returns null if that is incomplete. */
export async function readCommonFacts(log: HandedInLog, { commonSlot }: Ancestry, history: SiteHistory): Promise<Facts | null> {
  if (commonFacts.get(log)?.slot !== commonSlot) {
    const shop = new ShopState();
    if (!(await visitEntries(history, 1, commonSlot, ({ slot, value }) => shop.apply(slot, value)))) return null;
    commonFacts.set(log, { slot: commonSlot, facts: await indexFacts(listFacts(shop)) });
  }
  return commonFacts.get(log)!.facts;
}

/** Returns false if the history lacks some of the entries. */
async function visitEntries(history: SiteHistory, first: Slot, last: Slot, visit: (entry: AppliedEntry) => void): Promise<boolean> {
  for (let from = first; from <= last; from += SLOTS_PER_READ) {
    const to = Math.min(last, from + SLOTS_PER_READ - 1);
    const entries = await history.readEntries(from, to);
    if (entries.length <= to - from) return false;
    await visitAll(entries, visit);
  }
  return true;
}
