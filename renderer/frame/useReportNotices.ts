import { useState } from 'react';
import type { OwnReserve } from '../../shared/domain/reserves';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { type NoticeItem, notesText } from './notices';

/** A report without notes disappears after this time. */
const SHOWN_MS = 30_000;

type Report = NonNullable<OwnReserve['reported']>;

/** Marks a dismissed report in the session storage, which outlasts a reload. A report that has grown is new. */
const seenKey = ({ reserve, sales, notes }: Report) => `reported ${reserve} ${sales} ${notes.length}`;

/** "8 sales reported". A report with notes stays until a clerk dismisses it, even if another one follows. */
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
    action: { label: messages.openSales.seen, run: () => dismiss(report) },
  }));
}
