// biome-ignore lint/style/noRestrictedImports: this file re-exports React's effect hooks with a stricter type
import { type DependencyList, useEffect as reactEffect, useLayoutEffect as reactLayoutEffect } from 'react';

/**
 * An effect hook whose callback may return only a clean-up function or nothing. React would call any other value as a clean-up and crash.
 * For example, `() => element.scrollIntoView()` returns a Promise since Chromium 150.
 */
type UseEffect = (effect: () => undefined | (() => void), dependencies?: DependencyList) => void;

export const useEffect: UseEffect = reactEffect;
export const useLayoutEffect: UseEffect = reactLayoutEffect;
