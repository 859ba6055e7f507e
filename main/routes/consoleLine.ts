import { parseLine } from '../../shared/api/commandLine';
import type { ConsoleOutput } from '../../shared/api/ipc';
import type { Request } from '../../shared/api/requests';
import type { ProgressListener, Refusal, Response, ShowResponse } from '../../shared/api/responses';
import { SHOW_ENTRIES_MAX, type ShowRequest } from '../../shared/commands/show';
import { messageFields } from '../../shared/i18n/messages';
import { formatProgress, formatResponse } from '../client/format';
import { collectShowResponse } from '../client/show';

type Execute = (request: Request, onProgress: ProgressListener) => Promise<Response>;

/** Runs a line typed in the window's console, and returns what the command-line client would print: any progress, then the result. */
export async function runConsoleLine(execute: Execute, line: string, currency: string): Promise<ConsoleOutput> {
  const parsed = parseLine(line, currency);
  if (parsed === null) return { text: '', ok: true };
  if (!parsed.ok) {
    const { op, message, id } = parsed;
    return formatRefusal({ ok: false, op, ...(id === undefined ? {} : { requestId: id }), reason: 'bad_request', message }, currency);
  }
  const { request } = parsed;
  // Refuse `--watch`. The console can't update its output, so it would look as if nothing ever changed.
  if ('watch' in request && request.watch === true)
    return formatRefusal({ ok: false, op: request.op, reason: 'bad_request', ...messageFields('watch_by_client') }, currency);
  const lines: string[] = [];
  const onProgress: ProgressListener = (progress) => {
    const text = formatProgress(progress);
    if (lines.at(-1) !== text) lines.push(text);
  };
  // The log comes in pages. Read all of them, as the client does.
  const response =
    request.op === 'show' ? await collectShowResponse((page) => execute(page, onProgress), request) : await execute(request, onProgress);
  lines.push(request.op === 'trace' && request.json ? JSON.stringify(response) : formatResponse(response, currency));
  if (response.ok && response.op === 'show' && request.op === 'show') lines.push(...describeOmissions(request, response));
  const requestId = 'requestId' in response ? response.requestId : undefined;
  return { text: lines.join('\n'), ok: response.ok, requestId, needsPin: !response.ok && response.said?.code === 'needs_pin' };
}

function formatRefusal(response: Refusal, currency: string): ConsoleOutput {
  return { text: formatResponse(response, currency), ok: false };
}

/** Returns a note about the log entries that `show` omitted. Unlike the command-line client, the console prints only a limited number. */
function describeOmissions({ from, last }: ShowRequest, { firstSlot, nextSlot, state }: ShowResponse): readonly string[] {
  if (last !== undefined) return [];
  if (from !== undefined) return nextSlot === undefined ? [] : [`(more: show --from ${nextSlot})`];
  const firstShownSlot = state.applied - SHOW_ENTRIES_MAX + 1;
  return firstShownSlot <= Math.max(1, firstSlot)
    ? []
    : [`(the newest ${SHOW_ENTRIES_MAX} slots; for earlier ones: show --from ${firstSlot})`];
}
