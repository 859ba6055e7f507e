import { once } from 'node:events';
import { type ClientRequest, type IncomingMessage, request as startRequest } from 'node:http';
import os from 'node:os';
import type { Group, Response } from '@sealsystems/ipp';
import { Budget, measureMs } from '../../lib/budget';
import { withTimeout } from '../../lib/timeout';

/**
 * The timeout for a complete response from the spooler. A local spooler either responds at once or hangs: in old versions of CUPS, one slow
 * client blocks all others (CVE-2025-58436).
 */
const RESPONSE_TIMEOUT_MS = 5_000;
/** The timeout for submitting a page. It is longer than usual, because a timeout leaves it unknown whether the page was printed. */
const SUBMIT_TIMEOUT_MS = 10_000;
const IPP_PORT = 631;
const SOCKET_PATHS = ['/run/cups/cups.sock', '/var/run/cups/cups.sock', '/private/var/run/cupsd'];
/** The longest response that is asked for lists 500 jobs, each with a message of at most 1 KB. */
const RESPONSE_BYTES_MAX = 1_000_000;
/** The processor time for parsing responses, in ms. While it is used up, nothing is sent. An ordinary response takes less than 1 ms. */
const parseBudget = new Budget(50, 500);
const SPOOLER = 'spooler';

/** Loads the IPP library on first use, because it is as large as the kiosk's own code. */
async function loadLibrary() {
  return (await import('@sealsystems/ipp')).default;
}

/** The spooler did not respond. If `sent` is true, it may have received the request. */
export class NoResponseError extends Error {
  override readonly name = 'NoResponseError';
  constructor(
    message: string,
    readonly sent: boolean,
  ) {
    super(message);
  }
}

type Address = { readonly socketPath: string } | { readonly host: string; readonly port: number };

/** Returns the addresses to try, in the order that CUPS' own tools use: CUPS_SERVER, the system's socket, and local port 631. */
function listSpoolerAddresses(): readonly Address[] {
  const { CUPS_SERVER } = process.env;
  if (CUPS_SERVER?.startsWith('/')) return [{ socketPath: CUPS_SERVER }];
  if (CUPS_SERVER) {
    const [, host = CUPS_SERVER, port] = /^(.*?)(?::(\d+))?$/.exec(CUPS_SERVER) ?? [];
    return [{ host, port: port === undefined ? IPP_PORT : Number(port) }];
  }
  return [...SOCKET_PATHS.map((socketPath) => ({ socketPath })), { host: '127.0.0.1', port: IPP_PORT }];
}

/**
 * Sends one IPP request to the spooler. A refusal is not thrown: it is returned as a response with an error status.
 * @param target the path of the printer or job, for example /printers/front
 * @throws NoResponseError if the spooler can't be reached, or gives no valid response in time
 */
export async function sendRequest(
  operation: string,
  target: string,
  operationAttributes: Group,
  options: { readonly job?: Group; readonly data?: Uint8Array } = {},
): Promise<Response> {
  if (parseBudget.balance(SPOOLER) < 0) throw new NoResponseError('EBUSY', false);
  const ipp = await loadLibrary();
  const body = ipp.serialize({
    operation,
    'operation-attributes-tag': {
      'attributes-charset': 'utf-8',
      'attributes-natural-language': 'en',
      ...(target === '/' ? {} : { 'printer-uri': `ipp://localhost${target}` }),
      'requesting-user-name': getUserName(),
      ...operationAttributes,
    },
    ...(options.job === undefined ? {} : { 'job-attributes-tag': options.job }),
    ...(options.data === undefined ? {} : { data: Buffer.from(options.data) }),
  });
  let firstError: NoResponseError | null = null;
  for (const address of listSpoolerAddresses()) {
    try {
      return parseResponse(ipp, await post(address, target, body, options.data === undefined ? RESPONSE_TIMEOUT_MS : SUBMIT_TIMEOUT_MS));
    } catch (error) {
      if (!(error instanceof NoResponseError)) throw error;
      if (error.sent) throw error;
      firstError ??= error;
    }
  }
  throw firstError ?? new NoResponseError('ENOENT', false);
}

function parseResponse(ipp: Awaited<ReturnType<typeof loadLibrary>>, response: Buffer): Response {
  let parsed: Response | undefined;
  const parse = () => {
    try {
      // Make the library read lengths as unsigned. A negative length would move its parser backwards, into an endless synchronous loop.
      parsed = ipp.parse(Object.assign(response, { readInt16BE: response.readUInt16BE }));
    } catch {
      // A response that can't be parsed is charged too.
    }
  };
  parseBudget.spend(measureMs(parse), SPOOLER);
  if (parsed === undefined) throw new NoResponseError('EBADMSG', true);
  return parsed;
}

export function isSuccessful({ statusCode }: Response): boolean {
  return statusCode.startsWith('successful');
}

/** Normalizes attribute groups to an array. The library returns a single group as an object, and none as undefined. */
export function toGroups(value: Group | readonly Group[] | undefined): readonly Group[] {
  if (value === undefined) return [];
  return Array.isArray(value) ? (value as readonly Group[]) : [value as Group];
}

function getUserName(): string {
  try {
    return os.userInfo().username;
  } catch {
    return 'kiosk';
  }
}

/**
 * Posts a request over its own connection, so that it can't delay other requests. The request is written in one piece, so that the spooler
 * is never left with half a request if the kiosk is stopped.
 */
async function post(address: Address, path: string, body: Buffer, timeoutMs: number): Promise<Buffer> {
  let wasSent = false;
  const headers = { Host: 'localhost', 'Content-Type': 'application/ipp', 'Content-Length': body.length };
  const request = startRequest({ ...address, method: 'POST', path, headers, agent: false });
  // This listener only prevents an unhandled error. `readResponse` sees every error, through either the request or the response stream.
  request.on('error', () => {});
  request.on('socket', (socket) => {
    const onConnect = () => {
      wasSent = true;
    };
    if (socket.connecting) socket.once('connect', onConnect);
    else onConnect();
  });
  try {
    return await withTimeout(readResponse(request.end(body)), timeoutMs, 'the spooler');
  } catch (error) {
    request.destroy();
    const { code, message } = error as NodeJS.ErrnoException;
    throw new NoResponseError(code ?? message, wasSent);
  }
}

async function readResponse(request: ClientRequest): Promise<Buffer> {
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  const chunks: Buffer[] = [];
  let byteCount = 0;
  for await (const chunk of response) {
    chunks.push(chunk);
    byteCount += chunk.length;
    if (byteCount > RESPONSE_BYTES_MAX) throw new Error('EMSGSIZE');
  }
  if (response.statusCode !== 200) throw new Error(`HTTP ${response.statusCode}`);
  return Buffer.concat(chunks);
}
