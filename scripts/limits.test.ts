import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { MAX_HOLDS } from '../main/core/tickets/events/holds';
import { TEXT_FILE_MEGABYTES } from '../main/io/storage/textFile';
import { CALENDAR_TIMEOUT_MS } from '../shared/calendar/entry';
import { MAX_TIMEOUT_MS } from '../shared/commands/fields.format';
import { SHOW_ENTRIES_MAX } from '../shared/commands/site/show';
import * as constants from '../shared/constants';
import { clerkNameSchema, MAX_CLERKS, pinSchema } from '../shared/domain/clerks/clerks';
import { LIST_CODE_PATTERN } from '../shared/domain/gate/listCodes';
import { IMPORT_FILES } from '../shared/domain/importFiles';
import { CHECKS_PER_SHIFT_MAX, REFERENCE_LENGTH_MAX } from '../shared/domain/money/bankChecks';
import { BAG_LENGTH_MAX, CHECKS_PER_DEPOSIT_MAX, SHIFTS_PER_DEPOSIT_MAX } from '../shared/domain/money/deposit';
import { MAX_AMOUNT_CENTS } from '../shared/domain/money/payment';
import { PASSES_MAX } from '../shared/domain/sales/passList';
import { KNOWN_KEYS_MAX } from '../shared/domain/site/keys';
import { categorySchema, MAX_CATEGORIES, PLACE_LENGTH_MAX, SITE_FILE_EVENTS_MAX, TICKET_LINE_LENGTH_MAX } from '../shared/domain/site/site';
import { ROOT } from './setup/paths.mjs';

const KB = 1024;
const read = (file: string) => readFileSync(path.join(ROOT, file), 'utf8');

/** Returns a constant that its module keeps to itself: a number, or a product of numbers. */
function readConstant(file: string, name: string): number {
  const [, product = ''] = new RegExp(`const ${name} = ([\\d_ *]+);`).exec(read(file)) ?? [];
  return product.split('*').reduce((result, factor) => result * Number(factor.replaceAll('_', '')), 1);
}

/** Returns the shortest and the longest length of a text of digits that passes a test. */
function findLengths(isValid: (text: string) => boolean): number[] {
  const lengths = Array.from({ length: 1_000 }, (_, length) => length).filter((length) => isValid('7'.repeat(length)));
  return [lengths[0]!, lengths.at(-1)!];
}

it('the table of limits has the figures of the program', () => {
  const rows = [...read('docs/limits.md').matchAll(/^\| ([^|*]+) \| ([^|]*\d[^|]*) \|/gm)].map(([, what, figures]) => [
    what,
    ...figures!.match(/\d[\d,]*(?:\.\d+)?/g)!.map((figure) => Number(figure.replaceAll(',', ''))),
  ]);
  const ofWorkbook = (name: string) => readConstant('shared/guestFiles/workbook.ts', name);
  expect(rows).toEqual([
    ['kiosks', KNOWN_KEYS_MAX],
    ['kiosks with a vote', constants.MEMBERS_MAX],
    ["a kiosk's number", constants.KIOSK_ID_MAX],
    ['clerks, with former ones', MAX_CLERKS],
    ['events, with past ones', constants.MAX_EVENTS],
    ['guest lists, with erased ones', constants.MAX_LISTS],
    ['packages on offer', constants.MAX_PACKAGES],
    ["tickets in a kiosk's reserve", constants.MAX_RESERVE_TOTAL],
    ['tickets', constants.MAX_CAPACITY],
    ['prices on sale', MAX_CATEGORIES],
    ['prices, with removed ones', readConstant('main/core/tickets/events/commands/event.ts', 'MAX_CATEGORIES')],
    ['holds', MAX_HOLDS],
    ['tickets that a kiosk keeps in reserve', constants.MAX_RESERVE_PER_EVENT],
    ['tickets in one', constants.MAX_TICKETS_PER_BUY],
    ['different prices and packages in one', constants.MAX_ITEMS_PER_BUY],
    ['the price of a ticket or a package', constants.MAX_PRICE_CENTS / 100],
    ["letters of a check's number, or of who is billed", REFERENCE_LENGTH_MAX],
    ['checks in one shift', CHECKS_PER_SHIFT_MAX],
    ['shifts in one deposit', SHIFTS_PER_DEPOSIT_MAX],
    ['checks in one deposit', CHECKS_PER_DEPOSIT_MAX],
    ["letters of a bag's number", BAG_LENGTH_MAX],
    ['an amount of cash, in the window', readConstant('renderer/input/amount.ts', 'CENTS_MAX') / 100],
    ['an amount of cash, in the client', MAX_AMOUNT_CENTS / 100],
    ['codes', constants.LIST_CODES_MAX],
    ['characters of a code', ...findLengths((text) => LIST_CODE_PATTERN.test(text))],
    ['its events', constants.LIST_EVENTS_MAX],
    ['rules for cards, one for each track that has the number', constants.LIST_CARD_RULES_MAX],
    ['guests', PASSES_MAX],
    ['tickets of one guest', constants.MAX_TICKETS_PER_BUY],
    [
      'a calendar',
      IMPORT_FILES.calendar.megabytes,
      readConstant('shared/calendar/read.ts', 'ENTRIES_MAX'),
      CALENDAR_TIMEOUT_MS / constants.SECOND_MS,
    ],
    [
      'a guest list',
      IMPORT_FILES.guests.megabytes,
      readConstant('shared/guestFiles/tables.ts', 'CSV_ROWS_MAX'),
      readConstant('shared/guestFiles/sheet.ts', 'COLUMNS_MAX'),
      readConstant('renderer/features/files/guestFiles.ts', 'READ_TIMEOUT_MS') / constants.SECOND_MS,
    ],
    ['a pass list', IMPORT_FILES.passes.megabytes],
    ['a workbook, unpacked', ofWorkbook('UNPACKED_BYTES_MAX') / KB / KB, ofWorkbook('CELLS_MAX')],
    ['a site file, a template, or a file with a code', TEXT_FILE_MEGABYTES],
    ['the events in a site file or a template', SITE_FILE_EVENTS_MAX, constants.PAGE_BYTES / KB],
    ['files that an import offers', readConstant('main/maintenance/operator/findImportFiles.ts', 'FILES_MAX')],
    ["a report's PDF", readConstant('renderer/reports/ReportPaper.tsx', 'PDF_ROWS_MAX')],
    ['the name of an event', constants.EVENT_NAME_LENGTH_MAX],
    ['the name of a site', PLACE_LENGTH_MAX],
    ["a site's line on its tickets", TICKET_LINE_LENGTH_MAX],
    ['the name of a price', categorySchema.shape.name.maxLength],
    ['the name of a package', constants.PACKAGE_NAME_LENGTH_MAX],
    ['the name of a kiosk', constants.KIOSK_NAME_LENGTH_MAX],
    ['the name on a hold, a pick-up or a comp', constants.CUSTOMER_NAME_LENGTH_MAX],
    ['the name of a clerk', clerkNameSchema.maxLength],
    ['the name of a guest list', constants.LIST_NAME_LENGTH_MAX],
    ['a reason', constants.REASON_LENGTH_MAX],
    ['an id', findLengths((text) => constants.NAME_ID_PATTERN.test(text))[1]],
    ['a PIN', ...findLengths((text) => pinSchema.safeParse(text).success)],
    ['a scanned code', constants.CODE_LENGTH_MAX],
    ['entries that `show --last` lists', SHOW_ENTRIES_MAX],
    ['sales that `will-call` or its screen lists', readConstant('shared/domain/sales/willCall.ts', 'WILL_CALL_ROWS_MAX')],
    ['`--timeout`', MAX_TIMEOUT_MS],
  ]);
});
