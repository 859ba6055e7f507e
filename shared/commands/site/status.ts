import { z } from 'zod';
import type { Incarnation, KioskId, Slot } from '../../ballot';
import type { FrozenView, LocalReserveView, ReserveView } from '../../domain/reserves/reserves';
import type { Check } from '../../domain/site/findings';
import type { IncidentView } from '../../domain/site/incidents';
import type { Remedy } from '../../domain/site/remedy';
import type { WithheldGroup } from '../../i18n/withheldText';
import { type CommandDefinition, declareResponse } from '../definition';

const requestSchema = z.strictObject({
  op: z.literal('status'),
  /** Makes the client poll the status repeatedly. The kiosk ignores this field. */
  watch: z.literal(true).optional(),
  /** Asks the kiosk to include its readiness checks in the response. Only the `doctor` command sets this. */
  checks: z.literal(true).optional(),
});

export type StatusRequest = z.infer<typeof requestSchema>;
export interface StatusResponse {
  readonly ok: true;
  readonly op: 'status';
  readonly kiosk: KioskId;
  /** The currency of all amounts. */
  readonly currency: string;
  readonly timeZone: string;
  readonly region: string;
  /** The name of the venue. */
  readonly place: string;
  readonly incarnation: Incarnation;
  readonly role: Role;
  readonly leader: KioskId | null;
  readonly ballot: string;
  /** The last slot that this kiosk has applied. */
  readonly applied: Slot;
  /** This kiosk's commit index. */
  readonly committed: Slot;
  readonly members: readonly KioskId[];
  readonly connected: readonly KioskId[];
  /** True if this kiosk reaches a majority of the members, and they vote in time. */
  readonly majority: boolean;
  readonly pid: number;
  /** For example `node 20.20.2` or `electron 45.4.1`. */
  readonly runtime: string;
  readonly version: string;
  /** Why this kiosk has failed; null if it has not. */
  readonly problem: string | null;
  /** A sentence that explains why the kiosk can't sell, or null if it can. */
  readonly notSelling: string | null;
  /** What a manager can do about `notSelling`. It is null if the kiosk sells, or if none of the procedures can help. */
  readonly remedy: Remedy | null;
  /** Members that have lost their data. They get their votes back once they have loaded the log. */
  readonly lost: readonly KioskId[];
  /** The kiosks that were paired to vote, and the voters that have yet to save their keys; absent if nobody waits. */
  readonly awaitingVote?: readonly { readonly kiosk: KioskId; readonly awaited: readonly KioskId[] }[];
  /** Descriptions of problems that the operator should correct, including each member that is dead or half broken. */
  readonly warnings: readonly string[];
  /** The wrong PINs and the refused links at all kiosks, each with a description; absent if there are none. */
  readonly incidents?: readonly (IncidentView & { readonly text: string })[];
  /** The reserves according to this kiosk's log; absent if there are none. */
  readonly reserves?: readonly ReserveView[];
  /** What recoveries have frozen; absent if there is nothing. */
  readonly heldBack?: readonly FrozenView[];
  /** The numbers in doubt, and why; absent if there are none. */
  readonly withheld?: readonly WithheldGroup[];
  /** The state of this kiosk's own reserve. It is absent if the kiosk has never asked for a reserve or worked offline. */
  readonly reserve?: LocalReserveView;
  /** The results of this kiosk's readiness checks (shown as "Ready for tonight?"), if the request asked for them. */
  readonly checks?: readonly Check[];
}

export const status = {
  op: 'status',
  permission: 'kiosks',
  requestSchema,
  response: declareResponse<StatusResponse>(),
} as const satisfies CommandDefinition;

/** A kiosk's role in the protocol. `founding` means that it is still bootstrapping the site. */
export type Role = 'leader' | 'follower' | 'candidate' | 'learner' | 'founding' | 'removed' | 'faulty';
