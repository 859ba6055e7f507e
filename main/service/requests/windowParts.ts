import type { PrintOrder } from '../../io/printing/deps';

/** What only a kiosk with a window can do for a handler. */
export interface WindowParts {
  /** Adds tickets to the print queue, or rejects with an AppError. */
  print(order: Pick<PrintOrder, 'sale' | 'tickets' | 'skipQueued' | 'handOver' | 'after'>): Promise<unknown>;
  openDrawer(): void;
  /** Tells the demo's guide that a sale was refused for lack of a majority. */
  onSaleWithoutMajority(): void;
}
