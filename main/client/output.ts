import { once } from 'node:events';
import type { Writable } from 'node:stream';

/** Writes the responses of many commands to one stream without mixing them, at the stream's own speed. */
export class Output {
  private turn: Promise<void> = Promise.resolve();

  constructor(private readonly stream: Writable) {}

  /** Waits for exclusive use of the stream. Nobody else writes until the returned function is called. */
  async claim(): Promise<() => void> {
    const before = this.turn;
    let release = (): void => {};
    const mine = new Promise<void>((resolve) => {
      release = resolve;
    });
    this.turn = before.then(() => mine);
    await before;
    return release;
  }

  /** Only call this after `claim`. */
  async write(lines: readonly string[]): Promise<void> {
    if (lines.length === 0) return;
    if (!this.stream.write(`${lines.join('\n')}\n`)) await once(this.stream, 'drain');
  }

  /** Writes one response, after all earlier claims are released. */
  async print(line: string): Promise<void> {
    const release = await this.claim();
    try {
      await this.write([line]);
    } finally {
      release();
    }
  }
}
