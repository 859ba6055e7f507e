import { useState } from 'react';
import { useEffect } from '../../ui/effects';

/** The time between two keys that a person types. A scanner is faster. */
const BY_HAND_MS = { least: 60, most: 1_000 };
/** This many letters in a row at that pace prove a real keyboard. */
const PROOF_LETTERS = 3;

/** The text or date field with the focus. Fields for PINs have a keypad of their own. */
function focusedField(): HTMLInputElement | null {
  const { activeElement: field } = document;
  return field instanceof HTMLInputElement && ['text', 'date', 'datetime-local'].includes(field.type) ? field : null;
}

/**
 * The field that needs the on-screen keyboard, and a function that moves on to another field, or with null to none.
 *
 * A page can't ask whether there is a real keyboard, and some touchscreens report themselves as a mouse. So a finger always gets the on-screen one, and
 * a mouse gets it until somebody has typed on a real one.
 */
export function useTypingField(): readonly [HTMLInputElement | null, (next: HTMLElement | null) => void] {
  const [field, setField] = useState<HTMLInputElement | null>(null);
  useEffect(() => {
    let hasKeyboard = false;
    let letters = 0;
    let keyAt = Number.NEGATIVE_INFINITY;
    // Wait for the click rather than the focus, because opening the keyboard shifts the layout while the finger is still down.
    const onClick = ({ target, pointerType }: PointerEvent) => {
      if (pointerType === '' || !(target instanceof Element)) return;
      const byFinger = pointerType !== 'mouse';
      const focused = focusedField();
      const openedDialog = focused?.closest('dialog')?.contains(target) === false && target.isConnected;
      const wanted = target === focused ? byFinger || !hasKeyboard : byFinger && openedDialog;
      setField(wanted ? focused : null);
    };
    const onKey = ({ key, timeStamp }: KeyboardEvent) => {
      const pauseMs = timeStamp - keyAt;
      const byHand = key.length === 1 && pauseMs >= BY_HAND_MS.least && pauseMs <= BY_HAND_MS.most;
      letters = byHand ? letters + 1 : 0;
      hasKeyboard ||= letters >= PROOF_LETTERS;
      keyAt = timeStamp;
      setField(null);
    };
    window.addEventListener('click', onClick);
    window.addEventListener('keydown', onKey, true);
    return () => {
      window.removeEventListener('click', onClick);
      window.removeEventListener('keydown', onKey, true);
    };
  }, []);
  const moveTo = (next: HTMLElement | null) => {
    next?.focus();
    setField(next === null ? null : focusedField());
  };
  return [field, moveTo];
}
