import type { ConsoleOutput } from '../../shared/api/ipc';
import type { Request } from '../../shared/api/requests';
import type { Answer, ProgressAnswer } from '../../shared/api/responses';
import { parseLine } from '../../shared/commands/commandLine';
import { answerText, progressText } from '../../shared/commands/output';
import { SHOW_ENTRIES_MAX, type ShowAnswer, type ShowRequest } from '../../shared/commands/show';
import { say } from '../../shared/i18n/messages';
import { showWhole } from '../client/show';

type Execute = (request: Request, onProgress: (progress: ProgressAnswer) => void) => Promise<Answer>;

/** Runs a console line and answers like the command-line client. The steps of a change come before its answer. */
export async function runLine(execute: Execute, line: string, currency: string): Promise<ConsoleOutput> {
  const parsed = parseLine(line, currency);
  if (parsed === null) return { text: '', ok: true };
  if (!parsed.ok) {
    const { op, message, id } = parsed;
    return refused({ ok: false, op, ...(id === undefined ? {} : { requestId: id }), reason: 'bad_request', message }, currency);
  }
  const { request } = parsed;
  // The console would show the status once, as if nothing changed afterwards.
  if (request.op === 'status' && request.watch === true)
    return refused({ ok: false, op: 'status', reason: 'bad_request', ...say('watch_by_client') }, currency);
  const lines: string[] = [];
  const onProgress = (progress: ProgressAnswer) => {
    const text = progressText(progress);
    if (lines.at(-1) !== text) lines.push(text);
  };
  // A kiosk sends its log by page. Read all pages, like the client.
  const answer = request.op === 'show' ? await showWhole((page) => execute(page, onProgress), request) : await execute(request, onProgress);
  lines.push(answerText(answer, currency));
  if (answer.ok && answer.op === 'show' && request.op === 'show') lines.push(...whatIsLeftOut(request, answer));
  return { text: lines.join('\n'), ok: answer.ok, requestId: 'requestId' in answer ? answer.requestId : undefined };
}

function refused(answer: Extract<Answer, { ok: false }>, currency: string): ConsoleOutput {
  return { text: answerText(answer, currency), ok: false };
}

/** The client prints a log to its end. The console shows a limited number of entries and says what it leaves out. */
function whatIsLeftOut({ from, last }: ShowRequest, { firstSlot, nextSlot, state }: ShowAnswer): readonly string[] {
  if (last !== undefined) return [];
  if (from !== undefined) return nextSlot === undefined ? [] : [`(more: show --from ${nextSlot})`];
  const begins = state.applied - SHOW_ENTRIES_MAX + 1;
  return begins <= Math.max(1, firstSlot) ? [] : [`(the newest ${SHOW_ENTRIES_MAX} slots; for earlier ones: show --from ${firstSlot})`];
}
