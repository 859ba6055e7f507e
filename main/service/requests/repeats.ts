/** What a kiosk knows about an earlier attempt of a request. */

import type { AdmitCommand } from '../../../shared/commands/admit';
import type { ShiftAction } from '../../../shared/commands/shift';
import type { RequestId } from '../../../shared/domain/ids';
import type { Engine } from '../../core/engine';
import { commandFingerprint } from '../../core/tickets';
import { tryParseJson } from '../../lib/json';

/** How the fingerprints begin of the commands in which a kiosk fills something in. They never change; see "Versions" in docs/protocol.md. */
interface Fingerprints {
  readonly admit: [action: AdmitCommand['action'], saleOrList: string, event: string, number: number];
  readonly hold: [eventOrRelease: string | object];
  readonly list: [list: string, kind: string, events?: string[], takesPlaces?: boolean];
  readonly shift: [action: ShiftAction];
}

/** The fingerprint of an earlier attempt, without its `op`. It is empty if this kiosk knows of none. */
export type Earlier<Op> = Op extends keyof Fingerprints ? Partial<Fingerprints[Op]> : [];

/** Looks in the log, and then among this kiosk's requests without an outcome. An attempt with another `op` does not count. */
export function findEarlier<Op extends string>(op: Op, id: RequestId, { shop, requests }: Engine): Earlier<Op> {
  const pending = requests.get(id)?.command;
  const fingerprint = shop.findStoredResult(id)?.fingerprint ?? (pending && commandFingerprint(pending));
  // A very long fingerprint is stored as a digest.
  const fields = fingerprint && tryParseJson(fingerprint);
  return (Array.isArray(fields) && fields[0] === op ? fields.slice(1) : []) as Earlier<Op>;
}

/** Reports whether the log has a result for this id. A command with it then has no effect: it gets that result, or `id_reused`. */
export function isDecided(id: RequestId, { shop }: Engine): boolean {
  return (shop.sales.findByRequest(id) ?? shop.findStoredResult(id)) !== null;
}
