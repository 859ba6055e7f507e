import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';

/** Shown while the kiosk is offline in place of a dialog that writes to the log, so that nobody counts or pays out money in vain. */
export function OfflineDialog({ title, onClose }: { title: string; onClose: () => void }) {
  return (
    <Dialog title={title} onClose={onClose}>
      <p className="dialog-warning">{messages.reserve.notNow}</p>
      <DialogActions close={messages.common.close} />
    </Dialog>
  );
}
