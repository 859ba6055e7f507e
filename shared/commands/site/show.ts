import { z } from 'zod';
import type { KioskId, Slot } from '../../ballot';
import type { EventState } from '../../domain/events/events';
import type { PackageSpec } from '../../domain/events/packageSpec';
import type { MissingGates } from '../../domain/gate/attendance';
import type { FrozenView, ReserveView } from '../../domain/reserves/reserves';
import { nameIdSchema } from '../../domain/site/site';
import { type CommandDefinition, declareResponse } from '../definition';
import { countSchema } from '../fields.format';

export const SHOW_ENTRIES_MAX = 10_000;

const requestSchema = z.strictObject({
  op: z.literal('show'),
  event: nameIdSchema.optional(),
  /** The first slot to list. By default, the newest entries are listed. */
  from: countSchema.optional(),
  /** The maximum number of log entries to list. */
  last: z.int().min(1).max(SHOW_ENTRIES_MAX).optional(),
  /** By default, the kiosk first asks a majority to confirm that its log is up to date. The client does this only for the first page. */
  confirm: z.literal(false).optional(),
  /** Asks for all details in the text. The response is the same. */
  all: z.literal(true).optional(),
});

export type ShowRequest = z.infer<typeof requestSchema>;

/** How old a kiosk's data are while no majority confirms them. */
export interface DataAge {
  /** How long ago this kiosk was last known to be up to date. */
  readonly ageSeconds: number;
  /** Set if it has not been up to date since it was started. `ageSeconds` then counts from its last entry, and so may be too high. */
  readonly predatesStart?: true;
}

/** An unconfirmed response has its `DataAge`. */
export interface ShowSummary extends MissingGates, Partial<DataAge> {
  readonly ok: true;
  readonly op: 'show';
  /** True if a majority confirmed that the response is up to date. */
  readonly confirmed: boolean;
  readonly state: {
    readonly events: readonly EventState[];
    /** Omitted if there are none. */
    readonly packages?: readonly PackageSpec[];
    readonly members: readonly KioskId[];
    readonly leader: KioskId | null;
    readonly applied: Slot;
    readonly hash: string;
    readonly timeZone: string;
    /** The reserves that are lent to kiosks. Omitted if there are none. */
    readonly reserves?: readonly ReserveView[];
    /** What recoveries have frozen. Omitted if there is nothing. */
    readonly heldBack?: readonly FrozenView[];
    /** Messages about problems with reserves or offline sales. Omitted if there are none. */
    readonly alarms?: readonly string[];
  };
  readonly firstSlot: Slot;
  /** The first slot of the next page. It is absent on the last page. */
  readonly nextSlot?: Slot;
}

export const show = {
  op: 'show',
  permission: 'kiosks',
  requestSchema,
  response: declareResponse<ShowSummary>(),
} as const satisfies CommandDefinition;
