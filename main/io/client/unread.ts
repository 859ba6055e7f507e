import type { Socket } from 'node:net';

/** How many characters of responses all clients together may leave unread. That is about ten of the largest pages of `show`. */
export const UNREAD_LENGTH_MAX = 32 * 1024 * 1024;

/**
 * Bounds the memory that hung clients take. Only this bound disconnects a client, so one may pause for as long as it likes. Our own
 * client leaves no page of `show` unread behind a pager, because it asks for the next one only after printing the last.
 */
export class UnreadResponses {
  /** The sockets that have more to send than the system takes, in the order in which they fell behind. */
  private readonly sockets = new Set<Socket>();

  /** Call it after each write. While too much is unread, it disconnects the other client that has been behind the longest. */
  add(socket: Socket): void {
    if (!socket.writableNeedDrain) return;
    this.sockets.add(socket);
    let length = [...this.sockets].reduce((sum, { writableLength }) => sum + writableLength, 0);
    for (const other of this.sockets) {
      if (length <= UNREAD_LENGTH_MAX) return;
      if (other === socket) continue;
      length -= other.writableLength;
      this.remove(other);
      other.destroy();
    }
  }

  /** Call it when a client has left, or has read its responses. */
  remove(socket: Socket): void {
    this.sockets.delete(socket);
  }
}
