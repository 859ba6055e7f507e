import { rm } from 'node:fs/promises';
import { z } from 'zod';
import { type Access, hasAccess, MANAGER_PERMISSIONS, PRINT_ACCESS, SALES_ACCESS } from '../../../shared/api/access';
import { type Startup, startupSchema } from '../../../shared/api/assistant';
import { type CheckoutState, checkoutStateSchema } from '../../../shared/api/checkout';
import { EMPTY_CHECKOUT } from '../../../shared/api/defaults';
import type { IpcReply, Route, RouteTable, WindowMode } from '../../../shared/api/ipc';
import { PRINT_DECISIONS } from '../../../shared/api/printing';
import { exportSchema, pdfSubjectSchema, reportQuerySchema, searchQuerySchema } from '../../../shared/api/reports';
import { isMutating, type PageRequest, type Request, requestSchema } from '../../../shared/api/requests';
import type { Response } from '../../../shared/api/responses';
import type { KioskView } from '../../../shared/api/service';
import { type Approval, pinResetSchema, signInSchema } from '../../../shared/api/session';
import { type Settings, settingsSchema } from '../../../shared/api/settings';
import { kioskIdSchema, slotSchema } from '../../../shared/ballot';
import { gateQuerySchema } from '../../../shared/commands/admit';
import { backupTargetSchema } from '../../../shared/commands/backups';
import { ticketsSchema } from '../../../shared/commands/fields';
import { resetCodeSchema } from '../../../shared/commands/resetCode';
import { CODE_HEAD_LENGTH } from '../../../shared/domain/codes';
import type { Hold } from '../../../shared/domain/events';
import { requestIdSchema, saleIdSchema } from '../../../shared/domain/ids';
import { seenMarksSchema } from '../../../shared/domain/incidents';
import { chooseSheetSize, PAPER_TYPES, type ReportPages } from '../../../shared/domain/paper';
import { type ShiftView, toBlindReport } from '../../../shared/domain/shifts';
import { describeIssue, nameIdSchema } from '../../../shared/domain/site';
import { pageChoicesSchema } from '../../../shared/domain/updates';
import { CATALOGUES } from '../../../shared/i18n';
import { LANGUAGES, type Language } from '../../../shared/i18n/languages';
import { AppError, appError, describeError, localized } from '../../../shared/i18n/messages';
import { formatZNumber } from '../../../shared/i18n/ticketText';
import { selectLeftovers } from '../../../shared/readiness/leftovers';
import { isMember } from '../../../shared/readiness/members';
import { isKioskRunning } from '../../io/client/connection';
import {
  type Drivers,
  layOutEmergencySheet,
  layOutShiftReport,
  type PageDeps,
  type PrintQueue,
  printPage,
  renderTicketPreviews,
  testReceiptPrinter,
  testUsbCandidate,
} from '../../io/printing';
import { listUsbPrinters } from '../../io/printing/escpos/usb';
import { includesTicket, type TicketRef } from '../../io/printing/jobs';
import { receiptPrinterFormSchema, receiptPrinterNameSchema } from '../../io/printing/store';
import { generateResetCode } from '../../io/site/backupCode';
import { dataFolder } from '../../io/site/folders';
import { readImportFile } from '../../io/storage/importFile';
import { writeLines } from '../../lib/terminal';
import { withTimeout } from '../../lib/timeout';
import { findImportFiles } from '../../office/operator/findImportFiles';
import { writeToFolder } from '../../office/reports/exportFiles';
import { findImports } from '../../service/requests/kiosks/import';
import type { RunningKiosk } from '../kiosk';
import { runConsoleLine } from './consoleLine';
import type { Guide } from './guide';
import type { OpenSales } from './openSales';
import type { SettingsFile } from './settings';

/** What the routes need from Electron. */
export interface Desktop {
  printWindowToPdf(pages: ReportPages): Promise<Uint8Array>;
  /** Starts the hidden print page in advance, to speed up the next print. */
  preloadPrintPage(): void;
  /** Resolves with the text sizes that the window has room for, in per cent, from 100 upwards. */
  listTextSizes(): Promise<readonly number[]>;
  /** Opens a file in its default application. Resolves with an error message, or '' on success. */
  openPath(file: string): Promise<string>;
}

/** What the routes need in order to change how this kiosk starts, or to let it start over. */
export interface KioskLifecycle {
  /** False if the kiosk was chosen on the command line. Such a kiosk has no setup assistant, and starts over from there too. */
  readonly isInstalled: boolean;
  /** Resolves with what is saved for the next start, or with null if the kiosk is not installed. */
  getStartup(): Promise<Startup | null>;
  /** Saves how an installed kiosk starts from now on. Rejects with the system's error. */
  setStartup(startup: Startup): Promise<void>;
  /** Stops an installed kiosk and restarts the program, which then shows the *Start over* screen in this language. */
  startOver(language: Language): Promise<void>;
}

export interface RouteDeps {
  readonly kiosk: RunningKiosk;
  readonly exportFolder: string;
  readonly queue: PrintQueue;
  readonly openSales: Pick<OpenSales, 'view'>;
  /** The demo's guide, or null outside the demo. */
  readonly guide: Pick<Guide, 'view' | 'setHidden' | 'onSaleAttempt' | 'onShownLog'> | null;
  readonly desktop: Desktop;
  readonly lifecycle: KioskLifecycle;
  readonly getPrintDeps: () => PageDeps;
  readonly drivers: Drivers;
  readonly openDrawer: () => void;
  readonly log: (line: string) => void;
  readonly mode: WindowMode;
}

/** The route table of a kiosk's window. The page takes its types from it. */
export type KioskRoutes = ReturnType<typeof createStartupRoutes> & ReturnType<typeof createRunningRoutes>;

/** The most new protocol events that the page gets at a time, not counting those of elections. */
const NEW_EVENTS_MAX = 80;
/** How long a slow USB stick may take to deliver a file to import. */
const IMPORT_READ_TIMEOUT_MS = 20_000;

const noArgument = z.void();
/** The argument of a route that needs a manager's PIN. `approval` can be null if `ClerkSession.requireManager` waives the PIN. */
const approvalArgumentSchema = z.strictObject({ approval: signInSchema.nullable() });
const pageRequestSchema = requestSchema.refine(
  (request) => !isMutating(request) || request.id !== undefined,
  'a change needs an id',
) as z.ZodType<PageRequest>;
const importKindSchema = z.enum(['calendar', 'guests']);
const shiftNumberSchema = z.int().min(0).max(0xffff_ffff);
/** The path of the USB stick that a file is saved to, or null for the kiosk's own folder. */
const exportDriveSchema = z.string().max(4_096).nullable();
/** If `printer` is null, the pages are saved to a folder as a PDF instead of being printed. */
const printChoiceSchema = z.strictObject({ printer: z.string().min(1).max(200).nullable(), paper: z.enum(PAPER_TYPES) });
/** If `tickets` is omitted, all of the sale's tickets are printed. */
const printRequestSchema = printChoiceSchema.extend({
  sale: saleIdSchema,
  tickets: ticketsSchema.optional(),
  receipt: z.boolean().optional(),
});

const SETTING_ACCESS: Readonly<Record<keyof Settings, Access>> = {
  language: 'anyone',
  theme: 'anyone',
  textSize: 'anyone',
  sound: 'clerk',
  lockMinutes: ['clerks'],
  printsAtOnce: PRINT_ACCESS,
  gate: ['admit'],
};
const singleSettingSchema = settingsSchema
  .partial()
  .refine((change) => Object.keys(change).length === 1 && !Object.values(change).includes(undefined), 'change one setting') as z.ZodType<
  Partial<Settings>
>;

/**
 * Returns `access` for a route that changes this machine. A kiosk without a log treats everybody as a manager, so it refuses such a route.
 * @throws AppError if the kiosk has no log
 */
function requireLog(session: RunningKiosk['session'], access: Access): Access {
  if (!session.hasLog) throw appError('no_pin_to_check');
  return access;
}

/** The routes that the page needs for its first render. They are served while the kiosk is still starting. */
export function createStartupRoutes(
  { service, session, updater }: Pick<RunningKiosk, 'service' | 'session' | 'updater'>,
  settings: SettingsFile,
  mode: WindowMode,
) {
  let savedCheckout = { checkout: EMPTY_CHECKOUT, clerk: '' };
  return {
    view: route('anyone', noArgument, () => redact(service.view())),
    windowMode: route('anyone', noArgument, () => mode),
    settings: route('anyone', noArgument, () => settings.get()),
    setSetting: route(
      (change) => {
        const access = SETTING_ACCESS[Object.keys(change)[0] as keyof Settings];
        return 'lockMinutes' in change ? requireLog(session, access) : access;
      },
      singleSettingSchema,
      (change) => settings.set({ ...settings.get(), ...change }),
    ),
    /**
     * Returns the saved checkout state. If another clerk saved it, the cart is kept, but the pending sale and the last completed sale
     * are left out.
     */
    checkout: route(
      ['sell'],
      noArgument,
      (): CheckoutState =>
        savedCheckout.clerk === session.clerk?.id ? savedCheckout.checkout : { ...savedCheckout.checkout, pending: null, lastSaleId: null },
    ),
    saveCheckout: route(['sell'], checkoutStateSchema, (checkout) => {
      savedCheckout = { checkout, clerk: session.clerk!.id };
      updater.hasCart = checkout.cart.length > 0 || checkout.pending !== null;
    }),
  } satisfies RouteTable;
}

const takenSchema = z.strictObject({ id: requestIdSchema, taken: z.strictObject({ cash: z.int(), card: z.int() }) });

/** The routes of a running kiosk. Each has an access rule, an argument schema and a handler. */
export function createRunningRoutes(deps: RouteDeps) {
  const { kiosk, exportFolder, queue, openSales, desktop, lifecycle, getPrintDeps, drivers, mode } = deps;
  const { service, session, reports, actions } = kiosk;
  /** The newest export. Only the clerk who made it may open it. */
  let lastExport: { readonly file: string; readonly clerk: string } | null = null;
  const currentClerkId = () => session.clerk!.id;
  /** Clerks see their own actions, and managers see all. Sellers also see all that concern a customer, who may still be waiting. */
  const isActionVisible = (owner: string, op: string) =>
    owner === currentClerkId() || hasAccess(session.view(), ['buy', 'void', 'payment'].includes(op) ? ['sell', 'clerks'] : ['clerks']);
  /**
   * A clerk without the `reports` permission counts the drawer blind: the expected cash is hidden until the count has been recorded in the
   * log.
   */
  const isBlind = () => !hasAccess(session.view(), ['reports']);
  /** Such a clerk sees the Z reports of the shifts that they have opened or closed. */
  const hasCounted = ({ clerk, closed }: ShiftView) => closed !== null && [clerk, closed.clerk].includes(currentClerkId());
  const hideExpectedCash = (response: Response): Response => {
    if (!response.ok || response.op !== 'shift' || response.closed !== undefined || !isBlind()) return response;
    const { expected: _, ...rest } = response;
    return rest;
  };
  /** The last pairing code that the page was given. */
  let pairingCode = '';
  const execute = async (request: Request, approval: Approval | null, isConsole = false) => {
    const clerk = session.clerk?.id;
    const response = await service.handle(request, { kind: 'clerk', approval, isConsole });
    if (response.ok && response.op === 'invite' && 'code' in response) {
      pairingCode = response.code;
      // The session has ended meanwhile, so the page's cancellation has come too early.
      if (session.clerk?.id !== clerk) kiosk.inviter.cancel(pairingCode);
    }
    return hideExpectedCash(response);
  };
  const listActions = () => {
    const view = actions.view(isActionVisible);
    return {
      ...view,
      actions: view.actions.map((action) => ({ ...action, response: action.response && hideExpectedCash(action.response) })),
    };
  };
  /**
   * Returns a shift's X or Z report, or null if the clerk may not see it. A shift that was opened offline has no number yet, so 0 stands
   * for this kiosk's open shift.
   */
  const findShiftReport = async (number: number) => {
    const [shift = null] = number === 0 ? [session.findShift()] : reports.shifts(number + 1, 1);
    if (shift === null || (number !== 0 && shift.shift !== number)) return null;
    const report = await reports.shiftReport(shift);
    if (!isBlind()) return report;
    if (report.closed !== null) return hasCounted(report) ? report : null;
    return report.shift === session.findShift()?.shift ? toBlindReport(report) : null;
  };
  /** Queues a shift's report for printing. The printout omits whatever this clerk may not see on screen, such as the expected cash. */
  const printShiftReport = async (number: number) => {
    const clerk = currentClerkId();
    const report = await findShiftReport(number);
    if (report === null) throw appError('no_permission');
    const [view, context] = [service.view(), getPrintDeps()];
    const unreportedSales = (view.reserve?.unreported ?? []).flatMap((id) => service.sale(id) ?? []);
    const slip = layOutShiftReport(report, { printedAt: Date.now() - view.clockOffMs, view, unreportedSales }, context);
    return queue.addReport({ shift: number, z: report.closed && formatZNumber(report.closed) }, slip, clerk);
  };
  /** Saves an export, and returns its path. Nobody can get at the folder of a locked kiosk, so it saves only to a USB stick. */
  const saveExport = async (drivePath: string | null, name: string, contents: string | Uint8Array) => {
    const clerk = currentClerkId();
    const drive = drivePath === null ? undefined : (await kiosk.backups.listDrives()).find(({ path }) => path === drivePath);
    if (drive === undefined && (drivePath !== null || mode === 'counter')) throw appError('stick_missing');
    const local = await writeToFolder(exportFolder, name, contents);
    const file =
      drive === undefined ? local : await kiosk.backups.copyToDrive(local, drive, name).finally(() => rm(local, { force: true }));
    lastExport = { file, clerk };
    return file;
  };
  const findPrintableSale = (id: string, isReceipt = false) => {
    const sale = service.sale(id);
    if (sale === null) throw appError('not_committed', id);
    const obstacle = kiosk.cards.findObstacle(id, isReceipt ? 'receipt' : 'tickets');
    if (obstacle !== null) throw new AppError(obstacle);
    return sale;
  };
  /** Sellers may print originals, and one more receipt for each refund. A copy needs the `reprint` permission. */
  const getPrintAccess = (id: string, tickets: readonly TicketRef[] | undefined, receipt = false): Access => {
    const { items = [], receipts = 0, reversals = [] } = service.sale(id) ?? {};
    const claimedTickets = items.flatMap(({ event, tickets: numbers, printed }) =>
      numbers.filter((_, index) => printed[index]).map((number) => ({ event, number })),
    );
    const isCopy = receipt
      ? receipts > reversals.length
      : claimedTickets.some((ticket) => tickets === undefined || includesTicket(tickets, ticket));
    return isCopy ? ['reprint'] : PRINT_ACCESS;
  };
  const getDrawerAccess = () => requireLog(session, session.view().shift ? ['sell', 'clerks'] : ['clerks']);
  const findJobByFile = (file: string) => queue.view().jobs.find((job) => job.file === file);
  /**
   * Defines a route that needs a manager's PIN in addition to `access`, regardless of who is signed in.
   *
   * A kiosk without a log can't verify PINs, and treats every user as having all permissions. Such a kiosk therefore allows the call only
   * if `isRepair` returns true. `isRepair` must return false for any call that reveals or destroys data.
   */
  const managerRoute = <Argument extends z.infer<typeof approvalArgumentSchema>, Result>(
    access: Access,
    schema: z.ZodType<Argument>,
    handle: (argument: NoInfer<Argument>) => Result | Promise<Result>,
    { isRepair }: { readonly isRepair?: (argument: NoInfer<Argument>) => boolean } = {},
  ) =>
    route(access, schema, async (argument): Promise<Result> => {
      await session.requireManager(argument.approval, isRepair?.(argument));
      return handle(argument);
    });

  return {
    /** Signing in also unlocks a locked screen. */
    signIn: route('anyone', signInSchema, (credentials) => session.signIn(credentials.clerk, credentials.pin)),
    checkResetCode: route('anyone', pinResetSchema.omit({ pin: true }), (request) => kiosk.pinReset.check(request)),
    /** Sets a manager's PIN with the emergency sheet's reset code. */
    resetPin: route('anyone', pinResetSchema, (request) => kiosk.pinReset.run(request)),
    signOut: route('clerk', noArgument, () => session.signOut()),
    lock: route('anyone', noArgument, () => session.lock()),

    /**
     * Executes a request. Any clerk may call this route, because the session then checks the permission that the command itself requires.
     */
    execute: route('clerk', pageRequestSchema, (request) => execute(request, null)),
    /** Like `execute`, but with a manager's PIN. A `stop` request is accepted even if the screen is locked or nobody is signed in. */
    approve: route(
      ({ request }) => (request.op === 'stop' ? 'anyone' : 'clerk'),
      z.strictObject({ request: pageRequestSchema, approval: signInSchema }),
      ({ request, approval }) => execute(request, approval),
    ),
    /** Runs a line of the console. The session checks each command, as it does for `execute` and `approve`. */
    console: route(['kiosks'], approvalArgumentSchema.extend({ line: z.string().max(2_000) }), ({ line, approval }) =>
      runConsoleLine((request) => execute(request, approval, true), line, service),
    ),
    actions: route('clerk', noArgument, listActions),
    /** Records that the clerk has seen the outcome of an action, or has taken a card sale's amounts. Returns the remaining actions. */
    acknowledge: route('clerk', z.union([requestIdSchema, takenSchema]), async (seen) => {
      const { id, taken } = typeof seen === 'string' ? { id: seen, taken: undefined } : seen;
      await service.acknowledge(id, isActionVisible, taken);
      return listActions();
    }),

    /** Returns whether a majority confirms that this kiosk is up to date and, if not, how old its data is. */
    freshness: route('anyone', noArgument, async () => {
      const response = await service.handle({ op: 'show', last: 1 }, { kind: 'operator' });
      return response.ok && response.op === 'show' ? { confirmed: response.confirmed, ageSeconds: response.ageSeconds ?? 0 } : null;
    }),
    log: route(['kiosks'], z.strictObject({ from: slotSchema, limit: z.int().min(1).max(500) }), ({ from, limit }) =>
      service.log(from, limit),
    ),
    /** Returns all kept protocol events if `after` is 0. Otherwise it returns the later ones, but no more than the page can draw. */
    trace: route(['kiosks'], z.strictObject({ after: z.int().min(0) }), ({ after }) =>
      service.trace(after, after === 0 ? undefined : NEW_EVENTS_MAX),
    ),
    /** Changes whenever `trace` has something new. It is pushed once after each call of `trace`. */
    traceVersion: route(['kiosks'], noArgument, () => ({ version: kiosk.links.trace.version })),
    /** Returns the ranges of slots and the ballots whose messages `trace` still has. */
    traceTopics: route(['kiosks'], noArgument, () => ({
      slots: kiosk.links.trace.listKeptSlots(),
      ballots: kiosk.links.trace.listKeptBallots(),
    })),
    markIncidentsSeen: route(
      () => requireLog(session, MANAGER_PERMISSIONS),
      z.strictObject({ marks: seenMarksSchema.refine((marks) => marks.length > 0) }),
      ({ marks }) => kiosk.markIncidentsSeen(marks, currentClerkId()),
    ),
    membershipChanges: route(['kiosks'], noArgument, () => reports.membershipChanges()),
    /** Returns the state of the invitation that the page has opened. The page is not notified when it expires, and must poll. */
    invitation: route(['kiosks'], noArgument, () => kiosk.inviter.view(pairingCode)),
    /** Cancels the invitation if the page has opened it. Anyone may call this, because the code must also end when the screen locks. */
    cancelInvitation: route('anyone', noArgument, () => kiosk.inviter.cancel(pairingCode)),
    /**
     * Checks a manager's PIN at the start of a guided flow. It grants nothing: each step of the flow sends the PIN again. Anyone may call it,
     * because *Exit* checks the PIN before it warns, also on a locked screen.
     */
    checkManager: route('anyone', signInSchema, (approval) => session.requireManager(approval)),
    machine: route('clerk', noArgument, () => ({ isInstalled: lifecycle.isInstalled, addresses: kiosk.addresses })),
    startup: route(['kiosks'], noArgument, () => lifecycle.getStartup()),
    /** Full screen guards the exit, so this needs the same PIN. */
    setStartup: managerRoute(['kiosks'], approvalArgumentSchema.extend(startupSchema.shape), ({ approval: _, ...startup }) =>
      lifecycle.setStartup(startup),
    ),
    /** Lists what the `import` command can take from the drives that are plugged in. */
    imports: route(['kiosks'], noArgument, () => findImports()),
    importFiles: route(['events'], importKindSchema, (kind) => findImportFiles(kind)),
    /**
     * Returns the contents of a file listed by `importFiles`, in base64. Parsing is left to the page, so that a malformed file can't stall
     * the kiosk.
     */
    importFile: route(['events'], z.strictObject({ kind: importKindSchema, file: z.string().max(4_096) }), async ({ kind, file }) => {
      if (!(await findImportFiles(kind)).some(({ path }) => path === file)) throw appError('file_not_read', file);
      return (await withTimeout(readImportFile(kind, file), IMPORT_READ_TIMEOUT_MS, file)).toString('base64');
    }),
    /** The page calls this every second during an update. */
    stepUpdate: route('anyone', z.strictObject({ isIdle: z.boolean(), choices: pageChoicesSchema.strict() }), (page) =>
      kiosk.updater.step(page),
    ),
    restartForUpdate: managerRoute('clerk', approvalArgumentSchema, () => kiosk.updater.restart(), { isRepair: () => true }),
    startOver: managerRoute(
      'clerk',
      approvalArgumentSchema.extend({ language: z.enum(LANGUAGES) }),
      ({ language }) => lifecycle.startOver(language),
      {
        isRepair: () => true,
      },
    ),
    sale: route(SALES_ACCESS, saleIdSchema, (id) => service.sale(id)),
    search: route(SALES_ACCESS, searchQuerySchema, (query) => reports.search(query)),
    gateTickets: route(['manual'], gateQuerySchema, (query) => service.gateTickets(query)),
    /** The name of a ticket's price, or null if this kiosk does not know the ticket. */
    ticketCategory: route(
      ['admit'],
      z.strictObject({ sale: saleIdSchema, event: nameIdSchema, number: z.int().min(1) }),
      ({ sale, event, number }) =>
        service.sale(sale)?.items.find((item) => item.event === event && item.tickets.includes(number))?.categoryName ?? null,
    ),
    codeLength: route(['admit'], z.string().length(CODE_HEAD_LENGTH), (head) => service.codeLength(head)),
    refunds: route(SALES_ACCESS, noArgument, () => service.handle({ op: 'refunds' }, { kind: 'operator' })),
    report: route(['reports'], reportQuerySchema, (query) => reports.report(query)),
    movements: route(['reports'], reportQuerySchema, (query) => reports.movements(query)),
    /** What would have to be refunded if an event were called off now, in cents. */
    refundable: route(['events'], nameIdSchema, async (event) => {
      const { totals } = await reports.report({ event });
      return totals.cents - totals.refundedCents;
    }),
    /** Who has come to an event since its tickets were last made valid again. It has no money in it, so a steward may see it. */
    attendance: route(['admit'], nameIdSchema, async (event) => (await reports.attendance.ofEvent(event)).at(-1) ?? null),
    /** Of the `limit` shifts numbered below `before`, returns those that the clerk may see, newest first. */
    shifts: route(
      ['sell', 'reports'],
      z.strictObject({ before: z.int().min(1).nullable(), limit: z.int().min(1).max(200) }),
      ({ before, limit }) => reports.shifts(before, limit).filter((shift) => !isBlind() || hasCounted(shift)),
    ),
    isShiftClosed: route(SALES_ACCESS, shiftNumberSchema.min(1), (number) =>
      reports.shifts(number + 1, 1).some(({ shift, closed }) => shift === number && closed !== null),
    ),
    lastCount: route(['sell'], noArgument, () => reports.lastCount(service.view().kiosk.id)),
    shiftReport: route(['sell', 'reports'], shiftNumberSchema, findShiftReport),
    /** Queues an X or Z report for the selected printer, and returns the id of the print job. */
    printShiftReport: route(['sell', 'reports'], shiftNumberSchema, printShiftReport),

    exportCsv: route(['reports'], z.strictObject({ query: exportSchema, drive: exportDriveSchema }), async ({ query, drive }) => {
      const { name, text, rows } = await reports.exportCsv(query, getPrintDeps().language, service.view());
      return { file: await saveExport(drive, name, text), rows };
    }),
    /** Saves the report that the page has laid out for paper as a PDF, and returns the file's path. `heading` tops each of its pages. */
    exportPdf: route(
      ['sell', 'reports'],
      z.strictObject({ subject: pdfSubjectSchema, heading: z.string().max(1_000), drive: exportDriveSchema }),
      async ({ subject, heading, drive }) => {
        const { site, language } = getPrintDeps();
        const pdf = await desktop.printWindowToPdf({ sheet: chooseSheetSize(site), heading, pageOf: CATALOGUES[language].exports.pageOf });
        return saveExport(drive, `${reports.nameExport(subject)}.pdf`, pdf);
      },
    ),
    openFile: route(
      (file) => {
        const job = findJobByFile(file);
        if (job === undefined) return ['sell', 'reports'];
        if (job.kind === 'report') return job.clerk === session.clerk?.id ? ['sell', 'reports'] : ['reports'];
        return job.clerk === session.clerk?.id ? PRINT_ACCESS : ['reprint'];
      },
      z.string().max(4_096),
      async (file) => {
        // Open only the kiosk's own tickets and exports, because any other path could start a program. On a full-screen counter kiosk, open
        // nothing, because even a PDF viewer would let the clerk escape to the desktop.
        const isAllowed =
          mode !== 'counter' && (findJobByFile(file) !== undefined || (file === lastExport?.file && currentClerkId() === lastExport.clerk));
        if (!isAllowed || (await desktop.openPath(file)) !== '') throw appError('file_not_opened', file);
      },
    ),

    textSizes: route('anyone', noArgument, () => desktop.listTextSizes()),
    tickets: route(PRINT_ACCESS, saleIdSchema, (id) => {
      // A preview is usually followed by a print.
      desktop.preloadPrintPage();
      const deps = getPrintDeps();
      const mayReprint = hasAccess(session.view(), ['reprint']);
      // A preview with a valid code could be used as a copy, so already printed tickets get a dummy code unless the clerk may reprint.
      const encodeTicket: PageDeps['encodeTicket'] = (ticket) =>
        mayReprint || getPrintAccess(id, [ticket]) === PRINT_ACCESS ? deps.encodeTicket(ticket) : 'PREVIEW';
      return renderTicketPreviews(findPrintableSale(id), { ...deps, encodeTicket }, kiosk.hasOtherOwner(id));
    }),
    /** Queues a sale's tickets or receipt for printing, and returns the ids of the new print jobs. */
    print: route(
      ({ sale, tickets, receipt }) => getPrintAccess(sale, tickets, receipt),
      printRequestSchema,
      (order) => queue.add({ ...order, sale: findPrintableSale(order.sale, order.receipt), clerk: currentClerkId() }),
    ),
    printDecision: route(
      ({ id, decision }) => {
        const job = queue.find(id);
        if (decision === 'copy' && job?.kind === 'report') return ['sell', 'reports'];
        // Clerks may repeat their own failed print job without the `reprint` permission.
        return decision === 'copy' && job !== undefined && job.clerk !== session.clerk?.id
          ? getPrintAccess(job.sale, job.tickets, job.kind === 'receipt')
          : PRINT_ACCESS;
      },
      z.strictObject({ id: z.string().max(60), decision: z.enum(PRINT_DECISIONS), choice: printChoiceSchema.optional() }),
      async ({ id, decision, choice }) => {
        // Regenerate a report instead of copying it, because the original may contain figures that this clerk is not allowed to see.
        const report = decision === 'copy' ? queue.find(id)?.report : undefined;
        return report === undefined ? queue.executeDecision(id, decision, choice) : [await printShiftReport(report.shift)];
      },
    ),
    printChoice: route(
      () => requireLog(session, PRINT_ACCESS),
      printChoiceSchema,
      (choice) => queue.setChoice(choice),
    ),
    printQueue: route(PRINT_ACCESS, noArgument, () => queue.view()),
    ...createReceiptPrinterRoutes(
      drivers,
      () => requireLog(session, ['kiosks']),
      () => requireLog(session, ['sell', 'reprint', 'kiosks']),
    ),
    /** Opens the cash drawer without a sale, for example to count the cash. The clerk needs an open shift or the `clerks` permission. */
    openDrawer: route(getDrawerAccess, noArgument, () => {
      deps.log(`clerk ${session.clerk?.id} opened the cash drawer without a sale`);
      deps.openDrawer();
    }),
    /** Opens the cash drawer, once, for a sale for which it has stayed shut. */
    openDrawerForSale: route(getDrawerAccess, saleIdSchema, (id) => {
      if (!service.sale(id)?.isDrawerDue) return;
      kiosk.requests.shutDrawerSales.delete(id);
      deps.log(`clerk ${session.clerk?.id} opened the cash drawer for sale ${id}`);
      deps.openDrawer();
    }),
    openSales: route(PRINT_ACCESS, noArgument, () => openSales.view()),
    /** Returns the details of the sales that still have to be printed. The page requests them only while the list is visible. */
    openSaleDetails: route(PRINT_ACCESS, noArgument, () => {
      const { unprinted, remoteSales } = openSales.view();
      return [...unprinted, ...remoteSales].flatMap(({ sale }) => service.sale(sale) ?? []);
    }),

    drives: route(['sell', 'reports', 'kiosks'], noArgument, () => kiosk.backups.listDrives()),
    chooseBackupTarget: managerRoute(['kiosks'], approvalArgumentSchema.extend({ target: backupTargetSchema }), ({ target }) =>
      kiosk.backups.chooseTarget(target),
    ),
    /** Starts a backup. Its outcome appears in the view. */
    backUpNow: route(['kiosks'], noArgument, () => void kiosk.backups.backUp()),
    emergencySheet: managerRoute(['clerks'], approvalArgumentSchema, () => kiosk.buildEmergencySheet(null)),
    /** Returns a random code. It means nothing until the `reset-code` command has put its hash into the log. */
    drawResetCode: route(['clerks'], noArgument, generateResetCode),
    printEmergencySheet: managerRoute(
      ['clerks'],
      approvalArgumentSchema.extend({ resetCode: resetCodeSchema.nullable() }),
      ({ resetCode }) => {
        const { printer, paper } = queue.view().choice;
        if (printer === null) throw appError('sheet_needs_printer');
        const { site, language } = getPrintDeps();
        return printPage(drivers, printer, layOutEmergencySheet(kiosk.buildEmergencySheet(resetCode), language), {
          paper,
          sheet: chooseSheetSize(site),
          language,
        });
      },
    ),

    /** In the demo, simulates unplugging this kiosk's network cable, or plugging it back in. */
    setCable: route(['kiosks'], z.enum(['in', 'out']), async (cable) => {
      if (mode === 'demo') await kiosk.setUnplugged(cable === 'out');
    }),
    /** In the demo, switches slow motion on or off for all kiosks. */
    setSlowMotion: route(['kiosks'], z.enum(['on', 'off']), (state) => kiosk.slowMotion.setOn(state === 'on')),
    /** In the demo, returns the members that are not running. The links can't tell them from those that are only unplugged. */
    stoppedKiosks: route(['kiosks'], noArgument, async () => {
      if (mode !== 'demo') return [];
      const { kiosks, site } = service.view();
      const ids = kiosks.filter((other) => isMember(other) && !other.isConnected).map(({ id }) => id);
      const areRunning = await Promise.all(ids.map((id) => isKioskRunning(dataFolder(site.id, id))));
      return ids.filter((_, index) => !areRunning[index]);
    }),
    /** Returns the state of the demo's guide, or null outside the demo. */
    guide: route(['kiosks'], noArgument, () => deps.guide?.view() ?? null),
    setGuide: route(['kiosks'], z.enum(['shown', 'hidden']), (state) => deps.guide?.setHidden(state === 'hidden')),
    /** Tells the guide that *Buy* was pressed without a majority. A sale that the page refuses never reaches the kiosk. */
    noteSaleAttempt: route(['sell'], noArgument, () => deps.guide?.onSaleAttempt(service.view())),
    noteShownLog: route(['kiosks'], noArgument, () => deps.guide?.onShownLog()),
    /** In the demo, starts another kiosk by writing a line to stdout, which scripts/start.mjs reads and acts on. */
    startKiosk: route(['kiosks'], kioskIdSchema, (id) => {
      if (mode === 'demo') writeLines(process.stdout, `start ${id}`);
    }),
  } satisfies RouteTable;
}

/** The routes for setting up receipt printers, both in a kiosk's window and in the setup assistant. */
export function createReceiptPrinterRoutes(drivers: Drivers, changeAccess: Route<unknown>['access'], testAccess: Route<unknown>['access']) {
  const candidateSchema = z.strictObject({ name: receiptPrinterNameSchema, address: receiptPrinterFormSchema.shape.address });
  return {
    usbPrinters: route(changeAccess, noArgument, listUsbPrinters),
    /** Adds a receipt printer if `name` is null, and otherwise changes it. Returns its name. */
    saveReceiptPrinter: route(
      changeAccess,
      receiptPrinterFormSchema.extend({ name: receiptPrinterNameSchema.nullable() }),
      ({ name, ...form }) => drivers.receipt.spooler.save(name, form),
    ),
    removeReceiptPrinter: route(changeAccess, receiptPrinterNameSchema, (name) => drivers.receipt.spooler.remove(name)),
    /** Prints a test page, and returns the kind of acknowledgement that the printer sent for it, or `none`. */
    testReceiptPrinter: route(
      testAccess,
      z.strictObject({ name: receiptPrinterNameSchema, language: z.enum(LANGUAGES) }),
      ({ name, language }) => testReceiptPrinter(drivers, name, language),
    ),
    /** Prints a test page on one of a printer's `candidates`. */
    testUsbCandidate: route(testAccess, candidateSchema.extend({ language: z.enum(LANGUAGES) }), ({ name, address, language }) =>
      testUsbCandidate(drivers, name, address, language),
    ),
    chooseUsbCandidate: route(testAccess, candidateSchema, ({ name, address }) => drivers.receipt.spooler.chooseCandidate(name, address)),
    /** Records whether a person has seen the test page come out whole. */
    judgeTestPage: route(testAccess, z.strictObject({ name: receiptPrinterNameSchema, isWhole: z.boolean() }), ({ name, isWhole }) =>
      drivers.receipt.spooler.judgeTestPage(name, isWhole),
    ),
  } satisfies RouteTable;
}

/** Leaves out what the current session may not see: customers' names, the open shift, pending requests, leftovers and incidents. */
function redact(view: KioskView): KioskView {
  const { session, events, pending } = view;
  const hideName = (hold: Hold) => ({ ...hold, for: '' });
  return {
    ...view,
    events: hasAccess(session, ['sell'])
      ? events
      : events.map(({ holds, lostHolds, ...event }) => ({
          ...event,
          ...(holds && { holds: holds.map(hideName) }),
          ...(lostHolds && { lostHolds: lostHolds.map(hideName) }),
        })),
    session: hasAccess(session, 'clerk') ? session : { ...session, shift: null },
    pending: hasAccess(session, ['kiosks']) ? pending : [],
    leftovers: selectLeftovers(view),
    incidents: hasAccess(session, MANAGER_PERMISSIONS) ? view.incidents : [],
  };
}

/** Handles one IPC call from the page. It never throws. */
export type Router = (name: unknown, argument: unknown) => Promise<IpcReply>;

/** Defines a route. The argument's type is inferred from the schema. */
export function route<Argument, Result>(
  access: Route<NoInfer<Argument>>['access'],
  schema: z.ZodType<Argument>,
  handle: (argument: NoInfer<Argument>) => Result,
): Route<Argument, Result> {
  return { access, schema, handle };
}

/** Returns a router that calls a handler only with a valid argument, and only if the current session has access. */
export function createRouter(routes: RouteTable, session: () => Parameters<typeof hasAccess>[0], log: (line: string) => void): Router {
  return async (name, argument) => {
    if (typeof name !== 'string' || !Object.hasOwn(routes, name)) return { ok: false, error: localized('misunderstood', 'route') };
    const { access, schema, handle } = routes[name]!;
    const parsed = schema.safeParse(isPlainData(argument) ? argument : null);
    if (!parsed.success) return { ok: false, error: localized('misunderstood', parsed.error.issues.map(describeIssue).join('; ')) };
    const data = parsed.data as never;
    const currentSession = session();
    try {
      if (hasAccess(currentSession, typeof access === 'function' ? access(data) : access)) return { ok: true, value: await handle(data) };
    } catch (error) {
      log(`${name} failed: ${(error as Error).message}`);
      return { ok: false, error: describeError(error) };
    }
    const { state } = currentSession;
    return { ok: false, error: localized(state === 'locked' || state === 'signed_out' ? state : 'no_permission') };
  };
}

/** Rejects class instances, such as an Error or a Map, because a schema would accept their inherited properties. */
function isPlainData(argument: unknown): boolean {
  if (typeof argument !== 'object' || argument === null || Array.isArray(argument)) return true;
  return Object.getPrototypeOf(argument) === Object.prototype;
}
