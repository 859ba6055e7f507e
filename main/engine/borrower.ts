import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results';
import { RESERVES_VERSION } from '../../shared/constants';
import { type OwnReserve, REPORTED_MAX, type Reserve } from '../../shared/domain/reserves';
import type { Millis } from '../paxos';
import { reserveOfSale } from '../tickets';
import type { EngineDeps } from './effects';
import type { LedgerWriter } from './ledgerWriter';

/** Unless somebody waits for it, a reserve is closed only after this long with a leader. On a flapping link it stays open. */
const STEADY_MS = 2_000;
/** The id prefix and the clerk of the commands that a kiosk issues by itself. */
const OWN = 'auto:';
const CLERK = 'kiosk';

/** Reports whether a kiosk issued this command by itself. Such a command is not resumed after a restart, and no clerk is asked about it. */
export function isAutomatic({ requestId, clerk }: Command): boolean {
  return requestId.startsWith(OWN) && clerk === CLERK;
}

type Contents<C = Command> = C extends Command ? Omit<C, 'requestId' | 'kiosk' | 'clerk' | 'issued' | 'at'> : never;

/**
 * Keeps this kiosk's reserve: it closes the reserve, settles it, and asks for the next one. Each step follows from the applied log and
 * the ledger, so a restart continues where the kiosk was. One command is in flight at a time.
 */
export class Borrower {
  reported: OwnReserve['reported'] = null;
  private asked: Command | null = null;
  private counter = 0;
  private ledSince: Millis | null = null;
  /** The last reserve that this run has borrowed, and the fair shares at that time. */
  private borrowed: { readonly reserve: string | null; readonly fairShares: string } | null = null;

  constructor(
    private readonly deps: EngineDeps,
    private readonly writer: LedgerWriter,
  ) {}

  onApplied(command: Command, result: CommandResult): void {
    if (command.requestId !== this.asked?.requestId) return;
    this.asked = null;
    // This run asked for the reserve, so no earlier run can have sold from it.
    if (result.ok && result.op === 'lend' && result.reserve !== null && this.writer.ledger.isLost(result.reserve))
      this.writer.write({ t: 'resumed', reserve: result.reserve });
    if (result.ok && result.op === 'lend') this.borrowed = { reserve: result.reserve, fairShares: this.fairShares };
    if (command.op !== 'settle' || !result.ok || result.op !== 'settle' || result.sales.length + result.notes.length === 0) return;
    for (const { kind, sale } of result.notes) if (kind === 'event_lost') this.writer.ledger.skip(sale);
    const { reserve } = command;
    const before = this.reported?.reserve === reserve ? this.reported : { sales: 0, notes: [] };
    this.reported = { reserve, sales: before.sales + result.sales.length, notes: [...before.notes, ...result.notes] };
  }

  /** A snapshot may have skipped the entry of the command. */
  onInstalled(): void {
    if (this.asked !== null) this.deps.tell({ type: 'withdraw', requestId: this.asked.requestId });
    this.asked = null;
  }

  /** @param hurry a client waits for the report */
  tick(hurry: boolean): void {
    const { replica, tickets, config, rules, now, tell } = this.deps;
    this.ledSince = replica.canPropose ? (this.ledSince ?? now()) : null;
    if (this.ledSince === null || this.asked !== null || tickets().commandsVersion < RESERVES_VERSION) return;
    if (!rules.maySettle(this.writer.ledger.length, this.writer.durable)) return;
    const contents = this.fromSiteFile() ?? this.next(hurry || now() - this.ledSince >= STEADY_MS);
    if (contents === null) return;
    this.counter += 1;
    const { kiosk } = config.self;
    const requestId = `${OWN}k${kiosk}-${config.firstRound.toString(36)}:${this.counter}`;
    this.asked = { ...contents, requestId, kiosk, clerk: CLERK, issued: tickets().applied, at: replica.clusterTime };
    tell({ type: 'propose', command: this.asked });
  }

  /** What the site file says and the log does not know yet. */
  private fromSiteFile(): Contents | null {
    const { config, tickets, replica, now } = this.deps;
    const { reserves, inventory } = tickets();
    const stolen = reserves.all.find(({ state, certificate }) => state !== 'stolen' && config.isRevoked(certificate));
    if (stolen !== undefined) return { op: 'write-off', reserve: stolen.id, soldUpTo: 'stolen' };
    const event = config.events.find(({ id, keep }) => keep && inventory.get(id) && inventory.get(id)!.spec.keep === undefined);
    if (event === undefined || replica.view(now()).role !== 'leader') return null;
    return { op: 'event', action: { kind: 'change', event: event.id, keep: event.keep } };
  }

  /** The next command; null for none, or if a record has to be durable first. @param steady there is time for what is not urgent */
  private next(steady: boolean): Contents | null {
    const { config, tickets } = this.deps;
    const { ledger } = this.writer;
    const { incarnation } = config.self;
    const held = tickets().reserves.heldBy(incarnation);
    const unreported = ledger.unreported();
    // The log may not show the reserve of an unreported sale: after a restart, or a recovery.
    const reserve = unreported[0] === undefined ? held?.id : reserveOfSale(unreported[0].sale);
    if (reserve === undefined) return this.lend();
    if (ledger.isClosed(reserve)) {
      const sales = unreported.filter(({ sale }) => reserveOfSale(sale) === reserve);
      const isEmpty = held?.id === reserve && held.items.every((item) => item.tickets.length === 0);
      // The next reserve under this certificate would be written off too, and so on until the pool is empty. So this one is not ended.
      const isStolen = held?.state === 'stolen' && held.certificate === config.certificate();
      // A lost reserve waits for the operator's write-off.
      const mayEnd = !isStolen && (!ledger.isLost(reserve) || this.deps.rules.mayEndLost(isEmpty));
      if (!mayEnd && sales.length === 0) return null;
      return { op: 'settle', reserve, incarnation, sales: sales.slice(0, REPORTED_MAX), last: mayEnd && sales.length <= REPORTED_MAX };
    }
    const size = held === undefined ? 'right' : this.judgeSize(held);
    if (size === 'large' || !ledger.inUse || (steady && (size === 'small' || unreported.length > 0)))
      this.writer.write({ t: 'closed', reserve });
    return null;
  }

  private lend(): Contents | null {
    const { config, tickets } = this.deps;
    const { kiosk, incarnation } = config.self;
    const { reserves, now } = tickets();
    const { inUse } = this.writer.ledger;
    if (reserves.shares(kiosk, now).size === 0 || !tickets().isMember(incarnation)) {
      if (inUse) this.writer.write({ t: 'ended' });
      return null;
    }
    const certificate = config.certificate();
    if (config.isRevoked(certificate)) return null;
    if (inUse) return { op: 'lend', incarnation, certificate, after: reserves.findNewest(kiosk) };
    this.writer.write({ t: 'begun', uid: config.uid });
    return null;
  }

  /**
   * The size of a reserve counts only if the fair shares have changed since it was lent. Lending and settling do not change them, so
   * kiosks can't keep each other renewing their reserves. See "An idle site writes nothing" in docs/reserves.md.
   */
  private judgeSize(held: Reserve): 'large' | 'small' | 'right' {
    const { reserves, now } = this.deps.tickets();
    if (reserves.mustReturn(held, now)) return 'large';
    const isUnchanged = this.borrowed?.reserve === held.id && this.borrowed.fairShares === this.fairShares;
    return isUnchanged ? 'right' : reserves.judgeSize(held, this.members, now);
  }

  private get fairShares(): string {
    const { reserves, now } = this.deps.tickets();
    return reserves.fairShares(this.members, now).join();
  }

  private get members(): number {
    return this.deps.tickets().memberships.at(-1)!.members.length;
  }
}
