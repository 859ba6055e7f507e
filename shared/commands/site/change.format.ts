import { z } from 'zod';
import { type KioskId, kioskIdSchema, type Slot } from '../../ballot';
import type { RequestId } from '../../domain/ids';
import { hostSchema, portSchema } from '../../domain/site/site';
import { type AppliedResult, type CommandDefinition, declareResponse, defineLogView, type LoggedDefinition } from '../definition';
import { commandFields, recallFields, requestFields } from '../fields.format';

export const CHANGE_KINDS = ['add', 'remove', 'leader', 'address'] as const;

const changeSchema = z.discriminatedUnion('kind', [
  /** Gives a kiosk a vote. If the vote belongs to an incarnation that has lost its data, the new one takes it over. */
  z.strictObject({
    kind: z.literal('add'),
    kiosk: kioskIdSchema,
    /** The new kiosk's address. It is needed only if the address in the site file is missing or out of date. */
    host: hostSchema.optional(),
    port: portSchema.optional(),
  }),
  z.strictObject({ kind: z.literal('remove'), kiosk: kioskIdSchema }),
  /** Takes a kiosk's vote, if it has one, and then revokes its key. */
  z.strictObject({ kind: z.literal('retire'), kiosk: kioskIdSchema }),
  z.strictObject({ kind: z.literal('leader'), kiosk: kioskIdSchema }),
  z.strictObject({ kind: z.literal('address'), kiosk: kioskIdSchema, host: hostSchema, port: portSchema }),
]);

const kioskFields = { kiosk: kioskIdSchema, host: hostSchema.optional(), port: portSchema.optional() };
const requestSchema = z.strictObject({ op: z.literal('change'), change: z.enum(CHANGE_KINDS), ...kioskFields, ...requestFields });
const commandSchema = z.strictObject({
  op: z.literal('change'),
  ...commandFields,
  ...recallFields,
  change: changeSchema,
  /**
   * Set by the leader if the command does not change the member list, for example because it is refused. The command is then logged in an
   * ordinary batch rather than as a configuration entry.
   */
  outcome: z.enum(['already', 'done', 'change_pending', 'unknown_kiosk', 'not_allowed', 'needed', 'withdrawn', 'lent']).optional(),
});

export type MembershipChangeSpec = z.infer<typeof changeSchema>;
export type ChangeRequest = z.infer<typeof requestSchema>;
export type ChangeCommand = z.infer<typeof commandSchema>;
export interface ChangeResponse {
  readonly ok: true;
  readonly op: 'add_kiosk' | 'change' | 'retire';
  readonly requestId: RequestId;
  readonly change: MembershipChangeSpec['kind'];
  readonly kiosk: KioskId;
  readonly members: readonly KioskId[];
  /** The slot at which the new member list takes effect. Omitted if the membership did not need to change. */
  readonly inForce?: Slot;
  /** Set for a repeated `change leader` if that kiosk does not lead now. */
  readonly notLeading?: true;
  /** The absent kiosks that may know none of the voters that remain after a retirement; see `listStranded`. */
  readonly stranded?: readonly KioskId[];
}

export const change = {
  op: 'change',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  response: declareResponse<ChangeResponse>(),
  logView: defineLogView({
    command: ({ change }: ChangeCommand) => ({
      change: `${change.kind} ${change.kiosk}${change.kind === 'address' ? ` ${change.host}:${change.port}` : ''}`,
    }),
    result: (_: AppliedResult<'change'>) => ({}),
  }),
} as const satisfies LoggedDefinition;

const addRequestSchema = z.strictObject({ op: z.literal('add_kiosk'), ...kioskFields, ...requestFields });

export type AddKioskRequest = z.infer<typeof addRequestSchema>;

/** The same as `change add`. */
export const addKiosk = {
  op: 'add_kiosk',
  permission: 'kiosks',
  requestSchema: addRequestSchema,
  response: declareResponse<ChangeResponse>(),
} as const satisfies CommandDefinition;

const retireRequestSchema = z.strictObject({ op: z.literal('retire'), kiosk: kioskIdSchema, ...requestFields });

export type RetireRequest = z.infer<typeof retireRequestSchema>;

export const retire = {
  op: 'retire',
  permission: 'kiosks',
  requestSchema: retireRequestSchema,
  response: declareResponse<ChangeResponse>(),
} as const satisfies CommandDefinition;

/** Reports whether a change takes its kiosk's vote away. */
export function takesVote({ kind }: Pick<MembershipChangeSpec, 'kind'>): boolean {
  return kind === 'remove' || kind === 'retire';
}
