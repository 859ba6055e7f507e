export { Archive } from './archive';
export { isMissingFile, StorageError, type StorageFault } from './errors';
export { readFences, writeFences } from './fenceFile';
export { readLedger } from './ledgerFile';
export { Store, type StoreOptions } from './store';
