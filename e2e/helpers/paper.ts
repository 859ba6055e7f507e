import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { parseId } from '../../shared/i18n/ticketText';
import { execOutput, runProgram } from '../harness/process';

const TOOLS = ['/usr/bin/pdftoppm', '/usr/bin/pdftotext', '/usr/bin/zbarimg'];
/** The resolution of thermal printers. */
const DPI = 203;

export interface PrintedTicket {
  readonly file: string;
  readonly eventName: string;
  readonly number: number;
  readonly sale: string;
  readonly kiosk: number;
  /** 0 for the original, n for COPY n. */
  readonly copy: number;
}

export async function listPdfs(folder: string): Promise<readonly string[]> {
  const names = await readdir(folder).catch(() => []);
  return names.filter((name) => name.endsWith('.pdf')).map((name) => path.join(folder, name));
}

export async function readPrintedTickets(files: readonly string[]): Promise<readonly PrintedTicket[]> {
  const pages: PrintedTicket[] = [];
  for (const file of files) {
    const texts = (await execOutput('pdftotext', '-raw', file, '-')).split('\f');
    for (const text of texts.filter((page) => page.trim() !== '')) pages.push(readPage(file, text));
  }
  return pages;
}

/** Parses the text of one ticket. The event's name is between the head and the date, and each number is below its label. */
function readPage(file: string, text: string): PrintedTicket {
  const [, copy = '0', eventName = ''] =
    /ADMIT ONE\n(?:REPLACEMENT(?: \d+)?(?: ·)?\s)?(?:COPY (\d+)\n)?(.+?)\n(?:Any day|\w{3}, \w{3} \d)/s.exec(text) ?? [];
  const [, number, sale, kiosk] = /^TICKET NO\.\n(\d+)\nSALE\s(\S+)\nKiosk (\d+)$/m.exec(text) ?? [];
  if (eventName === '' || sale === undefined) throw new Error(`no ticket is printed in ${file}:\n${text}`);
  return {
    file,
    eventName: eventName.replaceAll('\n', ' '),
    number: Number(number),
    sale: parseId(sale),
    kiosk: Number(kiosk),
    copy: Number(copy),
  };
}

export async function scanFirstCode(file: string, folder: string): Promise<string> {
  await mkdir(folder, { recursive: true });
  const picture = path.join(folder, 'page');
  await execOutput('pdftoppm', '-r', String(DPI), '-png', '-singlefile', file, picture);
  const stdout = await execOutput('zbarimg', '--quiet', '--raw', `${picture}.png`);
  await rm(folder, { recursive: true });
  return stdout.trim();
}

/** Returns the reason why printed pages can't be read here, or null if they can. */
export function whyNoPdfTools(): string | null {
  const missingTools = TOOLS.filter((file) => !existsSync(file));
  return missingTools.length === 0 ? null : `not installed here: ${missingTools.join(', ')} (on Debian: poppler-utils, zbar-tools)`;
}

export function readText(pdf: string): Promise<string> {
  return execOutput('pdftotext', '-layout', pdf, '-');
}

/** Returns a PDF's text as one line. A code that is broken after a dash is joined again. */
export async function readFlowingText(pdf: string): Promise<string> {
  return (await execOutput('pdftotext', '-raw', pdf, '-')).replaceAll('-\n', '-').replaceAll('\n', ' ');
}

/** The main colours on a PDF's first page, sorted. */
export async function readColours(pdf: string): Promise<readonly string[]> {
  const MIN_PIXELS = 400;
  const { stdout } = await promisify(execFile)('pdftoppm', ['-r', '50', '-aa', 'no', '-aaVector', 'no', '-f', '1', '-l', '1', pdf], {
    encoding: 'buffer',
    maxBuffer: 2 ** 26,
  });
  const counts = new Map<string, number>();
  // Skip the PPM header: "P6", width, height and depth, separated by white space. Three bytes per pixel follow.
  const headerLength = /^P6\s+\d+\s+\d+\s+\d+\s/.exec(stdout.toString('latin1', 0, 40))![0].length;
  for (let offset = headerLength; offset + 2 < stdout.length; offset += 3) {
    const colour = stdout.toString('hex', offset, offset + 3);
    counts.set(colour, (counts.get(colour) ?? 0) + 1);
  }
  return [...counts].flatMap(([colour, count]) => (count > MIN_PIXELS ? [colour] : [])).sort();
}

/** Renders a PDF's pages and decodes the barcodes on them, as a scanner would. */
export async function scanCodes(pdf: string): Promise<readonly string[]> {
  const picture = pdf.replace(/\.pdf$/, '');
  await execOutput('pdftoppm', '-r', String(DPI), '-png', pdf, picture);
  const stdout = await execOutput('sh', '-c', `zbarimg --raw -q "${picture}"-*.png 2>/dev/null`);
  return stdout.trim().split('\n');
}

export async function verifyCode(code: string, site: string): Promise<unknown> {
  return JSON.parse(await runProgram('verify', code, '--site', site, '--json'));
}
