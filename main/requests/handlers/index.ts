import type { Request } from '../../../shared/api/requests';
import type { ProgressResponse, Response } from '../../../shared/api/responses';
import type { CancelRequest } from '../../../shared/commands/cancel';
import type { ClerkRequest } from '../../../shared/commands/clerk';
import { HELP_TEXT } from '../../../shared/commands/commandLine';
import type { PrintRequest } from '../../../shared/commands/print';
import type { ShiftRequest } from '../../../shared/commands/shift';
import { messageFields } from '../../../shared/i18n/messages';
import { EXIT_MS } from '../../kiosk/timing';
import type { Resubmit } from '../actions';
import { hashPin } from '../pins';
import { admit, submitAdmit, verify } from './admit';
import { buy, resubmitBuy } from './buy';
import type { HandlerDeps } from './deps';
import { hold } from './hold';
import { Membership } from './membership';
import { recover } from './recover';
import { refunds } from './refunds';
import { Reprinter } from './reprint';
import { importLedger, writeOff } from './reserves';
import { refusing } from './responses';
import { show } from './show';
import { status } from './status';
import { Submitter } from './submitter';
import { voidSale } from './void';

/** Carries out requests whose permission has been checked. */
export class Commands {
  readonly reprinter: Reprinter;
  readonly submitter: Submitter;
  private readonly membership: Membership;

  constructor(private readonly deps: HandlerDeps) {
    this.reprinter = new Reprinter(deps);
    this.submitter = new Submitter(deps);
    this.membership = new Membership(deps);
  }

  /** @param approver the manager whose PIN allowed it */
  async execute(request: Request, approver?: string, onProgress: (progress: ProgressResponse) => void = () => {}): Promise<Response> {
    const { deps, submitter } = this;
    switch (request.op) {
      case 'buy':
        return buy(request, approver, submitter, deps);
      case 'cancel':
        return this.cancel(request, approver);
      case 'print':
        return this.print(request, approver);
      case 'reprint':
        return this.reprinter.reprint(request, request.id ?? submitter.newId());
      case 'void':
        return voidSale(request, approver, submitter, deps);
      case 'hold':
        return hold(request, approver, submitter, deps);
      case 'admit':
        return admit(request, approver, submitter, deps);
      case 'verify':
        return verify(request, deps);
      case 'clerk':
        return this.clerk(request, approver);
      case 'shift':
        return this.shift(request, approver);
      case 'import':
        return importLedger(request, approver, submitter, deps);
      case 'write-off':
        return writeOff(request, approver, submitter, deps);
      case 'recover':
        return recover(request, deps);
      case 'show':
        return show(request, deps);
      case 'refunds':
        return refunds(request, deps);
      case 'status':
        return status(deps);
      case 'help':
        return { ok: true, op: 'help', text: HELP_TEXT };
      case 'add_kiosk':
      case 'change':
        return this.membership.change(request, submitter.base(request, approver), onProgress);
      case 'stop':
        deps.stop();
        return { ok: true, op: 'stop' };
      case 'exit':
        setTimeout(() => process.kill(process.pid, 'SIGKILL'), EXIT_MS);
        return { ok: true, op: 'exit' };
      default: {
        // All others enter the log as they are.
        const { id: _, timeoutMs, ...asked } = request;
        return submitter.submit({ ...asked, ...submitter.base(request, approver) }, timeoutMs);
      }
    }
  }

  /** Submits the command of an earlier attempt again, unchanged. */
  readonly resubmit: Resubmit = (command, restored, onProgress) => {
    const { deps, submitter } = this;
    switch (command.op) {
      case 'buy':
        return resubmitBuy(command, restored, submitter, deps);
      case 'admit':
        return submitAdmit(command, submitter, deps);
      case 'change':
        return this.membership.resubmit(command, onProgress);
      default:
        return submitter.submit(command);
    }
  };

  /** Saves a cancellation at once; it takes effect when the log has it. */
  private async cancel({ target, ...request }: CancelRequest, approver: string | undefined): Promise<Response> {
    const base = this.submitter.base(request, approver);
    const refuse = refusing('cancel', base.requestId);
    if (target === base.requestId) return refuse('bad_request', messageFields('cancels_itself'));
    const unready = await this.submitter.unready('cancel', base.requestId, 'known_cancelled');
    const response = unready ?? (await this.submitter.submit({ op: 'cancel', ...base, target }, request.timeoutMs));
    return !response.ok && response.reason === 'timeout' ? refuse('timeout', messageFields('cancelling', target)) : response;
  }

  /** Claims tickets for printing. Without a claim nothing is printed, so no ticket is printed twice by accident. */
  private async print(request: PrintRequest, approver: string | undefined): Promise<Response> {
    const { id: _, timeoutMs, ...asked } = request;
    const command = { ...asked, ...this.submitter.base(request, approver) };
    const sale = this.deps.tickets().sale(command.sale);
    const { pendingRequests, escrow } = this.deps;
    // The report of a sale from the reserve cancels the try that it replaced.
    const isReplaced = escrow.ledger.unreported().some(({ requestId }) => requestId === sale?.requestId);
    const cancelled = sale !== null && (isReplaced || pendingRequests.isBeingCancelled(sale.requestId));
    // A claim that is already in the log keeps its answer.
    if (cancelled && this.deps.tickets().answer(command) === null)
      return refusing('print', command.requestId)('cancelled', messageFields('being_cancelled', command.sale));
    return this.submitter.submit(command, timeoutMs);
  }

  /** Only the PIN's hash enters the log. */
  private async clerk({ action, timeoutMs, ...request }: ClerkRequest, approver: string | undefined): Promise<Response> {
    const base = this.submitter.base(request, approver);
    if (action.kind === 'add')
      return this.submitter.submit({ op: 'clerk', ...base, action: { ...action, pin: await hashPin(action.pin) } }, timeoutMs);
    const { pin, ...rest } = action;
    const hashed = pin === undefined ? {} : { pin: await hashPin(pin) };
    return this.submitter.submit({ op: 'clerk', ...base, action: { ...rest, ...hashed } }, timeoutMs);
  }

  private async shift(request: ShiftRequest, approver: string | undefined): Promise<Response> {
    const { action } = request;
    const base = this.submitter.base(request, approver);
    if (action.kind === 'open') return this.submitter.submit({ op: 'shift', ...base, action }, request.timeoutMs);
    const shift = action.shift ?? this.submitter.drawer(base.clerk).shift;
    if (shift === undefined) return refusing('shift', base.requestId)('no_shift', messageFields('no_own_shift', base.clerk));
    return this.submitter.submit({ op: 'shift', ...base, action: { ...action, shift } }, request.timeoutMs);
  }
}
