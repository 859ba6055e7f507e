import type { Request } from '../../../shared/api/requests';
import type { Refusal } from '../../../shared/api/responses';
import type { Permission } from '../../../shared/constants';
import type { ClerkView } from '../../../shared/domain/clerks/clerks';
import { hasCash } from '../../../shared/domain/money/paymentKinds';
import { messageFields } from '../../../shared/i18n/messages';
import type { EngineReader } from '../../core/engine';
import { refusal } from './refusal';

/** After this many attempts to pay out more than the drawer holds, further pay-outs in that shift need the `reports` permission. */
const OVERDRAFT_ATTEMPTS_MAX = 2;

/** Decides when a clerk may use this kiosk's cash drawer. */
export class DrawerPermissions {
  /** For each shift, how often clerks have tried to pay out more than the drawer holds. */
  private readonly overdraftAttempts = new Map<number, number>();

  constructor(private readonly engine: Pick<EngineReader, 'shop' | 'findOpenShift'>) {}

  /** Returns a refusal if the request needs a cash drawer and this kiosk has no open shift. */
  checkOpen(request: Request): Refusal | null {
    if ((request.op !== 'buy' && request.op !== 'void') || this.engine.findOpenShift() !== null) return null;
    if (request.op === 'buy') return refusal(request, 'no_shift', messageFields('drawer_closed'));
    const sale = request.unpaid && !request.cashTaken ? null : this.engine.shop.sale(request.sale);
    const refundsCash = sale !== null && sale.status === 'live' && hasCash(sale.payment) && sale.total > 0;
    return refundsCash ? refusal(request, 'no_shift', messageFields('cash_back_drawer')) : null;
  }

  /**
   * Returns what a pay-out needs once the attempts to take out more than the drawer holds have reached their limit, or null. Each refusal
   * reveals something about the expected cash, so without a limit a clerk could defeat the blind count by trying ever smaller amounts.
   */
  findProbingPermission(request: Request, clerk: ClerkView): Permission | null {
    const payOut = this.findBlindPayOut(request, clerk);
    if (payOut === null || payOut.attempts < OVERDRAFT_ATTEMPTS_MAX) return null;
    // A request has room for one PIN, so a clerk who lacks both permissions needs a manager's.
    return clerk.permissions.includes('void') ? 'reports' : 'clerks';
  }

  /** Counts an authorized request if it tries to take out more than the drawer holds. */
  countOverdraft(request: Request, clerk: ClerkView | null): void {
    const payOut = this.findBlindPayOut(request, clerk);
    if (payOut?.isOverdraft) this.overdraftAttempts.set(payOut.shift, payOut.attempts + 1);
  }

  /** Returns null unless the request is a pay-out or a safe drop from this kiosk's drawer, by a clerk who can't see the expected cash. */
  private findBlindPayOut(request: Request, clerk: ClerkView | null) {
    if (request.op !== 'shift' || clerk?.permissions.includes('reports')) return null;
    if (request.action.kind !== 'out' && request.action.kind !== 'drop') return null;
    const [{ shift, cents }, drawer] = [request.action, this.engine.findOpenShift()];
    if (drawer === null || (shift ?? drawer.shift) !== drawer.shift) return null;
    return { shift: drawer.shift, attempts: this.overdraftAttempts.get(drawer.shift) ?? 0, isOverdraft: cents > drawer.expected };
  }
}
