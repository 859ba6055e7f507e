import type { ProgressResponse, Response } from '../../../shared/api/responses';
import type { Slot } from '../../../shared/ballot';
import type { AddKioskRequest, Change, ChangeCommand, ChangeRequest, ChangeResponse } from '../../../shared/commands/change';
import { CHANGE_TIMEOUT_MS } from '../../../shared/commands/fields';
import { type MessageFields, messageFields, toMessageFields } from '../../../shared/i18n/messages';
import type { EngineView } from '../../engine';
import { ALPHA } from '../../paxos';
import { explainOutcome, type HandlerDeps, type Outbox, refusing, unable } from './submitter';

/** How often the progress of a change is checked. */
const PROGRESS_MS = 100;

/** Executes membership requests (add, remove, readmit, move, change the leader) and reports their progress. */
export class Membership {
  constructor(
    private readonly deps: HandlerDeps,
    private readonly outbox: Outbox,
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
    const refuse = refusing(op, base.requestId);
    const problem = this.deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    const kind = op === 'add_kiosk' ? 'add' : request.change;
    const adding = kind === 'add';
    if (adding && request.host === undefined) await this.deps.files.refreshSite();
    const address = adding
      ? request.host === undefined
        ? this.deps.links.addresses.get(kiosk)
        : { host: request.host, port: request.port }
      : undefined;
    if (adding && address === undefined) {
      const known = this.deps.links.addresses.all().map((other) => other.kiosk);
      return refuse('unknown_kiosk', messageFields('kiosk_nowhere', kiosk, op, known));
    }
    const change = buildChange(kind, request, address);
    if (change === null) return refuse('bad_request', messageFields('say_where', kiosk));
    const command: ChangeCommand = { op: 'change', ...base, change };
    return (await this.outbox.save(command)) ?? this.submit(op, command, onProgress, request.timeoutMs);
  }

  /** Submits a saved change again, unless the log already has it. */
  async resubmit(command: ChangeCommand, onProgress: (progress: ProgressResponse) => void): Promise<Response> {
    const { requestId, change } = command;
    const refuse = refusing('change', requestId);
    const problem = this.deps.engine.problem;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    if (!this.deps.engine.tickets.knownResult(command)?.ok) return this.submit('change', command, onProgress);
    if (change.kind === 'leader' && this.deps.driver.view().leader !== change.kiosk)
      return refuse('not_allowed', messageFields('not_leading', change.kiosk));
    if (!this.deps.driver.view().inForce) return refuse('timeout', messageFields('unknown_yet', requestId));
    return this.changed('change', requestId, change.kiosk, null);
  }

  private async submit(
    op: 'add_kiosk' | 'change',
    command: ChangeCommand,
    onProgress: (progress: ProgressResponse) => void,
    timeoutMs = CHANGE_TIMEOUT_MS,
  ): Promise<Response> {
    const { requestId, change } = command;
    const refuse = refusing(op, requestId);
    this.deps.links.learnAddress(command);
    let reported = '';
    const tick = () => {
      const progress = this.progress(op, command);
      const step = `${progress.progress} ${progress.percent}`;
      if (step !== reported) onProgress(progress);
      reported = step;
    };
    const report = setInterval(tick, PROGRESS_MS);
    tick();
    const outcome = await this.deps.driver.request(command, timeoutMs);
    clearInterval(report);
    if (outcome.kind !== 'applied') {
      const [reason, words] =
        outcome.kind === 'no_majority' ? [outcome.kind, this.unchanged()] : explainOutcome(outcome, requestId, 'changed', this.deps);
      return refuse(reason, outcome.kind === 'timeout' && change.kind === 'add' ? this.stillTrying(command) : words);
    }
    if (!outcome.result.ok) return refuse(outcome.result.reason, outcome.result);
    return this.changed(op, requestId, change.kiosk, outcome.slot);
  }

  private changed(op: 'add_kiosk' | 'change', requestId: string, kiosk: number, slot: Slot | null): ChangeResponse {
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
    const chosenAt = this.deps.engine.requests.chosenAt(command);
    if (chosenAt !== null) return { ...base, progress: 'voting', percent: percent(replica.commitIndex - chosenAt, ALPHA) };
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

  /** A removal waits until a majority of the remaining members has the whole history. */
  private removalProgress(base: Omit<ProgressResponse, 'progress' | 'percent'>, replica: EngineView, leaving: number): ProgressResponse {
    const staying = replica.members.filter((member) => member.kiosk !== leaving);
    const shares = staying.map((member) => {
      if (member.kiosk === this.deps.self.id) return share(this.deps.history.firstSlot, replica.applied);
      const peer = replica.peers.find((other) => other.kiosk === member.kiosk);
      return peer === undefined || peer.firstSlot === 0 ? 0 : share(peer.firstSlot, peer.applied);
    });
    const needed = shares.sort((a, b) => b - a).slice(0, Math.floor(staying.length / 2) + 1);
    const held = Math.min(1, ...needed);
    return held < 1 ? { ...base, progress: 'catching_up', percent: Math.floor(100 * held) } : { ...base, progress: 'voting', percent: 0 };
  }

  /** Explains why there is no majority for a change, if possible by naming the members that are missing. */
  private unchanged(): MessageFields {
    const { members, peers, majority } = this.deps.driver.view();
    const away = members.filter(
      (member) =>
        member.kiosk !== this.deps.self.id && !peers.some((peer) => peer.kiosk === member.kiosk && peer.incarnation === member.incarnation),
    );
    if (away.length === 0 || majority || this.deps.feed.view.role === 'removed') return unable('changed', this.deps);
    return messageFields(
      'majority_away',
      away.map(({ kiosk }) => kiosk),
      this.deps.files.site.site,
    );
  }

  private stillTrying(command: ChangeCommand): MessageFields {
    const { progress } = this.progress('add_kiosk', command);
    const { kiosk, host, port } = command.change.kind === 'add' ? command.change : { ...command.change, host: undefined, port: undefined };
    return messageFields('still_joining', kiosk, progress, host === undefined ? null : `${host}:${port}`);
  }
}

/** Builds the change for the log. Returns null if a required address is missing. */
function buildChange(
  kind: Change['kind'],
  request: ChangeRequest | AddKioskRequest,
  known: { readonly host: string; readonly port?: number | undefined } | undefined,
): Change | null {
  const { kiosk, host, port } = request;
  switch (kind) {
    case 'add':
      return { kind, kiosk, ...(known?.port === undefined ? {} : { host: known.host, port: known.port }) };
    case 'address':
      return host === undefined || port === undefined ? null : { kind, kiosk, host, port };
    case 'remove':
    case 'readmit':
    case 'leader':
      return { kind, kiosk };
  }
}

/** Returns the fraction of slots 1 to `last` that a kiosk has if its history begins at `firstSlot`. */
function share(firstSlot: Slot, last: Slot): number {
  return firstSlot <= 1 || last === 0 ? 1 : Math.max(0, (last - firstSlot + 1) / last);
}

function percent(part: number, whole: number): number {
  return whole <= 0 ? 0 : Math.max(0, Math.min(100, Math.floor((100 * part) / whole)));
}
