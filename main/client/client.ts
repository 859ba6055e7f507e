import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { HELP_TEXT, type ParsedLine, parseLine } from '../../shared/api/commandLine';
import { isMutating, type Request } from '../../shared/api/requests';
import { exitStatus, type ProgressResponse, type Response } from '../../shared/api/responses';
import { changesState } from '../../shared/commands';
import { CurrencyRequiredError } from '../../shared/commands/parsing';
import type { ShowRequest } from '../../shared/commands/show';
import { NO_CURRENCY } from '../../shared/domain/money';
import { findEndpoint } from './address';
import { Connection, clientRefusal } from './connection';
import { formatResponse, progressText } from './format';
import { collectShowResponse, streamShowText } from './show';

const CLIENT_ID_BYTES = 6;
const WATCH_INTERVAL_MS = 500;

export type DataFolderResult = { readonly ok: true; readonly data: string } | { readonly ok: false; readonly message: string };

type OpenResult = { readonly ok: true; readonly connection: Connection } | { readonly ok: false; readonly message: string };

export interface ClientOptions {
  readonly json: boolean;
  readonly dataFolder: DataFolderResult;
  readonly startCommand: string;
  readonly output: Output;
  readonly printProgress: (text: string) => void;
}

/** Sends typed commands to a running kiosk and prints the responses as they arrive. */
export class Client {
  private status: number = 0;
  private idCounter = 0;
  private pendingOpen: Promise<OpenResult> | null = null;
  private currency: Promise<string> | null = null;
  private readonly clientId = `c-${randomBytes(CLIENT_ID_BYTES).toString('hex')}`;

  constructor(private readonly options: ClientOptions) {}

  get exitStatus(): number {
    return this.status;
  }

  /** Runs one line of input and resolves when its last response is printed. `line` is the line number, starting at 1. */
  async run(line: number, text: string): Promise<void> {
    const importArguments = /^\s*event\s+import(?:\s|$)(.*)/s.exec(text)?.[1];
    if (importArguments !== undefined) return this.importEvents(line, importArguments);
    const parsed = await this.parse(text);
    if (parsed === null) return;
    if (!parsed.ok) {
      const { op, message, id } = parsed;
      const requestId = changesState(op) ? { requestId: id ?? this.newId() } : {};
      return this.printResponse(line, { ok: false, op, ...requestId, reason: 'bad_request', message });
    }
    const request = this.withId(parsed.request);
    if (request.op === 'help') return this.printResponse(line, { ok: true, op: 'help', text: HELP_TEXT });
    const openResult = await this.connect();
    if (!openResult.ok) return this.printResponse(line, clientRefusal(request, 'unreachable', openResult.message));
    if (request.op === 'show') return this.show(openResult.connection, line, request);
    if (request.op === 'status' && request.watch) return this.watch(line);
    const response = await openResult.connection.execute(request, (progress) => this.printProgress(line, progress));
    return this.printResponse(line, response, openResult.connection.currency);
  }

  private async importEvents(line: number, text: string): Promise<void> {
    // Load this on demand, because it imports ical.js.
    const { formatImport, importEvents } = await import('./eventImport');
    const response = await importEvents(text, (request) => this.execute(this.withId(request)));
    if (!response.ok) this.status = Math.max(this.status, exitStatus(response));
    const { ok, ...rest } = response;
    await this.options.output.print(this.options.json ? JSON.stringify({ ok, line, ...rest }) : formatImport(response));
  }

  private async execute(request: Request): Promise<Response> {
    const openResult = await this.connect();
    return openResult.ok ? openResult.connection.execute(request) : clientRefusal(request, 'unreachable', openResult.message);
  }

  /** Polls the status forever and prints every change, including when the kiosk stops or restarts. */
  private async watch(line: number): Promise<never> {
    let previousText = '';
    for (;;) {
      const response = await this.execute({ op: 'status' });
      const text = JSON.stringify(response);
      if (text !== previousText) await this.printResponse(line, response);
      previousText = text;
      await new Promise((resolve) => setTimeout(resolve, WATCH_INTERVAL_MS));
    }
  }

  async close(): Promise<void> {
    const openResult = await this.pendingOpen;
    if (openResult?.ok) openResult.connection.close();
  }

  /**
   * Parses a line. If it contains an amount of money, the site's currency is first fetched from the kiosk. Later lines wait for that fetch
   * too, so that all commands are sent in order.
   */
  private async parse(text: string): Promise<ParsedLine | null> {
    try {
      return parseLine(text, this.currency === null ? null : await this.currency);
    } catch (error) {
      if (!(error instanceof CurrencyRequiredError)) throw error;
      this.currency ??= this.fetchCurrency();
      return parseLine(text, await this.currency);
    }
  }

  private async fetchCurrency(): Promise<string> {
    const openResult = await this.connect();
    if (!openResult.ok) return NO_CURRENCY;
    await openResult.connection.execute({ op: 'status' });
    return openResult.connection.currency;
  }

  /** Adds an id to a request that has none, so that the user can retry it even if the kiosk dies. */
  private withId(request: Request): Request {
    return isMutating(request) && request.id === undefined ? { ...request, id: this.newId() } : request;
  }

  private newId(): string {
    this.idCounter += 1;
    return `${this.clientId}:${this.idCounter}`;
  }

  /** Returns the connection that all lines share, so that they arrive in order. It reconnects after the kiosk has restarted. */
  private async connect(): Promise<OpenResult> {
    for (;;) {
      this.pendingOpen ??= this.open();
      const attempt = this.pendingOpen;
      const openResult = await attempt;
      if (openResult.ok && !openResult.connection.closed) return openResult;
      if (this.pendingOpen === attempt) this.pendingOpen = null;
      if (!openResult.ok) return openResult;
    }
  }

  private async open(): Promise<OpenResult> {
    const { dataFolder, startCommand } = this.options;
    if (!dataFolder.ok) return dataFolder;
    try {
      return { ok: true, connection: await Connection.open(await findEndpoint(dataFolder.data)) };
    } catch (error) {
      return { ok: false, message: describeConnectError((error as NodeJS.ErrnoException).code, dataFolder.data, startCommand) };
    }
  }

  /** Prints the state and the log: as one line of JSON, or as text, page by page. */
  private async show(connection: Connection, line: number, request: ShowRequest): Promise<void> {
    const { json, output } = this.options;
    const execute = (page: ShowRequest) => connection.execute(page);
    if (json) return this.printResponse(line, await collectShowResponse(execute, request));
    const pages = streamShowText(execute, request, connection);
    let next = await pages.next();
    const failure = await output.withLock(async () => {
      for (; !next.done; next = await pages.next()) await output.write(next.value);
      return next.value;
    });
    if (failure !== null) await this.printResponse(line, failure);
  }

  private printProgress(line: number, { ok, ...rest }: ProgressResponse): void {
    if (this.options.json) void this.options.output.print(JSON.stringify({ ok, line, ...rest }));
    else this.options.printProgress(progressText({ ok, ...rest }));
  }

  private async printResponse(line: number, response: Response, currency = NO_CURRENCY): Promise<void> {
    this.status = Math.max(this.status, exitStatus(response));
    const { ok, ...rest } = response;
    await this.options.output.print(this.options.json ? JSON.stringify({ ok, line, ...rest }) : formatResponse(response, currency));
  }
}

function describeConnectError(code: string | undefined, data: string, startCommand: string): string {
  if (code === 'EACCES' || code === 'EPERM') return `the kiosk at ${data} was started by another user: only that user can command it`;
  if (code === 'ENOENT' || code === 'ECONNREFUSED') return `no kiosk is running in ${data}; start it with: ${startCommand}`;
  return `the kiosk at ${data} can't be reached (${code ?? 'unknown error'}); start it with: ${startCommand}`;
}

/** Writes the responses of concurrent commands to one stream without interleaving them, and respects backpressure. */
export class Output {
  private lockQueue: Promise<unknown> = Promise.resolve();

  constructor(private readonly stream: Writable) {}

  /** Waits for exclusive use of the stream, and then runs `task`. Nobody else writes until it has finished. */
  withLock<T>(task: () => Promise<T>): Promise<T> {
    const result = this.lockQueue.then(task);
    this.lockQueue = result.catch(() => undefined);
    return result;
  }

  /** Writes lines to the stream. The caller must hold the lock from `withLock`. */
  async write(lines: readonly string[]): Promise<void> {
    if (lines.length === 0) return;
    if (!this.stream.write(`${lines.join('\n')}\n`)) await once(this.stream, 'drain');
  }

  print(line: string): Promise<void> {
    return this.withLock(() => this.write([line]));
  }
}
