import { setTimeout as sleep } from 'node:timers/promises';
import { isFinal, type Response } from '../../../shared/api/responses';
import type { PinResetRequest } from '../../../shared/api/session';
import type { CommandBase } from '../../../shared/commands';
import type { ClerkCommand } from '../../../shared/commands/clerks/clerk.format';
import type { PinHash } from '../../../shared/domain/clerks/clerks';
import { AppError, appError } from '../../../shared/i18n/messages';
import type { EngineReader } from '../../core/engine';
import { checkResetCode } from '../../core/tickets';
import type { Driver } from '../../io/driver/driver';
import { hashResetCode } from '../../io/site/backupCode';
import { hashPin } from './pins';

const RETRY_MS = 500;

interface PinResetDeps {
  readonly engine: Pick<EngineReader, 'shop'>;
  readonly driver: Pick<Driver, 'confirm'>;
  readonly submitter: { buildBaseFields(request: { clerk: string }): CommandBase; submit(command: ClerkCommand): Promise<Response> };
  readonly log: (line: string) => void;
}

/**
 * Sets a manager's PIN with the reset code from the emergency sheet. One entry in the log sets the PIN and uses the code up.
 *
 * A site that has lost its majority can't write that entry, and needs a manager's PIN to recover. So until the log has answered, the new
 * PIN is valid at this kiosk, in memory only.
 */
export class PinReset {
  private pending: { readonly clerk: string; readonly pin: PinHash; readonly resetCodeHash: string } | null = null;

  constructor(private readonly deps: PinResetDeps) {}

  /** Returns a clerk's new PIN if it still waits for the log. It ends as soon as this kiosk learns that the code was used or replaced. */
  findPendingPin(clerk: string): PinHash | undefined {
    const { pending } = this;
    return pending?.clerk === clerk && checkResetCode(this.deps.engine.shop, pending.resetCodeHash, clerk) === null
      ? pending.pin
      : undefined;
  }

  /**
   * Checks a code without using it. It has 100 bits, so guessing it needs no back-off.
   * @throws AppError if the code is wrong or used, or the clerk is no manager
   */
  async check({ code, clerk }: Omit<PinResetRequest, 'pin'>): Promise<void> {
    // Catch up if possible, because the code may be new.
    await this.deps.driver.confirm();
    const refusal = checkResetCode(this.deps.engine.shop, hashResetCode(code), clerk);
    if (refusal !== null) throw new AppError(refusal.said);
  }

  /**
   * @returns where the new PIN is valid by now
   * @throws AppError if the code is wrong or used, the clerk is no manager, or the PIN is trivial
   */
  async run({ code, clerk, pin: digits }: PinResetRequest): Promise<'everywhere' | 'here'> {
    const pin = await hashPin(digits);
    await this.check({ code, clerk });
    const resetCodeHash = hashResetCode(code);
    if (pin.isTrivial) throw appError('trivial_pin');
    this.deps.log(`the reset code was entered for clerk ${clerk}`);
    const base = this.deps.submitter.buildBaseFields({ clerk });
    const command: ClerkCommand = { op: 'clerk', ...base, action: { kind: 'change', target: clerk, pin }, resetCodeHash };
    const pending = { clerk, pin, resetCodeHash };
    this.pending = pending;
    const response = await this.deps.submitter.submit(command);
    if (!isFinal(response)) {
      void this.retry(command, pending);
      return 'here';
    }
    this.pending = null;
    if (!response.ok) throw new AppError(response.said!);
    return 'everywhere';
  }

  /** Sends the command until the log has answered, or a later reset has taken its place. */
  private async retry(command: ClerkCommand, pending: PinReset['pending']): Promise<void> {
    do await sleep(RETRY_MS, undefined, { ref: false });
    while (this.pending === pending && !isFinal(await this.deps.submitter.submit(command)));
    if (this.pending === pending) this.pending = null;
  }
}
