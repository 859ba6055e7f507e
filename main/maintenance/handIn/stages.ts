/** Carries out a plan: through a running kiosk, or directly on a state. */

import type { Refusal, Response } from '../../../shared/api/responses';
import type { KioskId } from '../../../shared/ballot';
import type { CommandBase } from '../../../shared/commands';
import type { ImportCommand } from '../../../shared/commands/handIn/import.format';
import type { MergeCommand } from '../../../shared/commands/handIn/merge.format';
import type { OfflineSalesReport } from '../../../shared/commands/reserves/settle.format';
import type { WithholdCommand } from '../../../shared/commands/reserves/withhold.format';
import type { StolenCommand } from '../../../shared/commands/site/stolen.format';
import { MAX_SALES_PER_SETTLE } from '../../../shared/domain/reserves/reserves';
import { supports } from '../../../shared/domain/site/features';
import type { OfflineCommand } from '../../core/formats/ledger';
import type { Value } from '../../core/formats/values';
import type { ShopReader } from '../../core/tickets';
import { type LedgerPlan, listUnreported, type PlannedCommand } from './ledgers/ledgers';
import { findOwnShift } from './money/shifts';

export type EnteredCommand = OfflineCommand | ImportCommand | MergeCommand | StolenCommand | WithholdCommand;

interface Sender {
  readonly engine: { readonly shop: ShopReader };
  /** Returns a new request id each time. */
  buildBaseFields(): CommandBase;
  /** The kiosk that enters the commands. It is absent if they have never left that kiosk's own disk. */
  readonly importedBy?: KioskId;
}

/** How many sales are in flight at once. They share a few entries, and a clerk's sale never waits for more of them. */
const SALES_IN_FLIGHT_MAX = 100;

/** Yields groups of at most `size` commands. Each depends on what the log has made of those before it, so apply it before taking the next. */
function* buildCommands(stages: LedgerPlan['stages'], size: number, { engine, buildBaseFields, importedBy }: Sender) {
  const build = (command: PlannedCommand): EnteredCommand => {
    if (command.op === 'stolen') return { op: 'stolen', ...buildBaseFields(), kiosks: [command.kiosk] };
    if (command.op !== 'import') return { ...command, ...(importedBy && { importedBy }) };
    const { history, opening } = command;
    const { unapproved, ...fields } = command.sale;
    // A sale must not wait for the update because of a warning.
    const sale = unapproved && supports(engine.shop, 'approvals') ? command.sale : fields;
    const shift = findOwnShift(engine.shop, sale, opening);
    return { op: 'import', ...buildBaseFields(), sale: { ...sale, shift }, ...(history && { history }) };
  };
  for (const stage of stages) {
    for (let start = 0; start < stage.length; start += size) yield stage.slice(start, start + size).map(build);
    for (const command of stage)
      if ('tickets' in command) for (const followUp of listUnreported(engine.shop, command)) yield [build(followUp)];
  }
}

/** Submits a plan's commands. Returns the log's reports on the sales, and the refusal that stopped the rest, if any. */
export async function submitStages(stages: LedgerPlan['stages'], sender: Sender, submit: (command: EnteredCommand) => Promise<Response>) {
  const reports: OfflineSalesReport[] = [];
  let refusal: Refusal | undefined;
  // An offline command, such as a scan, counts as entered even if it is refused, provided that the log has recorded the refusal.
  const isRecorded = (command: EnteredCommand) => 'offline' in command && sender.engine.shop.findKnownResult(command) !== null;
  for (const commands of buildCommands(stages, SALES_IN_FLIGHT_MAX, sender)) {
    const responses = await Promise.all(commands.map((command) => submit(command)));
    for (const response of responses) if (response.ok && response.op === 'import') reports.push(response);
    if (!commands.every(isRecorded)) refusal = responses.find((response) => !response.ok);
    if (refusal !== undefined) break;
  }
  return { sales: reports.flatMap(({ sales }) => sales), notes: reports.flatMap(({ notes }) => notes), refusal };
}

/** Yields the entries that carry out the plan for the ledgers of `kiosk`. Apply each to `shop` before taking the next. */
export function* buildEntries(stages: LedgerPlan['stages'], shop: ShopReader, kiosk: KioskId, importedBy = kiosk): Generator<Value> {
  const issued = shop.applied;
  // The work was done after the log's last entry. The log would take it for misdated if its time stood still.
  const times = stages.flat().map((command) => (command.op === 'import' ? command.sale.at : 'at' in command ? command.at : 0));
  const at = times.reduce((latest, time) => Math.max(latest, Math.min(time, Date.now())), shop.now);
  let count = 0;
  const buildBaseFields = () => ({ requestId: `restore-${issued}:${++count}`, kiosk, clerk: 'operator', issued, at });
  for (const commands of buildCommands(stages, MAX_SALES_PER_SETTLE, { engine: { shop }, buildBaseFields, importedBy }))
    yield { kind: 'batch', at, commands };
}
