import type { RefObject } from 'react';
import { useLayoutEffect } from '../ui/effects';

/** Marks a field that takes any barcode. */
export const TAKES_SCANS = 'data-takes-scans';

/**
 * Sends a scanner's text to this field, unless somebody is typing into another one. A scanner types wherever the focus is. Without this,
 * its letters could be lost, and its Enter could press a button.
 */
export function useScannerField(field: RefObject<HTMLInputElement | null>): void {
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.setAttribute(TAKES_SCANS, '');
    const onKey = (key: KeyboardEvent) => {
      if (key.key.length !== 1 || key.key === ' ' || key.ctrlKey || key.metaKey || key.altKey) return;
      if (document.querySelector('dialog[open]') !== null || isTextField(key.target)) return;
      // Move the focus now, so that this character already goes into the field.
      field.current?.focus();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [field]);
}

const NO_TEXT = new Set(['radio', 'checkbox', 'button']);

/** Whether the element accepts typed text. */
function isTextField(target: EventTarget | null): boolean {
  return target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && !NO_TEXT.has(target.type));
}
