export { Archive, readArchive, readLastBatchTime } from './archive';
export { isMissingFile, StorageError, type StorageFault } from './errors';
export { readFences, writeFences } from './fenceFile';
export { readLedger } from './ledgerFile';
export { SnapshotFolder } from './snapshots';
export { Store, type StoreOptions } from './store';
