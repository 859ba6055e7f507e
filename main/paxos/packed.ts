import { sameBallot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import type { Ballot, Slot, Value } from './types';

/** Size of the buffers that entries share. A longer text gets a buffer of its own. */
const PIECE_BYTES = 64 * 1024;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** An accepted or chosen value, with its ballot. */
export interface HeldEntry {
  readonly ballot: Ballot;
  readonly value: Value;
}

/** A buffer with consecutive entries, their values as JSON. */
class Piece {
  private length = 0;
  /** Where each text ends. */
  private readonly ends: number[] = [];
  private readonly ballots: Ballot[] = [];

  constructor(
    readonly first: Slot,
    private readonly bytes: Uint8Array,
  ) {}

  get last(): Slot {
    return this.first + this.ends.length - 1;
  }

  /** Returns false if the entry doesn't fit. */
  add(ballot: Ballot, text: string): boolean {
    const { read, written } = encoder.encodeInto(text, this.bytes.subarray(this.length));
    if (read < text.length) return false;
    this.length += written;
    this.ends.push(this.length);
    const before = this.ballots.at(-1);
    // Each message has its own ballot object, though the ballot is the same for hours.
    this.ballots.push(before !== undefined && sameBallot(before, ballot) ? before : ballot);
    return true;
  }

  get(slot: Slot): HeldEntry {
    const index = slot - this.first;
    const text = decoder.decode(this.bytes.subarray(this.ends[index - 1] ?? 0, this.ends[index]));
    return { ballot: this.ballots[index]!, value: JSON.parse(text) as Value };
  }
}

/**
 * Old log entries as bytes outside V8's heap. As objects, thousands of batches would live just long enough for the garbage
 * collector to copy each of them twice, while a sale waits.
 */
export class PackedEntries {
  private pieces: Piece[] = [];

  /** @param newest the slot before the first that is added */
  constructor(private newest: Slot) {}

  /** The newest packed slot; the next entry follows it. */
  get last(): Slot {
    return this.newest;
  }

  /** Adds the entry of the next slot. */
  add(ballot: Ballot, value: Value): void {
    const text = JSON.stringify(value);
    if (!this.pieces.at(-1)?.add(ballot, text)) {
      const piece = new Piece(this.newest + 1, new Uint8Array(Math.max(encoder.encode(text).length, PIECE_BYTES)));
      piece.add(ballot, text);
      this.pieces.push(piece);
    }
    this.newest += 1;
  }

  /** The entry of a packed slot, as a new object each time. */
  get(slot: Slot): HeldEntry {
    const piece = this.pieces.findLast(({ first }) => first <= slot);
    invariant(piece !== undefined && slot <= piece.last, `slot ${slot} is not among those that were packed`);
    return piece.get(slot);
  }

  /** Drops entries up to a slot. A buffer goes once all its entries are dropped. */
  dropTo(slot: Slot): void {
    this.pieces = this.pieces.filter(({ last }) => last > slot);
    this.newest = Math.max(this.newest, slot);
  }
}
