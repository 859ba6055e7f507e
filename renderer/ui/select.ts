import { replaceEqualDeep } from '@tanstack/react-query';
// biome-ignore lint/style/noRestrictedImports: this file wraps it
import { type ReactNode, memo as reactMemo, useRef, useSyncExternalStore } from 'react';
import { useLanguage } from '../messages';
import { useIsHidden } from './Kept';

interface Store<State> {
  getState(): State;
  subscribe(listener: () => void): () => void;
}

/**
 * Returns what `select` makes of a store's state, and renders the component again only if that differs in content. Unchanged parts keep
 * their identity. While a clerk's screens are hidden the state is a colleague's, so they keep what they had.
 */
export function useSelect<State, T>(store: Store<State>, select: (state: State) => T): T {
  const last = useRef<T>(undefined);
  // Each render selects anew, because `select` may use props or texts.
  let selectedFrom: State | undefined;
  const value = useSyncExternalStore(store.subscribe, () => {
    if (selectedFrom !== store.getState()) last.current = replaceEqualDeep(last.current, select(store.getState()));
    selectedFrom = store.getState();
    return last.current as T;
  });
  const shown = useRef(value);
  if (!useIsHidden()) shown.current = value;
  return shown.current;
}

/** React's `memo`, except that the component also follows the language and the region, which are no props. */
export function memo<Props extends object>(render: (props: Props) => ReactNode) {
  return reactMemo((props: Props) => {
    useLanguage();
    return render(props);
  });
}
