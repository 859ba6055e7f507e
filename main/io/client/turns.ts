import type { Socket } from 'node:net';
import type { Operation } from '../../../shared/api/requests';

interface Turn {
  readonly op: Operation;
  readonly socket: Pick<Socket, 'writable' | 'writableNeedDrain'>;
}

/**
 * Bounds the memory of long requests while they run; `UnreadResponses` does so afterwards. One of each operation runs at a time, and none
 * begins for a client that has yet to read an earlier response. So a slow import holds up no `show`, and a client that hangs holds up
 * nobody else.
 */
export class Turns {
  private readonly waiting = new Map<Turn, () => void>();
  private readonly running = new Map<Operation, Turn>();

  /** Resolves when the turn has begun, or its client has left. */
  wait(turn: Turn): Promise<void> {
    return new Promise((resolve) => {
      this.waiting.set(turn, resolve);
      this.release(turn, resolve);
    });
  }

  /** Does nothing if the turn has not begun. */
  end(turn: Turn): void {
    if (this.running.get(turn.op) !== turn) return;
    // Sales and heartbeats come first, and so does the news that the next client has left.
    setImmediate(() => {
      this.running.delete(turn.op);
      this.advance();
    });
  }

  /** Call it when a client has left, or has read its responses. */
  advance(): void {
    for (const [turn, resolve] of this.waiting) this.release(turn, resolve);
  }

  /** Ends the wait if the turn can begin, or its client has left. */
  private release(turn: Turn, resolve: () => void): void {
    const { op, socket } = turn;
    if (socket.writable) {
      if (socket.writableNeedDrain || this.running.has(op)) return;
      this.running.set(op, turn);
    }
    this.waiting.delete(turn);
    resolve();
  }
}
