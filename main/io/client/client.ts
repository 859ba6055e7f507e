import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { type ParsedLine, parseLine, respondToHelp } from '../../../shared/api/commandLine';
import { getRequestId, isMutating, type Request } from '../../../shared/api/requests';
import { getExitStatus, type Refusal, type Response } from '../../../shared/api/responses';
import type { KioskId } from '../../../shared/ballot';
import { changesState } from '../../../shared/commands';
import type { ShowRequest } from '../../../shared/commands/site/show';
import type { StatusResponse } from '../../../shared/commands/site/status';
import type { TraceRequest } from '../../../shared/commands/site/trace';
import { NO_SITE, type SiteFormat } from '../../../shared/i18n/formatters';
import { splitCommand } from '../../../shared/terminal/keywords';
import { FormatRequiredError, TIME_OPTIONS } from '../../../shared/terminal/parsing';
import { formatTraceEvents } from '../../../shared/terminal/site/trace';
import { type Line, readOption } from '../../../shared/terminal/words';
import { SerialQueue } from '../../lib/serialQueue';
import { writeLines } from '../../lib/terminal';
import { type Result, toFailure } from '../site/load';
import { findEndpoint } from './address';
import { Connection, createClientRefusal } from './connection';
import { addEarlierAttempt, formatProgress, formatResponse, formatSilence, formatUnlinked } from './format';
import type { Execute } from './importArguments';
import { collectShowResponse, startShow } from './show';

const ID_BYTES = 6;
const WATCH_INTERVAL_MS = 500;
const TRACE_INTERVAL_MS = 200;
/** How often the text says what a change is waiting for. Most changes are done before the first time. */
const PROGRESS_INTERVAL_MS = 1_000;

export interface ClientOptions {
  readonly json: boolean;
  /** The kiosk's data folder, or the reason why it is not known. */
  readonly dataFolder: Result<string>;
  /** The command that starts the kiosk. It is suggested to the user if the kiosk is not running. */
  readonly startCommand: string;
  /** Returns the command that starts another kiosk of the site. It is suggested if that kiosk is needed, and does not answer. */
  readonly formatPeerStartCommand: (kiosk: KioskId) => string;
  /** Reports whether another kiosk of the site runs on this machine. It must not reject. */
  readonly isPeerRunning: (kiosk: KioskId) => Promise<boolean>;
  readonly output: Writable;
  readonly printProgress: (text: string) => void;
  /** Changes the text of a response before it is printed. */
  readonly editText?: (text: string) => string;
}

/** The commands whose `import` reads a file, which the client does itself. */
const FILE_COMMANDS = ['event', 'list', 'pass-list'];
const NO_FORMAT_MESSAGE = 'the kiosk has not said its currency and time zone, so nothing was sent; try again';

/** Sends the user's commands to a running kiosk and prints the responses as they arrive. */
export class Client {
  private status = 0;
  /** Everything is printed through this queue, so that the responses of concurrent commands are not interleaved. */
  private readonly outputQueue = new SerialQueue();
  private idCounter = 0;
  private pendingOpen: Promise<Result<Connection>> | null = null;
  private format: Promise<SiteFormat> | null = null;

  constructor(private readonly options: ClientOptions) {}

  /** The highest exit status of all responses so far. */
  get exitStatus(): number {
    return this.status;
  }

  /**
   * Runs one line of input and resolves when its last response is printed.
   * @param line the line number, starting at 1
   * @param signal ends a `--watch`
   */
  async run(line: number, text: Line, signal?: AbortSignal): Promise<void> {
    const words = splitCommand(text);
    const [command, action, ...rest] = words;
    if (action === 'import' && FILE_COMMANDS.includes(command!)) return this.importFile(line, command!, rest);
    const { parsed, lacksFormat } = await this.parse(words);
    if (parsed === null) return;
    if (!parsed.ok) {
      const { op, message, id } = parsed;
      const requestId = changesState(op) ? { requestId: id ?? this.newId() } : {};
      return this.printResponse(line, { ok: false, op, ...requestId, reason: 'bad_request', message });
    }
    const request = this.withRequestId(parsed.request);
    if (request.op === 'help') return this.printResponse(line, respondToHelp(request.command));
    const openResult = await this.connect();
    if (!openResult.ok) return this.printResponse(line, createClientRefusal(request, 'unreachable', openResult.message));
    if (lacksFormat) return this.printResponse(line, createClientRefusal(request, 'unreachable', NO_FORMAT_MESSAGE));
    const connection = openResult.value;
    if (request.op === 'show') return this.show(connection, line, request);
    if (request.op === 'trace') return this.trace(line, request, signal);
    if (request.op === 'status' && request.watch) return this.watch(line, signal);
    const requests = [request, ...(parsed.further ?? [])];
    for (const next of requests) {
      const response = await this.executeWithProgress(connection, line, this.withRequestId(next));
      await this.printResponse(line, addEarlierAttempt(response, getRequestId(parsed.request)), connection);
      if (response.ok) continue;
      if (next !== requests.at(-1) && !this.options.json) await this.print('the rest of the line was not run');
      return;
    }
  }

  private async executeWithProgress(connection: Connection, line: number, request: Request): Promise<Response> {
    const { json, printProgress, formatPeerStartCommand } = this.options;
    if (json) return connection.execute(request, (progress) => void this.print(formatJson(line, progress)));
    let [latestText, printedText] = ['', ''];
    const timer = setInterval(() => {
      if (latestText !== printedText) printProgress(latestText);
      printedText = latestText;
    }, PROGRESS_INTERVAL_MS);
    const response = await connection.execute(request, (progress) => {
      latestText = formatProgress(progress, formatPeerStartCommand);
    });
    clearInterval(timer);
    return response;
  }

  /** Each import is loaded on demand, because of the libraries that read its file. */
  private async importFile(line: number, op: string, text: Line): Promise<void> {
    const run = async <R extends { readonly ok: true } | Refusal>(
      importer: (text: Line, execute: Execute) => Promise<R>,
      format: (response: R, site: SiteFormat) => string,
    ) => {
      const response = await importer(text, (request) => this.execute(this.withRequestId(request)));
      if (!response.ok) this.status = Math.max(this.status, getExitStatus(response));
      await this.print(this.options.json ? formatJson(line, response) : format(response, await this.fetchFormat()));
    };
    if (op === 'list') await import('./listImport').then(({ importList, formatListImport }) => run(importList, formatListImport));
    else if (op === 'pass-list')
      await import('./passListImport').then(({ importPasses, formatPassListImport }) => run(importPasses, formatPassListImport));
    else await import('./eventImport').then(({ importEvents, formatImport }) => run(importEvents, formatImport));
  }

  private async execute(request: Request): Promise<Response> {
    const openResult = await this.connect();
    return openResult.ok ? openResult.value.execute(request) : createClientRefusal(request, 'unreachable', openResult.message);
  }

  /** Asks for the kiosk's status, and prints nothing. Resolves with null if the kiosk does not answer. */
  async readStatus(): Promise<StatusResponse | null> {
    const response = await this.execute({ op: 'status' });
    return response.ok && response.op === 'status' ? response : null;
  }

  /** Polls the status until the signal, and prints every change, including when the kiosk stops or restarts. */
  private async watch(line: number, signal?: AbortSignal): Promise<void> {
    let previousText = '';
    while (previousText === '' || !signal?.aborted) {
      const response = await this.execute({ op: 'status' });
      const text = JSON.stringify(response);
      if (text !== previousText) await this.printResponse(line, response);
      previousText = text;
      await new Promise((resolve) => setTimeout(resolve, WATCH_INTERVAL_MS));
    }
  }

  /** Prints the kiosk's protocol events. With `watch`, it goes on to print the new ones until the signal, also after a restart. */
  private async trace(line: number, { watch, json: wantsJson }: TraceRequest, signal?: AbortSignal): Promise<void> {
    const json = wantsJson ?? this.options.json;
    /** The start of the kiosk whose events were printed last, and the last of those events. It is null while the kiosk is unreachable. */
    let printed: { readonly startedAt: number; readonly seq: number } | null = null;
    for (let isFirst = true; isFirst || !signal?.aborted; isFirst = false) {
      const after: number = printed?.seq ?? 0;
      const response = await this.execute({ op: 'trace', after });
      if (!response.ok || response.op !== 'trace') {
        if (isFirst || printed !== null) await this.printResponse(line, response, null, json);
        printed = null;
      } else if (printed !== null && printed.startedAt !== response.startedAt) printed = null;
      else {
        const { startedAt, events } = response;
        if (printed === null || (json && events.length > 0)) await this.printResponse(line, response, null, json);
        else if (events.length > 0) await this.print(formatTraceEvents(response, after).join('\n'));
        printed = { startedAt, seq: events.at(-1)?.seq ?? after };
      }
      if (!watch) return;
      await new Promise((resolve) => setTimeout(resolve, TRACE_INTERVAL_MS));
    }
  }

  /** Closes the connection. A request that is in flight then gets the response that its outcome is unknown. */
  async close(): Promise<void> {
    const openResult = await this.pendingOpen;
    if (openResult?.ok) openResult.value.close();
  }

  /**
   * Parses a line. If it contains an amount of money or a time, the site's formats are first fetched from the kiosk. Later lines wait for
   * that fetch too, so that all commands are sent in order. If the fetch fails, the line must not be sent, because it may be misread.
   */
  private async parse(text: readonly string[]): Promise<{ readonly parsed: ParsedLine | null; readonly lacksFormat?: boolean }> {
    // Unlike the currency, the time zone can be changed while a prompt is open.
    if (text.some((word) => TIME_OPTIONS.includes(readOption(word)?.name ?? ''))) this.format &&= this.fetchFormat();
    try {
      const known = this.format === null ? NO_SITE : await this.format;
      if (known === NO_SITE) this.format = null;
      return { parsed: parseLine(text, known === NO_SITE ? null : known) };
    } catch (error) {
      if (!(error instanceof FormatRequiredError)) throw error;
      this.format ??= this.fetchFormat();
      const format = await this.format;
      if (format === NO_SITE) this.format = null;
      return { parsed: parseLine(text, format), lacksFormat: format === NO_SITE };
    }
  }

  private async fetchFormat(): Promise<SiteFormat> {
    const openResult = await this.connect();
    if (!openResult.ok) return NO_SITE;
    await openResult.value.execute({ op: 'status' });
    return openResult.value.format;
  }

  /** Adds an id to a request that has none, so that the user can retry it even if the kiosk dies. */
  private withRequestId(request: Request): Request {
    return isMutating(request) && request.id === undefined ? { ...request, id: this.newId() } : request;
  }

  /** Each id is random, or whoever reads the log could use the next one first, and so choose the response. */
  private newId(): string {
    this.idCounter += 1;
    return `c-${randomBytes(ID_BYTES).toString('hex')}:${this.idCounter}`;
  }

  /**
   * Returns the connection to the kiosk, and reopens it if it was closed. All commands share one connection so that they arrive in order.
   */
  private async connect(): Promise<Result<Connection>> {
    for (;;) {
      this.pendingOpen ??= this.open();
      const attempt = this.pendingOpen;
      const openResult = await attempt;
      if (openResult.ok && !openResult.value.closed) return openResult;
      if (this.pendingOpen === attempt) this.pendingOpen = null;
      if (!openResult.ok) return openResult;
    }
  }

  private async open(): Promise<Result<Connection>> {
    const { dataFolder, startCommand } = this.options;
    if (!dataFolder.ok) return dataFolder;
    try {
      return { ok: true, value: await Connection.open(await findEndpoint(dataFolder.value)) };
    } catch (error) {
      return toFailure(describeConnectError((error as NodeJS.ErrnoException).code, dataFolder.value, startCommand));
    }
  }

  /** Prints the kiosk's state and log. JSON output is a single line. Text output is streamed one page at a time. */
  private async show(connection: Connection, line: number, request: ShowRequest): Promise<void> {
    const execute = (page: ShowRequest) => connection.execute(page);
    if (this.options.json) return this.printResponse(line, await collectShowResponse(execute, request));
    const show = await startShow(execute, request);
    if (!show.ok) return this.printResponse(line, show);
    const failure = await this.outputQueue.run(async () => {
      // It is loaded on demand, because it brings all English texts with it.
      const { ShowText } = await import('./showText');
      const text = new ShowText(request, show.firstResponse, connection.format);
      const write = (lines: readonly string[]) => lines.length > 0 && this.write(lines.join('\n'));
      await write(text.formatState());
      let refusal: Refusal | null = null;
      for await (const page of show.pages) {
        if (page.ok) await write(text.formatEntries(page.log));
        else refusal = page;
      }
      await write(text.finish());
      return refusal;
    });
    if (failure !== null) await this.printResponse(line, failure);
  }

  /** `from` is the connection that the response came over. It is needed for a response with amounts or events. */
  private printResponse(line: number, response: Response, from: Connection | null = null, json = this.options.json): Promise<void> {
    this.status = Math.max(this.status, getExitStatus(response));
    if (json) return this.print(formatJson(line, response));
    const fullText = formatResponse(response, from?.format ?? NO_SITE, from?.nameEvent);
    const text = this.options.editText?.(fullText) ?? fullText;
    const silentKiosks = response.ok ? undefined : response.silentKiosks;
    if (silentKiosks === undefined) return this.print(text);
    return this.outputQueue.run(async () => {
      const { isPeerRunning, formatPeerStartCommand } = this.options;
      const runs = await Promise.all(silentKiosks.map(isPeerRunning));
      const [running, others] = [true, false].map((isRunning) => silentKiosks.filter((_, index) => runs[index] === isRunning));
      const advice = [
        running!.length > 0 && formatUnlinked(running!),
        others!.length > 0 && formatSilence(others!, formatPeerStartCommand),
      ];
      await this.write([text, ...advice].filter(Boolean).join('\n'));
    });
  }

  /** Prints a text between two responses, never in the middle of one. */
  print(text: string): Promise<void> {
    return this.outputQueue.run(() => this.write(text));
  }

  /** Writes text and a newline, and waits while the stream is full. Call it only from a task of `outputQueue`. */
  private async write(text: string): Promise<void> {
    const { output } = this.options;
    if (!writeLines(output, text)) await once(output, 'drain');
  }
}

/** Formats a response as JSON, together with the number of the input line that it answers. */
function formatJson(line: number, { ok, ...rest }: { readonly ok: boolean }): string {
  return JSON.stringify({ ok, line, ...rest });
}

function describeConnectError(code: string | undefined, data: string, startCommand: string): string {
  if (code === 'EACCES' || code === 'EPERM') return `the kiosk at ${data} was started by another user: only that user can command it`;
  if (code === 'ENOENT' || code === 'ECONNREFUSED') return `no kiosk is running in ${data}; start it with: ${startCommand}`;
  return `the kiosk at ${data} can't be reached (${code ?? 'unknown error'}); start it with: ${startCommand}`;
}
