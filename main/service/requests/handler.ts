import type { MutatingRequest, Operation, Request } from '../../../shared/api/requests';
import type { ProgressListener, Refusal, Response } from '../../../shared/api/responses';
import type { Actor, Caller } from '../../../shared/api/service';
import type { Command, CommandBase } from '../../../shared/commands';
import type { AutomaticBackups } from '../../maintenance/operator/automaticBackups';
import type { Inviter } from '../../maintenance/pairing/inviter';
import type { Reports } from '../../reports/reports';
import type { Attempt } from '../outbox/attempt';
import type { CardSales } from '../outbox/cardSales';
import type { Outbox } from '../outbox/outbox';
import type { Incidents } from '../status/incidents';
import type { StatusDeps } from '../status/status';
import type { Earlier } from './repeats';
import type { Reprinter } from './sales/reprint';
import type { Submitter } from './submitter';
import type { WindowParts } from './windowParts';

/** The parts of the kiosk that a handler may use. */
export interface HandlerDeps extends Omit<StatusDeps, 'incidents'> {
  readonly backups: AutomaticBackups;
  readonly incidents: Pick<Incidents, 'onImported'>;
  readonly reports: Reports;
  readonly inviter: Inviter;
  readonly submitter: Submitter;
  readonly outbox: Outbox;
  readonly cards: CardSales;
  readonly reprinter: Reprinter;
  /** The ids of the cash sales whose drawer has stayed shut. A seller can open it once for each. */
  readonly shutDrawerSales: Set<string>;
  /** It is null if the kiosk runs without a window. */
  readonly window: WindowParts | null;
  /** Begins an orderly shutdown of the kiosk. */
  readonly stop: () => void;
}

/** The clerk who has asked for something, and the manager who has approved it. */
export type Author = Pick<CommandBase, 'clerk' | 'approver'>;

export interface SendOptions {
  readonly timeoutMs?: number | undefined;
  readonly onProgress?: ProgressListener | undefined;
  /** Whether an earlier process has saved the command. */
  readonly isRestored?: boolean;
  /** Whether the request says that it repeats an earlier attempt. */
  readonly isRepeat?: boolean;
}

/** What any handler may have. */
export interface HandlerTraits<R = Request> {
  /** Set if the work grows with the log or a file. A client's request then waits for its turn, and is dropped if the client leaves first. */
  readonly isLong?: true;
  /** Sees every response to the request last, and adds what this actor can't see elsewhere. */
  amend?(response: Response, request: R, deps: HandlerDeps, actor: Actor): Response;
}

/** What the kiosk does with a request that has an id. Most need only `build`. */
export interface CommandHandler<R extends MutatingRequest = MutatingRequest, C = Command> extends HandlerTraits<R> {
  /** Refuses a request that must not take effect now. It is skipped once the log has decided the request, so that a repeat gets its result. */
  check?(request: R, base: CommandBase, deps: HandlerDeps): Refusal | null;
  /**
   * Turns a request into its command. A request that is refused here, or has no single command, gets its response instead.
   * @param earlier what an earlier attempt with this id has filled in. Prefer it to the state, because a repeat must get the same fingerprint
   */
  build(request: R, base: CommandBase, deps: HandlerDeps, earlier?: Earlier<R['op']>): C | Response | Promise<C | Response>;
  /** Makes one attempt. By default, it submits the command and responds with the log's result. */
  send?(command: C, deps: HandlerDeps, options: SendOptions): Promise<Attempt>;
  /** Makes another attempt for the outbox. By default, that is `Submitter.check` and `send`. */
  resume?(command: C, deps: HandlerDeps, options: SendOptions): Promise<Attempt>;
  /** Adds to a refusal of the built command what this kiosk knows about it. */
  explain?(refusal: Refusal, command: C, deps: HandlerDeps): Refusal;
  /**
   * Called once when a clerk's action has its outcome, unless a question about a card is still open.
   * @param isClerkThere false if the action has taken long, or the clerk has left, or the kiosk has restarted since
   */
  onOutcome?(action: R | C, response: Response, deps: HandlerDeps, isClerkThere: boolean): void;
  /** Set if the page draws a success from the response. The next view then waits, because building it would slow that down. */
  readonly delaysView?: true;
}

/** What the kiosk does with a request that has no id and no command. `approver` is the manager who authorized it, if any. */
export interface LocalHandler<R = Exclude<Request, MutatingRequest>> extends HandlerTraits<R> {
  answer(request: R, deps: HandlerDeps, approver?: string, caller?: Caller): Response | Promise<Response>;
}

export type RequestOf = { [R in Request as R['op']]: R };
type CommandOf<Op> = Extract<Command, { op: Op extends 'add_kiosk' | 'retire' ? 'change' : Op }>;
export type Handler<Op extends Operation> = Op extends MutatingRequest['op']
  ? CommandHandler<RequestOf[Op], CommandOf<Op>>
  : LocalHandler<RequestOf[Op]>;

/** Reports whether a request comes from a client or the console, and not from a screen. */
export function isTyped(actor: Actor): boolean {
  return actor.kind === 'operator' || actor.isConsole === true;
}

/** Builds a command that has the same fields as its request. */
export function copyFields<R extends MutatingRequest>({ id: _, timeoutMs: __, ...fields }: R, base: CommandBase) {
  return { ...fields, ...base };
}
