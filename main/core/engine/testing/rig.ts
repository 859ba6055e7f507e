import { randomUUID } from 'node:crypto';
import { type Command, commandSchema } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { LedgerRecord } from '../../formats/ledger';
import { batch, buy } from '../../tickets/fixtures';
import { TestBoxOffice } from '../../tickets/testing/office';
import type { EngineConfig } from '../config';
import type { Effect, EngineDeps, Event } from '../effects';
import { Escrow } from '../offline/escrow';
import { PendingRequests } from '../proposals/pendingRequests';

export const BEGUN_RECORD: LedgerRecord = { t: 'begun', uid: 'uid00000' };

export function command(requestId: string, contents: object): Command {
  return commandSchema.parse({ requestId, kiosk: 1, clerk: 'operator', issued: 0, at: 0, ...contents });
}

export function buyCommand(requestId: string, n = 1): Command {
  return { ...buy(requestId, `${n} match`), secret: 7 };
}

/**
 * A test rig for the escrow of kiosk 1, which is offline and holds tickets 1-10. The test controls the fake replica,
 * disk and clock.
 */
export class EscrowRig {
  readonly office = new TestBoxOffice();
  /** Stands in for the replica and the progress monitor. */
  readonly replica = {
    canPropose: false,
    isElecting: false,
    isStalled: false,
    get isOnline() {
      return this.canPropose && !this.isStalled;
    },
    peers: { reaches: () => false, reachableNeighbours: () => [] },
  };
  readonly config = {
    self: { node: 1, incarnation: 'incarnation1' },
    uid: 'uid00000',
    events: [],
    firstRound: 0,
    createId: randomUUID,
    clock: () => 0,
  };
  readonly guard = { maySellOffline: true, mayWorkOffline: true };
  readonly fences = { isFenced: false };
  /** The results that the escrow has sent to clients. */
  readonly results: CommandResult[] = [];
  readonly inputs: Parameters<EngineDeps['enqueueInput']>[0][] = [];
  readonly effects: Effect[] = [];
  readonly requests: PendingRequests;
  readonly escrow: Escrow;
  private now = 0;

  /** @param pending the unanswered commands in the journal */
  constructor(ledger: readonly LedgerRecord[] = [BEGUN_RECORD], pending: readonly Command[] = []) {
    const deps: EngineDeps = {
      config: this.config as unknown as EngineConfig,
      replica: this.replica as unknown as EngineDeps['replica'],
      statuses: { clusterTime: { now: 0 } } as EngineDeps['statuses'],
      progress: this.replica as unknown as EngineDeps['progress'],
      forwarder: { isSending: (id) => this.proposed.some(({ requestId }) => requestId === id) },
      shop: () => this.office.shop,
      now: () => this.now,
      enqueueInput: (input) => this.inputs.push(input),
      submit: (input) => this.inputs.push(input),
      emit: (effect) => this.effects.push(effect),
    };
    this.requests = new PendingRequests(deps, {
      findResult: (command) => this.office.shop.findKnownResult(command),
      wasServedOffline: (id) => this.escrow.ledger.has(id),
    });
    for (const command of pending) this.requests.restore(command);
    const { onLedgerResult } = this.requests;
    this.requests.onLedgerResult = (command, result) => {
      this.results.push(result);
      onLedgerResult.call(this.requests, command, result);
    };
    this.escrow = new Escrow(deps, ledger, this.requests, this.guard, this.fences);
    this.wait(0);
  }

  get records(): readonly LedgerRecord[] {
    return this.effects.flatMap((effect) => (effect.type === 'append-ledger' ? effect.records : []));
  }

  get proposed(): readonly Command[] {
    return this.inputs.flatMap((input) => (input.type === 'propose' ? [input.command] : []));
  }

  /** Passes an event to the escrow. Returns true if the escrow intercepts it. */
  step(event: Event): boolean {
    const isIntercepted = this.escrow.intercept(event);
    this.escrow.tick();
    return isIntercepted;
  }

  propose(command: Command): boolean {
    return this.step({ type: 'propose', command });
  }

  /** Lets time pass. The log stalls if the kiosk has had no leader and no election for half a second. */
  wait(ms: number): void {
    const { replica } = this;
    this.now += ms;
    replica.isStalled = !replica.canPropose && !replica.isElecting && (replica.isStalled || ms >= 500);
    this.step({ type: 'tick' });
  }

  /** Completes the ledger write that is in progress. */
  sync(): void {
    this.step({ type: 'ledger-appended' });
  }

  /** Asks for one ticket, and waits long enough for an offline sale and its write. */
  sell(requestId: string): void {
    this.propose(buyCommand(requestId));
    this.wait(500);
    this.sync();
  }

  /** Simulates reaching a leader. */
  connect(): void {
    this.replica.canPropose = true;
    this.wait(0);
  }

  /** Applies a command in the next slot; by default the last one that the escrow proposed. */
  apply(command = this.proposed.at(-1)!): void {
    const result = this.office.apply(batch(command))!;
    this.escrow.onApplied(command, result);
    this.requests.onBatch([command], [result], this.office.shop.applied);
    this.escrow.tick();
  }

  /** Simulates the removal of this kiosk from the members. */
  removeFromMembers(): void {
    this.office.shop.isMember = () => false;
  }
}
