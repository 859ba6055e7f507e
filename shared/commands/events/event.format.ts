import { z } from 'zod';
import type { EventTimes } from '../../domain/events/eventTimes';
import { FEATURES } from '../../domain/site/features';
import { categorySchema, eventSchema, nameIdSchema, newEventSchema } from '../../domain/site/site';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, recallFields, requestFields } from '../fields.format';

const buildActionSchema = (event: typeof eventSchema) =>
  z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('create'), event }),
    z.strictObject({ kind: z.literal('open'), event: nameIdSchema }),
    /** Stops selling. Sold tickets stay valid. */
    z.strictObject({ kind: z.literal('close'), event: nameIdSchema }),
    /** Pauses sales and entry until the event gets a start, or is opened. Sold tickets stay valid. `uid` links it to a calendar's entry. */
    z.strictObject({ kind: z.literal('postpone'), event: nameIdSchema, uid: eventSchema.shape.uid }),
    /** Makes the event's used tickets valid again, for example after a game was abandoned. */
    z.strictObject({ kind: z.literal('revalidate'), event: nameIdSchema }),
    /** Cancels the event permanently. Sold tickets become invalid, and `refunds` lists them. */
    z.strictObject({ kind: z.literal('cancel'), event: nameIdSchema }),
    z.strictObject({
      kind: z.literal('change'),
      event: nameIdSchema,
      name: eventSchema.shape.name.optional(),
      /** Set `starts`, `ends` or `salesEnd` to null to clear its current value. A new `starts` moves the other two, unless they are given. */
      starts: event.shape.starts.unwrap().nullable().optional(),
      ends: event.shape.ends.unwrap().nullable().optional(),
      salesEnd: event.shape.salesEnd.unwrap().nullable().optional(),
      /** Set if the new `starts` is only a date, because the time is not known yet. It is ignored unless `starts` is given. */
      allDay: eventSchema.shape.allDay,
      /** Links the event to an entry of a calendar. */
      uid: eventSchema.shape.uid,
      /** The new capacity. It must cover all sold and held tickets, but is allowed to be lower than the highest ticket number. */
      capacity: eventSchema.shape.capacity.optional(),
      reentry: eventSchema.shape.reentry,
      keep: eventSchema.shape.keep,
      /** Replaces the categories on sale. */
      categories: eventSchema.shape.categories.optional(),
      /** New prices for the listed categories. Other categories keep their prices. */
      prices: z
        .array(z.strictObject({ category: nameIdSchema, price: categorySchema.shape.price }))
        .min(1)
        .max(20)
        .optional(),
      /** New quotas for the listed categories. A null quota removes the category's limit. */
      quotas: z
        .array(z.strictObject({ category: nameIdSchema, quota: categorySchema.shape.quota.unwrap().nullable() }))
        .min(1)
        .max(20)
        .optional(),
      /** The categories that require an ID check at the gate. The check is turned off for all other categories on sale. */
      idChecks: z.array(nameIdSchema).max(20).optional(),
    }),
  ]);

export const eventActionSchema = buildActionSchema(newEventSchema);

const opSchema = z.literal('event');
const requestSchema = z.strictObject({
  op: opSchema,
  action: eventActionSchema,
  /** Says that this is another game than the one that has its name and day, although one of them has no time. */
  doubleheader: z.literal(true).optional(),
  ...requestFields,
});
const commandSchema = z.strictObject({
  op: opSchema,
  action: buildActionSchema(eventSchema),
  /** Lets holds follow an earlier start too, and frees the places of removed codes once their entries no longer count. */
  realigns: z.literal(true).optional(),
  ...commandFields,
  ...recallFields,
});

export type EventAction = z.infer<typeof eventActionSchema>;
export type EventRequest = z.infer<typeof requestSchema>;
export type EventCommand = z.infer<typeof commandSchema>;
export interface EventResult extends AppliedResult<'event'>, ListsLacking {
  readonly event: string;
  /** Only the response to a typed command that sets a time, a price or a quota has them. */
  readonly details?: EventDetails;
}

/** An event's times and prices as they are now. The times have the offset of the site's time zone. */
export interface EventDetails extends Omit<EventTimes, 'postponed'> {
  readonly prices: readonly { readonly category: string; readonly name: string; readonly price: number; readonly comp?: true }[];
  readonly isFree: boolean;
  readonly isOver: boolean;
  readonly haveSalesEnded: boolean;
  /** Set if the start was changed, and guests have been checked in. */
  readonly hasUsedTickets?: true;
  /** The prices that have sold more than their quota. Omitted if there are none. */
  readonly overQuota?: readonly { readonly category: string; readonly name: string; readonly quota: number; readonly sold: number }[];
  /** The other events that a new one may be. Omitted if there are none. */
  readonly similar?: readonly { readonly event: string; readonly name: string }[];
}

export interface ListsLacking {
  /** The names of the season's guest lists that don't admit to a new event, if any. Only the response to a typed command has them. */
  readonly notOnLists?: readonly string[] | undefined;
}

export const event = {
  op: 'event',
  // Making tickets valid again undoes scans, so it needs the same permission as undoing another clerk's scan.
  permission: ({ action }: EventRequest) => (action.kind === 'revalidate' ? 'clerks' : 'events'),
  refusalPhrase: 'changed',
  getMinVersion: ({ realigns }: EventCommand) => (realigns ? FEATURES.eventFollowUps : 1),
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<EventResult>>(),
  logView: defineLogView({
    command: ({ op, action }: EventCommand) => ({
      event: action.kind === 'create' ? action.event.id : action.event,
      action: { op, action },
    }),
    result: (_: EventResult) => ({}),
  }),
} as const satisfies LoggedDefinition;
