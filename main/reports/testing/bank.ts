import type { Dice } from './crowd';
import { type Drawer, type Evening, THIEF } from './evening';

/** A bag for the bank, as whoever has filled it knows it. */
export interface Bag {
  readonly clerk: string;
  /** Each drawer's part, in cents. */
  readonly parts: ReadonlyMap<Drawer, { readonly cash: number; readonly drops: number; readonly checks: number }>;
  takenBackBy?: string;
}

/** Takes an evening's closed drawers to the bank. It has its own dice, and fills each bag from the evening's own record. */
export class Bank {
  readonly bags: Bag[] = [];

  constructor(
    private readonly dice: Dice,
    private readonly evening: Evening,
  ) {}

  /** The closed drawers whose money is still in the safe. */
  get waiting(): Drawer[] {
    const isBanked = (drawer: Drawer) => this.bags.some(({ parts, takenBackBy }) => !takenBackBy && parts.has(drawer));
    return this.evening.drawers.filter((drawer) => drawer.counts.length > 0 && !isBanked(drawer));
  }

  visit(): void {
    const { dice, waiting } = this;
    const drawers = waiting.filter(() => dice.chance(0.8));
    if (sumParts(drawers.map(countForBank)) < 700 || dice.chance(0.3)) return;
    if (drawers.length < waiting.length) this.evening.happenings.add('shift left for the next deposit');
    const way = dice.pick(['honest', 'honest', 'recount after a deposit', 'deposit taken back']);
    const bag = this.fill(drawers, 'mia');
    const drawer = drawers.find(({ counts }) => counts.at(-1)!.cents >= 700);
    if (way === 'honest' || drawer === undefined) return;

    // The thief takes $7 out of the bag, and recounts a drawer to match. He may also replace the deposit by a smaller one.
    const thief = { kiosk: 2, clerk: THIEF };
    this.evening.happenings.add(`theft: ${way}`);
    if (way === 'deposit taken back') {
      this.evening.run('deposit', { op: 'bank', action: { kind: 'take-back', deposit: this.bags.length, reason: 'Wrong bag' } }, thief);
      bag.takenBackBy = THIEF;
    }
    const count = { ...drawer.counts.at(-1)!, at: this.evening.now };
    this.evening.run('recount', { op: 'recount', shift: drawer.number, counted: count.cents - 700, reason: 'Mistyped' }, thief);
    drawer.counts.push({ ...count, cents: count.cents - 700 });
    if (bag.takenBackBy) this.fill(drawers, THIEF);
  }

  private fill(drawers: readonly Drawer[], clerk: string): Bag {
    const bag = { clerk, parts: new Map(drawers.map((drawer) => [drawer, countForBank(drawer)])) };
    const total = sumParts([...bag.parts.values()]);
    const shifts = [...bag.parts].map(([{ number }, shown]) => ({ shift: number, shown }));
    this.evening.run('deposit', { op: 'bank', action: { kind: 'make', total, shifts } }, { kiosk: 1, clerk });
    this.bags.push(bag);
    return bag;
  }
}

/** Returns what a closed drawer has for the bank, by its latest count. */
export function countForBank({ counts, float, paid, checks }: Drawer) {
  return { cash: counts.at(-1)!.cents - float, drops: paid.drop, checks: checks.found };
}

function sumParts(parts: readonly ReturnType<typeof countForBank>[]): number {
  return parts.reduce((sum, { cash, drops, checks }) => sum + cash + drops + checks, 0);
}
