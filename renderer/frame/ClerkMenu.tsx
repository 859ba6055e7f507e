import { Banknote, Lock, LogOut, Settings2 } from 'lucide-react';
import type { KioskView } from '../../shared/api/service';
import { notify } from '../api/call';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { screensFor } from './screens';

interface ClerkMenuProps {
  readonly view: KioskView;
  readonly onShift: () => void;
  readonly onSettings: () => void;
  readonly onClose: () => void;
}

/** The menu of the signed-in clerk: drawer, lock, sign out, language and looks. */
export function ClerkMenu({ view: { session }, onShift, onSettings, onClose }: ClerkMenuProps) {
  const leave = (act: () => void) => () => {
    onClose();
    act();
  };
  return (
    <Dialog
      title={session.state === 'signed_in' && session.clerk !== null ? session.clerk.name : messages.clerkMenu.title}
      onClose={onClose}
    >
      <div className="menu">
        {screensFor(session).includes('shift') && (
          <button type="button" className="menu-item" onClick={leave(onShift)}>
            <Banknote aria-hidden="true" />
            <span className="row-text">
              <strong>{messages.clerkMenu.toShift}</strong>
              <span>{session.shift === null ? messages.clerkMenu.noShift : messages.clerkMenu.shift(session.shift.shift)}</span>
            </span>
          </button>
        )}
        {session.state === 'signed_in' && (
          <>
            <button type="button" className="menu-item" onClick={leave(() => notify('lock'))}>
              <Lock aria-hidden="true" />
              <span className="row-text">
                <strong>{messages.clerkMenu.lock}</strong>
                <span>{messages.clerkMenu.lockHint}</span>
              </span>
            </button>
            <button type="button" className="menu-item" onClick={leave(() => notify('signOut'))}>
              <LogOut aria-hidden="true" />
              <span className="row-text">
                <strong>{messages.clerkMenu.signOut}</strong>
                <span>{messages.clerkMenu.signOutHint}</span>
              </span>
            </button>
          </>
        )}
        <button type="button" className="menu-item" onClick={leave(onSettings)}>
          <Settings2 aria-hidden="true" />
          <span className="row-text">
            <strong>{messages.clerkMenu.looks}</strong>
          </span>
        </button>
      </div>
      <DialogActions close={messages.clerkMenu.close} onClose={onClose} />
    </Dialog>
  );
}
