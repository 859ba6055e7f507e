import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';

/** Replaces a dialog that needs the log while the kiosk is offline, so that nobody counts or pays out money that can't be recorded. */
export function OfflineDialog({ title, onClose }: { title: string; onClose: () => void }) {
  return (
    <Dialog title={title} onClose={onClose}>
      <p className="dialog-warning">{messages.reserve.notNow}</p>
      <DialogActions close={messages.common.close} />
    </Dialog>
  );
}
