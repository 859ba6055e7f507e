import type { CommandResult } from '../../../shared/api/responses';
import type { Slot } from '../../../shared/ballot';
import type { Locality } from '../../../shared/domain/site';
import type { Admissions } from '../admissions';
import type { Clerks } from '../clerks';
import type { Programme } from '../programme';
import type { Requests } from '../requests';
import type { Reserves } from '../reserves';
import type { Reversals } from '../reversals';
import type { Sales } from '../sales';
import type { Shifts } from '../shifts';

/** The tables that commands read and change. */
export interface State {
  /** Null before slot 1, which has no commands. */
  readonly locality: Locality | null;
  /** The log's time, in ms since 1970. It never goes back. */
  readonly now: number;
  readonly sales: Sales;
  readonly undone: Reversals;
  readonly admissions: Admissions;
  readonly programme: Programme;
  readonly clerks: Clerks;
  readonly shifts: Shifts;
  readonly requests: Requests;
  readonly reserves: Reserves;
  /** Whether this incarnation is in the newest configuration. */
  isMember(incarnation: string): boolean;
}

/** What a command in the log means. */
export interface CommandHandler<C> {
  /** What it asks for, without who asked, where and when. A request with the same id and other contents is refused. */
  fingerprint(command: C): readonly unknown[];
  /** Changes the state, or refuses and changes nothing. @param index place of the command in its slot, from 1 */
  apply(state: State, command: C, slot: Slot, index: number): CommandResult;
}
