import type { GateAction } from '../../../../shared/commands/gate/admit.format';

export interface ModelScan {
  readonly action: GateAction;
  readonly kiosk: number;
  readonly clerk: string;
  readonly at: number;
  readonly slot: number;
  /** The last slot that the gate knew, or null if the log decided the scan. */
  readonly knew: number | null;
  readonly manual?: true | undefined;
  /** False if an offline gate has accepted a ticket that was not valid. */
  readonly isValid: boolean;
  /** Set for an entry of a group, which may move to another ticket. */
  readonly byCount?: true | undefined;
}

/** The entries and exits with one ticket in the reference model (`model.ts`). */
export class ModelVisits {
  /** Set for a ticket that was refunded after it was used, when its entry is gone. */
  staysUsed = false;
  /** The scans that are not undone, in the order in which they happened. */
  private readonly timeline: ModelScan[] = [];
  /** All entries and exits, in log order. */
  private readonly logged: ModelScan[] = [];

  constructor(readonly event: string) {}

  get valid(): ModelScan[] {
    return this.timeline.filter(({ isValid }) => isValid);
  }

  get lastEntry(): ModelScan | undefined {
    return this.valid.findLast(({ action }) => action === 'in');
  }

  /** The entry that keeps a guest out, if the gate says that the code is on another list. An invalid one does so too. */
  findAnyRival(mayReturn: boolean): ModelScan | undefined {
    const last = this.timeline.findLast(({ action }) => mayReturn || action === 'in');
    return last?.action === 'in' ? last : undefined;
  }

  /** Returns the counted entry that is all that stands in the way of a new one. */
  findDisplaced(scan: ModelScan, mayReturn: boolean): ModelScan | undefined {
    const counted = this.valid.findLast(({ byCount }) => byCount);
    if (counted === undefined || this.findRival(scan, mayReturn) === undefined) return undefined;
    const without = new ModelVisits(this.event);
    without.timeline.push(...this.timeline.filter((other) => other !== counted));
    return without.findRival(scan, mayReturn) === undefined ? counted : undefined;
  }

  get hasEntry(): boolean {
    return this.timeline.some(({ action }) => action === 'in');
  }

  get isUsed(): boolean {
    return this.staysUsed || this.lastEntry !== undefined;
  }

  /** The entries that no exit has been paired with. An exit pairs with an earlier entry of the log, or else with a later reported one. */
  get inside(): number {
    const scans = this.logged.filter((scan) => this.timeline.includes(scan));
    const paired = new Set<ModelScan>();
    for (const [index, scan] of scans.entries()) {
      const isPartner = (other: ModelScan) => other.action !== scan.action && !paired.has(other);
      const partner = scan.action === 'out' || scan.knew !== null ? scans.slice(0, index).find(isPartner) : undefined;
      if (partner !== undefined) paired.add(scan).add(partner);
    }
    return scans.filter((scan) => scan.action === 'in' && !paired.has(scan)).length;
  }

  hasScan({ kiosk, at }: Pick<ModelScan, 'kiosk' | 'at'>): boolean {
    return this.logged.some((scan) => scan.kiosk === kiosk && scan.at === at);
  }

  /** Returns the entry that would come right before a new one, or else right after it. Exits count only if guests may return. */
  findRival(scan: ModelScan, mayReturn: boolean): ModelScan | undefined {
    const position = findPosition(this.timeline, scan);
    const counts = ({ isValid, action }: ModelScan) => isValid && (mayReturn || action === 'in');
    const neighbours = [this.timeline.slice(0, position).findLast(counts), this.timeline.slice(position).find(counts)];
    return neighbours.find((other) => other?.action === 'in');
  }

  /** Returns each entry with its predecessor, if that is an entry too. */
  listDoubleEntries(mayReturn: boolean): ModelScan[][] {
    const scans = this.valid.filter(({ action }) => mayReturn || action === 'in');
    return scans.map((_, index) => scans.slice(index, index + 2)).filter((pair) => pair.map(({ action }) => action).join() === 'in,in');
  }

  add(scan: ModelScan): void {
    this.timeline.splice(findPosition(this.timeline, scan), 0, scan);
    this.logged.push(scan);
  }

  /** Puts a counted entry from another ticket before all others. */
  addFirst(entry: ModelScan): void {
    this.timeline.unshift(entry);
    this.logged.push(entry);
  }

  /** Reports whether a new scan would come before all valid ones. */
  wouldBeFirst(scan: ModelScan): boolean {
    return !this.timeline.slice(0, findPosition(this.timeline, scan)).some(({ isValid }) => isValid);
  }

  remove(entry: ModelScan): void {
    this.timeline.splice(this.timeline.indexOf(entry), 1);
  }

  /** Returns the entry that a gate means by an undo. */
  findUndone(scan: ModelScan): ModelScan | undefined {
    const seen = this.timeline.filter(
      (other) => knows(scan, other) && (other.isValid || (scan.knew !== null && other.kiosk === scan.kiosk)),
    );
    const last = seen.at(-1);
    return last?.action === 'in' ? last : undefined;
  }
}

function knows({ knew, kiosk }: ModelScan, other: ModelScan): boolean {
  return knew === null || other.slot <= knew || other.kiosk === kiosk;
}

/** A scan comes before the first one that is later by the clock, and that neither is nor precedes one that its gate knew. */
function findPosition(timeline: readonly ModelScan[], scan: ModelScan): number {
  const index = timeline.findIndex((other, at) => other.at > scan.at && !timeline.slice(at).some((later) => knows(scan, later)));
  return index === -1 ? timeline.length : index;
}
