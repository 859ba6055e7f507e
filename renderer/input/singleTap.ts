import type { MouseEvent } from 'react';

/** A click handler that ignores the second tap of a double tap: for a button that the first tap may have put under the finger. */
export function singleTap(act: () => void): (click: MouseEvent) => void {
  return ({ detail }) => {
    if (detail <= 1) act();
  };
}
