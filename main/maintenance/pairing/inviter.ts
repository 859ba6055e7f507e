import type { TLSSocket } from 'node:tls';
import {
  type HandInChoice,
  type HandInQuestion,
  handInSummarySchema,
  type InvitationView,
  type OpenInvitation,
  type StartedOver,
} from '../../../shared/commands/site/invite';
import { PROTOCOL_VERSION } from '../../../shared/constants';
import { hostSchema } from '../../../shared/domain/site/site';
import { peerAddress } from '../../io/mesh/connectionLimiter';
import type { PublicKeys } from '../../io/site/keys';
import { withTimeout } from '../../lib/timeout';
import { APP_VERSION } from '../../lib/version';
import { fromPages, type HandIn } from '../handIn';
import {
  Channel,
  formatCode,
  generateCode,
  HAND_IN_BYTES_MAX,
  HAND_IN_TIMEOUT_MS,
  type HandInScope,
  type JoinRefusal,
  type JoinRequest,
  joinRequestSchema,
  otherVersionSchema,
  proofSchema,
  STEP_TIMEOUT_MS,
  type Welcome,
} from './protocol';

/** How long a pairing code is valid. */
export const INVITATION_TTL_MS = 10 * 60_000;

export type RefusalReason = JoinRefusal['refusal'];

/** A manager accepts a hand-in without these proposed changes, or declines it. */
export type HandInAnswer = HandInChoice | false;

/** The kiosk that a joiner was before it started over. If it has a `key`, it has proved that it owns the signing key. */
export interface FormerKiosk extends NonNullable<JoinRequest['old']> {
  /** Asks for its data. Resolves with null if they do not arrive. Call it at most once. */
  fetchHandIn(scope: HandInScope): Promise<HandIn | null>;
  /** Asks a manager whether to accept the hand-in. Resolves with null if the machine hangs up, or the invitation or the time ends first. */
  ask(summary: HandInQuestion): Promise<HandInAnswer | null>;
}

/** A machine that wants to join and has proved that it knows the pairing code. `address` is the IP address that it connected from. */
export type Joiner = PublicKeys & Pick<JoinRequest, 'name' | 'ports'> & { readonly address: string; readonly old?: FormerKiosk };

/** Enrols a joiner in the replicated log. Returns the welcome message to send to it, or the reason why it was not enrolled. */
export type EnrolHandler = (joiner: Joiner) => Promise<(Welcome & { readonly startedOver?: StartedOver }) | RefusalReason>;

export interface InviterDeps {
  /** The site's id. */
  readonly site: string;
  /** Returns the command version that the site uses, which a joiner must support. */
  readonly commandsVersion: () => number;
  readonly log: (line: string) => void;
  readonly onWrongCode: (address: string) => void;
}

interface Invitation {
  readonly code: Uint8Array;
  readonly enrol: EnrolHandler;
  /**
   * When the invitation expires, by the monotonic clock. `view` also checks the wall clock, because neither clock is enough alone: the
   * monotonic clock stops while the machine sleeps, and the wall clock can be set back.
   */
  readonly deadline: number;
  view: InvitationView;
  isEnrolling: boolean;
  hasLoggedWrongCode: boolean;
  /** Ends the question about a hand-in, if there is one. */
  answer?: (answer: HandInAnswer | null) => void;
}

/** The side of pairing that runs on an existing kiosk and admits new machines. It holds at most one invitation, and only in memory. */
export class Inviter {
  private invitation: Invitation | null = null;

  constructor(private readonly deps: InviterDeps) {}

  /** Opens an invitation, which replaces any previous one. `enrol` is called for the machine that proves that it has the code. */
  open(addresses: readonly string[], enrol: EnrolHandler): OpenInvitation {
    this.cancel();
    const code = generateCode();
    const fields = { code: formatCode(code), addresses, expiresAt: Date.now() + INVITATION_TTL_MS };
    const deadline = performance.now() + INVITATION_TTL_MS;
    this.invitation = { code, enrol, deadline, view: { state: 'open', ...fields }, isEnrolling: false, hasLoggedWrongCode: false };
    return fields;
  }

  /** Cancels the invitation, unless `code` is given and is not its code. An enrolment that has begun is completed, unless it needs an answer. */
  cancel(code?: string): void {
    if (this.find(code) === null) return;
    this.invitation?.answer?.(null);
    this.invitation = null;
  }

  /** Accepts or declines the hand-in that a manager is asked about. Returns false if there is none. */
  answer(answer: HandInAnswer): boolean {
    const { invitation } = this;
    if (invitation?.view.state !== 'starting_over' || invitation.view.asking === null) return false;
    invitation.view = { ...invitation.view, asking: null };
    invitation.answer!(answer);
    return true;
  }

  private find(code: string | undefined): Invitation | null {
    const { invitation } = this;
    return invitation !== null && (code === undefined || code === formatCode(invitation.code)) ? invitation : null;
  }

  /** Returns the state of the invitation, or of the one with `code`. An expired one stays expired, even if the clock is set back. */
  view(code?: string): InvitationView {
    const invitation = this.find(code);
    if (invitation === null) return { state: 'none' };
    const { view, deadline, isEnrolling } = invitation;
    if (view.state === 'open' && !isEnrolling && (performance.now() >= deadline || Date.now() >= view.expiresAt))
      invitation.view = { state: 'expired' };
    return invitation.view;
  }

  /**
   * Serves a pairing connection whose TLS handshake is complete, and closes it. Without an open invitation, nothing is read or sent.
   * @param onAuthenticated called once the peer has proved that it has the code
   */
  async serve(socket: TLSSocket, link: string, onAuthenticated: () => void): Promise<void> {
    const { invitation } = this;
    const address = peerAddress(socket);
    // The peer's address must be a valid host, because it will be stored in the replicated log. This rules out link-local addresses with an
    // interface suffix, such as `fe80::1%eth0`.
    if (invitation === null || !this.isOpen(invitation) || !hostSchema.safeParse(address).success) return void socket.destroy();
    const channel = new Channel(socket);
    const request = await this.authenticate(channel, invitation, address, onAuthenticated);
    if (request !== null) {
      const outcome = request === 'other_version' ? request : await this.admit(invitation, channel, request, link, address);
      if (typeof outcome === 'string') {
        this.deps.log(`the machine at ${address} has the code, but did not join (${outcome.replaceAll('_', ' ')})`);
        channel.send({ refusal: outcome, site: this.deps.site, version: APP_VERSION } satisfies JoinRefusal);
      } else {
        this.deps.log(`the machine at ${address} has joined as kiosk ${outcome.kiosk}`);
        channel.send(outcome);
      }
    }
    socket.destroySoon();
  }

  /**
   * Exchanges proofs of the pairing code with the peer, and then reads its join request. Returns null if the peer does not know the code,
   * sends no request, or names an old key that it does not have.
   */
  private async authenticate(
    channel: Channel,
    invitation: Invitation,
    address: string,
    onAuthenticated: () => void,
  ): Promise<JoinRequest | 'other_version' | null> {
    const message = await channel.read(proofSchema);
    if (message === null || !this.isOpen(invitation)) return null;
    if (!channel.verify('joiner', invitation.code, message.proof)) {
      // Log only the first wrong code, so that a flood of guesses can't fill the disk.
      if (!invitation.hasLoggedWrongCode) this.deps.log(`the machine at ${address} tried to join with a wrong code`);
      invitation.hasLoggedWrongCode = true;
      this.deps.onWrongCode(address);
      channel.send({ refusal: 'wrong_code' });
      return null;
    }
    onAuthenticated();
    channel.send({ proof: channel.prove('inviter', invitation.code) });
    const request = await channel.read(otherVersionSchema.or(joinRequestSchema));
    if (request === 'other_version') return request;
    const key = request?.old?.key;
    return key && !channel.verifyKey(key.signing, key.proof) ? null : request;
  }

  /** Enrols an authenticated joiner. After a failure, the code stays valid only if the enrolment definitely had no effect. */
  private async admit(
    invitation: Invitation,
    channel: Channel,
    request: JoinRequest,
    link: string,
    address: string,
  ): ReturnType<EnrolHandler> {
    if (!this.isOpen(invitation) || invitation.isEnrolling) return 'used';
    if (request.site !== null && request.site !== this.deps.site) return 'other_site';
    const canLink = request.old !== undefined || request.protocol === PROTOCOL_VERSION;
    if (!canLink || request.supports < this.deps.commandsVersion()) return 'other_version';
    invitation.isEnrolling = true;
    const { signing, name, ports } = request;
    const openView = invitation.view;
    const old = request.old && this.beginStartOver(invitation, channel, request.old, request);
    const progressTimer = old && setInterval(() => sendProgress(channel, invitation.view), STEP_TIMEOUT_MS);
    const outcome = await invitation
      .enrol({ link, signing, name, ports, address, ...(old && { old }) })
      .catch((error: Error): RefusalReason => {
        this.deps.log(`the enrolment of the machine at ${address} has failed: ${error.message}`);
        return 'unconfirmed';
      });
    clearInterval(progressTimer);
    invitation.isEnrolling = false;
    invitation.view = outcome === 'unconfirmed' ? { state: 'failed' } : openView;
    if (typeof outcome === 'string') return outcome;
    const { startedOver, ...welcome } = outcome;
    const { kiosk, site } = welcome;
    invitation.view = { state: 'used', kiosk, name: site.kiosks.find(({ id }) => id === kiosk)!.name, ...(startedOver && { startedOver }) };
    return welcome;
  }

  private beginStartOver(
    invitation: Invitation,
    channel: Channel,
    old: NonNullable<JoinRequest['old']>,
    { name }: JoinRequest,
  ): FormerKiosk {
    const show = (asking: HandInQuestion | null) => {
      invitation.view = { state: 'starting_over', kiosk: old.kiosk, name, asking };
    };
    show(null);
    return {
      ...old,
      fetchHandIn(scope) {
        channel.send({ handIn: scope });
        const end = channel.socket.bytesRead + HAND_IN_BYTES_MAX;
        return fromPages(async (schema) =>
          channel.socket.bytesRead > end ? null : channel.read(schema, HAND_IN_TIMEOUT_MS, HAND_IN_BYTES_MAX),
        );
      },
      ask: async (summary) => {
        if (invitation !== this.invitation) return null;
        const answer = new Promise<HandInAnswer | null>((resolve) => {
          invitation.answer = resolve;
          void channel.waitForHangUp().then(() => resolve(null));
        });
        show(summary);
        sendProgress(channel, invitation.view);
        return withTimeout(answer, INVITATION_TTL_MS, 'the answer').catch(() => null);
      },
    };
  }

  private isOpen(invitation: Invitation): boolean {
    return invitation === this.invitation && this.view().state === 'open';
  }
}

function sendProgress(channel: Channel, view: InvitationView): void {
  channel.send({ asking: view.state === 'starting_over' && view.asking !== null ? handInSummarySchema.parse(view.asking) : null });
}
