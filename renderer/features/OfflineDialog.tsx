import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';

/**
 * Shown while the kiosk is offline, in place of a dialog that would write to the log. This keeps clerks from counting or paying out money
 * that can't be recorded.
 */
export function OfflineDialog({ title, onClose }: { title: string; onClose: () => void }) {
  return (
    <Dialog title={title} onClose={onClose}>
      <p className="dialog-warning">{messages.reserve.notNow}</p>
      <DialogActions close={messages.common.close} />
    </Dialog>
  );
}
