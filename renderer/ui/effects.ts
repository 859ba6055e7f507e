// biome-ignore lint/style/noRestrictedImports: this file wraps them in a stricter type
import { type DependencyList, useEffect as reactEffect, useLayoutEffect as reactLayoutEffect } from 'react';

/**
 * An effect that only returns its clean-up function. React's own type allows any value, but React calls it as the clean-up and crashes.
 * For example, `() => element.scrollIntoView()` returns a Promise since Chromium 150.
 */
type UseEffect = (effect: () => undefined | (() => void), dependencies?: DependencyList) => void;

export const useEffect: UseEffect = reactEffect;
export const useLayoutEffect: UseEffect = reactLayoutEffect;
