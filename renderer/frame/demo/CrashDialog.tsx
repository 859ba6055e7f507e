import { useState } from 'react';
import { notify } from '../../api/call';
import { useWholeView } from '../../api/queries';
import { messages } from '../../messages';
import { useTrace } from '../../protocol/useTrace';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { useEffect } from '../../ui/effects';
import { ErrorLine } from '../../ui/errors';

const crash = () => notify('execute', { op: 'exit' });

/** Crashes this kiosk. In slow motion, the leader can wait with that until it has proposed a sale, which nobody could time by hand. */
export function CrashDialog({ onClose }: { onClose: () => void }) {
  const view = useWholeView();
  const { demo } = messages;
  const [isWaiting, setWaiting] = useState(false);
  const canWait = view.isSlowMotion && view.role === 'leader';
  if (canWait && isWaiting)
    return (
      <Dialog title={demo.crashWaitingTitle} onClose={onClose}>
        <CrashDuringSale role={view.role} />
        <DialogActions close={messages.common.cancel} />
      </Dialog>
    );
  return (
    <Dialog title={demo.crashTitle(view.kiosk.id)} onClose={onClose}>
      <p>{demo.crashText}</p>
      {canWait && <p>{demo.crashLaterText}</p>}
      {view.isUnplugged && <p className="dialog-warning">{demo.crashUnplugged}</p>}
      <DialogActions confirm={demo.crash.name} danger onConfirm={crash}>
        {canWait && (
          <Button kind="primary" onClick={() => setWaiting(true)}>
            {demo.crashLater}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}

function CrashDuringSale({ role }: { role: string }) {
  const { trace, error } = useTrace(role);
  const hasOpenSale = trace?.slots.some(({ isSale, isChosen }) => isSale && !isChosen);
  useEffect(() => {
    if (hasOpenSale) crash();
  }, [hasOpenSale]);
  if (error !== null) return <ErrorLine error={error} />;
  return (
    <p className="dialog-warning" role="status">
      {messages.demo.crashWaiting}
    </p>
  );
}
