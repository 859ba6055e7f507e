import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { HELP_TEXT, type ParsedLine, parseLine } from '../../shared/api/commandLine';
import { isChanging, type Request } from '../../shared/api/requests';
import { exitStatus, type ProgressResponse, type Response } from '../../shared/api/responses';
import { changesState } from '../../shared/commands';
import { CurrencyNeeded } from '../../shared/commands/parsing';
import type { ShowRequest } from '../../shared/commands/show';
import { NO_CURRENCY } from '../../shared/domain/money';
import { findEndpoint } from './address';
import { Connection, refusal } from './connection';
import { formatResponse, progressText } from './format';
import { showText, showWhole } from './show';

const CLIENT_ID_BYTES = 6;
/** Interval of `status --watch`. */
const WATCH_MS = 500;

/** The kiosk's data folder, or why it is unknown. */
export type DataFolder = { readonly ok: true; readonly data: string } | { readonly ok: false; readonly message: string };

type OpenResult = { readonly ok: true; readonly connection: Connection } | { readonly ok: false; readonly message: string };

export interface ClientOptions {
  readonly json: boolean;
  readonly dataFolder: DataFolder;
  /** The command that starts the kiosk. */
  readonly startCommand: string;
  readonly output: Output;
  /** Prints progress as text, line by line. */
  readonly printProgress: (text: string) => void;
}

/** Sends typed commands to a running kiosk and prints the responses as they arrive. */
export class Client {
  private status: number = 0;
  private counter = 0;
  private opened: Promise<OpenResult> | null = null;
  private currency: Promise<string> | null = null;
  private readonly name = `c-${randomBytes(CLIENT_ID_BYTES).toString('hex')}`;

  constructor(private readonly options: ClientOptions) {}

  /** The highest exit status of all responses so far. */
  get exitStatus(): number {
    return this.status;
  }

  /** Runs one line of input, and resolves when its last response is printed. @param line the line's number, from 1 */
  async run(line: number, text: string): Promise<void> {
    const parsed = await this.parse(text);
    if (parsed === null) return;
    if (!parsed.ok) {
      const { op, message, id } = parsed;
      const requestId = changesState(op) ? { requestId: id ?? this.newId() } : {};
      return this.printResponse(line, { ok: false, op, ...requestId, reason: 'bad_request', message });
    }
    const request = this.withId(parsed.request);
    if (request.op === 'help') return this.printResponse(line, { ok: true, op: 'help', text: HELP_TEXT });
    const opened = await this.connect();
    if (!opened.ok) return this.printResponse(line, refusal(request, 'unreachable', opened.message));
    if (request.op === 'show') return this.show(opened.connection, line, request);
    if (request.op === 'status' && request.watch) return this.watch(line);
    const response = await opened.connection.execute(request, (progress) => this.printProgress(line, progress));
    return this.printResponse(line, response, opened.connection.currency);
  }

  /** Prints the status whenever it changes, also when the kiosk ends or returns, until the client ends. */
  private async watch(line: number): Promise<never> {
    let last = '';
    for (;;) {
      const opened = await this.connect();
      const response = opened.ok
        ? await opened.connection.execute({ op: 'status' })
        : refusal({ op: 'status' }, 'unreachable', opened.message);
      const text = JSON.stringify(response);
      if (text !== last) await this.printResponse(line, response);
      last = text;
      await new Promise((resolve) => setTimeout(resolve, WATCH_MS));
    }
  }

  async close(): Promise<void> {
    const opened = await this.opened;
    if (opened?.ok) opened.connection.close();
  }

  /** Parses a line. One with an amount needs the kiosk's currency first; later lines then wait for it too, so that they stay in order. */
  private async parse(text: string): Promise<ParsedLine | null> {
    try {
      return parseLine(text, this.currency === null ? null : await this.currency);
    } catch (error) {
      if (!(error instanceof CurrencyNeeded)) throw error;
      this.currency ??= this.fetchCurrency();
      return parseLine(text, await this.currency);
    }
  }

  private async fetchCurrency(): Promise<string> {
    const opened = await this.connect();
    if (!opened.ok) return NO_CURRENCY;
    await opened.connection.execute({ op: 'status' });
    return opened.connection.currency;
  }

  /** Adds an id to a request that has none, so that the user can retry it even if the kiosk dies. */
  private withId(request: Request): Request {
    return isChanging(request) && request.id === undefined ? { ...request, id: this.newId() } : request;
  }

  private newId(): string {
    this.counter += 1;
    return `${this.name}:${this.counter}`;
  }

  /** Returns the connection that all lines share, so that they arrive in order. It reconnects after the kiosk has restarted. */
  private async connect(): Promise<OpenResult> {
    for (;;) {
      this.opened ??= this.open();
      const tried = this.opened;
      const opened = await tried;
      if (opened.ok && !opened.connection.closed) return opened;
      if (this.opened === tried) this.opened = null;
      if (!opened.ok) return opened;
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
    const ask = (page: ShowRequest) => connection.execute(page);
    if (json) return this.printResponse(line, await showWhole(ask, request));
    const pages = showText(ask, request, connection);
    let next = await pages.next();
    const release = await output.claim();
    try {
      for (; !next.done; next = await pages.next()) await output.write(next.value);
    } finally {
      release();
    }
    if (next.value !== null) await this.printResponse(line, next.value);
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

/** Writes the responses of many commands to one stream without mixing them, at the stream's own speed. */
export class Output {
  private turn: Promise<void> = Promise.resolve();

  constructor(private readonly stream: Writable) {}

  /** Waits for exclusive use of the stream. Nobody else writes until the returned function is called. */
  async claim(): Promise<() => void> {
    const before = this.turn;
    let release = (): void => {};
    const mine = new Promise<void>((resolve) => {
      release = resolve;
    });
    this.turn = before.then(() => mine);
    await before;
    return release;
  }

  /** Writes lines to the stream. The caller must hold the claim. */
  async write(lines: readonly string[]): Promise<void> {
    if (lines.length === 0) return;
    if (!this.stream.write(`${lines.join('\n')}\n`)) await once(this.stream, 'drain');
  }

  /** Writes one response, after all earlier claims are released. */
  async print(line: string): Promise<void> {
    const release = await this.claim();
    try {
      await this.write([line]);
    } finally {
      release();
    }
  }
}
