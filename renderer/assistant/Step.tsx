import { type FormEvent, type ReactNode, useRef } from 'react';
import type { SiteTemplate } from '../../shared/api/assistant';
import { isRepeatedTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { type DisplayError, ErrorLine } from '../ui/errors';

/** What the first screen gives each of its three flows. */
export interface FlowProps {
  readonly template: SiteTemplate | null;
  /** Returns to the three choices. */
  readonly onBack: () => void;
  /** Called when the site exists, and its recovery sheet is to be shown. */
  readonly onDone: () => void;
}

export interface StepProps {
  readonly title: string;
  /** The name of the flow, and how far it has got. */
  readonly progress: string;
  readonly onBack?: () => void;
  /** Without it, there is no button that leads on. */
  readonly onNext?: () => void;
  /** The label of that button. The default is "Next". */
  readonly next?: string;
  readonly canContinue?: boolean;
  readonly busy?: boolean;
  readonly error?: DisplayError | Error | null;
  readonly children: ReactNode;
}

/** One question of the first screen. Only its content scrolls, so that the error and the buttons stay above the on-screen keyboard. */
export function Step({ title, progress, onBack, onNext, next, canContinue = true, busy = false, error = null, children }: StepProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  // Screen readers announce the new step, and Tab leads to its first field.
  useEffect(() => {
    heading.current?.focus();
  }, []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onNext?.();
  };
  return (
    <main className="assistant flex-column">
      <header className="assistant-head">
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        <p className="hint">{progress}</p>
      </header>
      <form className="assistant-step flex-column" onSubmit={submit}>
        <div className="form card">{children}</div>
        <ErrorLine error={error} />
        <div className="assistant-actions">
          {onBack !== undefined && (
            <Button disabled={busy} onClick={onBack}>
              {messages.assistant.back}
            </Button>
          )}
          {onNext !== undefined && (
            // The second tap of a double tap would confirm the next step unseen.
            <Button
              type="submit"
              kind="primary"
              disabled={busy || !canContinue}
              onClick={(tap) => isRepeatedTap(tap) && tap.preventDefault()}
            >
              {busy ? messages.common.wait : (next ?? messages.assistant.next)}
            </Button>
          )}
        </div>
      </form>
    </main>
  );
}
