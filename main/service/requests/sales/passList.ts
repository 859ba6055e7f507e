/**
 * The import of a pass list. Each guest gets an ordinary sale, so it takes many commands, and may be interrupted or meet another kiosk's
 * import. The ids of its sales make both harmless; see `findNextId`.
 */

import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { BuyCommand } from '../../../../shared/commands/sales/buy.format';
import type { PassListRequest, PassListResponse } from '../../../../shared/commands/sales/passList';
import type { VoidCommand } from '../../../../shared/commands/sales/void.format';
import { type PassNames, toPassKey } from '../../../../shared/domain/sales/passNames';
import { localized, messageFields } from '../../../../shared/i18n/messages';
import type { EngineReader } from '../../../core/engine';
import { sha256 } from '../../../lib/hash';
import { type Advance, runTask } from '../../../lib/tasks';
import type { HandlerDeps } from '../handler';
import { createSaleSecret } from './buy';
import { catchUp, type Plan, planImport } from './passPlan';

/** So many commands are on their way at once. They share a slot or two, and a sale at a counter waits behind no more. */
const COMMANDS_AT_ONCE = 50;
/** How often the difference is worked out again, if somebody else changes the same guests meanwhile. */
const ROUNDS_MAX = 4;
const ID_HASH_LENGTH = 32;
/** The name of the command, in every language. Without a reason, a refund within a minute of the import would count as an undo. */
const REFUND_REASON = 'pass-list';
/** The refusals of a step that another import, a refund or a scan has overtaken. */
const OVERTAKEN: readonly Refusal['reason'][] = ['id_reused', 'expired', 'cancelled', 'already_void', 'already_used'];

type Step = BuyCommand | VoidCommand;

export function importPassList(request: PassListRequest, deps: HandlerDeps, approver?: string): Promise<PassListResponse | Refusal> {
  return runTask('passes', (advance) => runImport(request, deps, advance, approver));
}

async function runImport(
  request: PassListRequest,
  deps: HandlerDeps,
  advance: Advance,
  approver?: string,
): Promise<PassListResponse | Refusal> {
  const { engine, submitter } = deps;
  const ticked = new Set(request.refunds?.flatMap(({ sale, tickets }) => tickets.map((ticket) => `${sale} ${ticket}`)));
  const done = { added: 0, refunded: 0 };
  let { event } = request;
  /** Whether a step has taken effect, or still may. */
  let isStarted = false;
  const stop = (refusal: Pick<Refusal, 'reason' | 'message' | 'said'>): Refusal => {
    const { reason, message, said } = refusal;
    if (!isStarted) return { ok: false, op: 'pass-list', reason, message, ...(said && { said }) };
    // The advice of these is about a request's id, which an import does not have.
    const why = reason === 'timeout' || reason === 'no_majority' ? localized('passes_connection_lost') : said!;
    return refusalFactory('pass-list')(reason, messageFields('passes_stopped', done.added, done.refunded, why));
  };

  /** Resolves with the step's refusal, or with null. */
  const send = async (step: Step) => {
    const outcome = await submitter.send(step);
    if (outcome.kind !== 'applied') {
      isStarted ||= outcome.kind === 'try-again';
      return outcome.response;
    }
    const { result, own } = outcome;
    if (!result.ok) return result;
    isStarted = true;
    if (own && step.op === 'buy') done.added += step.items[0]!.n;
    if (own && step.op === 'void') done.refunded += step.tickets!.length;
    return null;
  };

  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const plan = (await catchUp(request.op, deps)) ?? planImport({ ...request, event }, engine, (sale, n) => ticked.has(`${sale} ${n}`));
    if ('ok' in plan) return stop(plan);
    event = plan.preview.event;
    let isOvertaken = false;
    const groups = buildSteps(plan, request, deps, approver);
    for (const [index, steps] of groups.entries()) {
      advance(index, groups.length);
      const refusals = (await Promise.all(steps.map(send))).filter((refusal) => refusal !== null);
      const failure = refusals.find(({ reason }) => !OVERTAKEN.includes(reason));
      if (failure !== undefined) return stop(failure);
      isOvertaken = refusals.length > 0;
      if (isOvertaken) break;
    }
    if (!isOvertaken) return { ok: true, op: 'pass-list', event, ...done };
  }
  return stop({ reason: 'not_allowed', ...messageFields('passes_contended') });
}

/**
 * Returns the commands in the groups that are sent together. The refunds come first, because the new guests may need their seats. No drawer
 * has a part in either.
 */
function buildSteps({ preview, refunds }: Plan, { clerk }: PassListRequest, deps: HandlerDeps, approver?: string): Step[][] {
  const { event, category } = preview;
  const toBase = (id?: string) => deps.submitter.buildBaseFields({ id, clerk }, approver);
  const voids = refunds.map(
    ({ sale, tickets }): Step => ({
      op: 'void',
      ...toBase(),
      sale,
      reason: REFUND_REASON,
      tickets: tickets.map((number) => ({ event, number })),
    }),
  );
  const issuedAs = new Map(preview.respellings?.map((respelling) => [toPassKey(respelling), respelling.issuedAs]));
  const buys = preview.additions.map((change): Step => {
    const { guest, host } = issuedAs.get(toPassKey(change)) ?? change;
    const items = [{ event, category, n: change.n - change.has }];
    const names = { guest, pickUp: guest, ...(host !== undefined && { host }) };
    return { op: 'buy', ...toBase(findNextId(event, names, deps.engine)), items, ...names, expects: 0, secret: createSaleSecret() };
  });
  return [voids, buys].flatMap((steps) =>
    Array.from({ length: Math.ceil(steps.length / COMMANDS_AT_ONCE) }, (_, at) =>
      steps.slice(at * COMMANDS_AT_ONCE, (at + 1) * COMMANDS_AT_ONCE),
    ),
  );
}

/**
 * Returns the first id in a guest's series that the log has not decided. It must be taken from the same state as the difference. Two
 * imports that have seen the same sales of a guest then use the same id, and the log lets only one of them sell. A log that began with a
 * recovery has its own series, or a hand-in would take two sales for one.
 */
function findNextId(event: string, guest: PassNames, engine: EngineReader): string {
  const { logTags, applied } = engine.shop;
  const series = sha256(JSON.stringify([logTags.find(applied), event, toPassKey(guest)])).slice(0, ID_HASH_LENGTH);
  for (let position = 1; ; position += 1)
    if (engine.lookUp(`pass-${series}:${position}`).state !== 'decided') return `pass-${series}:${position}`;
}
