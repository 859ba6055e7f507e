import { type FormEvent, type ReactNode, useRef, useState } from 'react';
import type { SiteTemplate } from '../../shared/api/assistant';
import { isRepeatedTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { type DisplayError, ErrorLine } from '../ui/errors';

/** The props of the setup assistant's flows: creating, joining and restoring a site, and starting over. */
export interface FlowProps {
  readonly template: SiteTemplate | null;
  /** Goes back to the menu of flows. */
  readonly onBack: () => void;
  /** Switches to the flow for joining a site. */
  readonly onJoin: () => void;
  /** Called once the site has been created or restored, to show its emergency sheet. */
  readonly onDone: () => void;
}

export interface StepProps {
  readonly title: string;
  /** The name of the flow and the number of the current step. */
  readonly progress: string;
  readonly onBack?: () => void;
  /** Called by the Next button. If it is omitted, the step has no such button. */
  readonly onNext?: () => void;
  /** The label of the Next button. The default is "Next". */
  readonly nextLabel?: string;
  /** Other buttons, which are shown before the Next button. */
  readonly actions?: ReactNode;
  readonly canContinue?: boolean;
  readonly busy?: boolean;
  readonly error?: DisplayError | Error | null;
  readonly children: ReactNode;
}

/**
 * Tracks the current step of a flow. Spread the returned `navigation` into the props of `Step`.
 * @param onExit called by the Back button of the first step
 */
export function useSteps<S extends string>(flowTitle: string, steps: readonly S[], onExit: () => void) {
  const [index, setIndex] = useState(0);
  const navigation = {
    progress: messages.assistant.progress(flowTitle, index + 1, steps.length),
    onBack: () => (index === 0 ? onExit() : setIndex(index - 1)),
  };
  return { step: steps[index]!, navigation, goToNext: () => setIndex(index + 1) };
}

/** Returns the props of the step whose call ends a flow. It stays busy after a success, so that the call is not made again. */
export function bindLastCall({ isPending, isSuccess, error }: { isPending: boolean; isSuccess: boolean; error: Error | null }) {
  return { busy: isPending || isSuccess, error };
}

/**
 * One step of the setup assistant. Only the step's content scrolls, so that the error and the buttons stay above the on-screen keyboard.
 */
export function Step({ title, progress, onBack, onNext, nextLabel, actions, ...props }: StepProps) {
  const { canContinue = true, busy = false, error = null, children } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  // Focus the heading, so that screen readers announce the new step and Tab moves to its first field.
  useEffect(() => {
    heading.current?.focus();
  }, []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onNext?.();
  };
  return (
    <main className="assistant stack-wide">
      <header className="assistant-head cluster">
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        <p className="hint">{progress}</p>
      </header>
      <form className="assistant-step stack-wide" onSubmit={submit}>
        <div className="form card">{children}</div>
        <ErrorLine error={error} />
        <div className="assistant-actions strip">
          {onBack !== undefined && (
            <Button disabled={busy} onClick={onBack}>
              {messages.common.back}
            </Button>
          )}
          {actions}
          {onNext !== undefined && (
            // Ignore the second tap of a double tap, which would confirm the next step before the user has seen it.
            <Button
              type="submit"
              kind="primary"
              disabled={busy || !canContinue}
              onClick={(tap) => isRepeatedTap(tap) && tap.preventDefault()}
            >
              {busy ? messages.common.wait : (nextLabel ?? messages.common.next)}
            </Button>
          )}
        </div>
      </form>
    </main>
  );
}
