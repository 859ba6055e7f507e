import type { ReportQuery } from '../../../shared/api/reports';
import type { ShopReader } from '../../core/tickets';
import type { History } from '../../io/history/history';

/** So many entries before a recovery are searched for a command, because empty entries have no time. */
const LOOK_BACK_SLOTS = 100;

/** The time of which a recovery or a restore may have lost sales: from the last command that it has kept, until itself. */
interface Gap {
  readonly from: number;
  readonly at: number;
}

/** Finds the recoveries that a period's report must name. A restore may come days after the sales that it has lost. */
export class Recoveries {
  /** By the tag of each recovery's log. They are kept because reading the archive is slow. */
  private readonly gaps = new Map<string, Gap>();

  constructor(private readonly history: Pick<History, 'range'>) {}

  /** Returns their times, oldest first. One whose entry this kiosk is still loading is left out. */
  async listAffecting({ logTags }: ShopReader, { from = 0, to = Number.POSITIVE_INFINITY }: ReportQuery): Promise<number[]> {
    const times: number[] = [];
    for (const { slot, tag } of logTags.all) {
      const gap = this.gaps.get(tag) ?? (await this.readGap(slot));
      if (gap === null) continue;
      this.gaps.set(tag, gap);
      if (gap.from < to && gap.at >= from) times.push(gap.at);
    }
    return times;
  }

  private async readGap(slot: number): Promise<Gap | null> {
    const entries = await this.history.range(Math.max(1, slot - LOOK_BACK_SLOTS), slot);
    const at = entries.find((entry) => entry.slot === slot)?.at;
    if (at === undefined) return null;
    return { from: Math.min(at, entries.flatMap(({ commands }) => commands).at(-1)?.at ?? at), at };
  }
}
