import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { describeIdCheck } from '../../shared/i18n/checkInText';
import { ClearAll } from '../features/actions/ClearAll';
import { acknowledge, useUnwatchedActions } from '../features/actions/useAction';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { formatTime } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { Section } from '../ui/layout';
import { explainRefusal } from './refusalText';
import type { Scan } from './useScanHistory';
import { findGuest, findIdPrompt, findTicket, formatGroup, formatGuest, formatTicket, formatVerdictTitle, getVerdictLook } from './Verdict';

const ROW_TONES: Readonly<Record<string, 'waits' | 'bad'>> = { warn: 'waits', bad: 'bad' };

/** The row of a refusal opens with the whole reason, for which the verdict has no room. */
export function RecentScans({ scans, view, events }: { scans: readonly Scan[]; view: KioskView; events: readonly EventState[] }) {
  const unreportedCount = view.reserve?.scans ?? 0;
  return (
    <Section
      title={messages.gate.recentScans}
      note={unreportedCount > 0 && <span className="text-warn">{messages.reserve.scansToReport(unreportedCount)}</span>}
    >
      {scans.length === 0 && <p className="hint">{messages.gate.noScans}</p>}
      <List>
        {scans.map(({ key, at, ticket, response }) => {
          const isManualRefusal = !response.ok && (ticket.ticket ?? ticket.manual) !== undefined;
          const idPrompt = findIdPrompt(response);
          return (
            <ListRow
              key={`${at} ${key}`}
              className="gate-row"
              tone={ROW_TONES[getVerdictLook(response).colour]}
              title={messages.gate.markManual(formatVerdictTitle(response), isManualRefusal)}
              detail={[
                formatGuest(findGuest(response)),
                formatGroup(response) ?? formatTicket(findTicket(response) ?? ticket.ticket),
                idPrompt,
              ]
                .filter(Boolean)
                .join(' · ')}
              value={<span className="quiet">{formatTime(at, view.site.timeZone)}</span>}
            >
              {!response.ok && <p>{explainRefusal(response, view, events)}</p>}
            </ListRow>
          );
        })}
      </List>
    </Section>
  );
}

/** Lists the scans that were still waiting for a response when the next ticket was scanned. */
export function DelayedScans({ view }: { view: KioskView }) {
  const scans = useUnwatchedActions().flatMap(({ command, response }) => (command.op === 'admit' ? [{ command, response }] : []));
  if (scans.length === 0) return null;
  const lists = view.events.flatMap((event) => event.lists ?? []);
  const answered = scans.flatMap(({ command, response }) => (response === null ? [] : command.requestId));
  const clear = () => {
    for (const id of answered) void acknowledge(id);
  };
  const ok = answered.length === 1 ? { label: messages.common.ok, onClick: ignoreDoubleTap(clear) } : undefined;
  return (
    <Section title={messages.gate.delayed}>
      {answered.length > 1 && <ClearAll ids={answered} onClear={clear} />}
      <List data-testid="delayed-scans">
        {scans.map(({ command: { requestId, number, list, sale, isGroup }, response }) => {
          const outcome = response === null ? messages.actions.checking : formatVerdictTitle(response);
          const subject = isGroup ? messages.result.sale(sale!) : formatTicket({ number, listName: list && findName(lists, list) });
          return (
            <ListRow
              key={requestId}
              tone={response === null ? 'waits' : ROW_TONES[getVerdictLook(response).colour]}
              title={[outcome, subject].filter(Boolean).join(' · ')}
              detail={response?.ok && response.op === 'admit' && describeIdCheck(response, messages)}
              action={response === null ? undefined : ok}
            />
          );
        })}
      </List>
    </Section>
  );
}
