import { describe, expect, it } from 'vitest';
import type { LogEntryView } from '../../../shared/api/log';
import type { Request } from '../../../shared/api/requests';
import type { Response, ShowResponse } from '../../../shared/api/responses';
import { SHOW_ENTRIES_MAX } from '../../../shared/commands/site/show';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { runConsoleLine } from './consoleLine';

const LAST_APPLIED_SLOT = 25_000;

const PAGE_SIZE = 90;
const SITE = { format: VENUE_SETTINGS, nameEvent: String };

function showResponse(request: Extract<Request, { op: 'show' }>, applied = LAST_APPLIED_SLOT, firstSlot = 1): ShowResponse {
  const limit = Math.min(request.last ?? SHOW_ENTRIES_MAX, SHOW_ENTRIES_MAX);
  const from = Math.max(1, firstSlot, request.from ?? applied - limit + 1);
  const to = Math.min(from + limit - 1, from + PAGE_SIZE - 1, applied);
  const log = Array.from(
    { length: to - from + 1 },
    (_, index): LogEntryView => ({ slot: from + index, ballot: '1.0.1', kind: 'recovery', commands: [] }),
  );
  const state = { events: [], members: [1], leader: 1, applied, hash: '', timeZone: 'UTC' };
  return { ok: true, op: 'show', confirmed: true, state, log, firstSlot, ...(to < applied ? { nextSlot: to + 1 } : {}) };
}

async function outputLines(line: string, applied = LAST_APPLIED_SLOT, firstSlot = 1): Promise<string[]> {
  const execute = async (request: Request): Promise<Response> => {
    if (request.op !== 'show') throw new Error(request.op);
    return showResponse(request, applied, firstSlot);
  };
  const { summary = '', text } = await runConsoleLine(execute, line, SITE);
  expect(summary).toBe('no events yet | members 1, leader 1');
  return [summary, ...text.split('\n')];
}

describe('a console line', () => {
  it("is refused with the client's message, and the kiosk is not asked", async () => {
    const rejectAll = () => Promise.reject(new Error('asked'));
    expect(await runConsoleLine(rejectAll, 'buy two --id x', SITE)).toMatchObject({
      ok: false,
      text: expect.stringMatching(/^the number of tickets/),
    });
    expect(await runConsoleLine(rejectAll, '', SITE)).toEqual({ text: '', ok: true });
    // `--watch` is refused because the console can't update its output: it would show one status, as if nothing ever changed.
    expect(await runConsoleLine(rejectAll, 'status --watch', SITE)).toMatchObject({
      ok: false,
      text: expect.stringContaining('Kiosks screen'),
    });
  });

  it('adds several kiosks in turn, and stops at the first refusal', async () => {
    const execute = async (request: Request): Promise<Response> => {
      const { op, kiosk } = request as Extract<Request, { op: 'add_kiosk' }>;
      const requestId = `r${kiosk}`;
      if (kiosk === 6) return { ok: false, op, requestId, reason: 'not_allowed', message: 'refused' };
      return { ok: true, op, requestId, change: 'add', kiosk, members: [kiosk], inForce: 9 };
    };
    expect(await runConsoleLine(execute, 'add_kiosk 4 5 6 7', SITE)).toMatchObject({
      ok: false,
      text: 'kiosk 4 is now a member; members 4\nkiosk 5 is now a member; members 5\nrefused',
      requestIds: ['r4', 'r5', 'r6'],
    });
  });

  it('prints the trace as text or as JSON', async () => {
    const response = {
      ok: true,
      op: 'trace',
      kiosk: 2,
      startedAt: 0,
      timeZone: 'UTC',
      role: 'leader',
      ballot: '2.0.2',
      slots: [],
      events: [],
    } as const;
    const run = async (line: string) => (await runConsoleLine(async () => response, line, SITE)).text;
    expect(await run('trace')).toBe('kiosk 2: leader, promised 2.0.2');
    expect(JSON.parse(await run('trace --json'))).toEqual(response);
    expect(await run('trace --watch')).toContain('Protocol screen');
  });

  it.each([
    [{ reason: 'no_majority' }, true],
    [{ reason: 'faulty' }, true],
    [{ reason: 'loading' }, true],
    [{ reason: 'clock_jumped' }, true],
    [{ reason: 'no_shift', mayBeRepeat: true }, true],
    [{ reason: 'no_shift' }, false],
    [{ reason: 'sold_out' }, false],
    [{ reason: 'timeout' }, false],
  ] as const)('says after %o whether an earlier attempt with a typed id may have succeeded: %s', async (fields, isSaid) => {
    const run = async (line: string) =>
      (await runConsoleLine(async ({ op }) => ({ ok: false, op, message: 'no', ...fields }), line, SITE)).text;
    expect((await run('shift close 10 --id x')).includes('an earlier attempt with --id x may have succeeded')).toBe(isSaid);
    expect(await run('shift close 10')).toBe('no');
  });

  it('shows the same part of the log as the client, and says what it leaves out of a long one', async () => {
    expect(await outputLines('show', 40)).toHaveLength(42);
    expect((await outputLines('show', 40)).at(-1)).toMatch(/^40 /);
    const newestLines = await outputLines('show');
    expect(newestLines).toHaveLength(SHOW_ENTRIES_MAX + 3);
    expect(newestLines[2]).toMatch(/^15001 /);
    expect(newestLines.at(-1)).toBe('(the newest 10000 slots; for earlier ones: show --from 1)');
    expect((await outputLines('show --from 1')).at(-1)).toBe('(more: show --from 10001)');
    expect((await outputLines('show --from 24000')).at(-1)).toMatch(/^25000 /);
    // Entries that were not requested, or that this kiosk never had, are not reported as omitted.
    expect((await outputLines('show --last 3')).slice(2)).toEqual(
      [24_998, 24_999, 25_000].map((slot) => expect.stringMatching(`^${slot} `)),
    );
    expect((await outputLines('show --from 5 --last 2')).slice(2)).toHaveLength(2);
    expect((await outputLines('show', LAST_APPLIED_SLOT, 20_000)).at(-1)).toMatch(/^25000 /);
  });
});
