import { Bell, ChevronRight, Hourglass, OctagonAlert, ShieldAlert } from 'lucide-react';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorCode } from '../ui/errors';
import { formatNotice, type Notice } from './notices';

const ICONS = { problem: OctagonAlert, waiting: Hourglass, incident: ShieldAlert, note: Bell } as const;

/** Shows as many notices as fit in the header. The area has a fixed size, so nothing moves when a notice appears or disappears. */
export function HeaderNotices({ notices, onOpenMessages }: { notices: readonly Notice[]; onOpenMessages: () => void }) {
  return (
    <section className={`notices flex-row notices-${notices[0]?.kind ?? 'none'}`} aria-label={messages.openSales.title}>
      <ul>
        {notices.map((notice) => {
          const Icon = ICONS[notice.kind];
          return (
            <li key={notice.key ?? notice.id} data-testid={notice.id}>
              <Icon className="icon-small" />
              <span className="truncate" role={notice.kind === 'problem' ? 'alert' : 'status'}>
                {notice.title}
                <span className={['offline', 'backup'].includes(notice.id) ? 'notice-more' : undefined}>
                  {formatNotice(notice).slice(notice.title.length)}
                </span>{' '}
                {notice.code !== undefined && <ErrorCode code={notice.code} />}
              </span>
            </li>
          );
        })}
      </ul>
      {notices.length > 0 && (
        <button type="button" className="notices-open" aria-label={messages.openSales.view} onClick={onOpenMessages}>
          <ChevronRight />
        </button>
      )}
    </section>
  );
}

export function NoticeRows({ notices, onDone }: { notices: readonly Notice[]; onDone: () => void }) {
  return notices.map((notice) => {
    const { id, kind, code, action } = notice;
    const Icon = ICONS[kind];
    return (
      <div key={notice.key ?? id} className={`job ${kind === 'problem' ? 'job-bad' : ''}`}>
        <Icon />
        <span>
          {formatNotice(notice)} {code !== undefined && <ErrorCode code={code} />}
        </span>
        {action !== undefined && (
          <Button
            disabled={action.disabled}
            onClick={() => {
              onDone();
              action.run();
            }}
          >
            {action.label}
          </Button>
        )}
      </div>
    );
  });
}
