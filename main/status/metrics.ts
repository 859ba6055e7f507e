import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import type { MetricsAddress } from './metricsAddress';

/** The maximum number of open connections. A scraper needs only one or two. */
const CONNECTIONS_MAX = 8;
const TIMEOUT_MS = 5_000;
const RETRY_MS = 2_000;
const HEADER_BYTES_MAX = 4_096;

export interface MetricsServer {
  close(): Promise<void>;
}

/**
 * Serves `GET /metrics` and nothing else. The endpoint is read-only and exposes no secrets. If the address is unavailable, the kiosk runs
 * without metrics and keeps retrying.
 * @param renderMetrics returns the response body for each request
 */
export async function startMetrics(
  { host, port }: MetricsAddress,
  renderMetrics: () => string,
  log: (line: string) => void,
): Promise<MetricsServer> {
  const server = http.createServer(
    { maxHeaderSize: HEADER_BYTES_MAX, headersTimeout: TIMEOUT_MS, requestTimeout: TIMEOUT_MS },
    (request, response) => {
      const isMetricsRequest = request.method === 'GET' && request.url?.split('?')[0] === '/metrics';
      if (!isMetricsRequest) response.writeHead(404, { connection: 'close' }).end();
      else response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' }).end(renderMetrics());
    },
  );
  server.maxConnections = CONNECTIONS_MAX;
  server.on('clientError', (_error, socket) => socket.destroy());
  let retryTimer: NodeJS.Timeout | undefined;
  server.on('error', (error: NodeJS.ErrnoException) => {
    const address = net.isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
    if (retryTimer === undefined)
      log(`metrics can't be served at ${address} (${error.code ?? String(error)}): name a free port of this machine with --metrics`);
    retryTimer = setTimeout(() => server.listen(port, host), RETRY_MS);
  });
  server.listen(port, host);
  // A failure to listen is logged and retried by the `error` handler above.
  await once(server, 'listening').catch(() => {});
  return {
    close: () =>
      new Promise((resolve) => {
        clearTimeout(retryTimer);
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
