import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../ballot';
import { KIOSK_NAME_LENGTH_MAX } from '../../constants';
import type { LocalizedMessage } from '../../i18n/messages';
import { type CommandDefinition, declareResponse } from '../definition';
import { requestFields } from '../fields.format';

/** The name of a joining kiosk. It is written to log files, so it must not contain control characters. */
export const joinerNameSchema = z
  .string()
  .trim()
  .min(1)
  .max(KIOSK_NAME_LENGTH_MAX)
  .regex(/^\P{Cc}*$/u, 'must be on one line');

const changeIdsSchema = z.array(z.string().regex(/^[0-9a-f]{6}$/, 'must be the id of a proposed change')).max(10_000);

/** With an acceptance of a hand-in: the ids of the ticked changes to leave out, and of the unticked ones to enter. */
export const choiceSchema = z.strictObject({ without: changeIdsSchema.optional(), with: changeIdsSchema.optional() });
export type HandInChoice = z.infer<typeof choiceSchema>;

export const INVITATION_ACTIONS = ['show', 'accept', 'decline'] as const;

const requestSchema = z.strictObject({
  op: z.literal('invite'),
  /** The name of the new kiosk. If set, it overrides the name that is typed in on the new machine. */
  name: joinerNameSchema.optional(),
  /** The new kiosk gets no vote, so it may be switched off at any time. */
  noVote: z.literal(true).optional(),
  /** Cancels the current invitation instead of creating a new one. */
  cancel: z.literal(true).optional(),
  /** Instead of creating an invitation, shows the current one, or answers its question about a hand-in. */
  action: z.enum(INVITATION_ACTIONS).optional(),
  ...choiceSchema.shape,
  clerk: requestFields.clerk,
});
export type InviteRequest = z.infer<typeof requestSchema>;

/** The details that a new machine needs in order to join the site. */
export interface OpenInvitation {
  /** The secret code, for example `7K2M-Q9XD-4TRB-0HVW`. It must never be logged. */
  readonly code: string;
  /** The inviting kiosk's addresses as host:port, in case automatic discovery fails. The list is never empty. */
  readonly addresses: readonly string[];
  /** When the invitation expires, in ms since 1970 by the inviting kiosk's clock. */
  readonly expiresAt: number;
}

/** What a machine that starts over has, and the site lacks. */
export const handInSummarySchema = z.object({
  sales: z.int().min(0),
  /** The sum of those sales. */
  cents: z.int(),
  /** How many tickets were refunded, used and printed without the site knowing. */
  refunded: z.int().min(0),
  used: z.int().min(0),
  printed: z.int().min(0),
  /** The refunded seats that stay off sale, because the other log may have sold them again. No write-off frees them. */
  offSale: z.array(z.object({ event: z.string(), n: z.int().min(1) })),
  /** How many scans of its ledger check a guest out, and how many take an entry back. */
  exits: z.int().min(0),
  undone: z.int().min(0),
  /** The shifts that it has opened offline, and the sum of their floats. */
  shifts: z.object({ count: z.int().min(0), cents: z.int() }),
  /** The kiosks that it has as stolen, and the site as left behind, as retired or not at all. */
  stolen: z.array(kioskIdSchema),
  /** The kiosks that the site does not know, and will have as left behind. Each can stop the sales until it is retired. */
  leftBehind: z.array(kioskIdSchema),
  /** What its disk has above the commit index. That may have happened, and is listed, but never entered. */
  uncertain: z.object({ sales: z.int().min(0), cents: z.int(), refunded: z.int().min(0), used: z.int().min(0) }),
  /** The tickets that were refunded both there and here, and their prices. The books lack that much. */
  refundedTwice: z.object({ tickets: z.int().min(0), cents: z.int() }),
  /** Further sales, which can't be entered until the site has the events with these ids. */
  lost: z.object({ sales: z.int().min(0), cents: z.int(), events: z.array(z.string()) }),
});
export type HandInSummary = z.infer<typeof handInSummarySchema>;

/** Something other than a sale that a hand-in will enter. If it has an `id`, the manager may leave it out. */
export interface HandInChange {
  readonly note: LocalizedMessage;
  readonly id?: string;
  /** Why it is left out unless the manager takes it. */
  readonly unticked?: LocalizedMessage;
}

/** What the manager is asked. Only the summary is sent to the machine. */
export type HandInQuestion = HandInSummary &
  Pick<StartedOver, 'shiftNotes' | 'reserveNotes' | 'awaitsUpdate'> & { readonly changes?: readonly HandInChange[] };

/** What may have happened. Once the rest is entered, `numbers` says what has become of those sales' tickets, such as "Match 3-5". */
export type UncertainReport = HandInSummary['uncertain'] & {
  readonly numbers?: readonly { readonly state: 'on sale' | 'sold again' | 'not on sale'; readonly tickets: string }[];
};

/** What became of the kiosk that a machine was before it started over. */
export interface StartedOver {
  readonly kiosk: KioskId;
  /** `none` means that the site lacked nothing. A stolen kiosk is not asked for its data. */
  readonly handIn: 'accepted' | 'declined' | 'none' | 'stolen';
  /** The sales that were not entered because the site lacks their events. */
  readonly lost?: HandInSummary['lost'];
  /** What may have happened, and was not entered. */
  readonly uncertain?: UncertainReport;
  readonly refundedTwice?: HandInSummary['refundedTwice'];
  /** Names the money that is in no shift, the old shifts that are open now, and the changes that are not entered. */
  readonly shiftNotes?: readonly LocalizedMessage[];
  /** Set if some changes can be entered only after the update is finished. */
  readonly awaitsUpdate?: true;
  /** Names the reserves that its log has and the site lacks, even if that log was not entered, and what to enter at a write-off. */
  readonly reserveNotes?: readonly LocalizedMessage[];
  /** Set if the site has taken only its ledgers, although its log has more. It counts the sales among that, and their sum in cents. */
  readonly distrusted?: { readonly sales: number; readonly cents: number };
  /** Set if a part of its data is damaged, forged or of another site. `differences` names it. */
  readonly isDamaged?: true;
  /** The file at the inviting kiosk that lists what else differed, and was not entered. */
  readonly differences?: string;
  /** The absent kiosks that may know none of the voters that remain; see `listStranded`. */
  readonly stranded?: readonly KioskId[];
  /** The last numbers that it has handed in from its reserves, for a write-off. It is absent if its data may be incomplete. */
  readonly lastSold?: readonly { readonly reserve: string; readonly event: string; readonly upTo: number }[];
}

/**
 * The state of a kiosk's latest invitation.
 * - `starting_over`: the machine that was `kiosk` has used the code. While `asking` is set, a manager has to accept or decline its data.
 * - `failed`: a machine used the code, but its enrolment could not be confirmed.
 */
export type InvitationView =
  | ({ readonly state: 'open' } & OpenInvitation)
  | { readonly state: 'starting_over'; readonly kiosk: KioskId; readonly name: string | null; readonly asking: HandInQuestion | null }
  | { readonly state: 'used'; readonly kiosk: KioskId; readonly name: string; readonly startedOver?: StartedOver }
  | { readonly state: 'none' | 'expired' | 'failed' };

export type InviteResponse = { readonly ok: true; readonly op: 'invite' } & (
  | OpenInvitation
  | { readonly cancelled: true }
  | { readonly invitation: InvitationView }
);

/** Creates a single-use code that lets a new machine join the site. Nothing is written to the log until the code is used. */
export const invite = {
  op: 'invite',
  permission: 'kiosks',
  requestSchema,
  response: declareResponse<InviteResponse>(),
} as const satisfies CommandDefinition;

/** Returns an id that names none of the proposed changes. Ignoring it would enter what the manager wants to leave out. */
export function findUnknownChange({ changes = [] }: Pick<HandInQuestion, 'changes'>, choice: HandInChoice): string | undefined {
  return [...(choice.without ?? []), ...(choice.with ?? [])].find((id) => !changes.some((change) => change.id === id));
}
