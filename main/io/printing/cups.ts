import type { Group, Response } from '@sealsystems/ipp';
import type { PrinterState, PrinterView } from '../../../shared/api/printing';
import { MM_PER_INCH, type PageSize, SHEET_FORMATS, SHEET_SIZES, type SheetFormat } from '../../../shared/domain/sales/paper';
import { localized } from '../../../shared/i18n/messages';
import { isSuccessful, NoResponseError, sendRequest, toGroups } from './ipp';
import type { SpooledState, Spooler, Submission, SubmitResult } from './spooler';

/** The maximum number of jobs to search when looking for a job by name. CUPS keeps 500 jobs by default. */
const JOBS_MAX = 500;
const SHEET_MEDIA: Readonly<Record<SheetFormat, string>> = { a4: 'iso_a4_210x297mm', letter: 'na_letter_8.5x11in' };

const JOB_ATTRIBUTES = ['job-id', 'job-name', 'job-state', 'job-state-reasons', 'job-printer-state-message', 'job-printer-state-reasons'];
const PRINTER_ATTRIBUTES = [
  'printer-name',
  'printer-info',
  'printer-state',
  'printer-state-reasons',
  'printer-state-message',
  'printer-is-accepting-jobs',
  'media-default',
];

/**
 * An office printer with one empty tray gives such a reason for good, and prints. The USB backend of CUPS gives it when the paper has run
 * out. Only a job that is stuck tells them apart.
 */
const EMPTY_TRAY_REASON = /^media-(empty|needed)-(warning|report)$/;
/**
 * Maps a printer's reasons (RFC 8011, 5.4.12) to its state. The first match counts, and a reason without one is `untold`.
 */
const PRINTER_REASONS: readonly (readonly [RegExp, PrinterState])[] = [
  [/^(cover|door|interlock)-open/, 'cover_open'],
  [EMPTY_TRAY_REASON, 'ready'],
  [/^media-(empty|needed)/, 'out_of_paper'],
  [/^(offline|connecting-to-device|timed-out|shutdown)/, 'unreachable'],
  [/^(paused|moving-to-paused|hold-new-jobs|cups-remote-(stopped|pending-held))/, 'stopped'],
  [/-error$|-(jam|empty|missing|area-full)$|^media-jam|^cups-(missing|insecure)-filter/, 'faulty'],
  [/^media-low/, 'paper_low'],
  [/^(none$|cups-|com\.)|-(low|almost-\w+)(-warning)?$|-report$/, 'ready'],
];
/** If a printer has several reasons, it is in the first of their states. */
const STATE_ORDER: readonly PrinterState[] = ['cover_open', 'out_of_paper', 'unreachable', 'stopped', 'faulty', 'paper_low', 'untold'];
/** A job that CUPS will try again keeps waiting if its printer was in one of these states. */
const WAITING_STATES: readonly PrinterState[] = ['cover_open', 'out_of_paper', 'unreachable'];

/** Prints through CUPS (Linux and macOS), using IPP over its local socket. Jobs are identified by their names. */
export class CupsSpooler implements Spooler {
  readonly tracksJobs = true;

  async printers(): Promise<readonly PrinterView[] | null> {
    const response = await sendRequest('CUPS-Get-Printers', '/', { 'requested-attributes': PRINTER_ATTRIBUTES }).catch(nullIfNoResponse);
    if (response === null) return null;
    if (!isSuccessful(response)) return [];
    const defaultResponse = await sendRequest('CUPS-Get-Default', '/', { 'requested-attributes': ['printer-name'] }).catch(
      nullIfNoResponse,
    );
    if (defaultResponse === null) return null;
    const defaultName = toGroups(defaultResponse['printer-attributes-tag'])[0]?.['printer-name'];
    return toGroups(response['printer-attributes-tag']).flatMap((group) => parsePrinter(group, defaultName) ?? []);
  }

  async submit({ name, printer, size, document }: Submission): Promise<SubmitResult> {
    try {
      const response = await sendRequest(
        'Print-Job',
        printerPath(printer),
        { 'job-name': name, 'document-format': 'application/pdf' },
        { job: { media: formatMedia(size), copies: 1 }, data: document },
      );
      if (isSuccessful(response)) return { kind: 'accepted' };
      const message = response['operation-attributes-tag']?.['status-message'];
      return { kind: 'refused', detail: typeof message === 'string' ? message : response.statusCode };
    } catch (error) {
      if (!(error instanceof NoResponseError)) throw error;
      return error.sent ? { kind: 'unknown' } : { kind: 'refused', detail: localized('spooler_silent', error.message) };
    }
  }

  /** Also cancels each of these jobs that is stuck, because CUPS could resume it at any time. */
  async find(printer: string, names: readonly string[]): Promise<ReadonlyMap<string, SpooledState> | null> {
    const jobsByName = await this.findJobs(printer, names);
    if (jobsByName === null) return null;
    const states = new Map<string, SpooledState>();
    for (const [name, job] of jobsByName) states.set(name, parseJobState(job) ?? (await cancelStuckJob(printer, job)));
    return states;
  }

  async cancel(printer: string, name: string): Promise<void> {
    const job = (await this.findJobs(printer, [name]))?.get(name);
    if (job !== undefined) await cancelJob(printer, job);
  }

  /** Looks up jobs by name. Active jobs are queried first, because there are few of them and they usually contain every match. */
  private async findJobs(printer: string, names: readonly string[]): Promise<ReadonlyMap<string, Group> | null> {
    const jobsByName = new Map<string, Group>();
    for (const jobFilter of ['not-completed', 'completed']) {
      const response = await sendRequest('Get-Jobs', printerPath(printer), {
        limit: JOBS_MAX,
        'which-jobs': jobFilter,
        'requested-attributes': JOB_ATTRIBUTES,
      }).catch(nullIfNoResponse);
      if (response === null) return null;
      for (const group of isSuccessful(response) ? toGroups(response['job-attributes-tag']) : []) {
        const name = group['job-name'];
        if (typeof name === 'string' && names.includes(name) && !jobsByName.has(name)) jobsByName.set(name, group);
      }
      if (jobsByName.size === names.length) break;
    }
    return jobsByName;
  }
}

/** A `catch` handler that returns null if the spooler did not respond, and rethrows any other error. */
function nullIfNoResponse(error: unknown): null {
  if (!(error instanceof NoResponseError)) throw error;
  return null;
}

/** Returns the IPP media name of a page size (PWG 5101.1). */
function formatMedia({ widthMm, heightMm }: PageSize): string {
  const sheet = SHEET_FORMATS.find((name) => SHEET_SIZES[name].widthMm === widthMm);
  return sheet === undefined ? `custom_roll_${widthMm}x${heightMm}mm` : SHEET_MEDIA[sheet];
}

/** Returns the paper that an IPP media name stands for, by its width. A roll's driver gives either the whole or the printable width. */
function parseMedia(media: Group[string] | undefined): Pick<PrinterView, 'paper' | 'sheet'> {
  const [, width, unit] = /_([\d.]+)x[\d.]+(mm|in)$/.exec(String(media)) ?? [];
  const widthMm = Number(width) * (unit === 'in' ? MM_PER_INCH : 1);
  const sheet = SHEET_FORMATS.find((name) => Math.abs(SHEET_SIZES[name].widthMm - widthMm) < 2);
  if (sheet !== undefined) return { paper: 'sheet', sheet };
  if (widthMm > 46 && widthMm < 62) return { paper: 'roll58' };
  return widthMm > 70 && widthMm < 84 ? { paper: 'roll80' } : {};
}

function printerPath(printer: string): string {
  return `/printers/${encodeURIComponent(printer)}`;
}

function cancelJob(printer: string, job: Group): Promise<Response | null> {
  return sendRequest('Cancel-Job', printerPath(printer), { 'job-id': Number(job['job-id']) }).catch(nullIfNoResponse);
}

/** Cancels a job, and returns its state. It has failed only once CUPS confirms that, because until then it may still come out. */
async function cancelStuckJob(printer: string, job: Group): Promise<SpooledState> {
  const response = await cancelJob(printer, job);
  // The job has ended in the meantime, and the next poll tells how.
  if (response?.statusCode === 'client-error-not-possible') return { state: 'submitted' };
  const detail = parseText(job['job-printer-state-message']) ?? String(job['job-state-reasons']);
  return { state: response !== null && isSuccessful(response) ? 'failed' : 'unknown', reason: 'aborted', detail };
}

/**
 * Maps a job's state (RFC 8011, 5.3.7) to our own, or to null if the job is stuck. `completed` does not prove that the page came out: with
 * most backends, CUPS reports it as soon as the printer has taken the bytes.
 */
function parseJobState(job: Group): SpooledState | null {
  const detail = parseText(job['job-printer-state-message']);
  switch (job['job-state']) {
    case 'pending':
      return { state: 'submitted' };
    case 'pending-held': {
      const isRetried = job['job-state-reasons'] === 'resources-are-not-ready';
      const reasons = job['job-printer-state-reasons'];
      return isRetried && (hasEmptyTray(reasons) || WAITING_STATES.includes(parseReasons(reasons))) ? { state: 'submitted' } : null;
    }
    case 'processing':
      return { state: 'printing' };
    case 'completed':
      return { state: 'done' };
    case 'canceled':
      // Only a job that had an error has a message.
      return { state: 'failed', reason: detail === null ? 'cancelled' : 'aborted', detail };
    case 'aborted':
      return { state: 'failed', reason: 'aborted', detail };
    default:
      return null;
  }
}

function parsePrinter(group: Group, defaultName: unknown): PrinterView | null {
  const name = group['printer-name'];
  if (typeof name !== 'string') return null;
  const reasons = group['printer-state-reasons'];
  const isStopped = group['printer-state'] === 'stopped' || group['printer-is-accepting-jobs'] === false;
  const state = parseReasons(reasons, ...(isStopped ? ['paused'] : []));
  return {
    name,
    label: parseText(group['printer-info']) ?? name.replaceAll('_', ' '),
    isDefault: name === defaultName,
    state,
    detail: parseText(group['printer-state-message']) ?? (state === 'faulty' ? String(reasons) : null),
    ...(hasEmptyTray(reasons) && { hasEmptyTray: true }),
    ...parseMedia(group['media-default']),
  };
}

/** Returns the state that a printer's reasons stand for. Each argument is a reason or a list of them. */
function parseReasons(...values: readonly (Group[string] | undefined)[]): PrinterState {
  const states = values.flat().map((reason) => PRINTER_REASONS.find(([pattern]) => pattern.test(String(reason)))?.[1] ?? 'untold');
  return STATE_ORDER.find((state) => states.includes(state)) ?? 'ready';
}

function hasEmptyTray(reasons: Group[string] | undefined): boolean {
  return [reasons].flat().some((reason) => EMPTY_TRAY_REASON.test(String(reason)));
}

function parseText(value: Group[string] | undefined): string | null {
  return typeof value === 'string' && value.trim() !== '' ? value.trim() : null;
}
