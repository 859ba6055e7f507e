import type { SaleReportFields } from '../../core/tickets';

/** The names under which the tickets of each event were sold. A report has a row for each, so a renamed category has two. */
export class CategoryNames {
  /** By the index of the event: for each name, the index of the category that was first sold under it. */
  private readonly events = new Map<number, Map<string, number>>();

  add({ event, categoryIndex, categoryName }: SaleReportFields['lines'][number]): void {
    const names = this.events.get(event) ?? new Map<string, number>();
    if (!names.has(categoryName)) this.events.set(event, names.set(categoryName, categoryIndex));
  }

  /** Returns the names in the order of the event's categories. The names of one category are in the order of their first sales. */
  list(event: number): [name: string, categoryIndex: number][] {
    return [...(this.events.get(event) ?? [])].sort(([, a], [, b]) => a - b);
  }
}
