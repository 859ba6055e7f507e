import type { z } from 'zod';
import type { LocalizedMessage } from '../i18n/messages';
import type { Access } from './access';
import type { Refusal } from './responses';
import type { SaleRef } from './service';

/** The page calls every route on `CALL_CHANNEL`, and receives pushed updates on `UPDATE_CHANNEL`. */
export const CALL_CHANNEL = 'kiosk:call';
export const UPDATE_CHANNEL = 'kiosk:update';

/** A function of the main process that a page can call. */
export interface Route<Argument = never, Result = unknown> {
  /** Who may call the route. This can depend on the argument. */
  readonly access: Access | ((argument: Argument) => Access);
  readonly schema: z.ZodType;
  /** Handles a call. To refuse the call with a message for the clerk, it throws an `AppError`. */
  readonly handle: (argument: Argument) => Result;
}

export type RouteTable = Readonly<Record<string, Route>>;
export type RouteArgument<R extends Route> = Parameters<R['handle']>[0];
export type RouteResult<R extends Route> = Awaited<ReturnType<R['handle']>>;

/** The reply to a call. Errors are returned as values, because a thrown error loses its class when it is sent over IPC. */
export type IpcReply = { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly error: LocalizedMessage };

/** An update pushed to the page: either a route's whole result, or a JSON Patch (RFC 6902) to apply to the previous result. */
export type RouteUpdate = { readonly result: object } | { readonly patch: readonly object[] };

/** The page's only interface to the main process. It is exposed as `window.kiosk`. */
export interface Bridge {
  call(route: string, argument?: unknown): Promise<IpcReply>;
  /** Registers a listener for the updates that the main process pushes when a route's result changes. */
  onUpdate(listener: (route: string, update: RouteUpdate) => void): void;
}

/**
 * The mode in which the window runs.
 * - `plain`: an ordinary desktop window.
 * - `counter`: kiosk mode. The window is full screen, blocks shortcuts and needs a PIN to quit.
 * - `demo`: a window opened by `npm start`. It can start other kiosks.
 */
export type WindowMode = 'plain' | 'counter' | 'demo';

/** What the print dialog knows of a ticket. The route `ticketPicture` draws it. */
export interface TicketPreview {
  readonly event: string;
  readonly number: number;
  /** The text of the QR code. */
  readonly code: string;
  /** The copy number that the next print would have: 0 is the original, and n is marked "COPY n". */
  readonly copy: number;
  /** True if the original has not been claimed yet, but only another kiosk may print it. This kiosk then prints a copy. */
  readonly isOriginalAtOtherKiosk: boolean;
  /** True if the ticket is known to have been printed. */
  readonly isPrinted: boolean;
  /** Set if the ticket needs no paper, because its guest is checked in. */
  readonly isUsedUp?: true;
}

/** The sales that still have tickets to be printed. The version increases with each change. */
export interface OpenSalesView {
  readonly version: number;
  /** This kiosk's committed sales that still have unprinted tickets. */
  readonly unprinted: readonly SaleRef[];
  /** Unprinted sales of other kiosks, newest first. */
  readonly remoteSales: readonly RemoteSale[];
  /** The sales that this kiosk has printed, and another has lately refunded because they were never paid. Omitted if there are none. */
  readonly printedUnpaid?: readonly string[];
  /** The sales that this kiosk has handed over, and another has undone or refunded within the hour. Omitted if there are none. */
  readonly takenBack?: readonly string[];
}

export interface ConsoleOutput {
  /** For `show`: its first line, which the console keeps in sight. */
  readonly summary?: string;
  /** The text that the command-line client prints, after any `summary`. */
  readonly text: string;
  readonly ok: boolean;
  /** The ids of the line's requests that change the state of the site. */
  readonly requestIds?: readonly string[];
  /** Set if the command was refused for lack of the right PIN. Its `needs` says whose PIN to ask for. */
  readonly pinRefusal?: Refusal;
}

export interface RemoteSale extends SaleRef {
  /** True if the kiosk that made the sale is unreachable. */
  readonly isKioskUnreachable: boolean;
}
