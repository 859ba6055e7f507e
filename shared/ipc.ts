import { z } from 'zod';
import type { Answer, ProgressAnswer, Reason } from './answers';
import { type KioskId, kioskIdSchema, slotSchema } from './ballot';
import type { IpcChannel } from './channels';
import { requestIdSchema, saleIdSchema, ticketsSchema } from './commands/fields';
import { type ElsewhereSale, PAPERS, PRINT_ANSWERS, type PrintQueueView } from './printing';
import { exportSchema, type MembershipChange, reportQuerySchema, type SalesReport, type SearchPage, searchQuerySchema } from './reports';
import { requestSchema } from './requests';
import type { Said } from './said';
import type { KioskView, LogPageView, PendingView, SaleView } from './service';
import { type SignIn, signInSchema } from './session';
import { type Settings, settingsSchema } from './settings';
import type { ShiftView } from './shifts';
import { nameIdSchema } from './site';
import { type Till, tillSchema } from './till';

/** A printer's name; null means "PDF to a folder". */
const printerSchema = z.string().min(1).max(200).nullable();

/** Requests of the page to the main process, with the schemas of their arguments. */
export const ipcSchemas = {
  'kiosk:execute': requestSchema,
  /** The same, approved by a manager's PIN. */
  'kiosk:approve': z.strictObject({ request: requestSchema, approval: signInSchema }),
  /** Also unlocks the screen. */
  'kiosk:sign-in': signInSchema,
  'kiosk:sign-out': z.undefined(),
  'kiosk:lock': z.undefined(),
  'kiosk:search': searchQuerySchema,
  'kiosk:report': reportQuerySchema,
  /** Shifts below number `before`, newest first. */
  'kiosk:shifts': z.strictObject({ before: z.int().min(1).nullable(), limit: z.int().min(1).max(200) }),
  /** Writes a CSV file to the export folder. */
  'kiosk:export': exportSchema,
  /** Writes the page as a PDF to the export folder. */
  'kiosk:page-pdf': z.strictObject({ name: nameIdSchema }),
  'kiosk:membership-changes': z.undefined(),
  /** A line typed into the console. The answer is the text that the command-line client prints. */
  'kiosk:console': z.string().max(2_000),
  'kiosk:view': z.undefined(),
  'kiosk:log': z.strictObject({ from: slotSchema, limit: z.int().min(1).max(500) }),
  /** A preview of a sale's tickets. */
  'kiosk:tickets': z.strictObject({ sale: z.string().max(40) }),
  /** Puts tickets of a sale, or its receipt, into the print queue. */
  'kiosk:print': z.strictObject({
    sale: saleIdSchema,
    /** By default all. */
    tickets: ticketsSchema.optional(),
    /** The receipt instead of tickets. */
    receipt: z.boolean().optional(),
    printer: printerSchema,
    paper: z.enum(PAPERS),
  }),
  'kiosk:print-queue': z.undefined(),
  /** A clerk's decision about a job in the queue. */
  'kiosk:print-answer': z.strictObject({ id: z.string().max(60), answer: z.enum(PRINT_ANSWERS) }),
  /** Sets this kiosk's printer and paper. */
  'kiosk:print-choice': z.strictObject({ printer: printerSchema, paper: z.enum(PAPERS) }),
  /** Sales that a clerk still has to deal with. */
  'kiosk:open-sales': z.undefined(),
  /** The clerk has seen the outcome of a request. */
  'kiosk:seen': z.strictObject({ requestId: requestIdSchema }),
  'kiosk:settings': z.undefined(),
  'kiosk:window-mode': z.undefined(),
  /** In the demo: opens the window of another kiosk. Does nothing in other modes. */
  'kiosk:start-kiosk': z.strictObject({ kiosk: kioskIdSchema }),
  /** Opens an export or a PDF of tickets that this kiosk has saved, in the desktop's program for it. */
  'kiosk:open-file': z.strictObject({ file: z.string().max(4_096) }),
  /** The cart and the open sale. The main process keeps them while the page reloads. */
  'kiosk:till': z.undefined(),
  'kiosk:keep-till': tillSchema,
  'kiosk:sale': z.strictObject({ sale: saleIdSchema }),
  'kiosk:set-settings': settingsSchema,
} as const satisfies Readonly<Record<IpcChannel, z.ZodType>>;
export type { IpcChannel } from './channels';
export type IpcArgument<C extends IpcChannel> = z.infer<(typeof ipcSchemas)[C]>;

/** counter: full screen, locked keys, and a PIN to leave. demo: opened by `npm start`, which starts other kiosks on request. */
export type WindowMode = 'plain' | 'counter' | 'demo';

export interface TicketDocument {
  readonly event: string;
  readonly number: number;
  /** The text of the QR code. */
  readonly code: string;
  /** The ticket as an SVG image of 80 x 127 mm. */
  readonly svg: string;
  /** What would be printed next: 0 is the original, n is COPY n. */
  readonly copy: number;
  /** It was printed for certain. */
  readonly onPaper: boolean;
}

/** The state of a buy that was not answered at once. */
export type AskedState =
  | { readonly kind: 'checking' }
  /** It is being cancelled. Until the log has the cancel, the tickets may still be sold. */
  | { readonly kind: 'cancelling' }
  | { readonly kind: 'sold'; readonly sale: string; readonly tickets: readonly number[] }
  /** It was sold, and the sale was voided later. */
  | { readonly kind: 'voided'; readonly sale: string }
  /** Nothing was sold, and nothing will be. */
  | { readonly kind: 'not_sold'; readonly reason: Reason; readonly said: Said }
  /** The cancel was refused. */
  | { readonly kind: 'not_cancelled'; readonly reason: Reason; readonly said: Said };

/** A buy of this kiosk that was not answered at once. */
export interface AskedSale {
  readonly requestId: string;
  /** ms since 1970, by this kiosk's clock. */
  readonly at: number;
  /** Empty if this kiosk only knows the cancel. */
  readonly items: PendingView['items'];
  readonly state: AskedState;
}

/** Sales that a clerk still has to deal with at this kiosk. The version increases with each change. */
export interface OpenSalesView {
  readonly version: number;
  readonly asked: readonly AskedSale[];
  /** Committed sales of this kiosk that were not completely printed. */
  readonly unprinted: readonly SaleView[];
  /** Unprinted sales of other kiosks, newest first. */
  readonly elsewhere: readonly ElsewhereSale[];
}

export interface ConsoleOutput {
  /** The text that the command-line client prints. */
  readonly text: string;
  readonly ok: boolean;
}

/** A file in the export folder. */
export interface Exported {
  readonly file: string;
  /** Number of lines without the header. */
  readonly rows: number;
}

export interface IpcResults {
  'kiosk:execute': Answer;
  'kiosk:approve': Answer;
  'kiosk:sign-in': SignIn;
  'kiosk:sign-out': null;
  'kiosk:lock': null;
  'kiosk:search': SearchPage;
  'kiosk:report': SalesReport;
  'kiosk:shifts': readonly ShiftView[];
  'kiosk:export': Exported;
  'kiosk:page-pdf': { readonly file: string };
  'kiosk:membership-changes': readonly MembershipChange[];
  'kiosk:console': ConsoleOutput;
  'kiosk:view': KioskView;
  'kiosk:log': LogPageView;
  'kiosk:tickets': readonly TicketDocument[];
  /** Ids of the jobs. */
  'kiosk:print': readonly string[];
  'kiosk:print-queue': PrintQueueView;
  'kiosk:print-answer': null;
  'kiosk:print-choice': null;
  'kiosk:open-sales': OpenSalesView;
  'kiosk:seen': null;
  'kiosk:settings': Settings;
  'kiosk:window-mode': WindowMode;
  'kiosk:start-kiosk': null;
  'kiosk:open-file': null;
  'kiosk:till': Till;
  'kiosk:keep-till': null;
  /** Null if this kiosk has no such sale. */
  'kiosk:sale': SaleView | null;
  'kiosk:set-settings': null;
}

/** Errors are returned as values, because IPC would change their class. */
export type IpcReply<C extends IpcChannel> = { ok: true; value: IpcResults[C] } | { ok: false; error: Said };

/** Events from the main process to the page. */
export interface IpcEvents {
  'kiosk:changed': KioskView;
  'kiosk:progress': ProgressAnswer;
  'kiosk:open-sales-changed': OpenSalesView;
  'kiosk:print-queue-changed': PrintQueueView;
  /** The machine slept, and so did the page's timers. */
  'kiosk:woke': null;
}

/** The API of the page, as `window.kiosk`. */
export interface KioskBridge {
  execute(request: IpcArgument<'kiosk:execute'>): Promise<IpcReply<'kiosk:execute'>>;
  approve(job: IpcArgument<'kiosk:approve'>): Promise<IpcReply<'kiosk:approve'>>;
  signIn(who: IpcArgument<'kiosk:sign-in'>): Promise<IpcReply<'kiosk:sign-in'>>;
  signOut(): Promise<IpcReply<'kiosk:sign-out'>>;
  lock(): Promise<IpcReply<'kiosk:lock'>>;
  search(query: IpcArgument<'kiosk:search'>): Promise<IpcReply<'kiosk:search'>>;
  report(query: IpcArgument<'kiosk:report'>): Promise<IpcReply<'kiosk:report'>>;
  shifts(page: IpcArgument<'kiosk:shifts'>): Promise<IpcReply<'kiosk:shifts'>>;
  exportCsv(query: IpcArgument<'kiosk:export'>): Promise<IpcReply<'kiosk:export'>>;
  pagePdf(page: IpcArgument<'kiosk:page-pdf'>): Promise<IpcReply<'kiosk:page-pdf'>>;
  membershipChanges(): Promise<IpcReply<'kiosk:membership-changes'>>;
  console(line: string): Promise<IpcReply<'kiosk:console'>>;
  view(): Promise<IpcReply<'kiosk:view'>>;
  log(range: IpcArgument<'kiosk:log'>): Promise<IpcReply<'kiosk:log'>>;
  tickets(sale: string): Promise<IpcReply<'kiosk:tickets'>>;
  print(order: IpcArgument<'kiosk:print'>): Promise<IpcReply<'kiosk:print'>>;
  printQueue(): Promise<IpcReply<'kiosk:print-queue'>>;
  printAnswer(answer: IpcArgument<'kiosk:print-answer'>): Promise<IpcReply<'kiosk:print-answer'>>;
  printChoice(choice: IpcArgument<'kiosk:print-choice'>): Promise<IpcReply<'kiosk:print-choice'>>;
  openSales(): Promise<IpcReply<'kiosk:open-sales'>>;
  seen(requestId: string): Promise<IpcReply<'kiosk:seen'>>;
  till(): Promise<IpcReply<'kiosk:till'>>;
  keepTill(till: Till): Promise<IpcReply<'kiosk:keep-till'>>;
  sale(sale: string): Promise<IpcReply<'kiosk:sale'>>;
  settings(): Promise<IpcReply<'kiosk:settings'>>;
  windowMode(): Promise<IpcReply<'kiosk:window-mode'>>;
  startKiosk(kiosk: KioskId): Promise<IpcReply<'kiosk:start-kiosk'>>;
  openFile(file: string): Promise<IpcReply<'kiosk:open-file'>>;
  setSettings(settings: Settings): Promise<IpcReply<'kiosk:set-settings'>>;
  onChanged(listener: (view: KioskView) => void): () => void;
  onProgress(listener: (progress: ProgressAnswer) => void): () => void;
  onOpenSales(listener: (open: OpenSalesView) => void): () => void;
  onPrintQueue(listener: (queue: PrintQueueView) => void): () => void;
  onWoke(listener: () => void): () => void;
}
