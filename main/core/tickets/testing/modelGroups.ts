import type { AdmitCommand } from '../../../../shared/commands/gate/admit.format';
import type { ModelScan, ModelVisits } from './modelVisits';

type Outcome = ({ readonly ok: true } | { readonly ok: false; readonly reason: string }) & Readonly<Record<string, unknown>>;

/**
 * A group in the reference model (`model.ts`), as the scans that a steward would make one by one. It knows no reports of offline gates,
 * whose merging `main/service/requests/gate/groups.test.ts` checks by counting the guests.
 * @param scan applies one scan. A trial changes nothing
 */
export function admitGroup<O extends Outcome>(fields: AdmitCommand, scan: (single: AdmitCommand, isTrial: boolean) => O) {
  const { tickets, spares, count } = fields.group!;
  const isEntry = fields.action === 'in';
  const singles = [...tickets, ...(isEntry ? spares : [])].map(({ number, secret }) => ({ ...fields, number, secret }));
  const trials = singles.map((single) => scan(single, true));
  const valid = singles.filter((_, index) => trials[index]!.ok);
  if (valid.length === 0 || trials.some(({ reason }) => reason === 'too_late'))
    return trials.find(({ reason }) => reason === 'too_late') ?? trials[0]!;
  if (isEntry && valid.length < (count ?? 0)) return { ok: false, reason: 'not_enough', remaining: valid.length } as const;
  const results = valid.slice(0, isEntry ? count : undefined).map((single) => scan(single, false));
  const numbers = results.map(({ number }) => number as number).sort((a, b) => a - b);
  const names = [...new Set(results.flatMap(({ check }) => check ?? []))];
  const idChecks = names.map((category) => ({ category, n: results.filter(({ check }) => check === category).length }));
  const left = isEntry ? valid.length - results.length : undefined;
  return { ...results.at(-1)!, number: numbers[0], check: names.join(', ') || null, group: { numbers, idChecks, left } };
}

/**
 * Moves a counted entry out of the way of a guest who arrives, or to the ticket of one who leaves without an entry.
 * @param members the visits of the sale's valid tickets for the event, `own` among them
 */
export function moveCountedEntry(own: ModelVisits, members: readonly ModelVisits[], scan: ModelScan, mayReturn: boolean): void {
  const isExit = scan.action === 'out' && mayReturn && own.wouldBeFirst(scan);
  const from = isExit ? [...members, own].findLast(({ valid }) => valid.at(-1)?.byCount) : own;
  const unused = members.filter(({ isUsed }) => !isUsed);
  const to = isExit ? own : (unused.find(({ valid }) => valid.length > 0) ?? unused.at(-1));
  const entry = isExit ? from?.lastEntry : scan.action === 'in' ? own.findDisplaced(scan, mayReturn) : undefined;
  if (entry === undefined || to === undefined) return;
  from!.remove(entry);
  const exit = isExit ? scan : to.valid[0];
  to.addFirst({ ...entry, slot: scan.slot, knew: 0, at: exit === undefined ? entry.at : Math.max(0, Math.min(entry.at, exit.at - 1)) });
}
