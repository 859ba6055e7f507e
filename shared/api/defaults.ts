// This file imports only types, so that the renderer can use these defaults without loading the Zod schemas.

import type { CheckoutState } from './checkout';
import type { Settings } from './settings';

export const DEFAULT_SETTINGS: Settings = {
  language: null,
  theme: 'system',
  textSize: 100,
  lockMinutes: 5,
  printsAtOnce: false,
  sound: true,
  gate: null,
};

export const EMPTY_CHECKOUT: CheckoutState = {
  cart: [],
  hold: null,
  tender: { kind: 'cash', given: null },
  waiting: [],
  pending: null,
  lastSaleId: null,
};
