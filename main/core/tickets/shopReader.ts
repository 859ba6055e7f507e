import type { ShopState } from './shopState';

/** The state as everything outside the core sees it. */
export type ShopReader = ShopState;
