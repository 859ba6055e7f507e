import { useRef, useState } from 'react';
import { useLayoutEffect } from './effects';
import { errorToFault, type Fault, FaultText } from './Fault';
import { OpenButton } from './OpenButton';

interface Outcome {
  readonly said: string | Fault;
  readonly file: string | undefined;
}

let show: ((outcome: Outcome) => void) | null = null;

/** Says how an action went, until the next touch. @param file a saved file that can be opened */
export function toast(said: string | Fault, file?: string): void {
  show?.({ said, file });
}

/** The place for `toast`. It lies on top of the screen, so nothing moves, and touches go through it. */
export function Toast() {
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const popover = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    show = setOutcome;
    popover.current?.togglePopover(outcome !== null);
    const hide = ({ target, detail }: MouseEvent) => {
      // The second tap of a double tap comes before anybody has read it.
      if (detail <= 1 && !popover.current?.contains(target as Node)) setOutcome(null);
    };
    document.addEventListener('click', hide, true);
    return () => {
      document.removeEventListener('click', hide, true);
      show = null;
    };
  }, [outcome]);
  const { said = '', file } = outcome ?? {};
  return (
    <div aria-live="polite">
      <div ref={popover} className="toast not-printed" popover="manual">
        <p className={`job ${typeof said === 'string' ? 'job-good' : 'job-bad'}`}>
          <span data-testid="toast">{typeof said === 'string' ? said : <FaultText fault={said} />}</span>
          {file !== undefined && <OpenButton file={file} onError={(error) => toast(errorToFault(error))} />}
        </p>
      </div>
    </div>
  );
}
