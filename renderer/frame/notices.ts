import type { KioskView } from '../../shared/service';
import { dayText, sentence } from '../common/format';
import type { Freshness } from '../log/useFreshness';
import { messages } from '../messages';
import type { OpenSales } from '../open-sales/useOpenSales';

/** A message in its fixed place at the top of the window. */
export interface NoticeItem {
  readonly id: string;
  readonly kind: 'problem' | 'waiting' | 'note';
  readonly title: string;
  readonly text?: string | null;
  /** To tell on the phone. */
  readonly code?: string;
  readonly action?: { readonly label: string; readonly run: () => void; readonly disabled?: boolean };
}

/** The site has no clerks yet. */
export function isNew({ desk, applied }: KioskView): boolean {
  return desk.state === 'set_up' && applied > 0;
}

/** Why this kiosk does not sell or vote, the most important reason first. @param blocked no membership change is possible now */
export function stateNotices(
  view: KioskView,
  fresh: Freshness | null,
  blocked: boolean,
  onReadmit: (kiosk: number) => void,
): readonly NoticeItem[] {
  const why = view.why === null ? null : messages.why(view.why, view.kiosk.id);
  const starting = view.connection === 'starting';
  if (view.problem !== null) {
    const code = view.why?.kind === 'problem' ? { code: view.why.said.code } : {};
    return [{ id: 'problem', kind: 'problem', title: messages.state.problem, text: why, ...code }];
  }
  if (view.role === 'founding' && !starting) return [{ id: 'founding', kind: 'waiting', title: messages.state.founding, text: why }];
  if (view.role === 'removed') return [{ id: 'removed', kind: 'problem', title: messages.state.removed, text: why }];
  const notices: NoticeItem[] = [];
  if (why !== null && !starting)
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
        title: self ? messages.state.estranged : messages.state.lost(id),
        text: self ? messages.state.estrangedText : messages.state.lostText,
        action: { label: messages.kiosks.readmitThis(id), run: () => onReadmit(id), disabled: blocked },
      });
  const { state, expiresAt } = view.certificate;
  if (state !== 'good')
    notices.push({
      id: 'certificate',
      kind: 'waiting',
      title: messages.state.certificate[state](dayText(expiresAt, view.site.timeZone)),
      text: messages.state.certificateText,
    });
  for (const warning of view.warnings)
    notices.push({ id: warning.code, kind: 'waiting', title: messages.state.warning, text: messages.said(warning) });
  return notices;
}

/** How many sales are not finished, in one line. */
export function openNotices({ asked, unprinted, elsewhere }: OpenSales): readonly NoticeItem[] {
  const checking = asked.filter(({ state }) => state.kind === 'checking' || state.kind === 'cancelling').length;
  const counts = [
    [checking, messages.open.checking],
    [asked.length - checking, messages.open.answered],
    [unprinted.length, messages.open.unprinted],
    [elsewhere.filter((sale) => sale.away).length, messages.open.elsewhere],
  ] as const;
  const title = counts.flatMap(([n, words]) => (n === 0 ? [] : [words(n)])).join(' · ');
  return title === '' ? [] : [{ id: 'open-sales', kind: checking > 0 ? 'waiting' : 'note', title }];
}

/** The title and the text as sentences. */
export function noticeText({ title, text }: NoticeItem): string {
  return text == null ? title : `${title}. ${sentence(text)}`;
}
