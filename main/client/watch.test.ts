import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, it } from 'vitest';
import type { Response } from '../../shared/api/responses';
import type { KioskService } from '../../shared/api/service';
import { Client, Output } from './client';
import { type Endpoint, startEndpoint } from './endpoint';

let data = '';
let endpoint: Endpoint | null = null;
afterEach(async () => {
  await endpoint?.close();
  await rm(data, { recursive: true, force: true });
});

describe('status --watch', () => {
  it('prints the status once and whenever it changes, also when the kiosk ends and returns', async () => {
    data = await mkdtemp(path.join(os.tmpdir(), 'qk-watch-'));
    let role = 'leader';
    const service = { handle: () => Promise.resolve({ ok: true, op: 'status', role } as unknown as Response) } as unknown as KioskService;
    endpoint = await startEndpoint(data, service);
    const lines: { line: number; role?: string; reason?: string }[] = [];
    const stream = new PassThrough().on('data', (chunk: Buffer) => lines.push(JSON.parse(String(chunk)) as (typeof lines)[number]));
    const waitForLines = (count: number) => expect.poll(() => lines.length).toBeGreaterThanOrEqual(count);
    const client = new Client({
      json: true,
      dataFolder: { ok: true, data },
      startCommand: 'start it',
      output: new Output(stream),
      printProgress: () => undefined,
    });
    void client.run(1, 'status --watch');
    await waitForLines(1);
    role = 'follower';
    await waitForLines(2);
    await endpoint.close();
    await waitForLines(3);
    endpoint = await startEndpoint(data, service);
    await waitForLines(4);
    expect(lines.map(({ line, role: reportedRole, reason }) => [line, reportedRole ?? reason])).toEqual([
      [1, 'leader'],
      [1, 'follower'],
      [1, 'unreachable'],
      [1, 'follower'],
    ]);
  });
});
