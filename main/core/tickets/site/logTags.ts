import type { Slot } from '../../../../shared/ballot';
import { joinId, splitId } from '../../../../shared/domain/ids';
import type { LogTag } from '../../formats/snapshot';

/**
 * Names sales, holds and reserves after the position of their command. A recovery starts a new log, which uses the slots of the lost
 * entries again. So from then on each id carries that log's tag, and an id on a lost ticket never finds another customer's sale.
 */
export class LogTags {
  constructor(private list: readonly LogTag[] = []) {}

  /** One record for each recovery, oldest first. */
  get all(): readonly LogTag[] {
    return this.list;
  }

  add(slot: Slot, tag: string): void {
    this.list = [...this.list, { slot, tag }];
  }

  /** Returns the tag of the log that a slot is in, or undefined for the site's first log. */
  find(slot: Slot): string | undefined {
    return this.list.findLast((record) => record.slot <= slot)?.tag;
  }

  /** Returns the id of what the command at this position makes, such as 12.1 or 12.1.k3f. `index` starts at 1. */
  formatId(slot: Slot, index: number): string {
    return joinId({ slot, index, tag: this.find(slot) });
  }

  /** Reports whether an id was given out by a log that a recovery has left behind, in an entry that this log does not have. */
  isLost(id: string): boolean {
    return this.list.length > 0 && this.isOfOtherLog(id);
  }

  /** Like `isLost`, but also true for an id from a recovery that this log knows nothing of. */
  isOfOtherLog(id: string): boolean {
    const { slot, tag } = splitId(id);
    return tag !== this.find(slot);
  }
}
