import type { RefObject } from 'react';
import { CODE_LENGTH_MAX } from '../../shared/constants';
import { call, send } from '../api/call';
import { isDialogOpen } from '../ui/Dialog';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { type ScannedText, sliceText } from './layouts';
import type { ExpectedInput } from './pace';
import { ScanReader } from './scanner';
import { type Scan, ScanQueue } from './scanQueue';
import { writeField } from './writeField';

/** A scan as the requests `admit` and `verify` take it. */
export interface ScannedCode {
  readonly code: string;
  readonly otherLayout?: string;
}

/** Gets every scan, or null for one that is incomplete. It may be a bank card, so it must not be shown or kept. */
type CardHandler = (scan: ScannedCode | null) => void;

interface Receiver {
  readonly onCode?: (code: string) => void;
  readonly onCard?: CardHandler;
  readonly onScanningChange?: (isReading: boolean) => void;
  readonly onTyped?: (code: ScannedCode) => void;
}

const receivers: Record<'screen' | 'dialog', Receiver | null> = { screen: null, dialog: null };
/** Why a scan was ignored: a dialog covers the screen that takes scans, the screen takes none, or it takes only tickets. */
export type IgnoredReason = 'dialogOpen' | 'otherScreen' | 'noTicket';
/** `scan` is set if it is complete. It may be a bank card, so it must not be shown or kept. */
type IgnoredHandler = (reason: IgnoredReason, scan?: ScannedCode) => void;
let ignoredHandler: IgnoredHandler | null = null;
let markScreen: (() => () => void) | null = null;

function useReceiver(place: keyof typeof receivers, receiver: Receiver): void {
  useEffect(() => {
    receivers[place] = receiver;
    return () => {
      receivers[place] = null;
    };
  });
}

/**
 * Calls `onCode` with the code of each scanned ticket, regardless of which element has the focus. It gets no other scan, which may be a
 * student's number or a bank card. While a dialog is open, `onCode` is not called; the dialog can receive scans with `useDialogScan`.
 */
export function useScan(onCode: (code: string) => void): void {
  useReceiver('screen', { onCode });
}

/** Like `useScan`, but for use in a dialog. */
export function useDialogScan(onCode: (code: string) => void): void {
  useReceiver('dialog', { onCode });
}

/**
 * Receives the scans and swipes at the gate. Only numbers are typed by hand there, so even a short or slow scan is recognised. Of a ticket
 * that the kiosk knows, `onCard` gets only the head, without waiting for the rest, which is swallowed.
 * @param onScanningChange called when a scan has been recognised, and again when it has been delivered
 * @param onTyped called instead of `onCard` for a code that came as slowly as from a person, unless it adds to a text in the field
 */
export function useGateScan(
  onCard: CardHandler,
  onScanningChange: (isReading: boolean) => void,
  onTyped: (code: ScannedCode) => void,
): void {
  useReceiver('screen', { onCard, onScanningChange, onTyped });
}

/** Receives the scans and swipes in a dialog. */
export function useCardScan(onCard: CardHandler): void {
  useReceiver('dialog', { onCard });
}

/** Calls `onIgnored` for each scan that neither the screen nor a dialog takes, so that the clerk can be told. */
export function useIgnoredScan(onIgnored: IgnoredHandler): void {
  useEffect(() => {
    ignoredHandler = onIgnored;
    return () => {
      ignoredHandler = null;
    };
  });
}

/**
 * For a screen that takes keys outside any field. `mark` is called before each burst of keys, and returns the function that takes them back
 * if they turn out to be a scan's.
 */
export function useScanUndo(mark: () => () => void): void {
  useLayoutEffect(() => {
    markScreen = mark;
    return () => {
      markScreen = null;
    };
  });
}

/** What the current burst of keys may change: the field with the focus, with its text before the burst, and the screen. */
let beforeBurst: { readonly element: Element; readonly value: string | null; readonly undoScreen: (() => void) | undefined } | null = null;

const queue = new ScanQueue({
  onScanningChange: (isReading) => receivers.screen?.onScanningChange?.(isReading),
  takeHead,
  takeScan: dispatchScan,
});

const reader = new ScanReader({
  onBurst() {
    const { activeElement: element } = document;
    beforeBurst = element && { element, value: readField(element), undoScreen: isDialogOpen() ? undefined : markScreen?.() };
  },
  onStart() {
    // The first characters have already had their effect.
    if (beforeBurst !== null && beforeBurst.value !== null) writeField(beforeBurst.element, beforeBurst.value);
    beforeBurst?.undoScreen?.();
    beforeBurst = null;
    queue.start();
  },
  onHead: (head) => queue.addHead(head),
  onEnd: (scan) => queue.end(scan),
  onTyped(text) {
    const onTyped = findReceiver()?.onTyped;
    // A person may pause within a number, and the rest of it may be another student's.
    if (onTyped === undefined || beforeBurst?.value) return false;
    onTyped(toScannedCode(sliceText(text, 0, CODE_LENGTH_MAX)));
    return true;
  },
});

/** Reports whether a scanner is typing right now. */
export function isScanning(): boolean {
  return reader.isReading;
}

/**
 * Intercepts the key presses of scanners and card readers, so that they type nothing, submit nothing, press no button and leave the focus
 * where it is. Every page must call this: it is what keeps a bank card's tracks out of all fields.
 */
export function interceptScans(): void {
  /** On Windows, a scanner may type each character as Alt and a number on the numpad. Only `keypress` then tells the character. */
  let isAltCode = false;
  document.addEventListener(
    'keypress',
    (event) => {
      const key = { key: event.key, code: '', timeStamp: event.timeStamp };
      if (isAltCode && reader.read(key, getExpectedInput(document.activeElement))) event.preventDefault();
    },
    true,
  );
  document.addEventListener(
    'keydown',
    (event) => {
      isAltCode = event.altKey && !event.ctrlKey && /^Numpad\d$/.test(event.code);
      if (event.metaKey || isAltCode || !reader.read(event, getExpectedInput(document.activeElement))) return;
      event.preventDefault();
      event.stopPropagation();
    },
    true,
  );
}

function getExpectedInput(element: Element | null): ExpectedInput {
  if (element instanceof HTMLInputElement && 'date' in element.dataset) return 'date';
  if (findGate() !== undefined) return 'numbers';
  if (element?.hasAttribute('data-typed')) return 'amount';
  // Typing into a drop-down list chooses from it.
  if (element instanceof HTMLSelectElement) return 'anything';
  if (!isTextField(element)) return 'shortcuts';
  if (element.type === 'password') return 'pin';
  return findReceiver()?.onCode === undefined ? 'anything' : 'search';
}

function findReceiver(): Receiver | null {
  return receivers[isDialogOpen() ? 'dialog' : 'screen'];
}

function toScannedCode({ usLayout, localLayout }: ScannedText): ScannedCode {
  return { code: localLayout, ...(usLayout !== localLayout && { otherLayout: usLayout }) };
}

function findGate(): CardHandler | undefined {
  return isDialogOpen() ? undefined : receivers.screen?.onCard;
}

async function takeHead(head: string): Promise<number | null> {
  // If the kiosk refuses to answer, the whole code is delivered as usual, and the clerk is told why.
  const length = findGate() === undefined ? null : await call('codeLength', head).catch(() => null);
  const onCard = findGate();
  if (length === null || onCard === undefined) return null;
  onCard({ code: head });
  return length;
}

async function dispatchScan(scan: Scan): Promise<void> {
  const { kind, usLayout, localLayout } = scan;
  const code = kind === 'incomplete' ? null : toScannedCode(scan);
  const ignore = () => ignoredHandler?.(isDialogOpen() && receivers.screen !== null ? 'dialogOpen' : 'otherScreen', code ?? undefined);
  const { onCard, onCode } = findReceiver() ?? {};
  if (onCard !== undefined) return onCard(code);
  if (onCode === undefined) return ignore();
  if (kind !== 'ticket') return ignoredHandler?.('noTicket');
  // If the two keyboard layouts yield different ticket codes, check the signature to find out which one is right.
  const verification = usLayout !== localLayout ? await send({ op: 'verify', code: localLayout }) : null;
  // Only a steward may verify what does not even look like a ticket.
  const isWrongLayout = verification?.ok === false && ['bad_code', 'not_permitted'].includes(verification.reason);
  (findReceiver()?.onCode ?? ignore)(isWrongLayout ? usLayout : localLayout);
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

function isTextField(target: EventTarget | null): target is HTMLInputElement | HTMLTextAreaElement {
  return target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && !NON_TEXT_INPUT_TYPES.has(target.type));
}
