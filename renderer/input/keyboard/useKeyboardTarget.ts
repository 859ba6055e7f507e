import { useState } from 'react';
import { useEffect } from '../../ui/effects';
import { isScanning } from '../useScan';

/** The range of intervals between a person's key presses. Most scanners are faster. */
const HUMAN_KEY_INTERVAL_MS = { min: 60, max: 1_000 };
/** The number of consecutive characters that must be typed at human speed for a physical keyboard to be detected. */
const KEYBOARD_DETECTION_KEY_COUNT = 3;

/** Returns the focused text or date field, or null. PIN fields are excluded, because they have their own keypad. */
function getFocusedField(): HTMLInputElement | null {
  const { activeElement: field } = document;
  return field instanceof HTMLInputElement && field.type === 'text' ? field : null;
}

/**
 * Returns the field that the on-screen keyboard is open for, and a function that moves the focus to another field. Passing null to that
 * function hides the keyboard.
 *
 * Touching a field always opens the keyboard. A mouse click opens it too, because some touchscreens report themselves as a mouse. Once a
 * physical keyboard has been detected, mouse clicks no longer open it, except in a date field, whose picker it is. A tap on a button with
 * `data-opens-keyboard` counts as one on the field that it focuses. With the value `always`, it opens the keyboard in any case.
 */
export function useKeyboardTarget(): readonly [HTMLInputElement | null, (next: HTMLElement | null) => void] {
  const [field, setField] = useState<HTMLInputElement | null>(null);
  useEffect(() => {
    let hasPhysicalKeyboard = false;
    /** The value of `hasPhysicalKeyboard` before the current burst of keys. It is restored if the burst turns out to be a slow scan. */
    let hadPhysicalKeyboard = false;
    let humanKeyCount = 0;
    let lastKeyAt = Number.NEGATIVE_INFINITY;
    // Wait for the click rather than the focus, because opening the keyboard shifts the layout while the finger is still down.
    const onClick = ({ target, pointerType }: PointerEvent) => {
      if (pointerType === '' || !(target instanceof Element)) return;
      const isTouch = pointerType !== 'mouse';
      const activeField = getFocusedField();
      const didOpenDialog = activeField?.closest('dialog')?.contains(target) === false && target.isConnected;
      const opener = target.closest<HTMLElement>('[data-opens-keyboard]');
      const isOnField = activeField !== null && (target === activeField || opener !== null);
      const needsKeyboard = isOnField ? isTouch || !hasPhysicalKeyboard || 'date' in activeField.dataset : isTouch && didOpenDialog;
      setField(needsKeyboard || opener?.dataset.opensKeyboard === 'always' ? activeField : null);
    };
    const onKey = ({ key, timeStamp }: KeyboardEvent) => {
      const pauseMs = timeStamp - lastKeyAt;
      const isHumanPace = key.length === 1 && pauseMs >= HUMAN_KEY_INTERVAL_MS.min && pauseMs <= HUMAN_KEY_INTERVAL_MS.max;
      humanKeyCount = isHumanPace ? humanKeyCount + 1 : 0;
      if (pauseMs > HUMAN_KEY_INTERVAL_MS.max) hadPhysicalKeyboard = hasPhysicalKeyboard;
      hasPhysicalKeyboard = isScanning() ? hadPhysicalKeyboard : hasPhysicalKeyboard || humanKeyCount >= KEYBOARD_DETECTION_KEY_COUNT;
      lastKeyAt = timeStamp;
      setField(null);
    };
    const listeners = new AbortController();
    // React renders the click's result in a microtask, which has not run yet if the click comes from `recognizeTaps`.
    window.addEventListener('click', (click) => queueMicrotask(() => onClick(click)), { signal: listeners.signal });
    window.addEventListener('keydown', onKey, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, []);
  const focusField = (next: HTMLElement | null) => {
    next?.focus();
    setField(next === null ? null : getFocusedField());
  };
  return [field, focusField];
}
