import { z } from 'zod';
import { LIST_CODES_MAX } from '../../constants';
import { LIST_CODE_PATTERN } from '../../domain/gate/listCodes';
import {
  cardRulesSchema,
  LIST_DIGEST_LENGTH,
  type ListView,
  listEventsSchema,
  listIdSchema,
  listNameSchema,
} from '../../domain/gate/lists';
import { FEATURES } from '../../domain/site/features';
import {
  type AppliedResult,
  type CommandDefinition,
  declareResponse,
  defineLogView,
  type LoggedDefinition,
  type ResponseTo,
} from '../definition';
import { codeSchema, commandFields, recallFields, requestFields } from '../fields.format';

/** How many digests one command carries. That is 24 KB, so a sale does not wait long behind it on a slow link. */
export const DIGESTS_PER_COMMAND = 2_000;

const opSchema = z.literal('list');
const listCodeSchema = z.string().regex(LIST_CODE_PATTERN, 'must have 5 to 256 letters, digits or punctuation marks');
/** An existing list keeps what is omitted. A new one needs `events`, and by default takes places only if it `isPresale`. */
const settingsFields = { name: listNameSchema, events: listEventsSchema.optional(), takesPlaces: z.boolean().optional() };
/** The codes replace those of the list with this name, or make a new list. */
const importFields = {
  ...settingsFields,
  codes: z.array(listCodeSchema).min(1).max(LIST_CODES_MAX),
  /** The same codes without their number formats, in the same order. One that the list has had in that form stays the same code. */
  unformatted: z.array(listCodeSchema).max(LIST_CODES_MAX).optional(),
  /** Set if the file is a ticket shop's export. Its codes then can't belong to another game's list too. */
  isPresale: z.boolean().optional(),
  /** Makes a new list although it has nearly all codes of another one for the same event, as all students have those of the band. */
  keepsBoth: z.boolean().optional(),
};
const previewRequestSchema = z.strictObject({ op: z.literal('list-preview'), ...importFields });
const requestSchema = z.strictObject({
  op: opSchema,
  action: z.discriminatedUnion('kind', [
    /** A large removal is refused unless it is `confirmed`, and so is a replacement after which used codes admit again. */
    z.strictObject({ kind: z.literal('import'), ...importFields, confirmed: z.boolean().optional() }),
    z.strictObject({ kind: z.literal('change'), ...settingsFields }),
    /** Says that a list is, or is not, for more events. Without `events`, that is said of each coming game that has no answer yet. */
    z.strictObject({ kind: z.enum(['admit', 'decline']), name: listNameSchema, events: listEventsSchema.optional() }),
    /** Learns where the `number` is on a card. `readings` has what the reader typed, in each keyboard layout. */
    z.strictObject({ kind: z.literal('card'), name: listNameSchema, readings: z.array(codeSchema).min(1).max(2), number: listCodeSchema }),
    z.strictObject({ kind: z.enum(['forget-cards', 'erase']), name: listNameSchema }),
  ]),
  ...requestFields,
});
const draftIdSchema = z.string().min(1).max(64);
const digestsSchema = z
  .string()
  .max(DIGESTS_PER_COMMAND * LIST_DIGEST_LENGTH)
  .regex(new RegExp(`^(?:[\\w-]{${LIST_DIGEST_LENGTH}})+$`));
const commandSchema = z.strictObject({
  op: opSchema,
  list: listIdSchema,
  name: listNameSchema,
  action: z.discriminatedUnion('kind', [
    /** Makes a list without codes. The list that it `replaces` is erased, and leaves it its places, its cards and its declined events. */
    z.strictObject({ kind: z.literal('create'), events: listEventsSchema, takesPlaces: z.boolean(), replaces: listIdSchema.optional() }),
    /** Adds digests, joined into one string, to a draft. Only its aliases count at once. The first part gives up any other draft. */
    z.strictObject({
      kind: z.literal('stage'),
      draft: draftIdSchema,
      isFirst: z.boolean(),
      digests: digestsSchema,
      /** For each digest, the one that a scan of its code has. From now on, both stand for that code. */
      aliases: digestsSchema.optional(),
    }),
    /** Changes the settings and, if `draft` is complete, replaces the codes with it, all at once. */
    z.strictObject({
      kind: z.literal('change'),
      events: listEventsSchema,
      takesPlaces: z.boolean(),
      draft: z.strictObject({ id: draftIdSchema, count: z.int().min(1).max(LIST_CODES_MAX) }).optional(),
    }),
    /** Keeps a manager's word that the list is not for these events, so that nobody is asked again. The gate does not look at it. */
    z.strictObject({ kind: z.literal('decline'), events: listEventsSchema }),
    z.strictObject({ kind: z.literal('cards'), rules: cardRulesSchema }),
    z.strictObject({ kind: z.literal('erase') }),
  ]),
  ...commandFields,
  ...recallFields,
});

export type ListRequest = z.infer<typeof requestSchema>;
export type ListCommand = z.infer<typeof commandSchema>;
export type ListPreviewRequest = z.infer<typeof previewRequestSchema>;
export interface ListResult extends AppliedResult<'list'> {
  readonly list: string;
  readonly name: string;
  readonly change: ListCommand['action']['kind'];
  /** How many codes the list has now. */
  readonly count: number;
  /** How many codes an import has added and removed. Both are 0 for any other change. */
  readonly added: number;
  readonly removed: number;
  /** The events that the list admits to after a change, or that it has declined. The kiosk adds them to the log's result. */
  readonly events?: readonly string[];
}

/** What an import would change. */
export interface ListPreview {
  readonly ok: true;
  readonly op: 'list-preview';
  readonly name: string;
  /** False if a list has this name already, and its codes would be replaced. */
  readonly isNew: boolean;
  /**
   * Set if the new list would replace one with its name whose key is lost. Nobody can tell which codes that one had, so its `used` codes
   * admit again, and `removed` is only by how many the list shrinks.
   */
  readonly replaces?: { readonly count: number; readonly used: number };
  readonly events: readonly string[];
  readonly takesPlaces: boolean;
  readonly count: number;
  readonly added: number;
  readonly removed: number;
  /** How many of the removed codes were used at one of the events. They stay counted, and keep their places. */
  readonly removedUsed: number;
  /** True if the import must be confirmed, because it removes many codes. */
  readonly isLargeRemoval: boolean;
  /** Set if the file has number formats, but the list's codes keep their form, because the update is not finished. */
  readonly keepsUnformatted?: true;
  /** The other lists for one of these events that have `count` of these codes. Such a code still admits once. */
  readonly overlaps: readonly { readonly name: string; readonly count: number }[];
}

export interface ListsResponse {
  readonly ok: true;
  readonly op: 'lists';
  readonly lists: readonly ListView[];
}

/** Imports, changes or erases a guest list. The codes never enter the log: the kiosk replaces them with keyed digests. */
export const list = {
  op: 'list',
  permission: 'events',
  refusalPhrase: 'changed',
  getMinVersion({ action }: ListCommand) {
    if (action.kind === 'stage' && action.aliases !== undefined) return FEATURES.codeAliases;
    if (action.kind === 'create' && action.replaces !== undefined) return FEATURES.replacedLists;
    return action.kind === 'decline' ? FEATURES.declinedLists : 1;
  },
  requestSchema,
  commandSchema,
  response: declareResponse<ResponseTo<ListResult>>(),
  logView: defineLogView({
    command: ({ list, name, action }: ListCommand) => ({
      list,
      name,
      change: action.kind === 'change' && action.draft !== undefined ? ('import' as const) : action.kind,
    }),
    result: ({ count, added, removed }: ListResult) => ({ count, added, removed }),
  }),
} as const satisfies LoggedDefinition;

/** Checks an import, and says what it would change. It changes nothing. */
export const listPreview = {
  op: 'list-preview',
  permission: 'events',
  requestSchema: previewRequestSchema,
  response: declareResponse<ListPreview>(),
} as const satisfies CommandDefinition;

/** Shows the guest lists that are not erased. */
export const lists = {
  op: 'lists',
  permission: 'events',
  requestSchema: z.strictObject({ op: z.literal('lists') }),
  response: declareResponse<ListsResponse>(),
} as const satisfies CommandDefinition;
