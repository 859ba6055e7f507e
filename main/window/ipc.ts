import type { BrowserWindow } from 'electron';
import type { ProgressAnswer } from '../../shared/answers';
import { OPERATOR } from '../../shared/clerks';
import { EMPTY_TILL } from '../../shared/constants';
import {
  type IpcArgument,
  type IpcChannel,
  type IpcEvents,
  type IpcReply,
  type IpcResults,
  ipcSchemas,
  type WindowMode,
} from '../../shared/ipc';
import type { PrintLanguage } from '../../shared/printing';
import { said, saidOf, told } from '../../shared/said';
import type { SaleView } from '../../shared/service';
import { describeIssue } from '../../shared/site';
import type { RunningKiosk } from '../kiosk';
import { type PageParts, type PrintQueue, ticketDocuments } from '../printing';
import { runLine } from './consoleLine';
import { openPath } from './electron';
import { writeExport, writeFresh } from './exports';
import type { Gate } from './gate';
import { OpenSales } from './openSales';
import type { SettingsFile } from './settings';
import { onWake } from './sleep';

export interface IpcParts {
  readonly window: BrowserWindow;
  readonly kiosk: Pick<RunningKiosk, 'service' | 'session' | 'reports'>;
  /** The folder for exported files. */
  readonly exportFolder: string;
  readonly queue: PrintQueue;
  readonly pages: () => PageParts;
  /** Called when somebody uses the window. */
  readonly onUse: () => void;
  /** Called when somebody looks at tickets. */
  readonly onPreview: () => void;
  readonly settings: SettingsFile;
  /** The window's language. */
  readonly language: () => PrintLanguage;
  readonly mode: WindowMode;
  readonly log: (line: string) => void;
}

type Handlers = { readonly [C in IpcChannel]: (argument: IpcArgument<C>) => Promise<IpcResults[C]> | IpcResults[C] };

/** Answers the page's requests. The gate checks the sender, and a schema the contents. Errors are returned as values. */
export function setupIpc(gate: Gate, parts: IpcParts): void {
  const tell = <E extends keyof IpcEvents>(name: E, value: IpcEvents[E]) => {
    if (!parts.window.isDestroyed()) parts.window.webContents.send(name, value);
  };
  const openSales = new OpenSales(parts.kiosk.service, parts.queue, (open) => tell('kiosk:open-sales-changed', open), parts.log);
  const handlers = handlersOf(parts, openSales);
  parts.queue.subscribe((queue) => tell('kiosk:print-queue-changed', queue));
  gate.open((channel, argument) => {
    parts.onUse();
    return answer(channel, argument, handlers, parts.log);
  });
  onWake(() => tell('kiosk:woke', null));
}

async function answer<C extends IpcChannel>(
  channel: C,
  argument: unknown,
  handlers: Handlers,
  log: (line: string) => void,
): Promise<IpcReply<C>> {
  // The page can also send an error, a date or a map. A schema could take what these inherit, such as an error's `name`, for contents.
  const parsed = ipcSchemas[channel].safeParse(isData(argument) ? argument : null);
  if (!parsed.success) return { ok: false, error: said('misunderstood', parsed.error.issues.map(describeIssue).join('; ')) };
  try {
    return { ok: true, value: await handlers[channel](parsed.data as IpcArgument<C>) };
  } catch (error) {
    log(`${channel} failed: ${(error as Error).message}`);
    return { ok: false, error: saidOf(error) };
  }
}

/** Whether a value is plain data, with nothing from a prototype. */
function isData(argument: unknown): boolean {
  if (typeof argument !== 'object' || argument === null || Array.isArray(argument)) return true;
  return Object.getPrototypeOf(argument) === Object.prototype;
}

function handlersOf(parts: IpcParts, openSales: OpenSales): Handlers {
  const { window, queue, pages, settings } = parts;
  const { service, session, reports } = parts.kiosk;
  let till = EMPTY_TILL;
  /** The path of the newest export. */
  let exported: string | null = null;
  const progress = (news: ProgressAnswer) => {
    if (!window.isDestroyed()) window.webContents.send('kiosk:progress', news);
  };
  const sale = (id: string) => {
    const found = service.sale(id);
    if (found === null) throw told('not_committed', id);
    return found;
  };
  // A preview is a valid ticket, and so is a PDF.
  const checkMaySeeTickets = () => {
    if (!session.may('sell') && !session.may('reprint')) throw told('tickets_hidden');
  };
  return {
    'kiosk:execute': (request) => service.handle(request, { kind: 'clerk', approval: null }, progress),
    'kiosk:approve': ({ request, approval }) => service.handle(request, { kind: 'clerk', approval }, progress),
    'kiosk:sign-in': ({ clerk, pin }) => session.signIn(clerk, pin),
    'kiosk:sign-out': () => {
      session.signOut();
      return null;
    },
    'kiosk:lock': () => {
      session.lock();
      return null;
    },
    'kiosk:search': (query) => reports.search(query),
    'kiosk:report': (query) => reports.report(query),
    'kiosk:shifts': ({ before, limit }) => reports.shifts(before, limit),
    'kiosk:export': async (query) => {
      const written = await writeExport(parts.exportFolder, await reports.exportCsv(query, parts.language()));
      exported = written.file;
      return written;
    },
    'kiosk:page-pdf': async ({ name }) => {
      // The page's print style decides what is printed. The window's own colour would fill the margins.
      const colour = window.getBackgroundColor();
      window.setBackgroundColor('#ffffff');
      const pdf = await window.webContents
        .printToPDF({ pageSize: 'A4', printBackground: true })
        .finally(() => window.setBackgroundColor(colour));
      exported = await writeFresh(parts.exportFolder, `${name}.pdf`, pdf);
      return { file: exported };
    },
    'kiosk:open-file': async ({ file }) => {
      const isTickets = queue.view().jobs.some((job) => job.file === file);
      if (isTickets) checkMaySeeTickets();
      // Any other path could start a program. At a locked counter, so could the viewer.
      const allowed = parts.mode !== 'counter' && (isTickets || file === exported);
      if (!allowed || (await openPath(file)) !== '') throw told('file_not_opened', file);
      return null;
    },
    'kiosk:membership-changes': () => reports.membershipChanges(),
    'kiosk:console': (line) =>
      runLine(
        (request, onProgress) => service.handle(request, { kind: 'clerk', approval: null }, onProgress),
        line,
        service.view().site.currency,
      ),
    'kiosk:view': () => service.view(),
    'kiosk:log': ({ from, limit }) => service.log(from, limit),
    'kiosk:tickets': ({ sale: id }) => {
      parts.onPreview();
      checkMaySeeTickets();
      return ticketDocuments(sale(id), pages());
    },
    'kiosk:print': ({ sale: id, ...order }) => {
      const committed = sale(id);
      const again = order.receipt === true ? committed.receipts > 0 : wasPrinted(committed, order.tickets);
      if (!session.may('reprint') && (again || !session.may('sell'))) throw told('reprint_hidden');
      return queue.add({ sale: committed, clerk: service.view().desk.clerk?.id ?? OPERATOR, ...order });
    },
    'kiosk:print-queue': () => queue.view(),
    'kiosk:print-answer': async ({ id, answer: word }) => {
      await queue.answer(id, word);
      return null;
    },
    'kiosk:print-choice': async (choice) => {
      await queue.choose(choice);
      return null;
    },
    'kiosk:open-sales': () => openSales.view(),
    'kiosk:seen': ({ requestId }) => {
      openSales.seen(requestId);
      return null;
    },
    'kiosk:till': () => till,
    'kiosk:keep-till': (next) => {
      till = next;
      return null;
    },
    'kiosk:sale': ({ sale: id }) => service.sale(id),
    'kiosk:settings': () => settings.get(),
    'kiosk:window-mode': () => parts.mode,
    'kiosk:start-kiosk': ({ kiosk }) => {
      // scripts/start.mjs reads this line.
      if (parts.mode === 'demo') process.stdout.write(`start ${kiosk}\n`);
      return null;
    },
    'kiosk:set-settings': async (next) => {
      await settings.set(next);
      return null;
    },
  };
}

/** Whether one of these tickets, or of the whole sale, was claimed for printing before. */
function wasPrinted({ items }: SaleView, tickets: readonly { readonly event: string; readonly number: number }[] | undefined): boolean {
  return items.some(({ event, tickets: numbers, printed }) =>
    numbers.some(
      (number, place) =>
        (printed[place] ?? 0) > 0 && (tickets === undefined || tickets.some((one) => one.event === event && one.number === number)),
    ),
  );
}
