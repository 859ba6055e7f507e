/**
 * A request may leave things open that its kiosk then chooses: the event of a hold, or the shift to close. A repeat of the request must
 * make the same choices, or the log refuses it as `id_reused`. Of a decided command, the state keeps only the result and the fingerprint,
 * and a refusal does not name the choices. So they are read from the fingerprint here, in the folder that writes it.
 */
import type { Command } from '../../../shared/commands';
import type { ShiftAction } from '../../../shared/commands/money/shift.format';
import type { StoredResult } from './resultTable';
import { commandFingerprint } from './shopState';

export type Choices =
  /** `owner` is the ticket's sale or guest list. The `number` of a group is 0. */
  | { readonly op: 'admit'; readonly owner: string; readonly event: string; readonly number: number }
  | { readonly op: 'hold'; readonly event: string }
  | { readonly op: 'list'; readonly list: string; readonly events: string[] | undefined; readonly takesPlaces: boolean | undefined }
  | { readonly op: 'shift'; readonly action: ShiftAction };

/** How the fingerprints begin. They never change; see "Versions" in docs/protocol.md. */
type Fingerprint =
  | [op: 'admit', action: string, owner: string, event: string, number: number]
  | [op: 'hold', eventOrRelease: string | object]
  | [op: 'list', list: string, kind: string, events?: string[], takesPlaces?: boolean]
  | [op: 'shift', action: ShiftAction];

/** Returns the choices of an attempt. It returns null if there were none, or if its fingerprint was so long that only a digest is stored. */
export function findChoices(attempt: Command | StoredResult): Choices | null {
  const fingerprint = 'op' in attempt ? commandFingerprint(attempt) : attempt.fingerprint;
  if (!fingerprint.startsWith('[')) return null;
  const fields = JSON.parse(fingerprint) as Fingerprint;
  switch (fields[0]) {
    case 'admit': {
      const [op, , owner, event, number] = fields;
      return { op, owner, event, number };
    }
    case 'hold': {
      const [op, event] = fields;
      return typeof event === 'string' ? { op, event } : null;
    }
    case 'list': {
      const [op, list, , events, takesPlaces] = fields;
      return { op, list, events, takesPlaces };
    }
    case 'shift': {
      const [op, action] = fields;
      return { op, action };
    }
    default:
      return null;
  }
}
