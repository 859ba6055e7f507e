import {
  createContext,
  type FormEvent,
  type MouseEvent,
  type ReactNode,
  type RefObject,
  type SyntheticEvent,
  useContext,
  useId,
  useRef,
  useState,
} from 'react';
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
  /** Selectors for buttons beside the dialog that stay usable. A tap on one closes the dialog, and presses it. */
  readonly usableButtons?: readonly string[];
  /** Set this if closing would lose entries that are not in the dialog's form, such as those of an earlier step. */
  readonly hasEntries?: boolean;
  /** Null for a question that only an answer may close. */
  readonly onClose: (() => void) | null;
  readonly children: ReactNode;
}

let dialogCount = 0;
/** The open dialogs, each with its rank. A dialog that was made later has a higher rank, and lies on top. */
const openDialogs = new Map<HTMLDialogElement, number>();

function listOpenDialogs(fromRank = 0): HTMLDialogElement[] {
  return [...openDialogs]
    .filter(([, rank]) => rank >= fromRank)
    .sort(([, a], [, b]) => a - b)
    .map(([dialog]) => dialog);
}

/**
 * A modal dialog. It traps the focus while it is open, and restores the previous focus when it closes. Escape closes it until something is
 * entered in its form. From then on, only its buttons do. While Escape would close it, so does a tap on a button inside an element with
 * `data-closes-dialogs`, and that button is pressed.
 */
export function Dialog({ title, className = '', isDismissible = false, hasEntries = false, ...props }: DialogProps) {
  const { usableButtons = [], onClose, children } = props;
  const ref = useRef<HTMLDialogElement>(null);
  const headingId = useId();
  const formId = useId();
  const [rank] = useState(() => ++dialogCount);
  const firstEntries = useRef<string>(null);
  // Use a layout effect, so that the dialog is closed before it is removed from the page. Otherwise the focus is not restored.
  useLayoutEffect(() => {
    const dialog = ref.current!;
    firstEntries.current ??= readEntries(dialog);
    openDialogs.set(dialog, rank);
    // Dialogs that return after a lock do so in React's order, so those that belong above this one are opened again.
    const stack = listOpenDialogs(rank);
    for (const other of stack.toReversed()) other.close();
    for (const other of stack) other.showModal();
    // If the form or a list is scrollable, Chromium focuses it when the dialog opens. Focus the first field or button instead.
    if (document.activeElement?.matches('form, section:not([tabindex])'))
      dialog.querySelector<HTMLElement>('input, select, button')?.focus({ preventScroll: true });
    return () => {
      openDialogs.delete(dialog);
      dialog.close();
    };
  }, [rank]);
  // Fields also change when somebody edits their data at another kiosk, which is no entry.
  const wasUsed = useRef(false);
  const noteUse = (event: SyntheticEvent) => {
    wasUsed.current ||= !('key' in event && event.key === 'Escape');
  };
  const mustStay = (dialog: HTMLDialogElement) =>
    onClose === null || hasEntries || (wasUsed.current && ![firstEntries.current, ''].includes(readEntries(dialog)));
  useStrayKeyGuard(ref, mustStay);
  // The close event is asynchronous, so the dialog may have been reopened since. It also comes when the dialog is only hidden.
  const handleClose = () => {
    if (ref.current?.open !== false || !openDialogs.has(ref.current)) return;
    if (onClose === null) ref.current.showModal();
    else onClose();
  };
  const handleClick = ({ target, currentTarget, clientX: x, clientY: y }: MouseEvent<HTMLDialogElement>) => {
    const isHit = (element: Element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      return x >= left && x < right && y >= top && y < bottom;
    };
    if (onClose === null || target !== currentTarget || isHit(currentTarget) || mustStay(currentTarget)) return;
    const buttons = [...document.querySelectorAll(['[data-closes-dialogs] button', ...usableButtons].join())];
    if (!isDismissible && !buttons.some((button) => isHit(button) && button.matches(':enabled:not([aria-disabled])'))) return;
    flushSync(onClose);
    document.elementFromPoint(x, y)?.closest<HTMLElement>('button:not([aria-disabled])')?.click();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: keyboard users close the dialog with Escape
    <dialog
      data-dismissible={isDismissible}
      data-has-entries={hasEntries}
      onClick={handleClick}
      onClickCapture={noteUse}
      onKeyDownCapture={noteUse}
      onInputCapture={noteUse}
      onPasteCapture={noteUse}
      ref={ref}
      className={`dialog ${className}`}
      aria-labelledby={headingId}
      onClose={handleClose}
    >
      <h2 id={headingId}>{title}</h2>
      <DialogContext.Provider value={{ formId, onClose: () => onClose?.() }}>{children}</DialogContext.Provider>
    </dialog>
  );
}

/** Returns the values of a dialog's fields as a text, which is empty if it has no form. PINs are left out, since they need not be kept. */
function readEntries(dialog: HTMLDialogElement): string {
  const findOwn = (selector: string) => [...dialog.querySelectorAll(selector)].filter((own) => own.closest('dialog, .keyboard') === dialog);
  if (findOwn('form').length === 0) return '';
  return findOwn('input:not([type=password]), select, textarea, [data-typed], [aria-pressed]')
    .map((field) => {
      const { value, checked, ariaPressed, dataset } = field as HTMLInputElement;
      return JSON.stringify([value, checked, ariaPressed, dataset.typed]);
    })
    .join();
}

/** While the dialog is on top and has entries, ignores Escape, and keys that would press its Cancel button unless Tab has led there. */
function useStrayKeyGuard(ref: RefObject<HTMLDialogElement | null>, hasEntries: (dialog: HTMLDialogElement) => boolean): void {
  const previousKey = useRef('');
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, target } = event;
      const isOnCancel = target instanceof Element && target.matches('.dialog-actions > :first-child');
      const wouldClose = key === 'Escape' || (isOnCancel && ['Enter', ' '].includes(key) && previousKey.current !== 'Tab');
      previousKey.current = event.defaultPrevented ? '' : key;
      const dialog = ref.current;
      if (wouldClose && dialog !== null && dialog === listOpenDialogs().at(-1) && hasEntries(dialog)) event.preventDefault();
    };
    // Listen on the window, because the focus leaves the dialog when its element is disabled.
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
}

export function isDialogOpen(): boolean {
  return document.querySelector('dialog[open]') !== null;
}

/** The form of a dialog. The confirm button of `DialogActions` submits it. */
export function DialogForm({ className = '', onSubmit, children }: { className?: string; onSubmit: () => void; children: ReactNode }) {
  const { formId } = useContext(DialogContext);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = event.currentTarget;
    flushSync(onSubmit);
    revealMistake(form);
  };
  return (
    <form className={`form ${className}`} id={formId} onSubmit={submit}>
      {children}
    </form>
  );
}

/** Brings the first field with an error into view, even if it is folded away. */
function revealMistake(form: HTMLFormElement): void {
  const error = form.querySelector('.field-error');
  if (error === null) return;
  error.closest('details')?.setAttribute('open', '');
  error.parentElement?.querySelector<HTMLElement>(':scope > [aria-invalid]')?.focus();
  error.scrollIntoView({ block: 'nearest' });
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
