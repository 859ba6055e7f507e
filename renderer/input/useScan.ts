import type { RefObject } from 'react';
import { call, send } from '../api/call';
import { isDialogOpen } from '../ui/Dialog';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { type ExpectedInput, INITIAL_TYPING_STATE, type ScannedText, ScanReader, trackTyping } from './scanner';
import { ScanQueue } from './scanQueue';
import { writeField } from './writeField';

interface ScanOptions {
  /** True if only ticket and sale numbers are typed by hand on this screen. This allows even a short or slow scan to be recognised. */
  readonly numbersOnly?: boolean;
  /** True if `onCode` should get only the head of a code that the kiosk knows, without waiting for the rest, which is swallowed. */
  readonly takesHeads?: boolean;
  /** Called when a scan has been recognised, and again when it has been delivered. */
  readonly onScanningChange?: (isReading: boolean) => void;
}

let screen: (ScanOptions & { readonly onCode: (code: string) => void }) | null = null;
let dialogHandler: ((code: string) => void) | null = null;
let ignoredHandler: ((isBlockedByDialog: boolean) => void) | null = null;

/**
 * Calls `onCode` with the text of each scan, regardless of which element has the focus. The text may be any barcode, not only a ticket
 * code. While a dialog is open, `onCode` is not called; the dialog can receive scans with `useDialogScan`.
 */
export function useScan(onCode: (code: string) => void, options: ScanOptions = {}): void {
  useEffect(() => {
    screen = { ...options, onCode };
    return () => {
      screen = null;
    };
  });
}

/** Like `useScan`, but for use in a dialog. */
export function useDialogScan(onCode: (code: string) => void): void {
  useEffect(() => {
    dialogHandler = onCode;
    return () => {
      dialogHandler = null;
    };
  });
}

/** Calls `onIgnored` for each scan that neither the screen nor a dialog takes, so that the clerk can be told. */
export function useIgnoredScan(onIgnored: (isBlockedByDialog: boolean) => void): void {
  useEffect(() => {
    ignoredHandler = onIgnored;
    return () => {
      ignoredHandler = null;
    };
  });
}

/** The field with the focus, and its text before the current burst of keys. */
let fieldSnapshot: { readonly element: Element; readonly value: string | null } | null = null;

const queue = new ScanQueue({
  onScanningChange: (isReading) => screen?.onScanningChange?.(isReading),
  takeHead,
  takeScan: dispatchScan,
});

const reader = new ScanReader({
  onBurst() {
    const { activeElement: element } = document;
    fieldSnapshot = element && { element, value: readField(element) };
  },
  onStart() {
    // The first characters have already reached the field, so restore its value.
    if (fieldSnapshot !== null && fieldSnapshot.value !== null) writeField(fieldSnapshot.element, fieldSnapshot.value);
    fieldSnapshot = null;
    queue.start();
  },
  onHead: (head) => queue.addHead(head),
  onEnd: (readings) => queue.end(readings),
});

/** Reports whether a scanner is typing right now. */
export function isScanning(): boolean {
  return reader.isReading;
}

/** Intercepts a scanner's key presses, so that they type nothing, submit nothing, press no button and leave the focus where it is. */
export function interceptScans(): void {
  let typing = INITIAL_TYPING_STATE;
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.metaKey || event.altKey) return;
      const { activeElement: element } = document;
      if (reader.read(event, getExpectedInput(element))) {
        typing = INITIAL_TYPING_STATE;
        event.preventDefault();
        event.stopPropagation();
        return;
      }
      if (event.ctrlKey || event.repeat) return;
      // Nobody types text while a button has the focus, so any letter or long number must come from a scanner. This check stops a scan from
      // pressing the button even if the scan is too short or too slow for `reader` to recognise.
      typing = element instanceof HTMLButtonElement ? trackTyping(typing, event) : INITIAL_TYPING_STATE;
      if (typing.isScanner && ['Enter', 'Tab', ' '].includes(event.key)) event.preventDefault();
    },
    true,
  );
}

function getExpectedInput(element: Element | null): ExpectedInput {
  if (element instanceof HTMLInputElement && element.type.startsWith('date')) return 'date';
  return screen?.numbersOnly && !isDialogOpen() ? 'numbers' : 'anything';
}

async function takeHead(head: string): Promise<number | null> {
  const findHandler = () => (screen?.takesHeads && !isDialogOpen() ? screen.onCode : null);
  // If the kiosk refuses to answer, the whole code is delivered as usual, and the clerk is told why.
  const length = findHandler() && (await call('codeLength', head).catch(() => null));
  const handler = findHandler();
  if (length === null || handler === null) return null;
  handler(head);
  return length;
}

async function dispatchScan({ usLayout, localLayout }: ScannedText): Promise<void> {
  const findHandler = () => (isDialogOpen() ? dialogHandler : (screen?.onCode ?? null));
  if (findHandler() === null) return ignoredHandler?.(screen !== null);
  // If the two keyboard layouts yield different codes, check the signature to find out which one is right.
  const verification = usLayout === localLayout ? null : await send({ op: 'verify', code: localLayout });
  const handler = findHandler();
  if (handler === null) return ignoredHandler?.(screen !== null);
  handler(verification === null || (!verification.ok && verification.reason === 'bad_code') ? usLayout : localLayout);
}

/** Returns the value of a field, or null if the element is not a field. */
function readField(element: Element): string | null {
  return 'value' in element ? String(element.value) : element.getAttribute('data-typed');
}

/**
 * Moves the focus to `field` whenever a character is typed outside a text field. This catches scanner input, which would otherwise go to
 * the focused element, where letters could be lost and the final Enter could press a button.
 */
export function useScannerField(field: RefObject<HTMLInputElement | null>): void {
  useLayoutEffect(() => {
    field.current?.focus();
    const onKey = (event: KeyboardEvent) => {
      if (event.key.length !== 1 || event.key === ' ' || event.ctrlKey || event.metaKey || event.altKey) return;
      if (isDialogOpen() || isTextField(event.target)) return;
      // Move the focus during keydown, so that the field receives this character too.
      field.current?.focus();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [field]);
}

const NON_TEXT_INPUT_TYPES = new Set(['radio', 'checkbox', 'button']);

function isTextField(target: EventTarget | null): boolean {
  return target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && !NON_TEXT_INPUT_TYPES.has(target.type));
}
