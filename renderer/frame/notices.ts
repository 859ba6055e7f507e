import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { Note, OwnReserve } from '../../shared/domain/reserves';
import { describeNote } from '../../shared/i18n/reserveText';
import { notesToShow } from '../features/notes';
import { isOffline, localTicketsLeft } from '../features/offline';
import type { Freshness } from '../log/useFreshness';
import { messages } from '../messages';
import type { OpenSales } from '../open-sales/useOpenSales';
import { useEffect } from '../ui/effects';
import { capitalize, formatDate } from '../ui/format';

/** A message in its fixed place at the top of the window. */
export interface NoticeItem {
  readonly id: string;
  /** Tells messages with the same id apart. */
  readonly key?: string;
  readonly kind: 'problem' | 'waiting' | 'note';
  readonly title: string;
  readonly text?: string | null;
  /** The error code to quote to support. */
  readonly code?: string;
  readonly action?: { readonly label: string; readonly run: () => void; readonly disabled?: boolean };
}

/** The site has no clerks yet. */
export function hasNoClerks({ session, applied }: KioskView): boolean {
  return session.state === 'set_up' && applied > 0;
}

/**
 * Returns notices that explain why this kiosk does not sell or vote, the most important first. `onReadmit` is null if readmitting is not
 * possible now.
 */
export function stateNotices(view: KioskView, fresh: Freshness | null, onReadmit: ((kiosk: number) => void) | null): readonly NoticeItem[] {
  const why = view.why === null ? null : messages.notSelling(view.why, view.kiosk.id);
  const starting = view.connection === 'starting';
  if (view.problem !== null) {
    const code = view.why?.kind === 'problem' ? { code: view.why.said.code } : {};
    return [{ id: 'problem', kind: 'problem', title: messages.state.problem, text: why, ...code }];
  }
  if (view.role === 'founding' && !starting) return [{ id: 'founding', kind: 'waiting', title: messages.state.founding, text: why }];
  if (view.role === 'removed') return [{ id: 'removed', kind: 'problem', title: messages.state.removed, text: why }];
  const notices: NoticeItem[] = [];
  if (isOffline(view)) notices.push(offlineNotice(view));
  else if (why !== null && !starting)
    notices.push({
      id: 'why',
      kind: 'waiting',
      title: view.role === 'learner' && !view.lostData ? messages.state.learner : messages.majority[view.connection],
      text: fresh?.confirmed === false ? `${why}. ${messages.state.lastKnown(fresh.ageSeconds)}` : why,
    });
  else if (view.role === 'learner' && !view.lostData && !starting)
    notices.push({ id: 'learner', kind: 'note', title: messages.state.learner });
  for (const { id, self, standing } of view.kiosks)
    if (standing === 'lost')
      notices.push({
        id: `lost-${id}`,
        kind: 'waiting',
        title: self ? messages.state.dataLost : messages.state.lost(id),
        text: self ? messages.state.dataLostText : messages.state.lostText,
        action: { label: messages.kiosks.readmitThis(id), run: () => onReadmit?.(id), disabled: onReadmit === null },
      });
  const { state, expiresAt } = view.certificate;
  if (state !== 'good')
    notices.push({
      id: 'certificate',
      kind: 'waiting',
      title: messages.state.certificate[state](formatDate(expiresAt, view.site.timeZone)),
      text: messages.state.certificateText,
    });
  for (const warning of view.warnings) {
    const notice = { id: warning.code, key: JSON.stringify(warning), text: messages.formatMessage(warning) };
    if (warning.code.startsWith('note_')) notices.unshift({ ...notice, kind: 'problem', title: messages.reserve.alarm });
    else notices.push({ ...notice, kind: 'waiting', title: messages.state.warning });
  }
  return notices;
}

function offlineNotice(view: KioskView): NoticeItem {
  const { selling, sellingText, usedUp, usedUpText } = messages.reserve;
  const [title, text] = localTicketsLeft(view) > 0 ? [selling, sellingText] : [usedUp, usedUpText];
  // The cause may be something that the operator can correct.
  return {
    id: 'offline',
    kind: 'waiting',
    title,
    text: view.why !== null && 'said' in view.why ? messages.formatMessage(view.why.said) : text,
  };
}

/** An offline kiosk keeps printing, but skips sales from before the outage. This notice makes sure that the clerk notices them. */
export function unprintableNotices(view: KioskView, sales: number): readonly NoticeItem[] {
  if (sales === 0 || !isOffline(view)) return [];
  return [{ id: 'unprintable', kind: 'waiting', title: messages.reserve.unprintable(sales), text: messages.reserve.unprintableText }];
}

/** The notes of a report as sentences. Those with one cause, such as a new price, share a sentence. */
export function notesText(notes: readonly Note[]): string {
  const groups = new Map<string, Note[]>();
  for (const note of notesToShow(notes)) {
    const cause = JSON.stringify(note.kind === 'request_cancelled' ? note : { ...note, sale: null });
    groups.set(cause, [...(groups.get(cause) ?? []), note]);
  }
  const sentences = [...groups.values()].map(([first, ...more]) => {
    const text = capitalize(messages.formatMessage(describeNote(first!)));
    return more.length === 0 ? `${text}.` : `${text}. ${messages.reserve.likewise(more.length)}`;
  });
  return sentences.join(' ');
}

/** How many actions and sales are not finished, in one line. */
export function openNotices({ actions, unprinted, elsewhere }: OpenSales): readonly NoticeItem[] {
  const checking = actions.filter(({ response }) => response === null).length;
  const counts = [
    [checking, messages.openSales.checking],
    [actions.length - checking, messages.openSales.answered],
    [unprinted.length, messages.openSales.unprinted],
    [elsewhere.filter((sale) => sale.away).length, messages.openSales.elsewhere],
  ] as const;
  const title = counts.flatMap(([n, format]) => (n === 0 ? [] : [format(n)])).join(' · ');
  return title === '' ? [] : [{ id: 'open-sales', kind: checking > 0 ? 'waiting' : 'note', title }];
}

/** The title and the text as sentences. */
export function noticeText({ title, text }: NoticeItem): string {
  return text == null ? title : `${title}. ${capitalize(text)}`;
}

/** A report without notes disappears after this time. */
const SHOWN_MS = 30_000;

type Report = NonNullable<OwnReserve['reported']>;

/** The key that marks a report as dismissed in the session storage, which survives a reload. It changes when the report grows. */
const seenKey = ({ reserve, sales, notes }: Report) => `reported ${reserve} ${sales} ${notes.length}`;

/**
 * Returns notices such as "8 sales reported", for offline sales that have reached the log. One with notes stays until a clerk dismisses it.
 */
export function useReportNotices(last: Report | null): readonly NoticeItem[] {
  const [reports, setReports] = useState<readonly Report[]>([]);
  const dismiss = (report: Report) => {
    sessionStorage.setItem(seenKey(report), 'seen');
    setReports((old) => old.filter((other) => other !== report));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: each view has a new object, and a long report grows in parts
  useEffect(() => {
    if (last === null || sessionStorage.getItem(seenKey(last)) !== null) return undefined;
    setReports((old) => [last, ...old.filter(({ reserve, notes }) => reserve !== last.reserve && notes.length > 0)]);
    const timer = last.notes.length === 0 ? setTimeout(() => dismiss(last), SHOWN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [last?.reserve, last?.sales, last?.notes.length]);
  return reports.map((report) => ({
    id: 'reported',
    key: report.reserve,
    kind: report.notes.length === 0 ? 'note' : 'waiting',
    title: messages.reserve.reported(report.sales),
    text: notesText(report.notes) || null,
    action: { label: messages.common.ok, run: () => dismiss(report) },
  }));
}
