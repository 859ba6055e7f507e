import { type ProgressListener, type ProgressResponse, type Refusal, type Response, refusalFactory } from '../../../shared/api/responses';
import type { Slot } from '../../../shared/ballot';
import type { CommandBase } from '../../../shared/commands';
import type {
  AddKioskRequest,
  ChangeCommand,
  ChangeRequest,
  ChangeResponse,
  MembershipChangeSpec,
  RetireRequest,
} from '../../../shared/commands/change';
import { takesVote } from '../../../shared/commands/change';
import { CHANGE_TIMEOUT_MS } from '../../../shared/commands/fields';
import { type MessageFields, messageFields, toMessageFields } from '../../../shared/i18n/messages';
import { ALPHA } from '../../paxos';
import { REVOCATION_MESSAGES } from '../../tickets';
import { explainNotSent, explainOutcome, type HandlerDeps } from '../handler';
import { findStep } from './changeStep';

const PROGRESS_INTERVAL_MS = 100;

/** Executes membership requests (add, remove, retire, change an address, transfer the leadership) and reports their progress. */
export class MembershipHandler {
  constructor(private readonly deps: HandlerDeps) {}

  buildCommand(request: ChangeRequest | AddKioskRequest | RetireRequest, base: CommandBase): ChangeCommand | Refusal {
    const { engine, files, links } = this.deps;
    const { op, kiosk } = request;
    const { host, port }: Partial<Pick<ChangeRequest, 'host' | 'port'>> = op === 'retire' ? {} : request;
    const refuse = refusalFactory(op, base.requestId);
    if (engine.problem !== null) return refuse('faulty', toMessageFields(engine.problem));
    const kind = op === 'change' ? request.change : op === 'add_kiosk' ? 'add' : op;
    const key = files.keyring.stateOf(kiosk);
    if (key !== 'known' && key !== 'unknown' && !takesVote({ kind }))
      return refuse('not_allowed', messageFields(REVOCATION_MESSAGES[key], kiosk));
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
  async resubmit(command: ChangeCommand, onProgress: ProgressListener): Promise<Response> {
    const { requestId, change } = command;
    const refuse = refusalFactory('change', requestId);
    const { problem } = this.deps.engine;
    if (problem !== null) return refuse('faulty', toMessageFields(problem));
    if (!this.deps.engine.tickets.findKnownResult(command)?.ok) return this.send('change', command, onProgress);
    if (change.kind === 'leader' && this.deps.driver.view().leader !== change.kiosk)
      return refuse('not_allowed', messageFields('not_leading', change.kiosk));
    if (!this.deps.driver.view().areMembersEffective || !(await this.deps.driver.saveCommitIndex(CHANGE_TIMEOUT_MS)))
      return refuse('timeout', messageFields('unknown_yet', requestId));
    return this.confirm('change', command, null);
  }

  /** Resolves once the change is in force or refused. */
  async send(
    op: ChangeResponse['op'],
    command: ChangeCommand,
    onProgress: ProgressListener,
    timeoutMs = CHANGE_TIMEOUT_MS,
  ): Promise<Response> {
    const { requestId, change } = command;
    const refuse = refusalFactory(op, requestId);
    this.deps.links.learnAddress(command);
    let lastStep = '';
    const reportProgress = () => {
      const progress = this.measureProgress(op, command);
      const step = `${progress.progress} ${progress.percent} ${progress.awaited}`;
      if (step !== lastStep) onProgress(progress);
      lastStep = step;
    };
    const progressTimer = setInterval(reportProgress, PROGRESS_INTERVAL_MS);
    reportProgress();
    const outcome = await this.deps.driver.request(command, timeoutMs);
    clearInterval(progressTimer);
    if (outcome.kind === 'no_majority') return refuse('no_majority', this.explainNoMajority());
    if (outcome.kind === 'timeout' && change.kind === 'add') {
      const address = change.host === undefined ? null : `${change.host}:${change.port}`;
      const { progress, awaited } = this.measureProgress(op, command);
      if (progress === 'introducing') return refuse('timeout', messageFields('vote_awaits_voters', change.kiosk, awaited));
      return refuse('timeout', messageFields('still_joining', change.kiosk, progress, address));
    }
    if (outcome.kind !== 'applied') return refuse(...explainOutcome(outcome, requestId, 'changed', this.deps));
    if (!outcome.result.ok) return refuse(outcome.result.reason, outcome.result);
    return this.confirm(op, command, outcome.slot);
  }

  private async confirm(op: ChangeResponse['op'], { requestId, change }: ChangeCommand, slot: Slot | null): Promise<Response> {
    const { kiosk } = change;
    const { members, membersEffectiveFrom } = this.deps.driver.view();
    // The result may be that of an earlier request with this id.
    if (change.kind === 'remove' && members.some(({ node }) => node === kiosk))
      return refusalFactory(op, requestId)('id_reused', messageFields('id_reused', requestId));
    // An audit, a restore and a new incarnation go by the keyring, so it must have the retirement too.
    if (change.kind === 'retire') await this.deps.files.saveKeyring();
    return {
      ok: true,
      op,
      requestId,
      change: change.kind,
      kiosk,
      members: members.map((member) => member.node),
      ...(slot !== null && slot + ALPHA === membersEffectiveFrom ? { inForce: membersEffectiveFrom } : {}),
    };
  }

  private measureProgress(op: ChangeResponse['op'], command: ChangeCommand): ProgressResponse {
    const { driver, engine, history, self } = this.deps;
    const step = findStep(command.change, {
      replica: driver.view(),
      self: self.id,
      firstSlot: history.firstSlot,
      awaitedVoters: engine.keys.listVotersWithoutKey(command.change.kiosk),
      chosenSlot: engine.requests.findChosenSlot(command),
    });
    return { ok: true, op, requestId: command.requestId, kiosk: command.change.kiosk, ...step };
  }

  /** Explains why there is no majority for a change, if possible by naming the members that are missing. */
  private explainNoMajority(): MessageFields {
    const { members, peers, reachesMajority } = this.deps.driver.view();
    const unreachableMembers = members.filter(
      (member) =>
        member.node !== this.deps.self.id && !peers.some((peer) => peer.node === member.node && peer.incarnation === member.incarnation),
    );
    if (unreachableMembers.length === 0 || reachesMajority || this.deps.feed.view.role === 'removed')
      return explainNotSent('changed', this.deps);
    return messageFields(
      'majority_away',
      unreachableMembers.map(({ node }) => node),
      this.deps.files.site.site,
    );
  }
}
