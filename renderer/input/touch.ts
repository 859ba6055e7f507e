import type { SyntheticEvent } from 'react';
import { useLayoutEffect } from '../ui/effects';

/** Two taps form a double tap if they are this close to each other. These are Chromium's values. */
const DOUBLE_TAP = { ms: 400, px: 20 };
/** A list that has scrolled less than this long ago is probably still gliding. */
const GLIDE_MS = 100;

/** A finger on something that can be tapped. */
interface Press {
  readonly target: HTMLElement;
  readonly start: Touch;
  readonly startedAt: number;
  /** Whether the finger has moved too far for Chromium's own tap, about 15 px. Smaller moves are not reported. */
  hasRolled: boolean;
}

/**
 * Makes a touch a click if it ends inside the control on which it began, unless it scrolled. Chromium alone drops a tap whose finger rolls
 * or rests, or that is made while another finger lies on the screen. Call it once for each page.
 */
export function recognizeTaps(): void {
  let press: Press | undefined;
  let lastTap: { readonly start: Touch; readonly endedAt: number; readonly count: number } | undefined;
  const scrolledAt = new WeakMap<EventTarget, number>();
  const hasScrolled = (node: Node | null, since: number): boolean =>
    node !== null && ((scrolledAt.get(node) ?? Number.NEGATIVE_INFINITY) >= since || hasScrolled(node.parentNode, since));

  const onStart = ({ changedTouches, timeStamp }: TouchEvent) => {
    const start = changedTouches[0]!;
    const target = findTappable(start.target as Element);
    // A touch that stops a gliding list is left to Chromium, which makes no click of it.
    press = target && !hasScrolled(target, timeStamp - GLIDE_MS) ? { target, start, startedAt: timeStamp, hasRolled: false } : undefined;
  };
  const findFinger = ({ changedTouches }: TouchEvent) =>
    [...changedTouches].find(({ identifier }) => identifier === press?.start.identifier);
  const onMove = (event: TouchEvent) => {
    if (press && findFinger(event)) press.hasRolled = true;
  };
  const onEnd = (event: TouchEvent) => {
    const end = findFinger(event);
    if (press === undefined || end === undefined) return;
    const { target, start, startedAt, hasRolled } = press;
    press = undefined;
    // Only Chromium's own tap can place the caret or select a word.
    if (!hasRolled && (start.target as Element).matches('input:not([type="checkbox"], [type="radio"])')) return;
    if (!endsInside(target, start, end)) return;
    // Chromium must not click as well. If it can't be stopped, it has taken the touch for a scroll, and won't click anyway.
    if (event.cancelable) event.preventDefault();
    else if (!hasRolled) return;
    const tap = () => {
      const isRepeated =
        lastTap !== undefined &&
        startedAt - lastTap.endedAt <= DOUBLE_TAP.ms &&
        Math.hypot(start.clientX - lastTap.start.clientX, start.clientY - lastTap.start.clientY) <= DOUBLE_TAP.px;
      // A tap that did nothing is not the first of a double tap.
      if (!isRepeated && target.matches(':disabled')) return;
      lastTap = { start, endedAt: event.timeStamp, count: isRepeated ? lastTap!.count + 1 : 1 };
      click(target, end, lastTap.count);
    };
    if (!hasRolled) return tap();
    // Chromium scrolls in another thread, and tells the page up to two frames later.
    requestAnimationFrame(() => requestAnimationFrame(() => !hasScrolled(target, startedAt) && endsInside(target, start, end) && tap()));
  };
  document.addEventListener('scroll', ({ target, timeStamp }) => scrolledAt.set(target!, timeStamp), true);
  document.addEventListener('touchstart', onStart, true);
  document.addEventListener('touchmove', onMove, true);
  document.addEventListener('touchend', onEnd, true);
}

/** Returns the control that an element belongs to. A dialog counts, because it may pass on the taps beside it. */
function findTappable(element: Element): HTMLElement | null {
  if (element.matches('input, select')) return element.closest('label') ?? (element as HTMLElement);
  return element.matches('dialog') ? (element as HTMLElement) : element.closest('button, label, summary');
}

function endsInside(target: HTMLElement, start: Touch, end: Touch): boolean {
  if (!target.contains(document.elementFromPoint(end.clientX, end.clientY))) return false;
  if (!(target instanceof HTMLDialogElement)) return true;
  // The buttons behind a dialog are inert, so `elementFromPoint` does not find them.
  return [...document.querySelectorAll('button')].some((button) => {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    return [start, end].every(({ clientX: x, clientY: y }) => x >= left && x <= right && y >= top && y <= bottom);
  });
}

/** Does what Chromium does for its own tap. `detail` counts the taps of a double tap. */
function click(target: HTMLElement, { clientX, clientY }: Touch, detail: number): void {
  const control = target instanceof HTMLLabelElement ? (target.control ?? target) : target;
  if (control.matches(':disabled')) return;
  const options = { bubbles: true, cancelable: true, clientX, clientY, detail };
  if (control.dispatchEvent(new MouseEvent('mousedown', options))) control.focus({ preventScroll: true });
  control.dispatchEvent(new PointerEvent('click', { ...options, pointerType: 'touch' }));
  if (control instanceof HTMLSelectElement && navigator.userActivation.isActive) control.showPicker();
}

/** How many of the latest quick taps came first, and met a button that did not take them yet. The next one is then no repeat. */
let earlyTapCount = 0;
/** The button that has taken the first of the latest quick taps. */
let firstButton: Element | null = null;

export function isRepeatedTap({ detail }: { readonly detail: number }): boolean {
  return detail > earlyTapCount + 1;
}

/**
 * Returns a click handler that ignores the second tap of a double tap. Use it where the first tap may move another button under the finger.
 * Such a button looks disabled until the quick taps are over.
 */
export function ignoreDoubleTap(onTap: () => void): (click: SyntheticEvent & { readonly detail: number }) => void {
  return (click) => {
    if (!isRepeatedTap(click)) onTap();
    else if (click.currentTarget !== firstButton) guard(click.currentTarget);
  };
}

/** The button that has got the first of the latest quick taps, where it was then, and the time of the last of them. */
let tapped: { readonly button: Element; readonly box: DOMRect; at: number } | undefined;

/** Captures the clicks of a list whose rows move. Quick taps all count for the button that got the first, and never for another one. */
export function ignoreSlidButtons(click: SyntheticEvent<Element, MouseEvent>): void {
  const { clientX: x, clientY: y, timeStamp: at, pointerType, target } = click.nativeEvent as PointerEvent;
  const button = (target as Element).closest('button');
  // A finger aims at the whole button, which is wider than a double tap.
  const gone = pointerType === 'touch' && tapped?.button.isConnected === false && at - tapped.at <= DOUBLE_TAP.ms && tapped.box;
  const isRepeated = isRepeatedTap(click.nativeEvent) || (gone && x >= gone.left && x <= gone.right && y >= gone.top && y <= gone.bottom);
  if (!isRepeated && button !== null) tapped = { button, box: button.getBoundingClientRect(), at };
  if (tapped !== undefined) tapped.at = at;
  if (button === tapped?.button) return;
  click.stopPropagation();
  if (button !== null) guard(button);
}

/** A tap that comes this soon after a button has appeared was aimed at what was there before. */
const REACTION_MS = 500;
/** An impatient clerk may tap again for this long. A button with the class `guarded-longer` would do harm if it took that tap. */
const REPEAT_TAP_MS = 1_500;
/** The buttons that destroy something, and those in a place whose buttons come and go. One that changes its meaning needs a new `key`. */
const GUARDED_BUTTONS = '.button-danger, .guards-taps :is(.button, .choice)';

const guardTimers = new WeakMap<Element, ReturnType<typeof setTimeout>>();

/** Makes a button ignore taps for a moment. Until it takes them, it looks disabled (see ui/base.css). */
function guard(button: Element): void {
  clearTimeout(guardTimers.get(button));
  button.setAttribute('aria-disabled', 'true');
  const timer = setTimeout(() => button.removeAttribute('aria-disabled'), button.matches('.guarded-longer') ? REPEAT_TAP_MS : REACTION_MS);
  guardTimers.set(button, timer);
}

function guardNewButtons(): MutationObserver {
  let known = new Set<Element>();
  const observer = new MutationObserver(() => {
    const buttons = [...document.querySelectorAll(GUARDED_BUTTONS)];
    for (const button of buttons) if (!known.has(button)) guard(button);
    known = new Set(buttons);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return observer;
}

/**
 * Installs five rules that make touch and keyboard input safe to mix in the whole page:
 * - A tapped button does not get the focus, so Enter still runs the screen's main action (Sell) instead of pressing that button again.
 * - After a tap, no button shows a focus ring until a key is pressed. The ring would look like a selection (see ui/base.css).
 * - Holding Enter down counts as one press, so that it does not sell and then print.
 * - If one of several quick taps opens or closes a dialog, the rest are ignored: they would hit whatever has appeared under the finger.
 * - `GUARDED_BUTTONS` ignore taps just after they have appeared.
 */
export function useTouchInput(): void {
  useLayoutEffect(() => {
    const setPointing = (isPointing: boolean) => document.documentElement.toggleAttribute('data-pointing', isPointing);
    const onMouseDown = (event: MouseEvent) => {
      if (!(event.target instanceof Element) || event.target.closest('button') === null) return;
      event.preventDefault();
      if (document.activeElement instanceof HTMLButtonElement && document.activeElement.closest('dialog') === null)
        document.activeElement.blur();
    };
    const onKeyDown = (event: KeyboardEvent) => {
      setPointing(false);
      if (event.key === 'Enter' && event.repeat) event.preventDefault();
    };
    let previousDialog: Element | undefined;
    const onClick = (event: MouseEvent) => {
      const dialog = [...document.querySelectorAll('dialog[open]')].at(-1);
      const button = (event.target as Element).closest('button');
      const isEarly = event.detail > 0 && button?.getAttribute('aria-disabled') === 'true';
      if (event.detail <= 1) earlyTapCount = 0;
      const isRepeated = isRepeatedTap(event);
      if (!isRepeated) firstButton = button;
      if (isEarly || (isRepeated && dialog !== previousDialog)) {
        event.preventDefault();
        event.stopPropagation();
        // The next of these quick taps would be ignored too, and the button must show that.
        if (isRepeated && button !== null) guard(button);
        if (!isRepeated) earlyTapCount += 1;
      } else previousDialog = dialog;
    };
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    document.addEventListener('click', onClick, options);
    document.addEventListener('pointerdown', () => setPointing(true), options);
    document.addEventListener('mousedown', onMouseDown, options);
    document.addEventListener('keydown', onKeyDown, options);
    const observer = guardNewButtons();
    return () => {
      listeners.abort();
      observer.disconnect();
    };
  }, []);
}
