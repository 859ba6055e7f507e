import { Settings2, UserRound, UserRoundPlus } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { useNow } from '../api/clock';
import { messages } from '../messages';
import { formatTime } from '../ui/format';
import { ClerkMenu } from './ClerkMenu';
import { MajorityBar } from './MajorityBar';
import { NoticeLines } from './NoticeRows';
import { hasNoClerks, type NoticeItem } from './notices';
import { SettingsDialog } from './SettingsDialog';

/** Interval for updating the minutes. */
const CLOCK_MS = 5_000;

interface HeaderProps {
  readonly view: KioskView;
  /** Tickets left of the event that is selected on Sell. */
  readonly left: number;
  readonly notices: readonly NoticeItem[];
  readonly onOpenMessages: () => void;
  readonly onSetUp?: () => void;
  readonly onShift?: () => void;
}

/** Always visible: the kiosk, its messages, the clerk, and whether the kiosk can sell. */
export function Header({ view, left, notices, onOpenMessages, onSetUp, onShift }: HeaderProps) {
  const [open, setOpen] = useState<'clerk' | 'settings' | null>(null);
  const { clerk, state, shift } = view.session;
  const close = () => setOpen(null);
  const inside = state === 'signed_in' && clerk !== null;
  return (
    <header className="header">
      <div className="identity">
        <h1 className="identity-name">
          <span className="visually-hidden">{messages.common.kiosk(view.kiosk.id)}, </span>
          {view.kiosk.name}
        </h1>
        <p className="identity-place">{view.site.place || view.site.id}</p>
      </div>
      <NoticeLines notices={notices} onOpenMessages={onOpenMessages} />
      <MajorityBar view={view} left={left} />
      <Clock timeZone={view.site.timeZone} />
      {hasNoClerks(view) && (
        <button
          type="button"
          className="clerk-chip"
          aria-label={messages.setUp.open}
          disabled={view.connection !== 'selling'}
          onClick={onSetUp}
        >
          <UserRoundPlus aria-hidden="true" />
          <strong className="clerk-chip-text">{messages.setUp.open}</strong>
        </button>
      )}
      {inside ? (
        <button type="button" className="clerk-chip" aria-label={messages.clerkMenu.open(clerk.name)} onClick={() => setOpen('clerk')}>
          <UserRound aria-hidden="true" />
          <span className="clerk-chip-text">
            <strong>{clerk.name}</strong>
            <span>{shift === null ? messages.clerkMenu.noShift : messages.clerkMenu.shift(shift.shift)}</span>
          </span>
        </button>
      ) : (
        <button type="button" className="icon-button" aria-label={messages.settings.title} onClick={() => setOpen('settings')}>
          <Settings2 aria-hidden="true" />
        </button>
      )}
      {open === 'clerk' && inside && onShift && (
        <ClerkMenu view={view} onShift={onShift} onSettings={() => setOpen('settings')} onClose={close} />
      )}
      {open === 'settings' && <SettingsDialog session={view.session} onClose={close} />}
    </header>
  );
}

function Clock({ timeZone }: { timeZone: string }) {
  const now = new Date(useNow(CLOCK_MS));
  return (
    <time className="clock" dateTime={now.toISOString()}>
      {formatTime(now, timeZone)}
    </time>
  );
}
