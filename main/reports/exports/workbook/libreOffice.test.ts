import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { decodeXML } from 'entities';
import { expect } from 'vitest';
import { CATALOGUES } from '../../../../shared/i18n';
import { getCsvSeparator } from '../../../../shared/i18n/formatters';
import { tempPath } from '../../../../shared/testing/folder';
import { skipBecause } from '../../../../shared/testing/skip';
import { nightlyIt } from '../../../../shared/testing/slow';
import { createOfficeReports, TYPED_TEXTS, writeWorkbook } from '../../testing/workbooks';

const CALC = '/usr/bin/localc';
/** `languageId` is the one that the CSV filter takes, and `shown` how a row of the journal looks. */
const SITES = [
  { language: 'en', region: 'US', currency: 'USD', locale: 'en_US', languageId: 1033, shown: ['03/04/2027', '$12.00'] },
  { language: 'de', region: 'DE', currency: 'EUR', locale: 'de_DE', languageId: 1031, shown: ['04.03.2027', '12,00\u00a0€'] },
] as const;

interface Cell {
  readonly type: string | undefined;
  readonly value: number;
  readonly shown: string;
}

/** Lets LibreOffice open a file, and returns the rows of each sheet as it has understood them. */
async function open(name: string, contents: string | Uint8Array, locale: string, ...options: string[]): Promise<Cell[][][]> {
  const file = tempPath(name);
  await writeFile(file, contents);
  const profile = `-env:UserInstallation=${pathToFileURL(tempPath('profile'))}`;
  const args = [profile, '--headless', ...options, '--convert-to', 'fods', '--outdir', path.dirname(file), file];
  await promisify(execFile)(CALC, args, { env: { ...process.env, LC_ALL: `${locale}.UTF-8` } });
  const xml = await readFile(file.replace(/\w+$/, 'fods'), 'utf8');
  expect(xml).not.toContain('table:formula=');
  const readCells = (row: string) =>
    [...row.matchAll(/<table:table-cell([^>]*?)(?:\/>|>(.*?)<\/table:table-cell>)/gs)].flatMap(([, attributes = '', content = '']) => {
      const read = (attribute: string) => new RegExp(`${attribute}="(.*?)"`).exec(attributes)?.[1];
      const cell = {
        type: read('office:value-type'),
        value: Number(read('office:value')),
        shown: decodeXML(content.replace(/<.*?>/g, '')).trim(),
      };
      return Array<Cell>(Math.min(Number(read('columns-repeated') ?? 1), 100)).fill(cell);
    });
  return xml
    .split('<table:table ')
    .slice(1)
    .map((sheet) => sheet.split('<table:table-row').slice(1).map(readCells));
}

const addUp = (cells: readonly Cell[]) => cells.reduce((sum, { value }) => sum + value, 0);

for (const { language, locale, languageId, shown, ...format } of SITES)
  nightlyIt(`LibreOffice adds up the workbook and the CSV file of a site in ${format.region}, and keeps typed text`, async (context) => {
    if (!existsSync(CALC)) skipBecause(context, `not installed here: ${CALC} (on Debian: libreoffice-calc)`);
    const reports = createOfficeReports({ ...format, timeZone: 'America/Los_Angeles' });

    const sheets = await open('workbook.xlsx', await writeWorkbook(reports, {}, language), locale);
    const [games, journal] = sheets.map((rows) => rows.slice(1).filter(([first]) => first!.type !== undefined));
    expect(games!.map((row) => row[7]!.value)).toEqual([36, 84, 120]);
    expect(addUp(journal!.map((row) => row[7]!))).toBe(120);
    expect([journal![0]![0], journal![0]![7]]).toMatchObject([{ type: 'date', shown: shown[0] }, { shown: shown[1] }]);
    const reasons = sheets.find((rows) => rows[1]?.[0]?.shown === TYPED_TEXTS[0])!.slice(1, TYPED_TEXTS.length + 1);
    expect(reasons.map(([cell]) => [cell!.type, cell!.shown])).toEqual(TYPED_TEXTS.map((text) => ['string', text]));

    // With "detect special numbers", which converts the most.
    const filter = `--infilter=CSV:${getCsvSeparator(format.region).charCodeAt(0)},34,76,1,,${languageId},false,true`;
    const [head, ...rows] = (
      await open('table.csv', (await reports.exportCsv({ what: 'report', query: {} }, language)).bytes.toString(), locale, filter)
    )[0]!;
    const { csv, tables } = CATALOGUES[language];
    const read = (table: string, column: string) =>
      rows.filter((row) => row[2]?.shown === table).map((row) => row[head!.findIndex((cell) => cell.shown === column)]!);
    expect(addUp(read(tables.journal.csv, csv.columns.revenue))).toBe(120);
    expect(read(tables.journal.csv, csv.columns.name)[0]!.type).toBe('date');
    const typed = read(csv.groups.movement, csv.columns.reason).map((cell) => [cell.type, cell.shown.replace(/^'/, '')]);
    expect(typed).toEqual(TYPED_TEXTS.map((text) => ['string', text]));
  });
