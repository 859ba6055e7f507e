// The part of `errors.ts` about printers, USB drives and the data folder of a machine that starts over.

import { formatId } from '../ticketText';

export const deviceErrors = {
  export_unwritable: (folder: string, code: string) =>
    `nothing was exported: ${folder} can't be written to (${code}); free some space or check its permissions`,
  stick_missing: () => 'nothing was saved, because no USB stick was found; plug one in, wait a few seconds and try again',
  stick_full: (name: string) => `nothing was saved, because the USB stick ${name} is full; use another one`,
  stick_unwritable: (name: string, code: string) =>
    `the USB stick ${name} can't be written to (${code}); check its write protection, plug it in again, or use another one`,
  file_not_opened: (file: string) => `the file could not be opened here; it is saved as ${file}`,
  export_crowded: (names: number, folder: string) =>
    `nothing was exported: there are already ${names} files with that name in ${folder}; delete some`,
  print_under_way: (sale: string) => `tickets of sale ${formatId(sale)} are already being printed; wait for them`,
  receipt_under_way: (sale: string) => `the receipt of sale ${formatId(sale)} is already being printed; wait for it`,
  report_under_way: () => 'this report is already being printed; wait for it',
  printer_removed: () => 'this printer has been removed; choose another one',
  printer_exists: (label: string) => `the printer ${label} already has this address; edit that one instead`,
  printer_taken: (kiosk: string) => `${kiosk} already uses this printer; each kiosk needs its own`,
  printer_untested: (label: string) => `the printer ${label} has not been tested; print a test page`,
  printer_not_ready: (label: string) => `“${label}” is not ready; check its paper and its cover`,
  printer_unreachable: (label: string) =>
    `“${label}” can't be reached; check its power, cable and address, and that no other kiosk uses it`,
  print_gone: () => 'this print job is no longer in the queue; see its sale',
  print_never_given: () => 'these tickets were never sent to a printer: print them',
  print_not_failed: () => 'this print job has not failed: there is nothing to print again',
  print_unreleased: () => 'an earlier print job of this sale is still being taken back; try again once this kiosk is connected',
  print_undecided: () => 'it is unknown whether these tickets were printed: choose "print a copy" or "already printed" first',
  queue_unwritable: (folder: string, code: string) =>
    `the print queue can't be saved in ${folder} (${code}); free some space and print again`,
  pdf_too_long: () => 'this report is too long for a PDF; choose a shorter period, or save it as a CSV file',
  pdf_failed: () => 'the PDF could not be made; try again',
  print_page_crashed: () => 'the process that prepares pages has crashed; print again',
  page_not_ready: (name: string) => `the page ${name} could not be prepared; print again`,
  start_over_unfinished: (kiosk: number) =>
    `kiosk ${kiosk} has begun to start over, so the site may have put its reserve back on sale; connect it to the site, or let it start over with a new code`,
  start_over_data_missing: (folder: string) =>
    `the data folder ${folder} does not exist, so its sales can't be handed in; name the right one with --data. If it is lost for good, create it empty, and try again`,
  start_over_data_elsewhere: (folder: string, lastUsed: string) =>
    `this kiosk's sales are in ${lastUsed}, not in ${folder}; name that folder with --data`,
} as const;
