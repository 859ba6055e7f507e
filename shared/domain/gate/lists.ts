import { z } from 'zod';
import { LIST_CARD_RULES_MAX, LIST_EVENTS_MAX, LIST_NAME_LENGTH_MAX } from '../../constants';
import { nameIdSchema } from '../site/site';

export const LIST_ID_LENGTH = 16;
/** The length of a code's digest: 72 bits in base64url. A stranger's code matches one of 100,000 digests once in 10^16 tries. */
export const LIST_DIGEST_LENGTH = 12;

/** A guest list's id is a hash of its key, so a kiosk can check a key that it is given. People know a list by its name. */
export const listIdSchema = z.string().regex(new RegExp(`^[0-9a-f]{${LIST_ID_LENGTH}}$`));
export const listNameSchema = z.string().trim().min(1).max(LIST_NAME_LENGTH_MAX);
export const listEventsSchema = z
  .array(nameIdSchema)
  .min(1)
  .max(LIST_EVENTS_MAX)
  .refine((events) => new Set(events).size === events.length, 'an event is given twice');

/** Says where the number is in what a reader types for a card. It holds neither a card's number nor a name. */
export const cardRuleSchema = z.strictObject({
  /** How the track begins: its start sentinel, and up to eight digits that come before the number, such as the campus's prefix. */
  prefix: z.string().max(10),
  /** The position of the field that holds the number, counting from 0. Fields end with `=`, `^` or `?`. */
  field: z.int().min(0),
  /** Set if the number is only the characters from `start` up to `end` of a field of this `length`. */
  part: z.strictObject({ start: z.int().min(0), end: z.int().min(1), length: z.int().min(1) }).optional(),
});
export type CardRule = z.infer<typeof cardRuleSchema>;
export const cardRulesSchema = z.array(cardRuleSchema).max(LIST_CARD_RULES_MAX);

/** What a list is to one of its events. Once the event is over or cancelled, its figures no longer follow the list. */
const listEventSchema = z.strictObject({
  event: nameIdSchema,
  /** How many codes admit to the event. */
  count: z.int().min(0),
  /** How many places the list has taken from the event's pool. A code that was used keeps its place, even if it was removed since. */
  places: z.int().min(0),
  /** Set if the event was taken off the list. */
  removed: z.literal(true).optional(),
});
export type ListEvent = z.infer<typeof listEventSchema>;

/** A guest list, without its codes. A code admits one person to each of the list's events. */
export const guestListSchema = z.strictObject({
  id: listIdSchema,
  name: listNameSchema,
  events: z.array(listEventSchema).readonly(),
  /** The events of which a manager has said that the list is not for them. It admits to one all the same if that is in `events`. */
  declined: z.array(nameIdSchema).readonly().optional(),
  /** False if the guests are only counted. */
  takesPlaces: z.boolean(),
  /** How many codes it has. */
  count: z.int().min(0),
  /** When its codes were last imported, in ms since 1970. Omitted until the first import has finished. */
  importedAt: z.int().min(0).optional(),
  cards: cardRulesSchema.readonly(),
  /** Set once the list is erased. Every kiosk then deletes its key. */
  erased: z.literal(true).optional(),
  /** Set if it was erased because its key was lost, and a new list has taken over its name, events and places. */
  replaced: z.literal(true).optional(),
  /** The import that is under way, or was broken off, and how many codes it has sent. */
  draft: z.strictObject({ id: z.string().max(64), count: z.int().min(0) }).optional(),
});
export type GuestList = Readonly<z.infer<typeof guestListSchema>>;

/** A list that is not erased, as one kiosk shows it. */
export interface ListView extends Omit<GuestList, 'draft' | 'erased' | 'replaced'> {
  /** False if this kiosk lacks the list's key. It then can't check the list's codes. */
  readonly hasKey: boolean;
  /** True from 30 days after the list's last event, when it should be erased. */
  readonly isExpired: boolean;
}
