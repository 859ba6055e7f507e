import { type ComponentProps, useState } from 'react';
import { useRoute } from '../../api/queries';
import { messages } from '../../messages';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { isOffline } from '../stock/offline';

/**
 * A dialog that writes to the log. If the kiosk is offline when it opens, it only says so, which keeps clerks from counting or paying out
 * money that can't be recorded. If the kiosk goes offline later, the form stays, with a warning.
 */
export function OnlineDialog({ children, ...props }: ComponentProps<typeof Dialog>) {
  const isOnline = !isOffline(useRoute('view').data!);
  const [hasBeenOnline, setHasBeenOnline] = useState(isOnline);
  if (isOnline && !hasBeenOnline) setHasBeenOnline(true);
  const warning = <p className="dialog-warning dialog-offline">{messages.reserve.notNow}</p>;
  if (!hasBeenOnline)
    return (
      <Dialog key="offline" title={props.title} onClose={props.onClose}>
        {warning}
        <DialogActions close={messages.common.close} />
      </Dialog>
    );
  return (
    <Dialog {...props}>
      {children}
      {!isOnline && warning}
    </Dialog>
  );
}
