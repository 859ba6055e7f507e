// The part of `errors.ts` about the files that users bring, such as calendars and guest lists.

import { pluralize } from '../pluralize';

export const fileErrors = {
  file_not_read: (file: string) => `${file} can't be read; check that it is a file, and that its drive is plugged in`,
  file_too_large: (file: string, megabytes: number) => `${file} is larger than ${megabytes} MB; check that it is the right file`,
  name_not_utf8: (name: string) =>
    `the name ${name} has a letter that can't be read; if it is from a file, save it as UTF-8, or else retype the name`,
  file_not_utf8: (file: string, name: string) =>
    `in ${file}, a letter of ${name} can't be read; open the file in an editor, check that name, and save it as UTF-8`,
  calendar_not_utf8: (name: string) =>
    `a letter of ${name} can't be read; open the calendar in an editor, check that name, and save it as UTF-8`,
  calendar_empty: () => 'this file has no events; download the calendar again',
  calendar_is_web_page: () => 'this file is a web page, not a calendar; download the schedule as an iCalendar (.ics) file',
  not_a_calendar: () => 'this file is not a calendar; choose an iCalendar (.ics) file',
  calendar_damaged: () => 'this calendar is incomplete or damaged; download it again',
  calendar_too_large: (megabytes: number) => `this file is larger than ${megabytes} MB; download the calendar of one season`,
  calendar_too_long: (max: number) => `this calendar has more than ${max} dates; download the calendar of one season`,
  calendar_too_slow: () => 'reading this calendar takes too long; export it without repeating events',
  calendar_unreadable: () => 'no event in this calendar has a name, a valid date and a known time zone; export it with its times in UTC',
  guests_too_large: (megabytes: number) =>
    `this file is larger than ${megabytes} MB, or has too many rows; export only one game, with only the column of codes`,
  guests_too_wide: (max: number) =>
    `this file has more than ${max} columns; export it with one code in each row, and only the columns that you need`,
  guests_too_slow: () => 'reading this file takes too long; save it as a CSV file',
  guests_too_many: (max: number) => `this file has more than ${max} codes; divide it into several lists`,
  guests_not_a_table: () =>
    'this file is not a table, or is incomplete; export it again as an xlsx file or as CSV in UTF-8, without a password',
  guests_damaged: (row: number) => `this file is damaged or incomplete from row ${row} on; export it again`,
  guests_code_not_utf8: (row: number | string) =>
    `the code in row ${row} has a character that can't be read; export the file again, and save it as UTF-8`,
  guests_value_not_utf8: (value: string, column: string) =>
    `a letter of ${value} in the column ${column} can't be read; export the file again, and save it as UTF-8`,
  guests_no_codes: () => 'this file is empty; export the tickets with their barcodes, or a list of student numbers',
  guests_all_hidden: () => 'every row in this file is hidden, filtered out or struck through; show the rows that count, and save it again',
  guests_no_barcodes: () =>
    'this looks like an export of Eventbrite without barcodes; add the column “Barcode #” to the report, and export it again',
  guests_choose_column: (columns: string) => `it is not clear which column has the codes; choose one of these: ${columns}`,
  guests_choose_sheets: () => 'this workbook has several sheets; choose those that admit',
  guests_choose_header: () => 'it is not clear whether this file has a header; say which row it is',
  guests_choose_values: (columns: string) => `it is not clear which rows admit; choose the values that do in: ${columns}`,
  guests_empty_column: (column: string) => `the column ${column} has no code of 5 to 256 characters without spaces; choose another column`,
  guests_none_valid: () => 'no row admits; check the values that admit, and that it is the right file, or erase the list',
  guests_bad_code: (row: number | string) => `row ${row} does not look like the other codes; check it, or leave it out`,
  guests_duplicate: (first: number | string, second: number | string) =>
    `rows ${first} and ${second} have the same code; let each code admit once, or choose another column`,
  guests_ruined: (row: number | string) =>
    `a spreadsheet has rounded the codes, as in row ${row}; export the file again as CSV, and import it without opening it`,
  guests_other_date: (event: string, dates: string) =>
    `this file has no row for the date of ${event}, only for ${dates}; export the right game`,
  guests_several_dates: () => 'each code in this file is for one date, but these events are on several; make one list for each date',
  passes_too_large: (megabytes: number) => `this file is larger than ${megabytes} MB; save only the guests of one game, without pictures`,
  passes_too_many_cells: () => 'this file has too many rows or columns; copy the guests of one game into a new file',
  passes_too_many: (max: number) => `this file has more than ${max} guests; divide it into several pass lists`,
  passes_empty: () => 'this file has no guests; give each a row, with a name and a number of tickets',
  passes_choose_sheet: (sheets: string) => `this workbook has several sheets; choose the one with the guests: ${sheets}`,
  passes_choose_columns: (columns: string) =>
    `it is not clear which column has the guests, and which their numbers of tickets, if any; choose them from: ${columns}`,
  passes_no_guest: (row: number) => `the guest's name is missing in row ${row}; add it, or delete the row`,
  passes_bad_count: (row: number, guest: string, count: string, max: number) =>
    `in row ${row}, ${guest} has ${count === '' ? 'no number of tickets' : `“${count}” tickets`}; enter a whole number from 0 to ${max}`,
  passes_count_in_name: (row: number, guest: string) =>
    `in row ${row}, “${guest}” seems to include a number of people; put the numbers of tickets into a column of their own`,
  passes_none_valid: () => 'no row is left; check the values that get comps, and that it is the right file',
  passes_long_name: (row: number, max: number) => `a name in row ${row} has more than ${max} characters; shorten it`,
  passes_not_utf8: (row: number) => `a name in row ${row} has a letter that can't be read; save the file as xlsx, or as CSV in UTF-8`,
  passes_twice: (first: number, second: number, guest: string) =>
    `rows ${first} and ${second} both have ${guest}, with the same host; make them one row, or tell the names apart`,
  passes_guest_twice: (guest: string) => `this pass list has ${guest} twice, with the same host; list each guest once`,
  passes_no_price: (event: string) => `${event} has no free price for comps; add one under Events, and tick Comp`,
  passes_choose_price: (event: string, prices: string) =>
    `a pass list for ${event} needs one of its prices for comps; choose from: ${prices}`,
  passes_no_seats: (n: number, event: string, left: number) =>
    `this pass list needs ${pluralize(n, 'more ticket')}, but ${event} has ${left} left; shorten the list, or raise the capacity`,
  passes_over_quota: (n: number, price: string, left: number) =>
    `this pass list needs ${pluralize(n, 'more ticket')}, but the price ${price} has ${left} left; shorten the list, or raise its quota`,
  passes_need_majority: () => 'a pass list needs a connection to most of the kiosks; try again when the network is back',
  passes_connection_lost: () => 'the other kiosks did not answer; check the network',
  passes_contended: () => 'somebody else is changing the tickets of these guests; wait a moment',
  calendar_no_room: (room: number) => `this site has room for only ${pluralize(room, 'more event')}; choose fewer`,
} as const;
