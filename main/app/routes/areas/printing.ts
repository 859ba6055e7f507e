import { z } from 'zod';
import { type Access, hasAccess, PRINT_ACCESS } from '../../../../shared/api/access';
import type { RouteTable } from '../../../../shared/api/ipc';
import { PRINT_DECISIONS } from '../../../../shared/api/printing';
import { ticketsSchema } from '../../../../shared/commands/fields.format';
import { CODE_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../../../shared/constants';
import { saleIdSchema } from '../../../../shared/domain/ids';
import { PAPER_TYPES } from '../../../../shared/domain/sales/paper';
import { awaitsPickUp, isPickedUpElsewhere } from '../../../../shared/domain/sales/willCall';
import { AppError, appError } from '../../../../shared/i18n/messages';
import { drawTicketPreview, listTicketPreviews, type PageDeps } from '../../../io/printing';
import { includesTicket, type TicketRef } from '../../../io/printing/jobs';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';
import { getClerkId, requireLog } from './access';
import { printDepositSlip } from './deposits';
import { createReceiptPrinterRoutes } from './receiptPrinters';
import { printDropSlip, printShiftReport } from './shifts';

/** If `printer` is null, the pages are saved to a folder as a PDF instead of being printed. */
const printChoiceSchema = z.strictObject({ printer: z.string().min(1).max(200).nullable(), paper: z.enum(PAPER_TYPES) });
const pictureRequestSchema = ticketsSchema.element.extend({
  sale: saleIdSchema,
  code: z.string().max(CODE_LENGTH_MAX),
  copy: z.int().min(0),
});
/** If `tickets` is omitted, all of the sale's tickets are printed. */
const printRequestSchema = printChoiceSchema.extend({
  sale: saleIdSchema,
  tickets: ticketsSchema.optional(),
  receipt: z.boolean().optional(),
  handOver: z.boolean().optional(),
  after: z.int().min(1).max(MAX_TICKETS_PER_BUY).optional(),
});

/** The routes that preview and print tickets, and manage the print queue and the printers. */
export function createPrintRoutes(deps: RouteDeps) {
  const { kiosk, queue, openSales, desktop, getPrintDeps, drivers } = deps;
  const { service, session } = kiosk;
  const findPrintableSale = (id: string, isReceipt = false) => {
    const sale = service.sale(id);
    if (sale === null) throw appError('not_committed', id);
    const obstacle = kiosk.cards.findObstacle(id, isReceipt ? 'receipt' : 'tickets');
    if (obstacle !== null) throw new AppError(obstacle);
    return sale;
  };
  /** A hand-over never prints a copy: the log refuses it if the sale has been picked up. */
  const isHandOver = ({ sale: id, receipt, handOver }: Pick<z.infer<typeof printRequestSchema>, 'sale' | 'receipt' | 'handOver'>) => {
    const sale = service.sale(id);
    return !receipt && sale?.pickUp !== undefined && (handOver === true || awaitsPickUp(sale));
  };
  /** Sellers may print originals, and one more receipt for each refund. A copy, or a second pick-up, needs the `reprint` permission. */
  const getPrintAccess = (id: string, tickets: readonly TicketRef[] | undefined, receipt = false): Access => {
    const sale = service.sale(id);
    if (!receipt && awaitsPickUp(sale)) return PRINT_ACCESS;
    const isRest = !receipt && sale?.rest !== undefined && tickets?.every((ticket) => includesTicket(sale.rest!.tickets, ticket));
    if (isRest) return PRINT_ACCESS;
    if (!receipt && sale?.pickedUp !== undefined && isPickedUpElsewhere(sale, service.view().kiosk.id)) return ['reprint'];
    const { items = [], receipts = 0, reversals = [] } = sale ?? {};
    const claimedTickets = items.flatMap(({ event, tickets: numbers, printed }) =>
      numbers.filter((_, index) => printed[index]).map((number) => ({ event, number })),
    );
    const isCopy = receipt
      ? receipts > reversals.length
      : claimedTickets.some((ticket) => tickets === undefined || includesTicket(tickets, ticket));
    return isCopy ? ['reprint'] : PRINT_ACCESS;
  };

  return {
    tickets: route(PRINT_ACCESS, saleIdSchema, (id) => {
      // A preview is usually followed by a print.
      desktop.preloadPrintPage();
      const printDeps = getPrintDeps();
      const mayReprint = hasAccess(session.view(), ['reprint']);
      // A preview with a valid code could be used as a copy, so already printed tickets get a dummy code unless the clerk may reprint.
      const encodeTicket: PageDeps['encodeTicket'] = (ticket) =>
        mayReprint || getPrintAccess(id, [ticket]) === PRINT_ACCESS ? printDeps.encodeTicket(ticket) : 'PREVIEW';
      return listTicketPreviews(findPrintableSale(id), { ...printDeps, encodeTicket }, kiosk.hasOtherOwner(id));
    }),
    /** Draws one preview. The page brings the code that `tickets` has given it, so the picture tells it no code that it may not have. */
    ticketPicture: route(PRINT_ACCESS, pictureRequestSchema, ({ sale, ...ticket }) =>
      drawTicketPreview(findPrintableSale(sale), ticket, getPrintDeps()),
    ),
    /** Queues a sale's tickets or receipt for printing, and returns the ids of the new print jobs. */
    print: route(
      (order) => (isHandOver(order) ? PRINT_ACCESS : getPrintAccess(order.sale, order.tickets, order.receipt)),
      printRequestSchema,
      (order) => {
        const sale = findPrintableSale(order.sale, order.receipt);
        return queue.add({ ...order, sale, clerk: getClerkId(session), ...(isHandOver(order) && { handOver: true }) });
      },
    ),
    printDecision: route(
      ({ id, decision }) => {
        const job = queue.find(id);
        if (decision === 'copy' && job?.kind === 'report') return job.report?.deposit ? ['reports'] : ['sell', 'reports'];
        // Clerks may repeat their own failed print job without the `reprint` permission.
        return decision === 'copy' && job !== undefined && job.clerk !== session.clerk?.id
          ? getPrintAccess(job.sale, job.tickets, job.kind === 'receipt')
          : PRINT_ACCESS;
      },
      z.strictObject({ id: z.string().max(60), decision: z.enum(PRINT_DECISIONS), choice: printChoiceSchema.optional() }),
      async ({ id, decision, choice }) => {
        // Regenerate a report instead of copying it, because the original may contain figures that this clerk is not allowed to see.
        const report = decision === 'copy' ? queue.find(id)?.report : undefined;
        if (report?.deposit !== undefined) return [await printDepositSlip(deps, report.deposit)];
        if (report?.drop !== undefined) return [await printDropSlip(deps, report.shift, report.drop)];
        return report === undefined ? queue.executeDecision(id, decision, choice) : [await printShiftReport(deps, report.shift)];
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
    openSales: route(PRINT_ACCESS, noArgument, () => openSales.view()),
    /** Returns the details of the sales that still have to be printed. The page requests them only while the list is visible. */
    openSaleDetails: route(PRINT_ACCESS, noArgument, () => {
      const { unprinted, remoteSales } = openSales.view();
      return [...unprinted, ...remoteSales].flatMap(({ sale }) => service.sale(sale) ?? []);
    }),
  } satisfies RouteTable;
}
