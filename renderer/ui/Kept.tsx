import { Activity, createContext, type ReactNode, type RefObject, useContext, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useEffect, useLayoutEffect } from './effects';

/** Null while the content is hidden, and a new object each time it is shown. */
const VisitContext = createContext<object | null>({});

/** The elements of the `Kept` that was hidden last. */
let lastHidden: Element | null = null;

/**
 * Keeps the state of its children, and with it all that was typed, while they are not shown. They are first rendered when they are shown.
 *
 * Hidden children are taken out of the document, so nobody can read, reach or print them. Their effects are cleaned up, so they take no
 * keys or scans and run no queries. **All effects run again when the children return**; use `useOnChange` for one that must not.
 */
export function Kept({ isShown, children }: { readonly isShown: boolean; readonly children: ReactNode }) {
  const outerVisit = useContext(VisitContext);
  const visit = useMemo(() => (isShown && outerVisit !== null ? {} : null), [isShown, outerVisit]);
  const [container, setContainer] = useState<HTMLElement | null>(null);
  const restore = useRef(() => {});
  if (isShown && container === null) setContainer(Object.assign(document.createElement('div'), { className: 'kept' }));
  if (container === null) return null;
  return (
    <VisitContext.Provider value={visit}>
      <Activity mode={isShown ? 'visible' : 'hidden'}>
        <Attach container={container} restore={restore} />
        {createPortal(children, container)}
        <Detach container={container} restore={restore} />
      </Activity>
    </VisitContext.Provider>
  );
}

interface PlaceProps {
  readonly container: HTMLElement;
  /** Restores the focus and the scroll positions, which the browser forgets. */
  readonly restore: RefObject<() => void>;
}

/** Puts `container` into the document. It comes before the content, whose effects need that. */
function Attach({ container, restore }: PlaceProps) {
  useLayoutEffect(() => {
    document.getElementById('root')!.append(container);
    return () => {
      const focused = document.activeElement;
      const scrolled = [...container.querySelectorAll('*')]
        .map((element) => ({ element, top: element.scrollTop }))
        .filter(({ top }) => top > 0);
      restore.current = () => {
        if (focused instanceof HTMLElement && container.contains(focused) && !focused.matches('dialog')) focused.focus();
        for (const { element, top } of scrolled) element.scrollTop = top;
      };
    };
  }, [container, restore]);
  return null;
}

/** Takes `container` out of the document. It comes after the content, whose dialogs must close first, and whose effects move the focus. */
function Detach({ container, restore }: PlaceProps) {
  useLayoutEffect(
    () => () => {
      lastHidden = container;
      container.remove();
    },
    [container],
  );
  useEffect(() => {
    restore.current();
  }, [restore]);
  return null;
}

/** Reports whether a dialog with a form was open in the content that was hidden last. */
export function wasFormHidden(): boolean {
  return lastHidden?.querySelector('dialog form') != null;
}

export function useIsHidden(): boolean {
  return useContext(VisitContext) === null;
}

/** Calls `onReturn` while the component renders for the first time after it was hidden. It may only set the component's own state. */
export function useOnReturn(onReturn: () => void): void {
  const visit = useContext(VisitContext);
  const [lastVisit, setLastVisit] = useState(visit);
  if (visit === null || visit === lastVisit) return;
  setLastVisit(visit);
  onReturn();
}

/** Calls `onChange` after the first render, and whenever `value` has changed. Unlike an effect, it is not repeated after being hidden. */
export function useOnChange(value: unknown, onChange: () => void): void {
  const last = useRef<{ readonly value: unknown }>(null);
  useEffect(() => {
    if (last.current !== null && last.current.value === value) return;
    last.current = { value };
    onChange();
  });
}
