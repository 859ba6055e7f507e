import { useRef } from 'react';
import { useEffect } from '../ui/effects';

/** Returns the ref for a list, and keeps its pressed button in view when `selected` or the list's size changes. */
export function useSelectionInView<List extends HTMLElement>(selected: unknown) {
  const list = useRef<List>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new observer fires after the next layout, and so forces none
  useEffect(() => {
    const observer = new ResizeObserver(() =>
      list.current?.querySelector('[data-chosen="true"], [aria-pressed="true"]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
    );
    observer.observe(list.current!);
    return () => observer.disconnect();
  }, [selected]);
  return list;
}
