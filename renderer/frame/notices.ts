import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { ActionState } from '../../shared/api/actions';
import { BACKUP_STALE_MS } from '../../shared/api/backups';
import { findName } from '../../shared/api/orderText';
import { isInProgress, needsAttention, type PrintQueueView } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { groupBy } from '../../shared/domain/groupBy';
import type { LocalReserveView, ReconciliationNote } from '../../shared/domain/reserves/reserves';
import type { Leftover } from '../../shared/domain/site/leftovers';
import { describeIncident } from '../../shared/i18n/incidentText';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import { describeReconciliationNote } from '../../shared/i18n/reserveText';
import { describeLeftover, isOwnShift } from '../../shared/readiness/leftovers';
import { isKnown, isMember, isOnline } from '../../shared/readiness/members';
import { findNewestBackup } from '../../shared/readiness/readyChecks';
import { isStoppedByFork } from '../../shared/readiness/remedies';
import { assessRestart, listKiosksNotUpdated } from '../../shared/readiness/updates';
import { showsProtocol } from '../features/cluster/AgreementDots';
import { describeRemedy, mayHavePrinted } from '../features/print-jobs/printStage';
import { selectNotesToShow } from '../features/stock/notes';
import { countLocalStock, countStockForToday, isGateConflict, isOffline } from '../features/stock/offline';
import { type Flow, findFlowForMessage, findRemedyFlow, getFlowButtonLabel } from '../kiosks/flows/flow';
import type { Freshness } from '../log/useFreshness';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { splitFirstClause } from '../ui/firstClause';
import { capitalize, formatDate } from '../ui/format';
import { isJoining, nameConnection, reachesMajority } from './connectionText';
import { listAllowedScreens, type Page, type Screen } from './screens';
import type { UnfinishedItems } from './useUnfinishedItems';

/** The kinds of notices, the most urgent first. */
const NOTICE_KINDS = ['problem', 'waiting', 'incident', 'note'] as const;

/** A notice for the header of the window. */
export interface Notice {
  readonly id: string;
  /** A React key that distinguishes notices with the same id. */
  readonly key?: string;
  readonly kind: (typeof NOTICE_KINDS)[number];
  /** It must make sense without `text`, which a narrow header leaves out. */
  readonly title: string;
  /** If it begins with a punctuation mark, it continues the title's sentence. */
  readonly text?: string | null;
  /** The error code, which the user can give to support. */
  readonly code?: string;
  /** `needsManager` is set if the action asks for a manager's PIN. */
  readonly action?: { readonly label: string; readonly run: () => void; readonly needsManager?: true } | undefined;
}

function toFlowAction(flow: Flow, onFlowChange: (flow: Flow) => void): NonNullable<Notice['action']> {
  return { label: getFlowButtonLabel(flow), run: () => onFlowChange(flow), needsManager: true };
}

export function isDisconnected({ connection }: KioskView): boolean {
  return connection !== 'selling' && connection !== 'starting';
}

/** Whether the site has no clerks yet. This is known only once the kiosk has applied the start of the log. */
export function hasNoClerks({ session, applied }: KioskView): boolean {
  return session.state === 'set_up' && applied > 0;
}

/**
 * Returns notices about the kiosk's state, such as why it can't sell, most important first.
 * @param onFlowChange opens the guided flow that fixes a problem; null if nobody is signed in
 */
export function listStateNotices(
  view: KioskView,
  freshness: Freshness | null,
  onFlowChange: ((flow: Flow) => void) | null,
): readonly Notice[] {
  const offer = (flow: Flow | null) => (flow === null || onFlowChange === null ? {} : { action: toFlowAction(flow, onFlowChange) });
  const isManager = hasAccess(view.session, ['kiosks']);
  // Every counter that is cut off has this remedy at once, and only one may use it.
  const remedy = view.remedy === 'recover' && !isManager ? {} : offer(findRemedyFlow(view));
  const reason = view.notSellingCause === null ? null : messages.notSelling(view.notSellingCause, view.kiosk.id);
  const isStarting = view.connection === 'starting';
  if (view.problem !== null) {
    const said = view.notSellingCause?.kind === 'problem' ? view.notSellingCause.said : null;
    // Another log stops only the sales.
    const words =
      said?.code === 'other_log_sells' || said?.code === 'states_differ'
        ? splitMessage(said, isManager)
        : { title: messages.state.problem, text: reason };
    return [{ id: 'problem', kind: 'problem', ...words, ...(said && { code: said.code }), ...remedy }];
  }
  if (view.notSellingCause?.kind === 'no_sales' && !view.isJoining)
    return [{ id: 'no-sales', kind: 'problem', title: messages.state.dataLost, text: reason, ...remedy }];
  if (isJoining(view))
    return [
      {
        id: 'joining',
        kind: 'note',
        title: messages.state.joining,
        text: isStarting && view.notSellingCause?.kind !== 'fetching' ? null : reason,
      },
    ];
  if (view.role === 'founding' && !isStarting)
    return [{ id: 'founding', kind: 'waiting', title: messages.state.bootstrapping, text: reason, ...remedy }];
  if (view.role === 'removed') {
    const kind = view.notSellingCause?.kind;
    const title = messages.state[kind === 'stolen' || kind === 'problem' ? kind : 'removed'];
    return [{ id: 'removed', kind: 'problem', title, text: reason, ...remedy }];
  }
  if (view.notSellingCause?.kind === 'linkError' && isStoppedByFork(view) && !isOffline(view))
    return [{ id: 'problem', kind: 'problem', ...splitMessage(view.notSellingCause.said, isManager), ...remedy }];
  if (view.remedy === 'start_over' && !isOffline(view))
    return [{ id: 'problem', kind: 'problem', title: messages.state.problem, text: reason, ...remedy }];
  const notices: Notice[] = [];
  if (isOffline(view)) notices.push({ ...createOfflineNotice(view), ...remedy });
  else if (reason !== null && !isStarting)
    notices.push({
      id: 'why',
      kind: 'waiting',
      title: saysNoMajority(view) ? messages.majority.none : nameConnection(view),
      text: freshness?.confirmed === false ? `${reason}. ${messages.state.lastKnown(freshness.ageSeconds)}` : reason,
      ...remedy,
    });
  for (const warning of view.warnings.filter((other) => !isGateConflict(other))) {
    const notice = { id: warning.code, key: JSON.stringify(warning), ...splitMessage(warning, isManager) };
    if (warning.code.startsWith('note_')) notices.unshift({ ...notice, kind: 'problem' });
    else notices.push({ ...notice, kind: 'waiting', ...offer(findFlowForMessage(warning)) });
  }
  return notices;
}

/** Makes a message's first clause the title. A reader who is no manager is also told to fetch one. */
function splitMessage(message: LocalizedMessage, isManager: boolean): Pick<Notice, 'title' | 'text'> {
  const [title, rest] = splitFirstClause(message);
  return { title, text: `${rest}.${isManager ? '' : ` ${messages.state.tellManager}`}` };
}

/**
 * Returns a notice for managers if the site has no recent backup, or if this kiosk's last backup failed.
 * @param now the site's time, in ms since 1970
 */
export function listBackupNotices(
  view: KioskView,
  now: number,
  onFlowChange: (flow: Flow) => void,
  onKiosks: () => void,
): readonly Notice[] {
  const { session, kiosks, site } = view;
  if (session.state !== 'signed_in' || session.demo || view.role === 'removed' || !hasAccess(session, ['kiosks'])) return [];
  const ageMs = findNewestBackup(kiosks, now)?.ageMs ?? null;
  const { singleKiosk, singleKioskText, none, noneText, outdated, failed, seeWhy } = messages.backups;
  const flow = { kind: 'backups' } as const;
  const warn = (title: string, text: string): readonly Notice[] => [
    { id: 'backup', kind: 'note', title, text, action: toFlowAction(flow, onFlowChange) },
  ];
  if (ageMs !== null && ageMs >= BACKUP_STALE_MS) return warn(outdated(formatDate(now - ageMs, site.timeZone)), seeWhy);
  if (view.backup.error !== null) return warn(failed, seeWhy);
  if (ageMs !== null) return [];
  if (kiosks.filter(isKnown).length > 1) return warn(none, noneText);
  // This is probably a new site, so send the manager to the Kiosks screen, where they can add a kiosk and set up backups.
  return [{ id: 'backup', kind: 'note', title: singleKiosk, text: singleKioskText, action: { label: messages.nav.kiosks, run: onKiosks } }];
}

const LEFTOVER_SCREENS: Readonly<Record<Leftover['kind'], Screen>> = {
  shift: 'shift',
  refunds: 'sales',
  postponed: 'events',
  reopened: 'events',
};

/** Returns a notice for each thing that is left over. This kiosk's shift is more urgent than the rest, because the next sale goes into it. */
export function listLeftoverNotices(view: KioskView, show: (screen: Screen) => void): readonly Notice[] {
  // The demo opens its shifts by itself, so a visitor has left none open.
  const leftovers = view.leftovers.filter(({ kind }) => !view.session.demo || kind !== 'shift');
  return leftovers.map((leftover) => {
    const { what, remedy } = describeLeftover(leftover, view, messages);
    const screen = LEFTOVER_SCREENS[leftover.kind];
    return {
      id: `leftover-${leftover.kind}`,
      key: JSON.stringify(leftover),
      kind: isOwnShift(leftover, view) ? 'waiting' : 'note',
      title: what,
      text: remedy,
      ...(listAllowedScreens(view.session).includes(screen) && { action: { label: messages.nav[screen], run: () => show(screen) } }),
    };
  });
}

/** Reminds managers to erase each guest list whose last event is long over. */
export function listErasingNotices({ lists, session }: KioskView, showLists: () => void): readonly Notice[] {
  if (!hasAccess(session, ['events'])) return [];
  const { expired, expiredText, title } = messages.lists;
  const action = { label: title, run: showLists };
  return lists.flatMap(({ id, name, isExpired }) =>
    isExpired ? { id: 'erase-list', key: id, kind: 'note', title: expired(name), text: expiredText, action } : [],
  );
}

/** Returns the notices about an update. `onFlowChange` is null if nobody is signed in. */
export function listUpdateNotices(view: KioskView, onFlowChange: ((flow: Flow) => void) | null): readonly Notice[] {
  const { installed, turn, isUnfinished } = view.update;
  const { restart, finishUpdate } = messages.flows;
  const offer = (flow: Flow) => onFlowChange && { action: toFlowAction(flow, onFlowChange) };
  const isManager = hasAccess(view.session, ['kiosks']);
  const notices: Notice[] = [];
  if (isManager && turn?.isOverdue)
    notices.push({ id: 'update-stopped', kind: 'problem', title: restart.missing(turn.kiosk), text: restart.missingText });
  if (installed !== null) {
    const verdict = assessRestart(view);
    const lacksOthers = verdict === 'needsKiosk' && view.kiosks.some((kiosk) => isMember(kiosk) && !isOnline(kiosk));
    const notice = ['yes', 'waits', 'follows'].includes(verdict)
      ? ({ kind: 'note', title: restart.installed, text: restart.byItself } as const)
      : ({ kind: 'waiting', title: restart.needsManager, ...(lacksOthers && { text: restart.startOthers }) } as const);
    notices.push({ id: 'update', ...notice, ...offer({ kind: 'restart' }) });
  } else if (isManager && isUnfinished && listKiosksNotUpdated(view).length === 0)
    notices.push({
      id: 'finish-update',
      kind: 'note',
      title: finishUpdate.notice(view.appVersion),
      text: finishUpdate.noticeText,
      ...offer({ kind: 'finishUpdate' }),
    });
  return notices;
}

/** Returns a single notice for the incidents that no manager has seen yet. The view has incidents only while a manager is signed in. */
export function listIncidentNotices({ incidents, session }: KioskView, show: () => void): readonly Notice[] {
  const [newest, ...others] = incidents.filter(({ needsAttention }) => needsAttention);
  if (newest === undefined) return [];
  const texts = messages.incidents;
  const { title: text } = describeIncident(newest, texts, (id) => findName(session.clerks, id));
  return [{ id: 'incidents', kind: 'incident', title: texts.notice(others.length + 1), text, action: { label: texts.show, run: show } }];
}

/**
 * Returns a single notice for all tickets that an offline gate admitted in error. A clerk can dismiss the notice, but the Gate screen keeps
 * listing the tickets.
 */
export function useGateConflictNotices(warnings: KioskView['warnings']): readonly Notice[] {
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const conflicts = warnings.filter(isGateConflict).map((warning) => `${capitalize(messages.formatMessage(warning))}.`);
  const unseen = conflicts.filter((text) => !dismissed.includes(text));
  if (unseen.length === 0) return [];
  const action = { label: messages.common.ok, run: () => setDismissed(conflicts) };
  return [{ id: 'gate-conflicts', kind: 'problem', title: messages.reserve.gateAlarm(unseen.length), text: unseen.at(-1)!, action }];
}

/**
 * Returns the header's status text for an offline kiosk. It counts the first of these that has tickets here: the selected event, today's
 * events, and the later ones.
 * @param screen the current screen; undefined if nobody is signed in
 * @param event the event selected on the Sell screen, with its stock limited to this kiosk's reserve
 */
export function describeOfflineState(view: KioskView, screen?: Page, event?: EventState | null): string {
  const { cutOff, cutOffGate, cutOffLater, cutOffNothing } = messages.reserve;
  if (screen === 'gate') return cutOffGate;
  const now = (screen === 'sell' && event?.open && event.remaining) || countStockForToday(view);
  if (now > 0) return cutOff(now);
  const later = countLocalStock(view);
  return later > 0 ? cutOffLater(later) : cutOffNothing;
}

/**
 * Sorts notices by their kind, because the header shows only the first. The notice about working offline is the last of its kind: it may
 * stay for hours, and the status beside it says the same. So is the one that only says that sales were reported.
 */
export function sortByUrgency(notices: readonly Notice[]): readonly Notice[] {
  const rank = ({ kind }: Notice) => NOTICE_KINDS.indexOf(kind);
  const isLast = (notice: Notice) => notice.id === 'offline' || isPlainReport(notice);
  return notices.toSorted((a, b) => rank(a) - rank(b) || Number(isLast(a)) - Number(isLast(b)));
}

/** Whether a notice only says that offline sales were reported. Its action dismisses it. */
export function isPlainReport({ id, kind }: Notice): boolean {
  return id === 'reported' && kind === 'note';
}

/** Clerks who don't look after the kiosks read what to do instead. */
const saysNoMajority = (view: KioskView) => showsProtocol(view) && !reachesMajority(view);

function createOfflineNotice(view: KioskView): Notice {
  const { working, workingText, usedUp, usedUpText } = messages.reserve;
  const [advice, text] = countLocalStock(view) > 0 ? [working, workingText] : [usedUp, usedUpText];
  const title = saysNoMajority(view) ? `${messages.majority.none}. ${advice === usedUp ? usedUp : messages.reserve.onlyReserve}` : advice;
  // Prefer a specific message about why the kiosk is offline, because the operator may be able to fix the cause.
  const cause = view.notSellingCause;
  const isSpecific = cause !== null && ('said' in cause || cause.kind === 'stalled');
  return { id: 'offline', kind: 'waiting', title, text: isSpecific ? messages.notSelling(cause, view.kiosk.id) : text };
}

/** Returns a notice about sales that can't be printed now. While offline, a kiosk can print only the sales that it makes offline. */
export function listUnprintableNotices(view: KioskView, saleCount: number): readonly Notice[] {
  if (saleCount === 0 || !isOffline(view)) return [];
  return [{ id: 'unprintable', kind: 'waiting', title: messages.reserve.unprintable(saleCount), text: messages.reserve.unprintableText }];
}

/** Returns a notice for each printer that needs attention, and is either selected or has jobs waiting. */
export function listPrinterNotices(queue: PrintQueueView | null, showPrinters: () => void): readonly Notice[] {
  if (queue === null) return [];
  const isNeeded = (name: string | null) =>
    name === queue.choice.printer || queue.jobs.some((job) => job.printer === name && isInProgress(job));
  return queue.printers
    .filter(({ name, state }) => needsAttention(state) && isNeeded(name))
    .map((printer) => {
      const isRoutine = printer.state === 'paper_low' || printer.state === 'out_of_paper' || printer.state === 'cover_open';
      return {
        id: 'printer-fault',
        key: `printer ${printer.name}`,
        kind: isRoutine ? 'waiting' : 'problem',
        title: messages.print.fault(messages.print.printerStates[printer.state], printer.label),
        text: describeRemedy(printer),
        action: { label: messages.print.printers, run: showPrinters },
      };
    });
}

/** Turns the log's notes about offline sales into sentences. Notes with the same cause, such as a cancelled event, share a sentence. */
export function formatNotes(notes: readonly ReconciliationNote[]): string {
  const groups = groupBy(notes, (note) => JSON.stringify(note.kind === 'request_cancelled' ? note : { ...note, sale: null }));
  const sentences = groups.map(([first, ...rest]) => {
    const text = capitalize(messages.formatMessage(describeReconciliationNote(first!)));
    return rest.length === 0 ? `${text}.` : `${text}. ${messages.reserve.moreSales(rest.length)}`;
  });
  return sentences.join(' ');
}

/** Returns the notices that count the delayed actions and the unprinted sales. */
export function listUnfinishedItemNotices({ actions, jobs, unprinted, remoteSales }: UnfinishedItems): readonly Notice[] {
  const count = (...states: readonly ActionState[]) => actions.filter(({ state }) => states.includes(state)).length;
  const counts = [
    ['checking', 'waiting', count('checking', 'asking', 'asking_cash', 'refunded')],
    ['notCancelled', 'waiting', count('not_cancelled')],
    ['notChanged', 'waiting', count('not_changed')],
    ['inDoubt', 'waiting', jobs.filter(mayHavePrinted).length],
    ['changing', 'note', count('changing')],
    ['cancelling', 'note', count('cancelling')],
    ['finished', 'note', count('done', 'refused')],
    ['unprinted', 'note', unprinted.length + new Set(jobs.flatMap((job) => (mayHavePrinted(job) ? [] : job.sale))).size],
    ['elsewhere', 'note', remoteSales.filter((sale) => sale.isKioskUnreachable).length],
  ] as const;
  return counts.flatMap(([key, kind, n]) => (n === 0 ? [] : [{ id: 'open-sales', key, kind, title: messages.openSales[key](n) }]));
}

export function formatNotice({ title, text }: Notice): string {
  if (text == null) return title;
  return /^[.,;:]/.test(text) ? title + text : `${title}. ${capitalize(text)}`;
}

/** How long to show the notice that offline sales have reached the log. If the report has notes, the notice stays until dismissed. */
const REPORT_NOTICE_MS = 30_000;

type OfflineReport = NonNullable<LocalReserveView['reported']>;

/**
 * Returns the session storage key that marks a report as dismissed, so that it stays dismissed after a reload. The key changes when more
 * sales or notes are added to the report.
 */
const getDismissalKey = ({ reserve, sales, notes }: OfflineReport) => `reported ${reserve} ${sales} ${notes.length}`;

/**
 * Returns notices for offline sales that have reached the log. If the report has notes on which somebody must act, its notice stays until a
 * clerk dismisses it.
 */
export function useOfflineReportNotices(reported: OfflineReport | null): readonly Notice[] {
  const latestReport = reported && { ...reported, notes: selectNotesToShow(reported.notes) };
  const [reports, setReports] = useState<readonly OfflineReport[]>([]);
  const dismiss = (report: OfflineReport) => {
    sessionStorage.setItem(getDismissalKey(report), 'seen');
    setReports((old) => old.filter((other) => other !== report));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: `latestReport` is a new object in every view, so only its fields count
  useEffect(() => {
    if (latestReport === null || sessionStorage.getItem(getDismissalKey(latestReport)) !== null) return undefined;
    setReports((old) => [latestReport, ...old.filter(({ reserve, notes }) => reserve !== latestReport.reserve && notes.length > 0)]);
    const timer = latestReport.notes.length === 0 ? setTimeout(() => dismiss(latestReport), REPORT_NOTICE_MS) : undefined;
    return () => clearTimeout(timer);
  }, [latestReport?.reserve, latestReport?.sales, latestReport?.notes.length]);
  return reports.map((report) => ({
    id: 'reported',
    key: report.reserve,
    kind: report.notes.length === 0 ? 'note' : 'waiting',
    title: messages.reserve.reported(report.sales),
    text: formatNotes(report.notes) || null,
    action: { label: messages.common.ok, run: () => dismiss(report) },
  }));
}
