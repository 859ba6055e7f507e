import type { Admission, AuditStamp } from '../domain/sales/sales';
import type { LocalizedMessage } from '../i18n/messages';
import type { AnyLoggedCommandDefinition, Command } from './index';

/** Why a command was refused when it was applied. Every kiosk reaches the same result. All refusals are final, except `lent`. */
export type AppliedRefusalReason =
  | 'sold_out'
  | 'not_enough'
  /** The tickets are lent to kiosks and must be recalled first. The kiosk retries automatically, so clients never see this reason. */
  | 'lent'
  | 'closed'
  | 'cancelled'
  | 'withdrawn'
  | 'expired'
  | 'printed'
  | 'unknown_sale'
  /** The hold has ended, or all its tickets were sold. */
  | 'unknown_hold'
  | 'already_void'
  | 'id_reused'
  | 'unknown_event'
  | 'unknown_category'
  /** The package was withdrawn, or never existed. */
  | 'unknown_package'
  | 'change_pending'
  | 'unknown_kiosk'
  | 'not_allowed'
  /** The payment does not match the total, for example because too little cash was given. */
  | 'not_paid'
  /** The amount differs from the one that the customer was quoted. */
  | 'price_changed'
  | 'no_shift'
  | 'already_used'
  /** There is no entry to undo. */
  | 'not_inside'
  /**
   * An undo came too late or from a different clerk, a scan was reported after its ticket was made valid again, or a hold's deadline is in
   * the past or after the end of sales.
   */
  | 'too_late'
  /** This gate is not currently accepting tickets for the ticket's event. The ticket stays valid. */
  | 'wrong_event'
  /** The ticket's event waits for a new date. The ticket stays valid. */
  | 'postponed'
  | 'bad_code'
  /** The scanned code is no longer valid, because the ticket has been replaced. */
  | 'replaced'
  /** The scanned code was removed from its guest list. */
  | 'unlisted'
  | 'unknown_list'
  | 'unknown_clerk';

/** What a refusal by the log or the ledger says besides its reason. The response passes it on. */
export interface RefusalDetails {
  /** For `sold_out` and `not_enough`: how many tickets are available for the event. Omitted if a quota caused the refusal. */
  readonly remaining?: number;
  /** For `already_used`: the earlier admission. */
  readonly first?: Admission;
  /** For `replaced`: when, where and by whom the scanned code was replaced. */
  readonly replaced?: AuditStamp;
  /** For `wrong_event`: the event on the ticket. */
  readonly event?: string;
  /** Set if the kiosk was offline and based the refusal on its own ledger. The command is then not in the log. */
  readonly offline?: true;
}

/** The result of applying a command. It depends only on the log, so it is the same at every kiosk. */
export type CommandResult =
  | Parameters<AnyLoggedCommandDefinition['logView']['result']>[0]
  | (RefusalDetails & {
      readonly ok: false;
      readonly op: Command['op'];
      readonly reason: AppliedRefusalReason;
      readonly message: string;
      /** The same message as a code with values, so that the user interface can translate it. */
      readonly said: LocalizedMessage;
      /** For `lent`: the ids of the reserves that are being recalled. */
      readonly reserves?: readonly string[];
      readonly duplicate?: true;
    });
