import { z } from 'zod';
import type { Incarnation, KioskId, Slot } from '../../ballot';
import type { HeldBackView, LocalReserveView, ReserveView } from '../../domain/reserves/reserves';
import type { Check } from '../../domain/site/findings';
import type { IncidentView } from '../../domain/site/incidents';
import type { Remedy } from '../../domain/site/remedy';
import { formatHeldBack, formatReserve } from '../../i18n/reserveText';
import { formatWithheld, type WithheldGroup } from '../../i18n/withheldText';
import { rejectExtraWords, splitOptions } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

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
  /** What recoveries have held back; absent if there is nothing. */
  readonly heldBack?: readonly HeldBackView[];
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
  help: [
    { usage: 'status [--watch]', description: 'this kiosk: role, leader, members, connections; --watch: again whenever that changes' },
  ],
  parse(words): StatusRequest {
    const { positional, options } = splitOptions(words, [], { flags: ['watch'] });
    rejectExtraWords(positional, 'status stands alone, or with --watch');
    return { op: 'status', watch: options.has('watch') || undefined };
  },
  formatResponse(response: StatusResponse): string {
    const { kiosk, role, majority, leader, ballot, applied, committed, members, connected, reserve, reserves = [] } = response;
    const lines = [
      `kiosk ${kiosk} is ${role}${majority ? '' : ', without a majority'}; leader ${leader ?? 'none'}, ballot ${ballot}`,
      `applied ${applied}, committed ${committed}; members ${members.join(' ') || 'none'}; connected to ${connected.join(' ') || 'nobody'}`,
      `pid ${response.pid}, ${response.runtime}, version ${response.version}, incarnation ${response.incarnation}`,
    ];
    if (response.problem !== null) lines.push(`problem: ${response.problem}`);
    else if (reserve?.alone) lines.push(`cut off: ${reserve.left.map(({ event, n }) => `${n} of ${event}`).join(', ')} left here`);
    else if (response.notSelling !== null) lines.push(`not selling: ${response.notSelling}`);
    lines.push(
      ...reserves.map((reserve) => formatReserve(reserve, response)),
      ...(response.heldBack ?? []).map((heldBack) => formatHeldBack(heldBack, response)),
      ...(response.withheld ?? []).map((group) => formatWithheld(group, response)),
    );
    if (reserve?.unreported.length) lines.push(`sales not yet reported: ${reserve.unreported.length}`);
    if (reserve?.scans) lines.push(`scans not yet reported: ${reserve.scans}`);
    for (const lostKiosk of response.lost)
      lines.push(`kiosk ${lostKiosk} has lost its data, and gets its vote back once it has loaded the log`);
    for (const { kiosk: newcomer, awaited } of response.awaitingVote ?? [])
      lines.push(`kiosk ${newcomer} gets its vote once kiosk ${awaited.join(', ')} is switched on or retired`);
    for (const warning of response.warnings) lines.push(`warning: ${warning}`);
    for (const { needsAttention, at, text } of response.incidents ?? [])
      if (needsAttention) lines.push(`incident at kiosk ${at.join(', ')}: ${text}`);
    return lines.join('\n');
  },
} as const satisfies CommandDefinition;

/** A kiosk's role in the protocol. `founding` means that it is still bootstrapping the site. */
export type Role = 'leader' | 'follower' | 'candidate' | 'learner' | 'founding' | 'removed' | 'faulty';
