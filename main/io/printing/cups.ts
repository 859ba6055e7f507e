import type { Group } from '@sealsystems/ipp';
import type { PrinterState, PrinterView } from '../../../shared/api/printing';
import { type PageSize, SHEET_FORMATS, SHEET_SIZES, type SheetFormat } from '../../../shared/domain/paper';
import { localized } from '../../../shared/i18n/messages';
import { isSuccessful, NoResponseError, sendRequest, toGroups } from './ipp';
import type { SpooledState, Spooler, Submission, SubmitResult } from './spooler';

/** The maximum number of jobs to search when looking for a job by name. CUPS keeps 500 jobs by default. */
const JOBS_MAX = 500;
const SHEET_MEDIA: Readonly<Record<SheetFormat, string>> = { a4: 'iso_a4_210x297mm', letter: 'na_letter_8.5x11in' };

const JOB_ATTRIBUTES = ['job-id', 'job-name', 'job-state', 'job-state-reasons', 'job-printer-state-message'];
const PRINTER_ATTRIBUTES = [
  'printer-name',
  'printer-info',
  'printer-state',
  'printer-state-reasons',
  'printer-state-message',
  'printer-is-accepting-jobs',
];

/**
 * Maps IPP's job states (RFC 8011, 5.3.7) to our own. `completed` does not prove that the page came out: with most backends, CUPS reports
 * it as soon as the printer has taken the bytes.
 */
const JOB_STATES: Readonly<Record<string, 'submitted' | 'printing' | 'done' | 'cancelled' | 'aborted'>> = {
  pending: 'submitted',
  'pending-held': 'submitted',
  processing: 'printing',
  'processing-stopped': 'printing',
  canceled: 'cancelled',
  aborted: 'aborted',
  completed: 'done',
};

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

  async find(printer: string, names: readonly string[]): Promise<ReadonlyMap<string, SpooledState> | null> {
    const jobsByName = await this.findJobs(printer, names);
    return jobsByName === null ? null : new Map([...jobsByName].map(([name, group]) => [name, parseJobState(group)]));
  }

  async cancel(printer: string, name: string): Promise<void> {
    const id = (await this.findJobs(printer, [name]))?.get(name)?.['job-id'];
    if (typeof id !== 'number') return;
    await sendRequest('Cancel-Job', printerPath(printer), { 'job-id': id }).catch(nullIfNoResponse);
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

function printerPath(printer: string): string {
  return `/printers/${encodeURIComponent(printer)}`;
}

function parseJobState(group: Group): SpooledState {
  const state = JOB_STATES[String(group['job-state'])] ?? 'submitted';
  if (state !== 'cancelled' && state !== 'aborted') return { state };
  return { state: 'failed', reason: state, detail: parseText(group['job-printer-state-message']) };
}

function parsePrinter(group: Group, defaultName: unknown): PrinterView | null {
  const name = group['printer-name'];
  if (typeof name !== 'string') return null;
  return {
    name,
    label: parseText(group['printer-info']) ?? name.replaceAll('_', ' '),
    isDefault: name === defaultName,
    state: parsePrinterState(group),
    detail: parseText(group['printer-state-message']),
  };
}

/**
 * Derives a printer's state from its IPP attributes. The severity suffix of a reason (RFC 8011, 5.4.12) is ignored, so `media-empty-error`
 * is treated as `media-empty`.
 */
function parsePrinterState(group: Group): PrinterState {
  const value = group['printer-state-reasons'];
  const reasons = (Array.isArray(value) ? value : [value]).map((reason) => String(reason).replace(/-(error|warning|report)$/, ''));
  if (reasons.includes('cover-open') || reasons.includes('door-open')) return 'cover_open';
  if (reasons.includes('media-empty') || reasons.includes('media-needed')) return 'out_of_paper';
  if (reasons.some((reason) => ['offline', 'connecting-to-device', 'timed-out', 'shutdown'].includes(reason))) return 'unreachable';
  if (group['printer-state'] === 'stopped' || group['printer-is-accepting-jobs'] === false) return 'stopped';
  return reasons.includes('media-low') ? 'paper_low' : 'ready';
}

function parseText(value: Group[string] | undefined): string | null {
  return typeof value === 'string' && value.trim() !== '' ? value.trim() : null;
}
