import { send } from '../api/call';
import { useEffect } from '../ui/effects';
import { isTicket, NO_SCAN, NOBODY, type Scan, scanned, typed } from './scanner';
import { TAKES_SCANS } from './useScannerField';
import { writeField } from './writeField';

let handler: ((code: string) => void) | null = null;

/** Calls this function with the code of each scanned ticket, wherever the focus is. Dialogs and other screens ignore scans. */
export function useScan(onCode: (code: string) => void): void {
  useEffect(() => {
    handler = onCode;
    return () => {
      handler = null;
    };
  });
}

/**
 * Takes the keys of a scanner out of the page, so that they type nothing, submit nothing and press no button. Only fields made for it get
 * barcodes that are no tickets.
 */
export function catchScans(): void {
  let scan = NO_SCAN;
  let typing = NOBODY;
  /** The field with the focus, and its text before the scan. */
  let field: { readonly element: Element; readonly value: string | null } | null = null;
  document.addEventListener(
    'keydown',
    (key) => {
      if (key.ctrlKey || key.metaKey || key.altKey || key.repeat) return;
      const { activeElement: element } = document;
      const isScan = () => isTicket(scan) || (scan.fast && element?.hasAttribute(TAKES_SCANS) !== true);
      const known = isScan();
      scan = scanned(scan, key);
      // Whoever types into a field may press a button right after it.
      typing = element instanceof HTMLButtonElement ? typed(typing, key) : NOBODY;
      if (scan.text.length === 1 && key.key.length === 1) field = element === null ? null : { element, value: textIn(element) };
      if (!isScan()) {
        if (typing.scanner && (key.key === 'Enter' || key.key === ' ')) key.preventDefault();
        return;
      }
      key.preventDefault();
      key.stopPropagation();
      // The first letters are in the field already.
      if (!known && field !== null && field.value !== null) writeField(field.element, field.value);
      if (key.key !== 'Enter') return;
      if (isTicket(scan)) void deliver(scan);
      scan = NO_SCAN;
    },
    true,
  );
}

async function deliver({ keys, text }: Scan): Promise<void> {
  if (handler === null || document.querySelector('dialog[open]') !== null) return;
  // The signature says which reading is right.
  const byText = keys === text ? null : await send({ op: 'verify', code: text });
  handler?.(byText === null || (!byText.ok && byText.reason === 'bad_code') ? keys : text);
}

/** What is in a field; null for other elements. */
function textIn(element: Element): string | null {
  return 'value' in element ? String(element.value) : element.getAttribute('aria-valuenow');
}
