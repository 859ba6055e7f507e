import { z } from 'zod';
import type { SoldItem } from '../api/responses';
import { incarnationSchema } from '../ballot';
import { RESERVES_VERSION } from '../constants';
import { type Note, type Numbers, REPORTED_MAX, reserveSaleSchema } from '../domain/reserves';
import { toEnglish } from '../i18n/messages';
import { describeNote, numbersText } from '../i18n/reserveText';
import { ticketRanges } from '../i18n/ticketText';
import type { Applied, EntryDefinition } from './definition';
import { commandFields, type RequestId, reserveIdSchema } from './fields';

const command = z.strictObject({
  op: z.literal('settle'),
  ...commandFields,
  reserve: reserveIdSchema,
  incarnation: incarnationSchema,
  sales: z.array(reserveSaleSchema).max(REPORTED_MAX),
  /** The reserve has no other unreported sales, so its other numbers are free again. */
  last: z.boolean(),
});

export type SettleCommand = z.infer<typeof command>;

/** A sale from a reserve that has entered the log. */
export interface ReportedSale {
  readonly sale: string;
  /** The request as the client made it. */
  readonly requestId: RequestId;
  readonly items: readonly SoldItem[];
  /** Cents. */
  readonly total: number;
}

/** The sales that were new to the log, and what had happened since they were made. */
export interface Report {
  readonly sales: readonly ReportedSale[];
  readonly notes: readonly Note[];
}

export interface SettleResult extends Applied<'settle'>, Report {
  readonly freed: readonly Numbers[];
}

/** A kiosk reports the sales from a reserve that it has closed, and gives back the rest. It is never refused. */
export const settle = {
  op: 'settle',
  notDone: 'changed',
  command,
  since: () => RESERVES_VERSION,
  logged: ({ reserve }: SettleCommand) => ({ reserve }),
  loggedResult: ({ sales, notes, freed }: SettleResult) => ({ sales, notes, freed }),
  askedText: ({ reserve }) => `settle ${reserve}`,
  doneText: ({ result }) => `${numbersText(result.freed ?? [])} back, ${reportText(result)}`,
} as const satisfies EntryDefinition;

export function reportText({ sales = [], notes = [] }: Partial<Report>): string {
  const sold = sales.map(
    ({ sale, items }) => `sale ${sale} ${items.map(({ event, tickets }) => `${event} ${ticketRanges(tickets)}`).join(' + ')}`,
  );
  return [sold.join(', ') || 'no new sales', ...notes.map((note) => `[${toEnglish(describeNote(note))}]`)].join(' ');
}
