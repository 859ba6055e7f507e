export { TICK_MS } from '../paxos';
export { COMMAND_TRAITS, type EngineView } from './consensus';
export type { Effect, EngineConfig, Event, Stop } from './effects';
export { Engine } from './engine';
export type { Escrow } from './escrow';
export { ENGINE_RULES, type EngineRules } from './rules';
