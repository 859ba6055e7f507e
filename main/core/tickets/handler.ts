import type { Slot } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { TicketCode } from '../../../shared/domain/gate/codes';
import type { RequestId } from '../../../shared/domain/ids';
import type { ClerksReader, ClerksState } from './clerks/state';
import type { EventsReader, EventsState } from './events/state';
import type { GateReader, GateState } from './gate/state';
import type { MoneyReader, MoneyState } from './money/state';
import type { ReservesReader, ReservesState } from './reserves/state';
import type { StoredResult } from './resultTable';
import type { Sale } from './sales/sales';
import type { SalesReader, SalesState } from './sales/state';
import type { SiteReader, SiteState } from './site/state';

/** The state as a handler has it. It changes another subject's part only through that subject's methods and functions. */
export interface State extends ClerksState, EventsState, GateState, MoneyState, ReservesState, SalesState, SiteState, Questions {}

/** The same state without its mutators, for the rules that only read. Code outside the core can call them with a `ShopReader`. */
export interface StateReader
  extends ClerksReader,
    EventsReader,
    GateReader,
    MoneyReader,
    ReservesReader,
    SalesReader,
    SiteReader,
    Questions {}

/** What a handler may ask `ShopState` itself. */
interface Questions {
  /** The log's time, in ms since 1970. It goes back if a wrong clock is corrected. */
  readonly now: number;
  /** The last applied slot, or the one that is being applied. */
  readonly applied: Slot;
  /** Returns every secret that a ticket has had, oldest first. The list is empty if the sale is unknown. */
  ticketSecrets(ticket: Omit<TicketCode, 'secret'>): readonly number[];
  /**
   * Returns the sale's owner: the kiosk incarnation that alone may print its original tickets or cancel it. Returns null if any kiosk may.
   */
  findOwner(sale: Sale): string | null;
  /** Returns the stored result of a request that did not make a sale, or null if there is none or it has expired. */
  findStoredResult(id: RequestId): StoredResult | null;
}

/** Implements one kind of command in the state machine. */
export interface CommandHandler<C> {
  /**
   * Returns the fields that identify a request. A command with a known request id is a retry if these fields match, and is refused if they
   * differ.
   */
  fingerprint(command: C): readonly unknown[];
  /**
   * Changes the state, or refuses the command. A refusal changes nothing, with two exceptions: the refusal `lent` starts a recall of
   * reserves, and a scan that was made offline is recorded all the same, and may raise or withdraw an alarm.
   * @param index the position of the command in its batch, starting at 1
   */
  apply(state: State, command: C, slot: Slot, index: number): CommandResult;
}

/** The handler of a command in which a kiosk fills in what the request has left open; see `choices.ts`. */
export interface ChoosingHandler<C extends { readonly op: string }, Choices> extends CommandHandler<C> {
  /** Reads the choices from the fields that `fingerprint` has returned. Those never change; see "Versions" in docs/protocol.md. */
  readChoices(fields: readonly unknown[]): (Choices & { readonly op: C['op'] }) | null;
}
