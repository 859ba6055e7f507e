import { EventEmitter, once } from 'node:events';
import type { LogEntryView } from '../../../../shared/api/log';
import type { Request } from '../../../../shared/api/requests';
import type { ProgressResponse, Response, ShowResponse } from '../../../../shared/api/responses';
import type { Actor, Caller, KioskService } from '../../../../shared/api/service';
import { SHOW_ENTRIES_MAX, type ShowRequest } from '../../../../shared/commands/site/show';
import type { StatusResponse } from '../../../../shared/commands/site/status';
import { idToDisplayName } from '../../../../shared/terminal/parsing';
import { makeBuyResult } from '../../../../shared/testing/sale';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';

type Handler = (request: Request, onProgress: (progress: ProgressResponse) => void, caller?: Caller) => Promise<Response> | Response;

export class FakeService implements KioskService {
  format = { currency: 'USD', timeZone: 'UTC', region: 'US' };
  slowdown = 1;
  readonly requests: Request[] = [];
  private readonly arrivals = new EventEmitter<{ request: [] }>();

  constructor(private readonly handler: Handler) {}

  nameEvent(id: string): string {
    return idToDisplayName(id);
  }

  async handle(request: Request, actor: Actor, onProgress: (progress: ProgressResponse) => void = () => {}): Promise<Response> {
    this.requests.push(request);
    this.arrivals.emit('request');
    return this.handler(request, onProgress, actor.kind === 'operator' ? actor.caller : undefined);
  }

  async waitForRequests(count: number): Promise<void> {
    while (this.requests.length < count) await once(this.arrivals, 'request');
  }
}

export function soldResponse(request: Request, ticket = 1): Response {
  const requestId = request.op === 'buy' ? (request.id ?? '') : '';
  return {
    ok: true,
    op: 'buy',
    requestId,
    sale: `${ticket + 1}.1`,
    event: 'match',
    tickets: [ticket],
    items: [{ event: 'match', category: 'adult', categoryName: 'Adult', n: 1, tickets: [ticket] }],
    total: 1_200,
    payment: { kind: 'cash', given: 1_200, change: 0, rounding: 0 },
    shift: null,
    remaining: 100 - ticket,
    slot: ticket + 1,
  };
}

/** Returns the response to `show` of a kiosk whose log has `applied` entries: the bootstrap, and then one sale per slot. */
export function showResponse(request: ShowRequest, applied: number): ShowResponse {
  const limit = request.last ?? SHOW_ENTRIES_MAX;
  const from = Math.max(1, request.from ?? applied - limit + 1);
  const log: LogEntryView[] = [];
  for (let slot = from; slot <= Math.min(applied, from + limit - 1); slot += 1) log.push(logEntry(slot));
  return {
    ok: true,
    op: 'show',
    confirmed: true,
    state: {
      events: [
        {
          id: 'match',
          name: 'Match',
          capacity: 100_000,
          categories: [{ id: 'adult', name: 'Adult', price: 1_200 }],
          sold: applied - 1,
          remaining: 100_001 - applied,
          open: true,
        },
      ],
      members: [1, 2, 3],
      leader: 2,
      applied,
      hash: 'abc',
      timeZone: 'UTC',
    },
    log,
    firstSlot: 1,
    ...(from + limit <= applied ? { nextSlot: from + limit } : {}),
  };
}

function logEntry(slot: number): LogEntryView {
  if (slot === 1)
    return { slot, ballot: '1.0.2', kind: 'founding', commands: [], members: [1, 2, 3], events: [{ id: 'match', capacity: 100_000 }] };
  const items = [{ event: 'match', category: 'adult', n: 1 }];
  const result = makeBuyResult(`${slot}.1`, [slot - 1]);
  return {
    slot,
    ballot: '1.0.2',
    kind: 'batch',
    commands: [{ requestId: `r${slot}`, kiosk: 1, op: 'buy', n: 1, event: 'match', items, clerk: 'operator', at: 0, result }],
  };
}

/** The status of a healthy kiosk that is the only member of its site. */
export const STATUS: StatusResponse = {
  ok: true,
  op: 'status',
  kiosk: 1,
  ...VENUE_SETTINGS,
  incarnation: 'incarnation1',
  role: 'leader',
  leader: 1,
  ballot: '1.0.1',
  applied: 40,
  committed: 41,
  members: [1],
  connected: [],
  majority: true,
  pid: 4711,
  runtime: 'node 20.20.2',
  version: '1.2.3',
  problem: null,
  notSelling: null,
  remedy: null,
  lost: [],
  warnings: [],
};

/** Returns a fake kiosk that has `applied` entries in its log, and responds to the common requests at once and successfully. */
export function createHealthyService(applied = 3): FakeService {
  return new FakeService((request) => {
    switch (request.op) {
      case 'buy':
        return soldResponse(request);
      case 'show':
        return showResponse(request, applied);
      case 'stop':
      case 'exit':
        return { ok: true, op: request.op };
      case 'status':
        return { ...STATUS, applied, committed: applied };
      default:
        throw new Error(`no test asks this kiosk for ${request.op}`);
    }
  });
}
