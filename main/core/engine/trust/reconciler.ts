import type { Command } from '../../../../shared/commands';
import { listKiosksIn } from '../../../../shared/domain/site/keys';
import type { Millis } from '../../../paxos';
import { MEMBERS_MAX } from '../../formats/values';
import { checkTheftReport } from '../../tickets';
import type { EngineDeps } from '../effects';
import { type CommandBody, createAutomaticCommand } from '../proposals/automatic';
import type { Keys } from './keys';

/** The exponential backoff for proposing a step again. The delay starts at `first` and doubles with every attempt, up to `max`. */
const RETRY_MS = { first: 2_000, max: 60_000 };

interface Attempt {
  /** The command that was last proposed for this step, or null if none has been proposed yet. */
  readonly command: Command | null;
  readonly dueAt: Millis;
  readonly retryMs: Millis;
}

/**
 * Proposes the commands that must follow an enrolment, a theft or a loss of data. There are three independent kinds of steps:
 * - If a theft was reported at this kiosk but the log lacks it, record it in the log.
 * - If a member is stolen, remove it.
 * - If this kiosk was paired to vote, or its vote belongs to an incarnation whose data are lost, ask for that vote.
 *
 * The steps are derived from the applied log and the keyring alone, so they resume after a crash.
 */
export class Reconciler {
  /** The latest attempt at each outstanding step. The key is the step's command body as JSON. */
  private readonly attempts = new Map<string, Attempt>();

  constructor(
    private readonly deps: EngineDeps,
    private readonly keys: Pick<Keys, 'isLogCurrent'>,
  ) {}

  tick(): void {
    const now = this.deps.now();
    const steps = new Map(this.listSteps().map((body) => [JSON.stringify(body), body]));
    for (const [key, { command }] of this.attempts) {
      if (steps.has(key)) continue;
      this.withdraw(command);
      this.attempts.delete(key);
    }
    for (const [key, body] of steps) {
      // When a clerk reports a theft, the keyring is updated just before the clerk's `stolen` command is sent. Delay the automatic command,
      // so that the clerk's command reaches the log first and the log shows who reported the theft.
      const dueAt = body.op === 'stolen' ? now + RETRY_MS.first : now;
      const attempt = this.attempts.get(key) ?? { command: null, dueAt, retryMs: RETRY_MS.first };
      this.attempts.set(key, now < attempt.dueAt ? attempt : this.propose(body, attempt));
    }
  }

  private listSteps(): readonly CommandBody[] {
    const { config, replica } = this.deps;
    const { node: self, host, port } = config.self;
    const shop = this.deps.shop();
    const { roster, members } = shop;
    if (!replica.canPropose || !this.keys.isLogCurrent || roster.stateOf(self) !== 'known' || shop.isReplaced(config.self)) return [];
    const steps: CommandBody[] = [];
    const kiosks = listKiosksIn(config.keyring.keys, 'stolen').filter((kiosk) => !['stolen', 'unknown'].includes(roster.stateOf(kiosk)));
    if (kiosks.length > 0 && checkTheftReport(shop, self, kiosks) === null) steps.push({ op: 'stolen', kiosks });
    const hasLostVote = members.some(({ node }) => node === self) && !shop.isMember(config.self.incarnation);
    if (hasLostVote || (roster.isJoining(self) && members.length < MEMBERS_MAX))
      steps.push({ op: 'change', change: { kind: 'add', kiosk: self, host, port } });
    const stolenMember = members.find(({ node: kiosk }) => roster.isStolen(kiosk));
    if (stolenMember !== undefined) {
      // Only the leader proposes the removal, so that the log gets one command and not one from each member.
      const { role, areMembersEffective } = replica.view();
      if (role === 'leader' && areMembersEffective) steps.push({ op: 'change', change: { kind: 'remove', kiosk: stolenMember.node } });
    }
    return steps;
  }

  private propose(body: CommandBody, { command: previous, retryMs }: Attempt): Attempt {
    const { forwarder, enqueueInput, now } = this.deps;
    const fresh = createAutomaticCommand(this.deps, body);
    // If the previous attempt is still being sent, it may be queued at the leader. Reuse its request id, so that the leader does not queue
    // a second copy.
    const command = previous !== null && forwarder.isSending(previous.requestId) ? { ...fresh, requestId: previous.requestId } : fresh;
    this.withdraw(previous);
    enqueueInput({ type: 'propose', command });
    return { command, dueAt: now() + retryMs, retryMs: Math.min(RETRY_MS.max, 2 * retryMs) };
  }

  private withdraw(command: Command | null): void {
    if (command !== null) this.deps.enqueueInput({ type: 'withdraw', requestId: command.requestId });
  }
}
