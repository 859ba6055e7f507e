import { activeClerk, hasAccess, hasManagerPermission } from '../../../shared/api/access';
import { isMutating, type Operation, type Request } from '../../../shared/api/requests';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { Approval, SessionView, SignInResult } from '../../../shared/api/session';
import { type Command, findDefinition } from '../../../shared/commands';
import type { RequiredPermission } from '../../../shared/commands/definition';
import { PERMISSIONS, type Permission } from '../../../shared/constants';
import { type Clerk, type ClerkView, OPERATOR } from '../../../shared/domain/clerks/clerks';
import { needsManager } from '../../../shared/domain/money/paymentKinds';
import { type ShiftView, toShiftHeader } from '../../../shared/domain/money/shifts';
import { AppError, appError, type MessageFields, messageFields } from '../../../shared/i18n/messages';
import { invariant } from '../../../shared/invariant';
import type { EngineReader } from '../../core/engine';
import type { Driver } from '../../io/driver/driver';
import type { ViewFeed } from '../status/viewFeed';
import { DrawerPermissions } from './drawerPermissions';
import type { PinGuard } from './pinGuard';
import type { PinReset } from './pinReset';
import type { RecentClerksFile } from './recentClerks';
import { hasPastTicket, isRefundInDoubt } from './refundPermissions';
import { refusal } from './refusal';

/** As many as the sign-in screen shows at once. The rest are easier to find by name. */
const RECENT_CLERKS_MAX = 8;

export interface ClerkSessionDeps {
  readonly isDemo: boolean;
  readonly engine: Pick<EngineReader, 'shop' | 'findOpenShift' | 'siteTime' | 'isTimeInDoubt'>;
  readonly driver: Pick<Driver, 'confirm'>;
  readonly pins: Pick<PinGuard, 'check'>;
  readonly pinReset: Pick<PinReset, 'findPendingPin'>;
  readonly recentClerksFile: RecentClerksFile;
  readonly feed: Pick<ViewFeed, 'scheduleUrgentUpdate'>;
  /** Returns this kiosk's pending command with the given request id, or null if there is none. */
  readonly findPendingCommand: (id: string) => Command | null;
}

/** The operator may do everything. On a new site without clerks, everybody is the operator. */
const OPERATOR_VIEW: ClerkView = { id: OPERATOR, name: 'Operator', permissions: PERMISSIONS, active: true };

/** A request that has passed authorization, and is executed in the name of the signed-in clerk. */
interface AuthorizedRequest {
  readonly request: Request;
  /** The manager who approved the request by entering their PIN. */
  readonly approver?: string;
}

type Verdict = AuthorizedRequest | Refusal;

interface SignInState {
  readonly clerk: string;
  /** The clerk's PIN hash at sign-in. If the PIN changes, the session ends. */
  readonly pinHash?: string | undefined;
  readonly isLocked: boolean;
}

/**
 * Tracks who is signed in at this kiosk's window, and decides what that clerk may do. The session is kept in memory only, so it survives
 * a reload of the page, but not a restart of the kiosk, unless an update hands it over.
 */
export class ClerkSession {
  /** How often somebody has signed in or unlocked the screen since the start. */
  signInCount = 0;
  private signInState: SignInState | null = null;
  private endedByNewPin: string | undefined;
  private isSigningIn = false;
  /** True once a majority has confirmed that the site has no clerks. It is never reset, because clerks added later show up in the log. */
  private noClerksConfirmed = false;
  private isCheckingClerks = false;
  private readonly drawer: DrawerPermissions;
  private recentClerks: readonly string[];

  constructor(private readonly deps: ClerkSessionDeps) {
    this.drawer = new DrawerPermissions(deps.engine);
    this.recentClerks = deps.recentClerksFile.saved ?? [];
  }

  view(): SessionView {
    const { signInState } = this;
    const clerks = this.clerks.map(toClerkView);
    const site = {
      clerks,
      recentClerks: this.recentClerks,
      hasResetCode: this.deps.engine.shop.resetCodeHash !== null,
      demo: this.deps.isDemo,
      ...(this.isSigningIn && { isSigningIn: true as const }),
    };
    if (clerks.length === 0) return { state: 'set_up', clerk: OPERATOR_VIEW, shift: this.findShiftHeader(), ...site };
    const clerk =
      clerks.find(({ id, active }) => active && id === signInState?.clerk && this.getPinHash(id) === signInState.pinHash) ?? null;
    // End the session if the clerk was deactivated or the PIN was changed, so that reactivating the clerk does not resume it.
    if (clerk === null && signInState !== null) {
      this.signInState = null;
      this.endedByNewPin = clerks.find(({ id, active }) => active && id === signInState.clerk)?.id;
    }
    const { endedByNewPin } = this;
    if (signInState === null || clerk === null)
      return { state: 'signed_out', clerk: null, shift: null, ...site, ...(endedByNewPin && { endedByNewPin }) };
    return { state: signInState.isLocked ? 'locked' : 'signed_in', clerk, shift: this.findShiftHeader(), ...site };
  }

  private findShiftHeader(): SessionView['shift'] {
    const shift = this.findShift();
    return shift && toShiftHeader(shift);
  }

  /** Signs a clerk in. This also unlocks a locked screen, even if another clerk locked it. */
  async signIn(id: string, pin: string): Promise<SignInResult> {
    const result = await this.checkPin(id, pin);
    if (result.ok) this.startSession(id);
    return result;
  }

  /** Returns what `resume` needs to continue this session in the next run. */
  handOver(): SignInState | null {
    return this.signInState;
  }

  /** Continues a session of the previous run, unless somebody has signed in since. */
  resume(state: SignInState | null): void {
    if (this.signInCount === 0) this.signInState = state;
    this.deps.feed.scheduleUrgentUpdate();
  }

  signOut(): void {
    this.signInState = null;
    this.deps.feed.scheduleUrgentUpdate();
  }

  /** Locks the screen. The cart stays, and nothing works until a PIN is entered. */
  lock(): void {
    if (this.signInState === null) return;
    this.signInState = { ...this.signInState, isLocked: true };
    this.deps.feed.scheduleUrgentUpdate();
  }

  /**
   * Authorizes a request if the clerk has the required permission or a manager has approved it. Otherwise it returns a refusal.
   * The first rule that applies decides. `permissions.txt` shows what they add up to.
   * @param isCardAnswer whether the request answers the question of a card sale, which any seller may do
   */
  async authorize(input: Request, approval: Approval | null, isCardAnswer = false): Promise<Verdict> {
    const verdict = await this.judge(input, approval, isCardAnswer);
    // An attempt that is not authorized must leave no trace, or the kind of PIN that is asked for next would reveal the expected cash.
    if (!('ok' in verdict)) this.drawer.countOverdraft(verdict.request, this.clerk);
    return verdict;
  }

  private async judge(input: Request, approval: Approval | null, isCardAnswer: boolean): Promise<Verdict> {
    const { state, clerk } = this.view();
    if (state === 'set_up') return this.authorizeWithoutClerks(input, isCardAnswer);
    // Anybody with the `kiosks` permission can stop the kiosk by entering their PIN, even if the screen is locked or nobody is signed in.
    if (input.op === 'stop' && approval !== null) return this.checkApproval(input, 'kiosks', approval);
    if (clerk === null || state === 'locked') return refusal(input, 'signed_out', messageFields(clerk === null ? 'signed_out' : 'locked'));

    const request = withClerk(input, clerk.id);
    if (isCardAnswer && clerk.permissions.includes('sell')) return { request };
    if (isRefundInDoubt(request, clerk, this.deps.engine) && !(await this.deps.driver.confirm()))
      return refusal(request, 'no_majority', messageFields('only_selling', 'undone'));
    const permission = this.drawer.findProbingPermission(request, clerk) ?? this.findRequiredPermission(request, clerk.id);
    if (permission === 'operator')
      return refusal(request, 'not_allowed', messageFields(request.op === 'cancel' ? 'not_open' : 'operator_only'));
    if (setsPinOf(request, clerk.id)) return this.requireOwnPin(request, clerk, permission, approval);
    if (permission === 'clerk') return { request };
    if (needsFreshPin(request, permission, this.clerks) && !this.deps.isDemo)
      return approval === null
        ? askForPin(request, permission, messageFields('needs_pin'))
        : this.checkApproval(request, permission, approval);
    // The doubt remains if the other kiosks were heard, and their clocks differ.
    if (permission === 'void' && isRefundInDoubt(request, clerk, this.deps.engine))
      return this.requireApproval(request, 'clerks', approval, messageFields('refund_in_doubt'));
    if (clerk.permissions.includes(permission)) return this.drawer.checkOpen(request) ?? { request };
    return this.requireApproval(request, permission, approval, describeMissingPermission(request, permission));
  }

  /** The rule for a kiosk whose list of clerks is empty. Whoever is at its screen acts as the operator. */
  private async authorizeWithoutClerks(request: Request, isCardAnswer: boolean): Promise<Verdict> {
    if (isCardAnswer || (await this.isAllowedWithoutClerks(request))) return { request: withClerk(request, OPERATOR) };
    // Either the site has turned out to have clerks, or this kiosk can't tell yet because it is new or has been offline.
    return refusal(request, 'signed_out', messageFields(this.clerks.length === 0 ? 'clerks_unknown' : 'signed_out'));
  }

  /** The rule for a clerk's own new PIN. It always needs their old one as `approval`, and nobody else's will do. */
  private async requireOwnPin(
    request: Request,
    clerk: ClerkView,
    permission: Permission | 'clerk',
    approval: Approval | null,
  ): Promise<Verdict> {
    // A request has room for one PIN, so no manager can approve further changes along with it.
    if (permission !== 'clerk' && !clerk.permissions.includes(permission))
      return refusal(request, 'not_permitted', messageFields('not_permitted', permission));
    if (approval?.clerk !== clerk.id) return askForPin(request, 'own_pin', messageFields('needs_own_pin'));
    const result = await this.checkPin(clerk.id, approval.pin);
    return result.ok ? { request } : refusal(request, 'wrong_pin', result);
  }

  /** The rule for a clerk who lacks a permission. Somebody who has it can approve the request. `why` is said when asking for their PIN. */
  private async requireApproval(request: Request, permission: Permission, approval: Approval | null, why: MessageFields): Promise<Verdict> {
    // Check that a shift is open before asking for a manager's PIN. Check again afterwards, because the shift may have been
    // closed in the meantime.
    const earlyRefusal = request.op === 'void' ? this.drawer.checkOpen(request) : null;
    if (earlyRefusal !== null) return earlyRefusal;
    if (approval === null) return askForPin(request, permission, why);
    const verdict = await this.checkApproval(request, permission, approval);
    return 'ok' in verdict ? verdict : (this.drawer.checkOpen(request) ?? verdict);
  }

  /**
   * Checks that `approval` holds the PIN of a clerk with the `kiosks` permission. The check is local if this kiosk knows the site's clerks.
   * The PIN is waived if the site has no clerks, or if a manager is signed in on a demo site.
   * @param isRepair if true, the PIN is also waived when this kiosk can't tell whether the site has clerks, for example because it has no
   * log
   * @throws AppError if the PIN is missing or wrong, or can't be checked
   */
  async requireManager(approval: Approval | null, isRepair = false): Promise<void> {
    if (this.clerks.length === 0 && (isRepair || (await this.confirmNoClerks()))) return;
    if (this.areClerksUnknown) throw appError('no_pin_to_check');
    if (this.deps.isDemo && hasAccess(this.view(), ['kiosks'])) return;
    if (approval === null) throw appError('needs_pin');
    const result = await this.checkApproval({ op: 'stop' }, 'kiosks', approval);
    if ('ok' in result) throw new AppError(result.said!);
  }

  /**
   * Reports whether a request may be executed while this kiosk's list of clerks is empty. An empty list does not prove that the site has no
   * clerks, because this kiosk's log may be behind.
   */
  private async isAllowedWithoutClerks(request: Request): Promise<boolean> {
    const cancelsPending = request.op === 'cancel' && this.deps.findPendingCommand(request.target) !== null;
    if (OPS_ALLOWED_IF_CLERKS_UNKNOWN.has(request.op) || cancelsPending || (await this.confirmNoClerks())) return true;
    // This can't bypass the PIN of a manager created in the setup assistant, because that manager is in slot 1.
    return this.hasLog && this.clerks.length === 0 && (SELLING_OPS.has(request.op) || restoresMajority(request));
  }

  /** False while this kiosk is new or has lost its data. It then can't tell who is at its screen. */
  get hasLog(): boolean {
    return this.deps.engine.shop.applied > 0;
  }

  private findRequiredPermission(request: Request, id: string): RequiredPermission {
    const { permission } = findDefinition(request.op);
    if (typeof permission !== 'function') return permission;
    return permission(request as never, {
      id,
      shift: this.findShift(),
      findPendingCommand: this.deps.findPendingCommand,
      hasPastTicket: (sale, tickets) => hasPastTicket(sale, tickets, this.deps.engine),
    });
  }

  /** Signs in the first manager of a new site as soon as that clerk is created. */
  onResponse(response: Response): void {
    if (this.signInState === null && response.ok && response.op === 'clerk') this.startSession(response.clerk);
  }

  /** The active clerk, or null if nobody is signed in or the screen is locked. */
  get clerk(): ClerkView | null {
    return activeClerk(this.view());
  }

  /** Signs in the clerk that `prepare` resolves with, if any, unless somebody else signs in meanwhile. Only a demo site may do this. */
  async signInWithoutPin(prepare: () => Promise<string | null>): Promise<void> {
    invariant(this.deps.isDemo, 'only a demo signs a clerk in without a PIN');
    this.isSigningIn = true;
    this.deps.feed.scheduleUrgentUpdate();
    const clerk = await prepare();
    if (clerk !== null) this.signInState ??= { clerk, pinHash: this.getPinHash(clerk), isLocked: false };
    this.isSigningIn = false;
    this.deps.feed.scheduleUrgentUpdate();
  }

  private get clerks(): readonly Clerk[] {
    return [...this.deps.engine.shop.clerks.values()];
  }

  /** Returns this kiosk's open shift with all its figures, or null. */
  findShift(): ShiftView | null {
    return this.deps.engine.findOpenShift();
  }

  private getPinHash(clerk: string): string | undefined {
    return this.findClerk(clerk)?.pin.key;
  }

  /** Returns a clerk with the PIN that is valid at this kiosk. */
  private findClerk(id: string): Clerk | undefined {
    const clerk = this.deps.engine.shop.clerks.get(id);
    return clerk && { ...clerk, pin: this.deps.pinReset.findPendingPin(id) ?? clerk.pin };
  }

  private startSession(clerk: string): void {
    this.signInCount += 1;
    this.endedByNewPin = undefined;
    if (this.recentClerks[0] !== clerk) {
      this.recentClerks = [...new Set([clerk, ...this.recentClerks])].slice(0, RECENT_CLERKS_MAX);
      void this.deps.recentClerksFile.save(this.recentClerks);
    }
    this.signInState = { clerk, pinHash: this.getPinHash(clerk), isLocked: false };
    this.deps.feed.scheduleUrgentUpdate();
  }

  /** True if this kiosk's list of clerks is empty, and no majority has confirmed yet that the site really has none. */
  get areClerksUnknown(): boolean {
    return !this.noClerksConfirmed && this.clerks.length === 0;
  }

  /**
   * Asks a majority in the background whether the site has clerks, so that the first sale need not wait for the answer. It is called when
   * this kiosk reaches a leader.
   */
  checkForClerks(): void {
    if (this.isCheckingClerks || !this.areClerksUnknown) return;
    this.isCheckingClerks = true;
    setImmediate(() => void this.confirmNoClerks().finally(() => (this.isCheckingClerks = false)));
  }

  private async confirmNoClerks(): Promise<boolean> {
    this.noClerksConfirmed ||= (await this.deps.driver.confirm()) && this.clerks.length === 0;
    return this.noClerksConfirmed && this.clerks.length === 0;
  }

  /** Every PIN that is entered in the window ends up here: to sign in, unlock, approve a request, or prove again who is at the screen. */
  private async checkPin(id: string, pin: string): Promise<SignInResult> {
    const clerk = this.findClerk(id);
    if (clerk?.active !== true) return { ok: false, reason: 'unknown_clerk', ...messageFields('clerk_gone', id) };
    const { isRight, waitMs } = await this.deps.pins.check(clerk, pin);
    // The PIN may have been changed during the check.
    if (isRight && this.getPinHash(id) === clerk.pin.key) return { ok: true };
    if (waitMs > 0) return { ok: false, reason: 'wait', ...messageFields('pin_wait', Math.ceil(waitMs / 1_000)), waitMs };
    return { ok: false, reason: 'wrong_pin', ...messageFields('wrong_pin') };
  }

  private async checkApproval(request: Request, permission: Permission, approval: Approval): Promise<Verdict> {
    const result = await this.checkPin(approval.clerk, approval.pin);
    if (!result.ok) return refusal(request, 'wrong_pin', result);
    if (this.deps.engine.shop.clerks.get(approval.clerk)?.permissions.includes(permission) !== true)
      return refusal(request, 'not_permitted', messageFields('may_not_allow', approval.clerk));
    return { request, approver: approval.clerk };
  }
}

/** The operations that are allowed even before this kiosk knows whether the site has clerks. */
const OPS_ALLOWED_IF_CLERKS_UNKNOWN: ReadonlySet<Operation> = new Set(['show', 'status', 'trace', 'help', 'verify', 'stop', 'exit']);
/** A kiosk whose log has no clerks keeps selling while it is offline, although the site may have got some meanwhile. */
const SELLING_OPS: ReadonlySet<Operation> = new Set(['buy', 'print', 'confirm']);
const OPS_WITHOUT_FRESH_PIN: ReadonlySet<Operation> = new Set(['show', 'status', 'trace', 'cancel', 'stop', 'exit']);

/** Reports whether a request is meant to restore a majority. Such a request can't wait for a majority to confirm that there are no clerks. */
function restoresMajority(request: Request): boolean {
  return request.op === 'recover' || (request.op === 'change' && request.change === 'address');
}

/**
 * Reports whether a request needs a PIN even from a manager who is signed in. A passer-by at an unlocked screen must not be able to add or
 * remove a kiosk, redirect the backups, cause tickets to be sold twice, or give themselves manager access.
 *
 * Every request that needs the `kiosks` permission is covered unless it is exempted here, so new commands are protected by default.
 */
function needsFreshPin(request: Request, permission: Permission, clerks: readonly Clerk[]): boolean {
  switch (request.op) {
    case 'clerk': {
      const { action } = request;
      const grantsAccess = action.pin !== undefined || (action.kind === 'change' && action.active === true);
      return (
        hasManagerPermission(action) || (grantsAccess && clerks.some((clerk) => clerk.id === action.target && hasManagerPermission(clerk)))
      );
    }
    case 'reset-code':
      return true;
    case 'backups':
      return request.target !== undefined;
    case 'invite':
      return request.cancel !== true;
    case 'change':
      return request.change !== 'leader';
    default:
      return permission === 'kiosks' && !OPS_WITHOUT_FRESH_PIN.has(request.op);
  }
}

export function setsPinOf(request: Request, clerk: string): boolean {
  return request.op === 'clerk' && request.action.kind === 'change' && request.action.target === clerk && request.action.pin !== undefined;
}

/** Overwrites the clerk of a request, so that the page can't act in another clerk's name. */
function withClerk(request: Request, clerk: string): Request {
  return isMutating(request) || request.op === 'invite' || request.op === 'pass-list' ? { ...request, clerk } : request;
}

function toClerkView({ id, name, permissions, active }: Clerk): ClerkView {
  return { id, name, permissions, active };
}

function describeMissingPermission(request: Request, permission: Permission): MessageFields {
  if ((request.op === 'buy' || request.op === 'payment') && needsManager(request.payment)) return messageFields('invoice_needs_manager');
  return request.op === 'buy' && request.guest !== undefined
    ? messageFields('comp_needs_manager')
    : messageFields('not_permitted', permission);
}

/** Returns the refusal that makes the page ask for a PIN, and send the request again with it. */
function askForPin(request: Request, needs: Permission | 'own_pin', why: MessageFields): Refusal {
  return { ...refusal(request, 'not_permitted', why), needs };
}
