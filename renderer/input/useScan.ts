import type { RefObject } from 'react';
import { send } from '../api/call';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { isTicketScan, NO_SCAN, NO_TYPING, type Scan, trackScan, trackTyping } from './scanner';
import { writeField } from './writeField';

let scanHandler: ((code: string) => void) | null = null;

/** Calls `onCode` with the code of each scanned ticket, wherever the focus is. Scans are ignored while a dialog is open. */
export function useScan(onCode: (code: string) => void): void {
  useEffect(() => {
    scanHandler = onCode;
    return () => {
      scanHandler = null;
    };
  });
}

/**
 * Intercepts a scanner's key presses, so that they type nothing, submit nothing and press no button. Barcodes that are not tickets only
 * reach fields that use `useScannerField`.
 */
export function interceptScans(): void {
  let scan = NO_SCAN;
  let typing = NO_TYPING;
  /** The field with the focus, and its text before the scan. */
  let fieldSnapshot: { readonly element: Element; readonly value: string | null } | null = null;
  document.addEventListener(
    'keydown',
    (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
      const { activeElement: element } = document;
      const isScan = () => isTicketScan(scan) || (scan.fast && element?.hasAttribute(SCAN_TARGET_ATTRIBUTE) !== true);
      const wasScan = isScan();
      scan = trackScan(scan, event);
      // Track typing only while a button has the focus. Otherwise, typing in a field and then pressing a button would look like a scan.
      typing = element instanceof HTMLButtonElement ? trackTyping(typing, event) : NO_TYPING;
      if (scan.text.length === 1 && event.key.length === 1)
        fieldSnapshot = element === null ? null : { element, value: readField(element) };
      if (!isScan()) {
        if (typing.scanner && (event.key === 'Enter' || event.key === ' ')) event.preventDefault();
        return;
      }
      event.preventDefault();
      event.stopPropagation();
      // The first characters have already reached the field, so restore its value.
      if (!wasScan && fieldSnapshot !== null && fieldSnapshot.value !== null) writeField(fieldSnapshot.element, fieldSnapshot.value);
      if (event.key !== 'Enter') return;
      if (isTicketScan(scan)) void deliver(scan);
      scan = NO_SCAN;
    },
    true,
  );
}

async function deliver({ keys, text }: Scan): Promise<void> {
  if (scanHandler === null || document.querySelector('dialog[open]') !== null) return;
  // The scanner's keyboard layout is unknown, so the scan was decoded with both the US layout and this machine's. If the results differ,
  // check the code's signature to find the right one.
  const verification = keys === text ? null : await send({ op: 'verify', code: text });
  scanHandler?.(verification === null || (!verification.ok && verification.reason === 'bad_code') ? keys : text);
}

/** Returns the value of a field, or null if the element is not a field. */
function readField(element: Element): string | null {
  return 'value' in element ? String(element.value) : element.getAttribute('data-typed');
}

/** Marks a field that accepts any barcode, not only tickets. */
const SCAN_TARGET_ATTRIBUTE = 'data-takes-scans';

/**
 * Sends a scanner's input to this field, unless somebody is typing into another one. Otherwise the input would go to whichever element has
 * the focus, where letters could be lost and the final Enter could press a button.
 */
export function useScannerField(field: RefObject<HTMLInputElement | null>): void {
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.setAttribute(SCAN_TARGET_ATTRIBUTE, '');
    const onKey = (event: KeyboardEvent) => {
      if (event.key.length !== 1 || event.key === ' ' || event.ctrlKey || event.metaKey || event.altKey) return;
      if (document.querySelector('dialog[open]') !== null || isTextField(event.target)) return;
      // Move the focus now, so that this character already goes into the field.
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
