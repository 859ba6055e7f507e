import { createContext, useContext, useState } from 'react';
import type { Refusal, RefusalReason } from '../../shared/api/responses';
import { describeError, type LocalizedMessage, type MessageCode } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { capitalize } from './format';

/** An error, ready to be displayed to the clerk. */
export interface DisplayError {
  /** A language-independent code that the clerk can quote to support. Null for input errors, which the clerk can fix without help. */
  readonly code: string | null;
  /** Set for a refusal that is part of the day's work. Nobody calls support about it, so its code is not shown. */
  readonly isEveryday?: boolean;
  /** Returns the error message, including how to fix the problem, in the current language. */
  readonly format: () => string;
}

/** The codes of errors that are caused by a typo. These codes are not displayed, because the user has no need to contact support. */
const TYPO_ERROR_CODES: readonly string[] = ['join_code_wrong', 'join_code_malformed', 'backup_code_wrong'];

/** The reasons and the codes that point to a fault of the program or the machine. All other refusals are part of the day's work. */
const FAULT_REASONS: readonly RefusalReason[] = ['faulty', 'unreachable', 'id_reused', 'expired'];
const FAULT_CODES: readonly MessageCode[] = [
  'unexpected',
  'stopped',
  'command_too_large',
  'foreign_page',
  'page_not_ready',
  'action_unsaved',
  'file_failed',
  'keyring_not_saved',
  'write_stalled',
  'disk_silent',
  'export_unwritable',
  'pdf_failed',
  'print_page_crashed',
  'print_unreleased',
  'queue_unwritable',
  'spooler_silent',
  'backup_crashed',
  'backup_failed',
  'backup_not_verified',
  'backup_read_back_wrong',
  'restore_failed',
  'recovery_not_saved',
  'setup_damaged',
  'setup_unwritable',
];

export function messageError(message: LocalizedMessage): DisplayError {
  // Its detail names the fields of a request, which mean nothing to a clerk.
  if (message.code === 'misunderstood') return { code: message.code, format: () => messages.common.invalidEntry };
  const code = TYPO_ERROR_CODES.includes(message.code) ? null : message.code;
  return { code, isEveryday: !FAULT_CODES.includes(message.code), format: () => messages.formatMessage(message) };
}

export function toDisplayError(error: unknown): DisplayError {
  return messageError(describeError(error));
}

/** Returns the message of an error that a mistyped code has caused, to be shown at the code's field. For any other, it returns null. */
export function describeTypo(error: Error | null): string | null {
  const shown = error && toDisplayError(error);
  return shown?.code === null ? capitalize(shown.format()) : null;
}

/** Converts a refusal to a `DisplayError`. A refusal without a message code can't be translated, so it is shown in English. */
export function refusalError({ said, message, reason = 'faulty' }: Pick<Refusal, 'message'> & Partial<Refusal>): DisplayError {
  if (said === undefined) return { code: null, format: () => message };
  return { ...messageError(said), ...(FAULT_REASONS.includes(reason) && { isEveryday: false }) };
}

export function inputError(format: () => string): DisplayError {
  return { code: null, format };
}

/** This kiosk's number; null before the machine is set up. */
export const KioskIdContext = createContext<number | null>(null);

export function ErrorText({ error: { code, isEveryday, format } }: { error: DisplayError }) {
  return (
    <span className="fault">
      {capitalize(format())}
      {code !== null && !isEveryday && <ErrorCode code={code} />}
    </span>
  );
}

export function ErrorCode({ code }: { code: string }) {
  return (
    <span className="fault-code" data-testid="fault-code">
      {messages.errorCode(useContext(KioskIdContext), code)}
    </span>
  );
}

/** Shows an error on a line of its own. If the same error recurs, the line is remounted, so that screen readers announce it again. */
export function ErrorLine({ error, className = 'job job-bad' }: { error: DisplayError | Error | null; className?: string }) {
  const [occurrence, setOccurrence] = useState({ error, count: 0 });
  if (occurrence.error !== error) setOccurrence({ error, count: occurrence.count + 1 });
  if (error === null) return null;
  return (
    <p key={occurrence.count} className={className} role="alert">
      <ErrorText error={error instanceof Error ? toDisplayError(error) : error} />
    </p>
  );
}
