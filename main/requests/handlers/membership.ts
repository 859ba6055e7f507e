import type { Answer, ProgressAnswer } from '../../../shared/api/responses';
import type { Slot } from '../../../shared/ballot';
import type { AddKioskRequest } from '../../../shared/commands/addKiosk';
import type { Change, ChangeAnswer, ChangeCommand, ChangeRequest } from '../../../shared/commands/change';
import { CHANGE_TIMEOUT_MS } from '../../../shared/commands/fields';
import { ALPHA } from '../../../shared/constants';
import { say, type Words, wordsOf } from '../../../shared/i18n/messages';
import { REVIEW_MS } from '../../kiosk/timing';
import type { ReplicaView } from '../../paxos';
import type { KioskParts } from './deps';
import { refusing, unable, unanswered } from './responses';

/** Carries out membership requests (add, remove, readmit, move, change the leader) and reports their progress. */
export class Membership {
  constructor(private readonly parts: KioskParts) {}

  /**
   * Resolves once the change is in force or refused.
   * @param base the command's common fields
   * @param onProgress called at each step of a change that takes time
   */
  async change(
    request: ChangeRequest | AddKioskRequest,
    base: Omit<ChangeCommand, 'op' | 'change'>,
    onProgress: (progress: ProgressAnswer) => void,
  ): Promise<Answer> {
    const { op, kiosk } = request;
    const refuse = refusing(op, base.requestId);
    const problem = this.parts.problem();
    if (problem !== null) return refuse('faulty', wordsOf(problem));
    const kind = op === 'add_kiosk' ? 'add' : request.change;
    const adding = kind === 'add';
    if (adding && request.host === undefined) await this.parts.refreshSite();
    const address = adding
      ? request.host === undefined
        ? this.parts.addresses.get(kiosk)
        : { host: request.host, port: request.port }
      : undefined;
    if (adding && address === undefined) {
      const known = this.parts.addresses.all().map((other) => other.kiosk);
      return refuse('unknown_kiosk', say('kiosk_nowhere', kiosk, op, known));
    }
    const change = changeOf(kind, request, address);
    if (change === null) return refuse('bad_request', say('say_where', kiosk));
    const command: ChangeCommand = { op: 'change', ...base, change };
    return (await this.parts.actions.save(command)) ?? this.submit(op, command, onProgress, request.timeoutMs);
  }

  /** Submits a saved change again, unless the log already has it. */
  async resubmit(command: ChangeCommand, onProgress: (progress: ProgressAnswer) => void): Promise<Answer> {
    const { requestId, change } = command;
    const refuse = refusing('change', requestId);
    const problem = this.parts.problem();
    if (problem !== null) return refuse('faulty', wordsOf(problem));
    if (!this.parts.tickets().answer(command)?.ok) return this.submit('change', command, onProgress);
    if (change.kind === 'leader' && this.parts.replica().leader !== change.kiosk)
      return refuse('not_allowed', say('not_leading', change.kiosk));
    if (!this.parts.replica().inForce) return refuse('timeout', say('unknown_yet', requestId));
    return this.changed('change', requestId, change.kiosk, null);
  }

  private async submit(
    op: 'add_kiosk' | 'change',
    command: ChangeCommand,
    onProgress: (progress: ProgressAnswer) => void,
    timeoutMs = CHANGE_TIMEOUT_MS,
  ): Promise<Answer> {
    const { requestId, change } = command;
    const refuse = refusing(op, requestId);
    this.parts.learnAddress(command);
    let reported = '';
    const review = () => {
      const progress = this.progress(op, command);
      const step = `${progress.progress} ${progress.percent}`;
      if (step !== reported) onProgress(progress);
      reported = step;
    };
    const report = setInterval(review, REVIEW_MS);
    review();
    const outcome = await this.parts.openRequests.start(command, timeoutMs);
    clearInterval(report);
    if (outcome.kind !== 'applied') {
      const [reason, words] =
        outcome.kind === 'no_majority' ? [outcome.kind, this.unchanged()] : unanswered(outcome, requestId, 'changed', this.parts);
      return refuse(reason, outcome.kind === 'timeout' && change.kind === 'add' ? this.stillTrying(command) : words);
    }
    if (!outcome.result.ok) return refuse(outcome.result.reason, outcome.result);
    return this.changed(op, requestId, change.kiosk, outcome.slot);
  }

  private changed(op: 'add_kiosk' | 'change', requestId: string, kiosk: number, slot: Slot | null): ChangeAnswer {
    const { members, inForceFrom } = this.parts.replica();
    return {
      ok: true,
      op,
      requestId,
      kiosk,
      members: members.map((member) => member.kiosk),
      ...(slot !== null && slot + ALPHA === inForceFrom ? { inForce: inForceFrom } : {}),
    };
  }

  private progress(op: 'add_kiosk' | 'change', command: ChangeCommand): ProgressAnswer {
    const { kiosk } = command.change;
    const base = { ok: true as const, op, requestId: command.requestId, kiosk };
    const replica = this.parts.replica();
    const chosenAt = this.parts.openRequests.chosenAt(command);
    if (chosenAt !== null) return { ...base, progress: 'voting', percent: percent(replica.chosen - chosenAt, ALPHA) };
    if (command.change.kind === 'remove') return this.removalProgress(base, replica, kiosk);
    if (command.change.kind === 'leader' || command.change.kind === 'address') return { ...base, progress: 'voting', percent: 0 };
    const peer = replica.peers.find((other) => other.kiosk === kiosk);
    if (kiosk === this.parts.kiosk)
      return {
        ...base,
        progress: 'catching_up',
        percent: percent(replica.applied, Math.max(replica.applied, ...replica.peers.map(({ chosen }) => chosen))),
      };
    if (peer === undefined || !Number.isFinite(peer.heardMs)) return { ...base, progress: 'contacting', percent: 0 };
    return { ...base, progress: 'catching_up', percent: percent(peer.chosen, replica.chosen) };
  }

  /** A removal waits until a majority of the remaining members has the whole history. */
  private removalProgress(base: Omit<ProgressAnswer, 'progress' | 'percent'>, replica: ReplicaView, leaving: number): ProgressAnswer {
    const staying = replica.members.filter((member) => member.kiosk !== leaving);
    const parts = staying.map((member) => {
      if (member.kiosk === this.parts.kiosk) return share(this.parts.history.firstSlot, replica.applied);
      const peer = replica.peers.find((other) => other.kiosk === member.kiosk);
      return peer === undefined || peer.firstSlot === 0 ? 0 : share(peer.firstSlot, peer.applied);
    });
    const needed = parts.sort((a, b) => b - a).slice(0, Math.floor(staying.length / 2) + 1);
    const held = Math.min(1, ...needed);
    return held < 1 ? { ...base, progress: 'catching_up', percent: Math.floor(100 * held) } : { ...base, progress: 'voting', percent: 0 };
  }

  /** Names the members that must return before the site can change, or another remedy. */
  private unchanged(): Words {
    const { members, peers, majority } = this.parts.replica();
    const away = members.filter(
      (member) =>
        member.kiosk !== this.parts.kiosk && !peers.some((peer) => peer.kiosk === member.kiosk && peer.incarnation === member.incarnation),
    );
    if (away.length === 0 || majority || this.parts.view().role === 'removed') return unable('changed', this.parts);
    return say(
      'majority_away',
      away.map(({ kiosk }) => kiosk),
      this.parts.site,
    );
  }

  private stillTrying(command: ChangeCommand): Words {
    const { progress } = this.progress('add_kiosk', command);
    const { kiosk, host, port } = command.change.kind === 'add' ? command.change : { ...command.change, host: undefined, port: undefined };
    return say('still_joining', kiosk, progress, host === undefined ? null : `${host}:${port}`);
  }
}

/** Null if an address is missing. */
function changeOf(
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

/** The part of the log up to `last` that is available. */
function share(firstSlot: Slot, last: Slot): number {
  return firstSlot <= 1 || last === 0 ? 1 : Math.max(0, (last - firstSlot + 1) / last);
}

function percent(part: number, whole: number): number {
  return whole <= 0 ? 0 : Math.max(0, Math.min(100, Math.floor((100 * part) / whole)));
}
