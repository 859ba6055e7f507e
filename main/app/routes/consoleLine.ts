import { parseLine } from '../../../shared/api/commandLine';
import type { ConsoleOutput } from '../../../shared/api/ipc';
import { getRequestId, type Request } from '../../../shared/api/requests';
import type { Response, ShowResponse } from '../../../shared/api/responses';
import type { KioskService } from '../../../shared/api/service';
import { SHOW_ENTRIES_MAX, type ShowRequest } from '../../../shared/commands/site/show';
import { localized, toEnglish } from '../../../shared/i18n/messages';
import { addEarlierAttempt, formatResponse } from '../../io/client/format';
import { collectShowResponse } from '../../io/client/show';
import { ShowText } from '../../io/client/showText';

type Execute = (request: Request) => Promise<Response>;

/** Runs a line typed in the window's console, and returns what the command-line client would print as its response. */
export async function runConsoleLine(
  execute: Execute,
  line: string,
  site: Pick<KioskService, 'format' | 'nameEvent'>,
): Promise<ConsoleOutput> {
  const { format } = site;
  const parsed = parseLine(line, format);
  if (parsed === null) return { text: '', ok: true };
  if (!parsed.ok) return { text: parsed.message, ok: false };
  const { request } = parsed;
  // Refuse `--watch`. The console can't update its output, so it would look as if nothing ever changed.
  if ('watch' in request && request.watch === true) return { text: toEnglish(localized('watch_by_client')), ok: false };
  // The log comes in pages. Read all of them, as the client does.
  const response = request.op === 'show' ? await collectShowResponse(execute, request) : await execute(request);
  if (response.ok && response.op === 'show' && request.op === 'show') {
    const show = new ShowText(request, response, format);
    const [summary = '', ...details] = show.formatState();
    const lines = [...details, ...show.formatEntries(response.log), ...show.finish(), ...describeOmissions(request, response)];
    return { summary, text: lines.join('\n'), ok: true };
  }
  const responses = [addEarlierAttempt(response, getRequestId(request))];
  for (const next of parsed.further ?? []) if (responses.at(-1)!.ok) responses.push(await execute(next));
  const toText = (each: Response) =>
    request.op === 'trace' && request.json ? JSON.stringify(each) : formatResponse(each, format, (id) => site.nameEvent(id));
  const isCode = response.ok && response.op === 'invite' && 'code' in response;
  return {
    text: [...responses.map(toText), ...(isCode ? ['(the code ends sooner if this screen locks)'] : [])].join('\n'),
    ok: responses.every(({ ok }) => ok),
    requestIds: responses.flatMap((each) => ('requestId' in each ? (each.requestId ?? []) : [])),
    ...(!response.ok && (response.reason === 'not_permitted' || response.reason === 'wrong_pin') && { pinRefusal: response }),
  };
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
