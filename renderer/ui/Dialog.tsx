import { type MouseEvent, type ReactNode, useId, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useLayoutEffect } from './effects';

interface DialogProps {
  readonly title: string;
  readonly className?: string;
  /** Nothing is left to decide, so a touch beside the dialog closes it and presses the button there. */
  readonly finished?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A modal dialog. The browser keeps the focus inside, Escape closes it, and the focus returns to where it was. */
export function Dialog({ title, className = '', finished = false, onClose, children }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  const heading = useId();
  // Close it before it is removed from the page; otherwise the focus does not return.
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // Without this, a form that scrolls would get the focus instead of its first field.
    if (document.activeElement instanceof HTMLFormElement) dialog?.querySelector<HTMLElement>('input, select, button')?.focus();
    return () => dialog?.close();
  }, []);
  // The event is late: the dialog may have been opened again.
  const closed = () => {
    if (ref.current?.open === false) onClose();
  };
  const touched = ({ target, currentTarget, clientX: x, clientY: y }: MouseEvent) => {
    const { left, right, top, bottom } = currentTarget.getBoundingClientRect();
    const beside = target === currentTarget && (x < left || x > right || y < top || y > bottom);
    if (!finished || !beside) return;
    flushSync(onClose);
    document.elementFromPoint(x, y)?.closest('button')?.click();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape does the same
    <dialog
      data-finished={finished}
      onClick={touched}
      ref={ref}
      className={`dialog ${className}`}
      aria-labelledby={heading}
      onClose={closed}
    >
      <h2 id={heading}>{title}</h2>
      {children}
    </dialog>
  );
}

interface DialogActionsProps {
  /** The button that changes nothing. */
  readonly close: string;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

/** The buttons of a dialog. */
export function DialogActions({ close, onClose, children }: DialogActionsProps) {
  return (
    <div className="dialog-actions">
      <button type="button" className="button" onClick={onClose}>
        {close}
      </button>
      {children}
    </div>
  );
}
