import { createContext, type FormEvent, type MouseEvent, type ReactNode, useContext, useId, useRef } from 'react';
import { flushSync } from 'react-dom';
import { messages } from '../messages';
import { Button } from './Button';
import { useEffect, useLayoutEffect } from './effects';

const DialogContext = createContext({ formId: '', onClose: () => {} });

interface DialogProps {
  readonly title: string;
  readonly className?: string;
  /** Set this when the dialog needs no more input. A tap outside the dialog then closes it, and is passed on to any button underneath. */
  readonly isDismissible?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A modal dialog. It traps the focus while it is open, closes on Escape, and restores the previous focus when it closes. */
export function Dialog({ title, className = '', isDismissible = false, onClose, children }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  const headingId = useId();
  const formId = useId();
  // Use a layout effect, so that the dialog is closed before it is removed from the page. Otherwise the focus is not restored.
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // If the form is scrollable, Chromium focuses the form element when the dialog opens. Focus the first field or button instead.
    if (document.activeElement instanceof HTMLFormElement) dialog?.querySelector<HTMLElement>('input, select, button')?.focus();
    return () => dialog?.close();
  }, []);
  // Check that the dialog is still closed, because the close event is asynchronous and the dialog may have been reopened since.
  const handleClose = () => {
    if (ref.current?.open === false) onClose();
  };
  const handleClick = ({ target, currentTarget, clientX: x, clientY: y }: MouseEvent) => {
    const { left, right, top, bottom } = currentTarget.getBoundingClientRect();
    const isOutside = target === currentTarget && (x < left || x > right || y < top || y > bottom);
    if (!isDismissible || !isOutside) return;
    flushSync(onClose);
    document.elementFromPoint(x, y)?.closest('button')?.click();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: keyboard users close the dialog with Escape
    <dialog
      data-dismissible={isDismissible}
      onClick={handleClick}
      ref={ref}
      className={`dialog ${className}`}
      aria-labelledby={headingId}
      onClose={handleClose}
    >
      <h2 id={headingId}>{title}</h2>
      <DialogContext.Provider value={{ formId, onClose }}>{children}</DialogContext.Provider>
    </dialog>
  );
}

export function isDialogOpen(): boolean {
  return document.querySelector('dialog[open]') !== null;
}

/** The form of a dialog. The confirm button of `DialogActions` submits it. */
export function DialogForm({ className = '', onSubmit, children }: { className?: string; onSubmit: () => void; children: ReactNode }) {
  const { formId } = useContext(DialogContext);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSubmit();
  };
  return (
    <form className={`form ${className}`} id={formId} onSubmit={submit}>
      {children}
    </form>
  );
}

interface DialogActionsProps {
  /** The label of the button that closes the dialog without changing anything. The default is "Cancel". */
  readonly close?: string;
  readonly closeButtonKind?: 'primary';
  /** Gives the focus to the button that closes the dialog. Set this if the dialog's first button is a risky one. */
  readonly focusClose?: boolean;
  /** The label of the confirm button. If omitted, the button is not shown. */
  readonly confirm?: string | undefined;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  /** What the confirm button does. By default it submits the `DialogForm`. */
  readonly onConfirm?: () => void;
  /** Shown between the two buttons. */
  readonly children?: ReactNode;
}

/** The row of buttons at the bottom of a dialog. */
export function DialogActions({ close = messages.common.cancel, closeButtonKind, focusClose, ...props }: DialogActionsProps) {
  const { confirm, danger, disabled, onConfirm, children } = props;
  const { formId, onClose } = useContext(DialogContext);
  const closeButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (focusClose) closeButton.current?.focus();
  }, [focusClose]);
  const action = onConfirm === undefined ? ({ type: 'submit', form: formId } as const) : { onClick: onConfirm };
  return (
    <div className="dialog-actions">
      <Button ref={closeButton} kind={closeButtonKind} onClick={onClose}>
        {close}
      </Button>
      {children}
      {confirm !== undefined && (
        <Button kind={danger ? 'danger' : 'primary'} disabled={disabled} {...action}>
          {confirm}
        </Button>
      )}
    </div>
  );
}
