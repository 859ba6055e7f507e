import { type ProgressResponse, type Refusal, type Response, refusalFactory } from '../../../../shared/api/responses';
import { isSameBallot, type Slot } from '../../../../shared/ballot';
import type { CommandBase } from '../../../../shared/commands';
import { CHANGE_TIMEOUT_MS } from '../../../../shared/commands/fields.format';
import {
  type ChangeCommand,
  type ChangeResponse,
  type MembershipChangeSpec,
  takesVote,
} from '../../../../shared/commands/site/change.format';
import { type MessageFields, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { listStranded } from '../../../../shared/readiness/members';
import { REVOCATION_MESSAGES } from '../../../core/tickets';
import { ALPHA, type Identity, isSameIdentity } from '../../../paxos';
import { type Attempt, final, refusedHere, tryAgain } from '../../outbox/attempt';
import type { CommandHandler, HandlerDeps, RequestOf, SendOptions } from '../handler';
import { explainNotSent } from '../submitter';
import { findStep } from './changeStep';

const PROGRESS_INTERVAL_MS = 100;
const HANDOVER_WAIT_MS = 1_000;

type Op = ChangeResponse['op'];

/** Executes membership requests (add, remove, retire, change an address, transfer the leadership) and reports their progress. */
export function changeMembers(op: Op): CommandHandler<RequestOf[Op], ChangeCommand> {
  return { check, build, send: (...args) => send(op, ...args), resume };
}

function toKind(request: RequestOf[Op]): MembershipChangeSpec['kind'] {
  return request.op === 'change' ? request.change : request.op === 'add_kiosk' ? 'add' : request.op;
}

function check(request: RequestOf[Op], base: CommandBase, { engine, files }: HandlerDeps): Refusal | null {
  const key = files.keyring.stateOf(request.kiosk);
  // A kiosk with a problem says that instead.
  if (key === 'known' || key === 'unknown' || takesVote({ kind: toKind(request) }) || engine.problem !== null) return null;
  return refusalFactory(request.op, base.requestId)('not_allowed', messageFields(REVOCATION_MESSAGES[key], request.kiosk));
}

function build(request: RequestOf[Op], base: CommandBase, { engine, links }: HandlerDeps): ChangeCommand | Refusal {
  const { op, kiosk } = request;
  const { host, port }: Partial<Pick<RequestOf['change'], 'host' | 'port'>> = op === 'retire' ? {} : request;
  const refuse = refusalFactory(op, base.requestId);
  if (engine.problem !== null) return refuse('faulty', toMessageFields(engine.problem));
  const kind = toKind(request);
  let change: MembershipChangeSpec;
  if (kind === 'add') {
    const address = host === undefined ? links.addresses.get(kiosk) : { host, port };
    change = address?.port === undefined ? { kind, kiosk } : { kind, kiosk, host: address.host, port: address.port };
  } else if (kind === 'address') {
    if (host === undefined || port === undefined) return refuse('bad_request', messageFields('say_where', kiosk));
    change = { kind, kiosk, host, port };
  } else change = { kind, kiosk };
  return { op: 'change', ...base, change };
}

/** Submits a saved change again, unless the log already has it. */
async function resume(command: ChangeCommand, deps: HandlerDeps, options: SendOptions): Promise<Attempt> {
  const { requestId, change } = command;
  const refuse = refusalFactory('change', requestId);
  const { problem } = deps.engine;
  if (problem !== null) return refusedHere(refuse('faulty', toMessageFields(problem)));
  if (!deps.engine.shop.findKnownResult(command)?.ok) return send('change', command, deps, options);
  if (change.kind === 'leader' && deps.driver.view().leader !== change.kiosk)
    return refusedHere(refuse('not_allowed', messageFields('not_leading', change.kiosk)));
  if (!deps.driver.view().areMembersEffective || !(await deps.driver.saveCommitIndex(CHANGE_TIMEOUT_MS))) return tryAgain(command);
  return final(await confirm('change', command, null, deps));
}

/** Resolves once the change is in force or refused. Its address is dialled meanwhile, and a refusal takes that back. */
async function send(op: Op, command: ChangeCommand, deps: HandlerDeps, options: SendOptions): Promise<Attempt> {
  const { requestId, change } = command;
  const takeBackAddress = deps.links.tryAddress(command);
  const attempt = await submit(op, command, deps, options);
  if (attempt.response.ok || attempt.kind === 'try-again' || takeBackAddress === null) return attempt;
  // Only that address may bring the majority back.
  if (change.kind === 'address' && attempt.response.reason === 'no_majority')
    return refusedHere(refusalFactory(op, requestId)('no_majority', messageFields('address_being_tried', change.kiosk)));
  takeBackAddress();
  return attempt;
}

async function submit(op: Op, command: ChangeCommand, deps: HandlerDeps, options: SendOptions): Promise<Attempt> {
  const { requestId, change } = command;
  const refuse = refusalFactory(op, requestId);
  // Afterwards, a kiosk that has retired itself sees all others as absent.
  const stranded = change.kind === 'retire' ? listStranded(deps.feed.view.kiosks, change.kiosk) : [];
  let lastStep = '';
  const reportProgress = () => {
    const progress = measureProgress(op, command, deps);
    const step = `${progress.progress} ${progress.percent} ${progress.awaited}`;
    if (step !== lastStep) options.onProgress?.(progress);
    lastStep = step;
  };
  const progressTimer = setInterval(reportProgress, PROGRESS_INTERVAL_MS);
  reportProgress();
  // The leadership may have moved on since the first attempt. So a repeat must not wait long for its kiosk to lead.
  const first = change.kind === 'leader' ? deps.engine.shop.findKnownResult(command) : null;
  const outcome = await deps.driver.request(command, first?.ok ? HANDOVER_WAIT_MS : (options.timeoutMs ?? CHANGE_TIMEOUT_MS));
  clearInterval(progressTimer);
  if (first?.ok) return repeatHandOver(command, first.slot, deps, options);
  if (outcome.kind === 'no_majority') return refusedHere(refuse('no_majority', explainNoMajority(deps)));
  if (outcome.kind === 'timeout' && change.kind === 'add') {
    const address = change.host === undefined ? null : `${change.host}:${change.port}`;
    const { progress, awaited } = measureProgress(op, command, deps);
    if (progress === 'introducing') return tryAgain({ op, requestId }, messageFields('vote_awaits_voters', change.kiosk, awaited));
    return tryAgain({ op, requestId }, messageFields('still_joining', change.kiosk, progress, address));
  }
  if (outcome.kind !== 'applied') return deps.submitter.explain(outcome, { op, requestId }, 'changed');
  if (!outcome.result.ok) return final(refuse(outcome.result.reason, outcome.result));
  const response = await confirm(op, command, outcome.slot, deps);
  return final(response.ok && stranded.length > 0 ? { ...response, stranded } : response);
}

/**
 * Answers a repeated `change leader` that the log has in `slot`. If the ballot of that slot still leads, the hand-over has never happened,
 * so it is asked for again. That needs a new command, because the log executes each only once.
 */
async function repeatHandOver(command: ChangeCommand, slot: Slot, deps: HandlerDeps, options: SendOptions): Promise<Attempt> {
  const [entry] = await deps.history.readEntries(slot, slot);
  const { leader, ballot } = deps.driver.view();
  const hasFailed = leader !== command.change.kiosk && entry !== undefined && isSameBallot(entry.ballot, ballot);
  if (!hasFailed) return final(await confirm('change', command, null, deps));
  const { requestId } = command;
  const again = { ...command, requestId: deps.submitter.newRequestId() };
  const { kind, response } = await submit('change', again, deps, { timeoutMs: options.timeoutMs });
  return kind === 'try-again' ? tryAgain(command) : { kind, response: { ...response, requestId } as Response };
}

async function confirm(
  op: Op,
  { requestId, change }: ChangeCommand,
  slot: Slot | null,
  deps: HandlerDeps,
): Promise<ChangeResponse | Refusal> {
  const { kiosk } = change;
  const { members, membersEffectiveFrom, leader } = deps.driver.view();
  // The result may be that of an earlier request with this id.
  if (change.kind === 'remove' && members.some(({ node }) => node === kiosk))
    return refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
  // An audit, a restore and a new incarnation go by the keyring, so it must have the retirement too.
  if (change.kind === 'retire') await deps.files.saveKeyring();
  const inForce = slot !== null && slot + ALPHA === membersEffectiveFrom ? { inForce: membersEffectiveFrom } : {};
  const notLeading = change.kind === 'leader' && slot === null && leader !== kiosk && { notLeading: true as const };
  return { ok: true, op, requestId, change: change.kind, kiosk, members: members.map(({ node }) => node), ...inForce, ...notLeading };
}

function measureProgress(op: Op, command: ChangeCommand, { driver, engine, history, self }: HandlerDeps): ProgressResponse {
  const step = findStep(command.change, {
    replica: driver.view(),
    self: self.id,
    firstSlot: history.firstSlot,
    awaitedVoters: engine.listVotersWithoutKey(command.change.kiosk),
    chosenSlot: engine.lookUp(command.requestId).pending?.chosenSlot ?? null,
  });
  return { ok: true, op, requestId: command.requestId, kiosk: command.change.kiosk, ...step };
}

/** Explains why there is no majority for a change, if possible by naming the members that are missing. */
function explainNoMajority(deps: HandlerDeps): MessageFields {
  const { members, peers, reachesMajority } = deps.driver.view();
  const isLinked = (member: Identity) => member.node === deps.self.id || peers.some((peer) => isSameIdentity(peer, member));
  const away = members.filter((member) => !isLinked(member)).map(({ node }) => node);
  if (away.length === 0 || reachesMajority || deps.feed.view.role === 'removed') return explainNotSent('changed', deps);
  return messageFields('majority_away', away, deps.files.site.site);
}
