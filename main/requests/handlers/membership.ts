import type { ProgressResponse, Response } from '../../../shared/api/responses';
import type { Slot } from '../../../shared/ballot';
import type { AddKioskRequest, Change, ChangeCommand, ChangeRequest, ChangeResponse } from '../../../shared/commands/change';
import { CHANGE_TIMEOUT_MS } from '../../../shared/commands/fields';
import { type MessageFields, messageFields, toMessageFields } from '../../../shared/i18n/messages';
import type { EngineView } from '../../engine';
import { ALPHA } from '../../paxos';
import type { Outbox } from '../outbox';
import { explainNotSent, explainOutcome, type HandlerDeps, refusalFactory } from './handler';

const PROGRESS_INTERVAL_MS = 100;

/** Executes membership requests (add, remove, readmit, move, change the leader) and reports their progress. */
export class MembershipHandler {
  constructor(
    private readonly deps: HandlerDeps,
    private readonly outbox: Pick<Outbox, 'save'>,
  ) {}

  /**
   * Resolves once the change is in force or refused.
   * @param base the command's common fields
   * @param onProgress called at each step of a change that takes time
   */
  async change(
    request: ChangeRequest | AddKioskRequest,
    base: Omit<ChangeCommand, 'op' | 'change'>,
    onProgress: (progress: ProgressResponse) => void,
  ): Promise<Response> {
    const { op, kiosk } = request;
    const refuse = refusalFactory(op, base.requestId);
    const problem = this.deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const kind = op === 'add_kiosk' ? 'add' : request.change;
    const isAdd = kind === 'add';
    if (kind !== 'remove' && this.deps.files.keyring.trust(kiosk) === 'stolen')
      return refuse('not_allowed', messageFields('kiosk_stolen', kiosk));
    if (isAdd && request.host === undefined) await this.deps.files.refreshSite();
    const address = isAdd
      ? request.host === undefined
        ? this.deps.links.addresses.get(kiosk)
        : { host: request.host, port: request.port }
      : undefined;
    if (isAdd && address === undefined) {
      const knownKiosks = this.deps.links.addresses.all().map((other) => other.kiosk);
      return refuse('unknown_kiosk', messageFields('kiosk_nowhere', kiosk, op, knownKiosks));
    }
    const change = buildChange(kind, request, address);
    if (change === null) return refuse('bad_request', messageFields('say_where', kiosk));
    const command: ChangeCommand = { op: 'change', ...base, change };
    return (await this.outbox.save(command)) ?? this.submit(op, command, onProgress, request.timeoutMs);
  }

  /** Submits a saved change again, unless the log already has it. */
  async resubmit(command: ChangeCommand, onProgress: (progress: ProgressResponse) => void): Promise<Response> {
    const { requestId, change } = command;
    const refuse = refusalFactory('change', requestId);
    const problem = this.deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    if (!this.deps.engine.tickets.knownResult(command)?.ok) return this.submit('change', command, onProgress);
    if (change.kind === 'leader' && this.deps.driver.view().leader !== change.kiosk)
      return refuse('not_allowed', messageFields('not_leading', change.kiosk));
    if (!this.deps.driver.view().inForce) return refuse('timeout', messageFields('unknown_yet', requestId));
    return this.successResponse('change', requestId, change.kiosk, null);
  }

  private async submit(
    op: 'add_kiosk' | 'change',
    command: ChangeCommand,
    onProgress: (progress: ProgressResponse) => void,
    timeoutMs = CHANGE_TIMEOUT_MS,
  ): Promise<Response> {
    const { requestId, change } = command;
    const refuse = refusalFactory(op, requestId);
    this.deps.links.learnAddress(command);
    let lastStep = '';
    const reportProgress = () => {
      const progress = this.progress(op, command);
      const step = `${progress.progress} ${progress.percent}`;
      if (step !== lastStep) onProgress(progress);
      lastStep = step;
    };
    const progressTimer = setInterval(reportProgress, PROGRESS_INTERVAL_MS);
    reportProgress();
    const outcome = await this.deps.driver.request(command, timeoutMs);
    clearInterval(progressTimer);
    if (outcome.kind !== 'applied') {
      const [reason, message] =
        outcome.kind === 'no_majority'
          ? [outcome.kind, this.explainNoMajority()]
          : explainOutcome(outcome, requestId, 'changed', this.deps);
      return refuse(reason, outcome.kind === 'timeout' && change.kind === 'add' ? this.explainJoinTimeout(command) : message);
    }
    if (!outcome.result.ok) return refuse(outcome.result.reason, outcome.result);
    return this.successResponse(op, requestId, change.kiosk, outcome.slot);
  }

  private successResponse(op: 'add_kiosk' | 'change', requestId: string, kiosk: number, slot: Slot | null): ChangeResponse {
    const { members, inForceFrom } = this.deps.driver.view();
    return {
      ok: true,
      op,
      requestId,
      kiosk,
      members: members.map((member) => member.kiosk),
      ...(slot !== null && slot + ALPHA === inForceFrom ? { inForce: inForceFrom } : {}),
    };
  }

  private progress(op: 'add_kiosk' | 'change', command: ChangeCommand): ProgressResponse {
    const { kiosk } = command.change;
    const base = { ok: true as const, op, requestId: command.requestId, kiosk };
    const replica = this.deps.driver.view();
    const chosenSlot = this.deps.engine.requests.findChosenSlot(command);
    if (chosenSlot !== null) return { ...base, progress: 'voting', percent: percent(replica.commitIndex - chosenSlot, ALPHA) };
    if (command.change.kind === 'remove') return this.removalProgress(base, replica, kiosk);
    if (command.change.kind === 'leader' || command.change.kind === 'address') return { ...base, progress: 'voting', percent: 0 };
    const peer = replica.peers.find((other) => other.kiosk === kiosk);
    if (kiosk === this.deps.self.id)
      return {
        ...base,
        progress: 'catching_up',
        percent: percent(replica.applied, Math.max(replica.applied, ...replica.peers.map(({ commitIndex }) => commitIndex))),
      };
    if (peer === undefined || !Number.isFinite(peer.heardMs)) return { ...base, progress: 'contacting', percent: 0 };
    return { ...base, progress: 'catching_up', percent: percent(peer.commitIndex, replica.commitIndex) };
  }

  /** Returns the progress of a removal, which has to wait until a majority of the remaining members have the whole history. */
  private removalProgress(base: Omit<ProgressResponse, 'progress' | 'percent'>, replica: EngineView, kiosk: number): ProgressResponse {
    const remainingMembers = replica.members.filter((member) => member.kiosk !== kiosk);
    const fractions = remainingMembers.map((member) => {
      if (member.kiosk === this.deps.self.id) return historyFraction(this.deps.history.firstSlot, replica.applied);
      const peer = replica.peers.find((other) => other.kiosk === member.kiosk);
      return peer === undefined || peer.firstSlot === 0 ? 0 : historyFraction(peer.firstSlot, peer.applied);
    });
    const majorityFractions = fractions.sort((a, b) => b - a).slice(0, Math.floor(remainingMembers.length / 2) + 1);
    const minFraction = Math.min(1, ...majorityFractions);
    return minFraction < 1
      ? { ...base, progress: 'catching_up', percent: Math.floor(100 * minFraction) }
      : { ...base, progress: 'voting', percent: 0 };
  }

  /** Explains why there is no majority for a change, if possible by naming the members that are missing. */
  private explainNoMajority(): MessageFields {
    const { members, peers, majority } = this.deps.driver.view();
    const unreachableMembers = members.filter(
      (member) =>
        member.kiosk !== this.deps.self.id && !peers.some((peer) => peer.kiosk === member.kiosk && peer.incarnation === member.incarnation),
    );
    if (unreachableMembers.length === 0 || majority || this.deps.feed.view.role === 'removed') return explainNotSent('changed', this.deps);
    return messageFields(
      'majority_away',
      unreachableMembers.map(({ kiosk }) => kiosk),
      this.deps.files.site.site,
    );
  }

  private explainJoinTimeout(command: ChangeCommand): MessageFields {
    const { progress } = this.progress('add_kiosk', command);
    const { kiosk, host, port } = command.change.kind === 'add' ? command.change : { ...command.change, host: undefined, port: undefined };
    return messageFields('still_joining', kiosk, progress, host === undefined ? null : `${host}:${port}`);
  }
}

function buildChange(
  kind: Change['kind'],
  request: ChangeRequest | AddKioskRequest,
  address: { readonly host: string; readonly port?: number | undefined } | undefined,
): Change | null {
  const { kiosk, host, port } = request;
  switch (kind) {
    case 'add':
      return { kind, kiosk, ...(address?.port === undefined ? {} : { host: address.host, port: address.port }) };
    case 'address':
      return host === undefined || port === undefined ? null : { kind, kiosk, host, port };
    case 'remove':
    case 'readmit':
    case 'leader':
      return { kind, kiosk };
  }
}

/** Returns the fraction of slots 1 to `last` that a kiosk has if its history begins at `firstSlot`. */
function historyFraction(firstSlot: Slot, last: Slot): number {
  return firstSlot <= 1 || last === 0 ? 1 : Math.max(0, (last - firstSlot + 1) / last);
}

function percent(part: number, whole: number): number {
  return whole <= 0 ? 0 : Math.max(0, Math.min(100, Math.floor((100 * part) / whole)));
}
