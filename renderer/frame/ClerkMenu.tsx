import { Banknote, ClipboardCheck, Lock, LogOut, type LucideIcon, Settings2 } from 'lucide-react';
import type { KioskView } from '../../shared/api/service';
import { notify } from '../api/call';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { type Page, screensFor } from './screens';

interface ClerkMenuProps {
  readonly view: KioskView;
  readonly onScreen: (screen: Page) => void;
  readonly onSettings: () => void;
  readonly onClose: () => void;
}

/** The menu of the signed-in clerk: shift, readiness, lock, sign out, and settings. */
export function ClerkMenu({ view: { session }, onScreen, onSettings, onClose }: ClerkMenuProps) {
  const renderItem = (Icon: LucideIcon, title: string, hint: string | null, onSelect: () => void) => (
    <button
      type="button"
      className="menu-item flex-row"
      onClick={() => {
        onClose();
        onSelect();
      }}
    >
      <Icon />
      <span className="row-text">
        <strong>{title}</strong>
        {hint !== null && <span>{hint}</span>}
      </span>
    </button>
  );
  const texts = messages.clerkMenu;
  const isSignedIn = session.state === 'signed_in';
  const shiftHint =
    session.shift === null ? texts.noShift : session.shift.shift === 0 ? messages.reserve.shift : texts.shift(session.shift.shift);
  return (
    <Dialog title={isSignedIn && session.clerk !== null ? session.clerk.name : texts.title} onClose={onClose}>
      <div className="menu flex-column">
        {screensFor(session).includes('shift') && renderItem(Banknote, messages.shift.title, shiftHint, () => onScreen('shift'))}
        {screensFor(session).includes('kiosks') &&
          renderItem(ClipboardCheck, messages.ready.title, messages.ready.hint, () => onScreen('ready'))}
        {isSignedIn && renderItem(Lock, texts.lock, texts.lockHint, () => notify('lock'))}
        {isSignedIn && renderItem(LogOut, texts.signOut, session.shift && texts.signOutHint, () => notify('signOut'))}
        {renderItem(Settings2, messages.settings.title, null, onSettings)}
      </div>
      <DialogActions close={messages.common.close} />
    </Dialog>
  );
}
