/** A seeded random generator (sfc32, by Chris Doty-Humphrey): the same seed gives the same run on every machine. */
export class Random {
  private a: number;
  private b: number;
  private c = 0x9e3779b9;
  private counter = 1;

  constructor(seed: number) {
    this.a = seed >>> 0;
    this.b = Math.floor(seed / 2 ** 32) >>> 0;
    // Discard the first outputs, because they are similar for similar seeds.
    for (let round = 0; round < 12; round += 1) this.next();
  }

  /** Returns a number in [0, 1). */
  next(): number {
    const t = (((this.a + this.b) | 0) + this.counter) | 0;
    this.counter = (this.counter + 1) | 0;
    this.a = this.b ^ (this.b >>> 9);
    this.b = (this.c + (this.c << 3)) | 0;
    this.c = (this.c << 21) | (this.c >>> 11);
    this.c = (this.c + t) | 0;
    return (t >>> 0) / 2 ** 32;
  }

  /** Returns an integer in [min, max]. */
  int(min: number, max: number): number {
    return min + Math.floor(this.next() * (max - min + 1));
  }

  /** Returns an integer in [min, max]. All orders of magnitude are equally likely, and each end is drawn at least once in twelve times. */
  scale(min: number, max: number): number {
    const exponent = -0.1 + 1.2 * this.next();
    return Math.min(max, min + Math.max(0, Math.round((max - min + 1) ** exponent) - 1));
  }

  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.int(0, items.length - 1)]!;
  }
}
