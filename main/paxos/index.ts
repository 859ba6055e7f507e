export { restore } from './durable';
export type {
  Committed,
  Envelope,
  Identity,
  Input,
  Lsn,
  Millis,
  Peer,
  Ready,
  ReplicaConfig,
  ReplicaView,
  WriteRequest,
} from './inputs';
export type { LogStart } from './log';
export { Pace } from './pace';
export { Replica } from './replica';
export { RULES, type Rules } from './rules';
export { CLOCK_OFF_MS, TICK_MS } from './timing';
