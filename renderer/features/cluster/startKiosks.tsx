import type { KioskId } from '../../../shared/ballot';
import { notify } from '../../api/call';
import { useRoute } from '../../api/queries';
import { messages } from '../../messages';
import { useEffect } from '../../ui/effects';
import { hideToast, toast } from '../feedback/Toast';

/** Starts kiosks of the demo, and says so until they are connected. */
export function startKiosks(ids: readonly KioskId[]): void {
  for (const id of ids) notify('startKiosk', id);
  toast(<Starting ids={ids} />, { stays: true });
}

function Starting({ ids }: { ids: readonly KioskId[] }) {
  const haveStarted = useRoute('view').data?.kiosks.every(({ id, isConnected }) => isConnected || !ids.includes(id));
  useEffect(() => {
    if (haveStarted) hideToast();
  }, [haveStarted]);
  return messages.demo.starting(ids.join(', '), ids.length);
}
