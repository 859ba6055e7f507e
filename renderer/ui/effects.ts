// biome-ignore lint/style/noRestrictedImports: this file re-exports React's effect hooks with a stricter type
import { type DependencyList, useEffect as reactEffect, useLayoutEffect as reactLayoutEffect } from 'react';

/**
 * An effect hook whose callback must return either a clean-up function or nothing. React would try to call any other return value, and
 * crash. It is easy to return a value by accident: `() => element.scrollIntoView()` returns a Promise as of Chromium 150.
 */
type UseEffect = (effect: () => undefined | (() => void), dependencies?: DependencyList) => void;

export const useEffect: UseEffect = reactEffect;
export const useLayoutEffect: UseEffect = reactLayoutEffect;
