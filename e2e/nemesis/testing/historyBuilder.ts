import type { Value } from '../../../main/core/formats/values';
import { ShopState } from '../../../main/core/tickets';
import { batch, bootstrap, change, event } from '../../../main/core/tickets/fixtures';
import { toLogEntryView } from '../../../main/io/history/logEntryView';
import { ALPHA } from '../../../main/paxos';
import type { Response } from '../../../shared/api/responses';
import { ZERO_BALLOT } from '../../../shared/ballot';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { Evidence } from '../checker';
import { type CommandCall, type HistoryLine, type ShownState, toAttempt } from '../history';
import type { LogEntryView } from '../logs';
import { toCommand } from '../replay';

export interface SendOptions {
  readonly client?: string;
  readonly kiosk?: number;
  /** What happens to the request. The client times out on `lost` (no effect) and on `response-lost` (the request takes effect). */
  readonly fate?: 'answered' | 'response-lost' | 'lost' | 'not-sent';
  /** Whether the kiosk puts a repeated request into the log, although it already knows the result. */
  readonly throughLog?: boolean;
}

/** Builds a correct history, one request after another, with the real state machine behind it. */
export class HistoryBuilder {
  readonly history: HistoryLine[] = [];
  private readonly events = [event('match', 12), event('final', 3)];
  private readonly entries: LogEntryView[] = [];
  private readonly states: Omit<ShownState, 'confirmed' | 'log'>[] = [];
  private readonly shop = new ShopState();
  private now = 0;

  constructor() {
    this.append({ ...bootstrap(...this.events), members: makeMembers(1, 2, 3) });
  }

  send(call: CommandCall, { client = 'ann', kiosk = 1, fate = 'answered', throughLog = false }: SendOptions = {}): this {
    const command = toCommand(call, kiosk);
    let response: object = { ok: false, reason: fate === 'not-sent' ? 'no_majority' : 'timeout' };
    if (fate === 'answered' || fate === 'response-lost') {
      const result = (throughLog ? null : this.shop.findKnownResult(command)) ?? this.append(batch(command))[0]!;
      const tickets = 'items' in result && { tickets: result.items.flatMap((item) => item.tickets) };
      if (fate === 'answered') response = { ...result, ...tickets, requestId: call.requestId };
    }
    this.history.push(toAttempt(this.nextInterval(client, kiosk), call, response as Response));
    return this;
  }

  /** Adds kiosk 4, and fills the slots until the change is in force. */
  addKiosk(requestId: string): this {
    this.append({ kind: 'configuration', command: change(requestId, 'add', 4), members: makeMembers(1, 2, 3, 4) });
    const response = {
      ok: true,
      op: 'change',
      change: 'add',
      requestId,
      kiosk: 4,
      members: [1, 2, 3, 4],
      inForce: this.entries.length + ALPHA,
    } as const;
    for (let n = 1; n < ALPHA; n += 1) this.append({ kind: 'no-op' });
    this.history.push(toAttempt(this.nextInterval('ann', 1), { op: 'change', requestId, change: 'add 4' }, response));
    return this;
  }

  /** Shows the state after slot `applied`, with the last three entries. */
  show(client: string, kiosk: number, confirmed = true, applied = this.entries.length): this {
    const answer = { ...this.states[applied - 1]!, confirmed, log: this.entries.slice(Math.max(0, applied - 3), applied) };
    this.history.push({ type: 'attempt', ...this.nextInterval(client, kiosk), call: { op: 'show' }, outcome: { kind: 'ok', answer } });
    return this;
  }

  /** Returns a copy of the history and the logs in which no object is shared, so that a test can corrupt any part of it. */
  build(): Evidence {
    const dumps = [1, 2, 3].map((kiosk) => ({ kiosk, sequence: 1, complete: true, entries: this.entries }));
    return JSON.parse(JSON.stringify({ history: this.history, dumps, events: this.events }));
  }

  private append(value: Value): readonly CommandResult[] {
    const slot = this.entries.length + 1;
    const results = this.shop.apply(slot, value);
    const { hash } = this.shop;
    this.entries.push(toLogEntryView({ slot, ballot: ZERO_BALLOT, value, results, hash }));
    this.states.push({ applied: slot, hash, events: this.shop.events().map((state) => ({ ...state, lent: 0 })) });
    return results;
  }

  private nextInterval(client: string, kiosk: number) {
    this.now += 10;
    return { client, kiosk, start: this.now, end: this.now + 4 };
  }
}

function makeMembers(...kiosks: number[]) {
  return kiosks.map((kiosk) => ({ ...bootstrap().members[0]!, node: kiosk, incarnation: `incarnation${kiosk}` }));
}
