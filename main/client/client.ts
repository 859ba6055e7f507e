import { randomBytes } from 'node:crypto';
import { isChanging, type Request } from '../../shared/api/requests';
import { exitStatus, type ProgressResponse, type Response } from '../../shared/api/responses';
import { changesState } from '../../shared/commands';
import { HELP_TEXT, type ParsedLine, parseLine } from '../../shared/commands/commandLine';
import { formatResponse, progressText } from '../../shared/commands/output';
import { CurrencyNeeded } from '../../shared/commands/parsing';
import type { ShowRequest } from '../../shared/commands/show';
import { NO_CURRENCY } from '../../shared/domain/money';
import { findEndpoint } from './address';
import { Connection } from './connection';
import type { Output } from './output';
import { showText, showWhole } from './show';

const CLIENT_ID_BYTES = 6;
/** Interval of `status --watch`. */
const WATCH_MS = 500;

/** The kiosk's data folder, or why it is unknown. */
export type DataFolder = { readonly ok: true; readonly data: string } | { readonly ok: false; readonly message: string };

type Opened = { readonly ok: true; readonly connection: Connection } | { readonly ok: false; readonly message: string };

export interface ClientOptions {
  readonly json: boolean;
  readonly dataFolder: DataFolder;
  /** The command that starts the kiosk. */
  readonly startCommand: string;
  readonly output: Output;
  /** Prints progress as text, line by line. */
  readonly printProgress: (text: string) => void;
}

/** Sends typed commands to a running kiosk and prints the answers as they come. */
export class Client {
  private status: number = 0;
  private counter = 0;
  private opened: Promise<Opened> | null = null;
  private currency: Promise<string> | null = null;
  private readonly name = `c-${randomBytes(CLIENT_ID_BYTES).toString('hex')}`;

  constructor(private readonly options: ClientOptions) {}

  /** The highest status of all answers. */
  get exitStatus(): number {
    return this.status;
  }

  /** Resolves when the line's last answer is printed. @param line the line's number, from 1 */
  async run(line: number, text: string): Promise<void> {
    const parsed = await this.parsed(text);
    if (parsed === null) return;
    if (!parsed.ok) {
      const { op, message, id } = parsed;
      const requestId = changesState(op) ? { requestId: id ?? this.newId() } : {};
      return this.answer(line, { ok: false, op, ...requestId, reason: 'bad_request', message });
    }
    const request = this.named(parsed.request);
    if (request.op === 'help') return this.answer(line, { ok: true, op: 'help', text: HELP_TEXT });
    const opened = await this.connected();
    if (!opened.ok) return this.answer(line, unreachable(request, opened.message));
    if (request.op === 'show') return this.show(opened.connection, line, request);
    if (request.op === 'status' && request.watch) return this.watch(line);
    const response = await opened.connection.execute(request, (progress) => this.progress(line, progress));
    return this.answer(line, response, opened.connection.currency);
  }

  /** Prints the status whenever it changes, also when the kiosk ends or returns, until the client ends. */
  private async watch(line: number): Promise<never> {
    let last = '';
    for (;;) {
      const opened = await this.connected();
      const response = opened.ok ? await opened.connection.execute({ op: 'status' }) : unreachable({ op: 'status' }, opened.message);
      const text = JSON.stringify(response);
      if (text !== last) await this.answer(line, response);
      last = text;
      await new Promise((resolve) => setTimeout(resolve, WATCH_MS));
    }
  }

  async close(): Promise<void> {
    const opened = await this.opened;
    if (opened?.ok) opened.connection.close();
  }

  /** Only the kiosk knows the currency of typed amounts. Lines are sent in order, so later ones wait for it, too. */
  private async parsed(text: string): Promise<ParsedLine | null> {
    try {
      return parseLine(text, this.currency === null ? null : await this.currency);
    } catch (error) {
      if (!(error instanceof CurrencyNeeded)) throw error;
      this.currency ??= this.askCurrency();
      return parseLine(text, await this.currency);
    }
  }

  private async askCurrency(): Promise<string> {
    const opened = await this.connected();
    if (!opened.ok) return NO_CURRENCY;
    await opened.connection.execute({ op: 'status' });
    return opened.connection.currency;
  }

  /** Gives a request an id, so that the client can name it even if the kiosk dies. */
  private named(request: Request): Request {
    return isChanging(request) && request.id === undefined ? { ...request, id: this.newId() } : request;
  }

  private newId(): string {
    this.counter += 1;
    return `${this.name}:${this.counter}`;
  }

  /** One connection for all lines, which are sent in order. Connects again after the kiosk has restarted. */
  private async connected(): Promise<Opened> {
    for (;;) {
      this.opened ??= this.open();
      const tried = this.opened;
      const opened = await tried;
      if (opened.ok && !opened.connection.closed) return opened;
      if (this.opened === tried) this.opened = null;
      if (!opened.ok) return opened;
    }
  }

  private async open(): Promise<Opened> {
    const { dataFolder, startCommand } = this.options;
    if (!dataFolder.ok) return dataFolder;
    try {
      return { ok: true, connection: await Connection.open(await findEndpoint(dataFolder.data)) };
    } catch (error) {
      return { ok: false, message: whyNot((error as NodeJS.ErrnoException).code, dataFolder.data, startCommand) };
    }
  }

  /** As text: prints the state, then the log by page. */
  private async show(connection: Connection, line: number, request: ShowRequest): Promise<void> {
    const { json, output } = this.options;
    const ask = (page: ShowRequest) => connection.execute(page);
    if (json) return this.answer(line, await showWhole(ask, request));
    const pages = showText(ask, request, connection);
    let next = await pages.next();
    const release = await output.claim();
    try {
      for (; !next.done; next = await pages.next()) await output.write(next.value);
    } finally {
      release();
    }
    if (next.value !== null) await this.answer(line, next.value);
  }

  private progress(line: number, { ok, ...rest }: ProgressResponse): void {
    if (this.options.json) void this.options.output.print(JSON.stringify({ ok, line, ...rest }));
    else this.options.printProgress(progressText({ ok, ...rest }));
  }

  private async answer(line: number, response: Response, currency = NO_CURRENCY): Promise<void> {
    this.status = Math.max(this.status, exitStatus(response));
    const { ok, ...rest } = response;
    await this.options.output.print(this.options.json ? JSON.stringify({ ok, line, ...rest }) : formatResponse(response, currency));
  }
}

function unreachable(request: Request, message: string): Response {
  const id = 'id' in request && request.id !== undefined ? { requestId: request.id } : {};
  return { ok: false, op: request.op, ...id, reason: 'unreachable', message };
}

function whyNot(code: string | undefined, data: string, startCommand: string): string {
  if (code === 'EACCES' || code === 'EPERM') return `the kiosk at ${data} was started by another user: only that user can command it`;
  if (code === 'ENOENT' || code === 'ECONNREFUSED') return `no kiosk is running in ${data}; start it with: ${startCommand}`;
  return `the kiosk at ${data} can't be reached (${code ?? 'unknown error'}); start it with: ${startCommand}`;
}
