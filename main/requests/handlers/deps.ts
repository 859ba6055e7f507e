import type { KioskView, SaleView } from '../../../shared/api/service';
import type { Command } from '../../../shared/commands';
import type { ChangeCommand } from '../../../shared/commands/change';
import type { HeldBack } from '../../../shared/commands/recover';
import type { CodeCheck } from '../../../shared/domain/codes';
import type { ReserveView } from '../../../shared/domain/reserves';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import type { EngineView, Escrow } from '../../engine';
import type { History } from '../../history/history';
import type { PendingRequests } from '../../kiosk/pendingRequests';
import type { Reads } from '../../kiosk/reads';
import type { Addresses } from '../../mesh/addresses';
import type { Tickets } from '../../tickets';
import type { Actions } from '../actions';

/** What commands need of their kiosk. */
export interface HandlerDeps {
  readonly kiosk: number;
  readonly incarnation: string;
  readonly site: string;
  readonly uid: string;
  readonly timeZone: () => string;
  /** The time that the site agrees on, in ms since 1970. */
  readonly siteTime: () => number;
  /** Why this kiosk sells nothing, apart from the network; null if it may sell. */
  readonly problem: () => LocalizedMessage | null;
  /** This machine's clock is known to be wrong: no sales. */
  readonly isEarly: () => boolean;
  readonly view: () => KioskView;
  readonly replica: () => EngineView;
  /** The state of the application. */
  readonly tickets: () => Tickets;
  readonly escrow: Pick<Escrow, 'ledger' | 'view' | 'findRefusal' | 'reaches'>;
  readonly reserves: () => readonly ReserveView[];
  /** A sale in this kiosk's ledger or in the log; null for none. */
  readonly sale: (id: string) => SaleView | null;
  /** Whether the site file revokes the certificate with this serial number. */
  readonly isRevoked: (serial: string) => boolean;
  readonly history: History;
  readonly actions: Pick<Actions, 'save'>;
  readonly reads: Reads;
  readonly pendingRequests: PendingRequests;
  /** An unanswered command of this kiosk's clients that has left the kiosk, or null. */
  readonly pending: (id: string) => Command | null;
  /** Checks format and signature only. */
  readonly readCode: (text: string) => CodeCheck;
  /** Whether a valid code is signed with a key that a thief may have. */
  readonly mayBeForged: (text: string) => boolean;
  readonly addresses: Addresses;
  /** Reads the site file again, for kiosks that were added to it. */
  readonly refreshSite: () => Promise<void>;
  /** A clerk gave the address of a kiosk. */
  readonly learnAddress: (command: ChangeCommand) => void;
  /** Begins a new generation of the site with this kiosk alone. */
  readonly recover: (heldBack: HeldBack | undefined) => void;
  readonly stop: () => void;
}
