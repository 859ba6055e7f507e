import { afterEach, describe, expect, it, vi } from 'vitest';
import { type ConnectionFlood, connectFlood, PLAIN_FLOODS } from '../../../e2e/harness/floods';
import { findFreePorts } from '../../../scripts/ports.mjs';
import type { Response } from '../../../shared/api/responses';
import type { KioskView } from '../../../shared/api/service';
import { Meter } from '../../io/mesh/meter';
import { type MetricsServer, startMetrics } from './metrics';
import { parseMetricsAddress } from './metricsAddress';
import { MetricsCollector } from './metricsCollector';

const servers: MetricsServer[] = [];
afterEach(() => Promise.all(servers.splice(0).map((metrics) => metrics.close())));

const VIEW = {
  kiosk: { id: 2, name: 'Two' },
  site: { id: 'cam"pus\\', place: '', currency: 'USD', timeZone: 'UTC', region: 'US' },
  connection: 'selling',
  role: 'leader',
  reachableMemberCount: 2,
  memberCount: 3,
  events: [{ id: 'match', sold: 4, remaining: 96 }],
  kiosks: [
    { id: 1, isSelf: false, isConnected: true, lag: 3 },
    { id: 2, isSelf: true, isConnected: true, lag: 0 },
    { id: 3, isSelf: false, isConnected: false, lag: null },
  ],
  applied: 17,
  runtime: 'node 20',
  appVersion: '1.2.3',
  pending: [],
  generation: 1,
  problem: null,
} as unknown as KioskView;

async function get(port: number, path: string, method = 'GET') {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, headers: { connection: 'close' } });
  return { status: response.status, type: response.headers.get('content-type'), body: await response.text() };
}

describe('metrics', () => {
  it("have Prometheus' text format: each family is described once, and labels are escaped", () => {
    const metrics = new MetricsCollector(1_790_000_000_000);
    metrics.record({ ok: true, op: 'buy' } as Response, 4);
    metrics.record({ ok: true, op: 'buy' } as Response, 700);
    metrics.record({ ok: false, op: 'buy', reason: 'sold_out', message: '' }, 1);
    const text = metrics.render(VIEW, 1_000_000);
    const families = [...text.matchAll(/^# TYPE (\S+) (gauge|counter|histogram)$/gm)].map(([, name]) => name);
    expect(new Set(families).size).toBe(families.length);
    for (const line of text.trimEnd().split('\n'))
      if (!line.startsWith('#')) expect(line).toMatch(/^quorum_kiosk_[a-z_]+(\{([a-z]+="(\\.|[^"\\])*",?)+\})? -?[0-9.e+]+$/);
    expect(text).toContain('quorum_kiosk_info{kiosk="2",site="cam\\"pus\\\\",version="1.2.3",runtime="node 20"} 1\n');
    expect(text).toContain('quorum_kiosk_requests_total{op="buy",outcome="sold_out"} 1\n');
    expect(text).toContain('quorum_kiosk_sale_seconds_bucket{le="0.005"} 1\n');
    expect(text).toContain('quorum_kiosk_sale_seconds_bucket{le="+Inf"} 2\n');
    expect(text).toContain('quorum_kiosk_sale_seconds_sum 0.704\n');
    expect(text).toContain('quorum_kiosk_peer_lag_slots{peer="1"} 3\n');
    expect(text).not.toContain('peer="2"');
  });

  it('are only served to this machine by default, and nothing else is served', async () => {
    const [port = 0] = await findFreePorts(1);
    expect(parseMetricsAddress(String(port))).toEqual({ host: '127.0.0.1', port });
    const logLines: string[] = [];
    const start = async (text: string) => {
      const metrics = await startMetrics(
        { host: '127.0.0.1', port },
        () => text,
        (line) => logLines.push(line),
      );
      servers.push(metrics);
      return metrics;
    };
    const firstServer = await start('a 1\n');
    expect(logLines).toEqual([]);
    expect(await get(port, '/metrics')).toEqual({ status: 200, type: 'text/plain; version=0.0.4; charset=utf-8', body: 'a 1\n' });
    expect(await get(port, '/')).toMatchObject({ status: 404, body: '' });
    expect(await get(port, '/metrics', 'POST')).toMatchObject({ status: 404 });
    // If the port is in use, the error is logged once, and the server binds the port as soon as it is free.
    await start('b 2\n');
    await firstServer.close();
    await expect.poll(() => get(port, '/metrics').catch(() => null)).toMatchObject({ body: 'b 2\n' });
    expect(logLines).toEqual([expect.stringMatching(/can't be served at 127\.0\.0\.1:\d+ \(EADDRINUSE\)/)]);
  });

  it.runIf(process.platform === 'linux')(
    'answer one request of a connection, and few connections of a flood; garbage gets no answer and one line in the log',
    async () => {
      const [port = 0] = await findFreePorts(1);
      const logLines: string[] = [];
      const render = vi.fn(() => 'a 1\n');
      servers.push(await startMetrics({ host: '127.0.0.1', port }, render, (line) => logLines.push(line)));
      // The clock stands still, so that the budget does not grow.
      vi.useFakeTimers({ toFake: ['performance'] });
      vi.spyOn(Meter.prototype, 'pauseMs', 'get').mockReturnValue(0);
      const send = async (flood: ConnectionFlood) => {
        const socket = connectFlood(flood, { host: '127.0.0.1', port, localAddress: '127.0.0.2' });
        await new Promise((resolve) => socket.once('close', resolve));
        return socket.bytesRead;
      };
      expect(await send((socket) => socket.resume().write('x'.repeat(1_000_000)))).toBe(0);
      await send(PLAIN_FLOODS['1 MB of HTTP requests']);
      expect(render).toHaveBeenCalledOnce();
      for (let count = 0; count < 300; count += 1) await send((socket) => socket.resume().write('GET /metrics HTTP/1.0\r\n\r\n'));
      expect(render.mock.calls.length).toBeLessThan(200);
      expect(logLines).toEqual([expect.stringContaining('refused requests for metrics from 127.0.0.2')]);
    },
  );

  it.each([
    ['0.0.0.0:9100', { host: '0.0.0.0', port: 9100 }],
    ['[::1]:9100', { host: '::1', port: 9100 }],
    ['kiosk.local:1', { host: 'kiosk.local', port: 1 }],
    ['0', null],
    ['70000', null],
    ['host:', null],
    ['a b:1', null],
  ])('address %s', (text, address) => {
    expect(parseMetricsAddress(text)).toEqual(address);
  });
});
