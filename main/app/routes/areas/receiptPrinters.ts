import { z } from 'zod';
import type { Route, RouteTable } from '../../../../shared/api/ipc';
import { LANGUAGES } from '../../../../shared/i18n/languages';
import { type Drivers, testReceiptPrinter, testUsbCandidate } from '../../../io/printing';
import { listUsbPrinters } from '../../../io/printing/escpos/usb';
import { receiptPrinterFormSchema, receiptPrinterNameSchema } from '../../../io/printing/store';
import { noArgument, route } from '../router';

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
