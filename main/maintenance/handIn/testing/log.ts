import type { Response } from '../../../../shared/api/responses';
import { type Command, commandSchema } from '../../../../shared/commands';
import { tempPath } from '../../../../shared/testing/folder';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import type { Value } from '../../../core/formats/values';
import { ShopState } from '../../../core/tickets';
import { batch, bootstrap, event, type PartialCommand } from '../../../core/tickets/fixtures';
import { ballot } from '../../../paxos/fixtures';
import { type Answer, enterHandIn, type HandIn, handInSchema, type Receiver, Trail, toHandIn } from '..';

export const UID = bootstrap().uid;

/** All logs share these, so that no two commands have the same id, time or secret. */
let commandCount = 0;

/** A log with the event `match`, and a kiosk that takes hand-ins into it. */
export class TestLog implements Receiver {
  shop = new ShopState();
  readonly entries: AppliedEntry[] = [];
  readonly self = { id: 1 };
  readonly engine = this;
  readonly config = { dataFolder: tempPath('receiver') };
  readonly files = { site: { uid: UID } };
  readonly history = {
    readHash: async (slot: number) => this.entries[slot - 1]?.hash ?? null,
    readEntries: async (from: number, to: number) => this.entries.slice(from - 1, to),
  };

  constructor(values: readonly Value[] = [bootstrap(event('match', 100))]) {
    for (const value of values) this.apply(value);
  }

  fork(): TestLog {
    return new TestLog(this.entries.map(({ value }) => value));
  }

  apply(value: Value) {
    const slot = this.shop.applied + 1;
    const results = this.shop.apply(slot, value);
    this.entries.push({ slot, ballot: ballot(1), value, results, hash: this.shop.hash });
    return results;
  }

  /** Fills slots, so that the next sales' ids differ from those of a fork. */
  skip(count: number): void {
    for (let slot = 0; slot < count; slot += 1) this.apply({ kind: 'no-op' });
  }

  execute(command: PartialCommand) {
    return this.apply(batch(commandSchema.parse({ ...this.buildBaseFields(), ...command })))[0]!;
  }

  /** Returns the id of the sale, or null if it is refused. */
  sell(n: number, fields: object = {}): string | null {
    const result = this.execute({ op: 'buy', items: [{ event: 'match', category: 'adult', n }], secret: commandCount + 1, ...fields });
    return result.ok && result.op === 'buy' ? result.sale : null;
  }

  admit(sale: string, number: number, action: 'in' | 'out' | 'undo' = 'in') {
    const ticket = { sale, event: 'match', number };
    return this.execute({ op: 'admit', action, ...ticket, secret: this.shop.ticketSecrets(ticket).at(-1), gate: 'match' });
  }

  refund(sale: string, number: number, fields: object = {}) {
    return this.execute({ op: 'void', sale, tickets: [{ event: 'match', number }], manager: true, ...fields });
  }

  /** Returns this log's hand-in, as it arrives through a connection. */
  async handIn(): Promise<HandIn> {
    const trail = new Trail();
    for (const entry of this.entries) trail.add(entry);
    return handInSchema.parse(JSON.parse(JSON.stringify(await toHandIn(UID, this.shop, [], undefined, '', trail))));
  }

  /**
   * Enters a hand-in. The commands that are in flight together are applied in reverse order.
   * @param commandsMax the number of commands after which the log stops answering
   */
  enter(handIn: HandIn, commandsMax = Number.POSITIVE_INFINITY, answer: Answer = { without: [] }) {
    return enterHandIn(handIn, answer, this, () => this.buildBaseFields(), this.createSubmit(commandsMax));
  }

  createSubmit(commandsMax = Number.POSITIVE_INFINITY) {
    const inFlight: Command[] = [];
    let left = commandsMax;
    return async (command: Command): Promise<Response> => {
      if (left-- <= 0) return { ok: false, op: command.op, reason: 'timeout', message: '' };
      inFlight.unshift(commandSchema.parse(command));
      await Promise.resolve();
      if (inFlight.length > 0) this.apply(batch(...inFlight.splice(0)));
      return this.shop.findKnownResult(command) as Response;
    };
  }

  buildBaseFields() {
    commandCount += 1;
    return { requestId: `r${commandCount}`, kiosk: 1, clerk: 'ann', issued: this.shop.applied, at: commandCount };
  }
}
