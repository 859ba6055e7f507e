import { isGeneratedRequestId, type RequestId } from '../../shared/domain/ids';
import type { CommandAttempt } from './history';
import type { LogEntryView } from './logs';
import type { AttemptsById } from './responses';

/**
 * If a `change leader` is in the log but has handed nothing over, a repeat makes its kiosk ask again under an id of its own. This finds
 * the repeat for each such command, by the command's id. A repeat explains one command at most, whose result it must not contradict.
 */
export function findHandOverRepeats(entries: readonly LogEntryView[], attemptsById: AttemptsById): Map<RequestId, CommandAttempt> {
  const found = new Map<RequestId, CommandAttempt>();
  const repeats: CommandAttempt[] = [];
  for (const { requestId, kiosk, change, result } of entries.flatMap(({ commands }) => commands)) {
    if (!String(change).startsWith('leader ') || result.duplicate) continue;
    if (!isGeneratedRequestId(requestId)) {
      if (result.ok) repeats.push(...(attemptsById.get(requestId) ?? []).slice(1));
      continue;
    }
    const here = repeats.filter((repeat) => repeat.kiosk === kiosk && repeat.call.op === 'change' && repeat.call.change === change);
    const repeat =
      here.find(({ outcome }) => (outcome.kind === 'refused' ? outcome.reason === result.reason : outcome.kind === 'ok' && result.ok)) ??
      here.find(({ outcome }) => outcome.kind === 'unknown');
    if (repeat !== undefined) found.set(requestId, repeats.splice(repeats.indexOf(repeat), 1)[0]!);
  }
  return found;
}
