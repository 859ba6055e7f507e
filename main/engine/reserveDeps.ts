import type { Shop } from '../log/values';
import type { Input, Millis, Replica } from '../paxos';
import type { Tickets } from '../tickets';
import type { Effect, EngineConfig } from './effects';
import type { EngineRules } from './rules';

/** What the parts that deal with reserves need of the engine. */
export interface ReserveDeps {
  readonly config: EngineConfig;
  readonly rules: EngineRules;
  readonly replica: Pick<Replica<Shop>, 'canPropose' | 'electing' | 'clusterTime' | 'view' | 'isSending'>;
  readonly tickets: () => Tickets;
  readonly now: () => Millis;
  /** The replica gets this input before the current step ends. */
  readonly tell: (input: Extract<Input<Shop>, { type: 'propose' | 'withdraw' | 'save-commit-index' }>) => void;
  readonly emit: (effect: Effect) => void;
}
