import { createContext, useContext, useState } from 'react';
import type { Refusal } from '../../shared/api/responses';
import { describeError, type LocalizedMessage } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { capitalize } from './format';

/** An error on a screen. */
export interface Fault {
  /** A short code, the same in every language, to tell on the phone. Null for an input error, which the clerk can correct. */
  readonly code: string | null;
  /** The reason and what to do, in the current language. */
  readonly words: () => string;
}

export function messageToFault(said: LocalizedMessage): Fault {
  return { code: said.code, words: () => messages.formatMessage(said) };
}

/** Why a request got no answer. */
export function errorToFault(error: unknown): Fault {
  return messageToFault(describeError(error));
}

/** A refusal without a code has only its English text. */
export function refusalFault({ said, message }: Pick<Refusal, 'message' | 'said'>): Fault {
  return said === undefined ? { code: null, words: () => message } : messageToFault(said);
}

/** An input error. */
export function slip(words: () => string): Fault {
  return { code: null, words };
}

/** This kiosk's number; null before the machine is set up. */
export const ThisKiosk = createContext<number | null>(null);

/** An error: the reason and what to do, then the kiosk and the code to tell on the phone. */
export function FaultText({ fault: { code, words } }: { fault: Fault }) {
  return (
    <span className="fault">
      {capitalize(words())}
      {code !== null && <FaultCode code={code} />}
    </span>
  );
}

export function FaultCode({ code }: { code: string }) {
  return (
    <span className="fault-code" data-testid="fault-code">
      {messages.fault(useContext(ThisKiosk), code)}
    </span>
  );
}

/** An error in its own line. If the same error happens again, it is shown and read out again. */
export function FaultLine({ fault, className = 'job job-bad' }: { fault: Fault | Error | null; className?: string }) {
  const [shown, setShown] = useState({ fault, count: 0 });
  if (shown.fault !== fault) setShown({ fault, count: shown.count + 1 });
  if (fault === null) return null;
  return (
    <p key={shown.count} className={className} role="alert">
      <FaultText fault={fault instanceof Error ? errorToFault(fault) : fault} />
    </p>
  );
}
