import type { StateReader } from './handler';
import type { ShopState } from './shopState';

/**
 * The state as everything outside the core sees it: without `apply`, and without any subject's mutators. It lists what may be read, so a
 * new member is hidden until it is named here, or in the reader in its subject's `state.ts`.
 */
export interface ShopReader
  extends StateReader,
    Readonly<
      Pick<
        ShopState,
        | 'deadline'
        | 'hash'
        | 'findHash'
        | 'lazyHash'
        | 'snapshot'
        | 'matchesEpochs'
        | 'findKnownResult'
        | 'requiresNewerVersion'
        | 'events'
        | 'eventIndex'
        | 'resolveItems'
        | 'sale'
        | 'view'
        | 'findSaleByRequest'
        | 'findItems'
      >
    > {}
