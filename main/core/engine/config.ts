import type { KioskId } from '../../../shared/ballot';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import type { KeyRecord, KeyState } from '../../../shared/domain/site/keys';
import type { EventSpec, FirstManager, VenueSettings } from '../../../shared/domain/site/site';
import type { Millis, Replica, ReplicaConfig } from '../../paxos';
import type { LogMark } from '../formats/epochs';
import type { Shop } from '../formats/values';
import type { ShopState } from '../tickets';

export interface EngineConfig
  extends Pick<ReplicaConfig, 'self' | 'initialMembers' | 'firstRound' | 'random'>,
    Pick<Required<ReplicaConfig>, 'uid' | 'mayBootstrap' | 'keptSlots' | 'pageBytes' | 'batchesInFlight'> {
  /** Returns the wall-clock time in milliseconds since 1970. The clock may be wrong and may jump. */
  readonly clock: () => number;
  /** The newest version of commands that this kiosk can apply. */
  readonly supports: number;
  /** The command version at which a new site starts, provided that all initial members support it. The default is 1. */
  readonly bootstrapVersion?: number;
  /** This field and the next three come from the site file. They are ignored once the site is bootstrapped. */
  readonly events: readonly EventSpec[];
  readonly venueSettings: VenueSettings;
  readonly manager?: FirstManager | undefined;
  /** The keys in the site file, by ascending number. */
  readonly enrolments: Enrolment[];
  /** Returns a new id for each command that the kiosk issues by itself. A thief who could guess it could use it first. */
  readonly createId: () => string;
  /** The number of slots after which a snapshot is taken. This limits how much a restart has to replay. */
  readonly snapshotIntervalSlots: number;
  /** The number of commands after which a snapshot is taken, even if `snapshotIntervalSlots` has not been reached. */
  readonly snapshotIntervalCommands: number;
  /** What this kiosk knows of the others' keys. It is kept outside the data folder, and may know more than the log. The engine adds the log's keys to it. */
  readonly keyring: {
    readonly keys: readonly KeyRecord[];
    readonly savedCount: number;
    log: LogMark | null;
    stateOf(kiosk: KioskId): KeyState | 'unknown';
    findByLink(link: string): KeyRecord | undefined;
    add(keys: readonly KeyRecord[]): void;
  };
  /** The path of the data folder. The engine uses it only in messages. */
  readonly dataFolder: string;
}

/** What every component of the engine may read. */
export interface EngineState {
  readonly config: EngineConfig;
  readonly replica: Omit<Replica<Shop>, 'step' | 'takeReady'>;
  /** Returns the ticket state machine. Do not cache the result, because installing a snapshot replaces the object. */
  readonly shop: () => ShopState;
  readonly now: () => Millis;
}
