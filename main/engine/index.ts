export { TICK_MS } from '../paxos';
export { AUTO_ID_PREFIX, type CommandBody } from './automatic';
export type { EngineConfig } from './config';
export type { EngineView } from './consensus';
export type { Effect, Event, Outcome, StopReason } from './effects';
export { Engine } from './engine';
export { NO_MAJORITY_MS } from './pendingRequests';
export { RIGHTS, type Standing, type Statement } from './rights';
export { DISK_STALL_MS } from './splitBrainGuard';
