// @slow: it starts programs.

import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import type { KioskService } from '../../../shared/api/service';
import { tempPath } from '../../../shared/testing/folder';
import { Client } from './client';
import { type Endpoint, startEndpoint } from './endpoint';

let endpoint: Endpoint | null = null;
afterEach(async () => {
  await endpoint?.close();
});

/** Runs a line until the test ends. A watch that went on would run into the fake timers of a later test. */
function watch(client: Client, line: string): void {
  const controller = new AbortController();
  const running = client.run(1, line, controller.signal);
  onTestFinished(async () => {
    controller.abort();
    await running;
    await client.close();
  });
}

describe('status --watch', () => {
  it('prints the status once and whenever it changes, also when the kiosk ends and returns', async () => {
    let role = 'leader';
    const service = { handle: () => Promise.resolve({ ok: true, op: 'status', role } as unknown as Response) } as unknown as KioskService;
    endpoint = await startEndpoint(tempPath(), service);
    const lines: { line: number; role?: string; reason?: string }[] = [];
    const stream = new PassThrough().on('data', (chunk: Buffer) => lines.push(JSON.parse(String(chunk)) as (typeof lines)[number]));
    const waitForLines = (count: number) => expect.poll(() => lines.length).toBeGreaterThanOrEqual(count);
    const client = new Client({
      json: true,
      dataFolder: { ok: true, value: tempPath() },
      startCommand: 'start it',
      output: stream,
      formatPeerStartCommand: String,
      isPeerRunning: async () => false,
      printProgress: () => undefined,
    });
    watch(client, 'status --watch');
    await waitForLines(1);
    role = 'follower';
    await waitForLines(2);
    await endpoint.close();
    await waitForLines(3);
    endpoint = await startEndpoint(tempPath(), service);
    await waitForLines(4);
    expect(lines.map(({ line, role: reportedRole, reason }) => [line, reportedRole ?? reason])).toEqual([
      [1, 'leader'],
      [1, 'follower'],
      [1, 'unreachable'],
      [1, 'follower'],
    ]);
  });
});

describe('trace --watch', () => {
  it('prints each event once, says what it has missed, and begins again when the kiosk has restarted', async () => {
    let [startedAt, seqs] = [1, [1, 2]];
    const handle = async ({ after }: { after: number }) => {
      const events = seqs.filter((seq) => seq > after).map((seq) => ({ seq, at: 0, kind: 'connected', text: `event ${seq}` }));
      return { ok: true, op: 'trace', kiosk: 1, startedAt, timeZone: 'UTC', role: 'leader', ballot: '1.0.1', events };
    };
    endpoint = await startEndpoint(tempPath(), { handle } as unknown as KioskService);
    const lines: string[] = [];
    const output = new PassThrough().on('data', (chunk: Buffer) => lines.push(...String(chunk).trimEnd().split('\n')));
    const dataFolder = { ok: true, value: tempPath() } as const;
    watch(
      new Client({
        json: false,
        dataFolder,
        startCommand: 'start it',
        output,
        formatPeerStartCommand: String,
        isPeerRunning: async () => false,
        printProgress: () => undefined,
      }),
      'trace --watch',
    );
    await expect.poll(() => lines.length).toBe(4);
    seqs = [2, 5];
    await expect.poll(() => lines.length).toBe(6);
    [startedAt, seqs] = [2, [1]];
    await expect.poll(() => lines.length).toBe(9);
    const head = 'kiosk 1: leader, promised 1.0.1';
    expect(lines.map((line) => line.replace(/.* {2}/, ''))).toEqual([
      head,
      '(1970-01-01, UTC)',
      'event 1',
      'event 2',
      '(2 skipped)',
      'event 5',
      head,
      '(1970-01-01, UTC)',
      'event 1',
    ]);
  });
});
