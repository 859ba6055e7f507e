import { hasAccess } from '../../../shared/api/access';
import { isPrinterUsable } from '../../../shared/api/printing';
import { call } from '../../api/call';
import { usePrintQueue, useView } from '../../api/queries';
import { messages } from '../../messages';
import { inputError, toDisplayError } from '../../ui/errors';
import { toast } from '../feedback/Toast';

/** Returns *No sale*, which opens the cash drawer. It is null unless a seller has an open shift and a drawer. */
export function useNoSale(open = () => call('openDrawer')): (() => void) | null {
  const [queue, hasShift] = [usePrintQueue(), useView(({ session }) => session.shift !== null && hasAccess(session, ['sell']))];
  const printers = queue?.printers.filter(({ receipt }) => receipt?.hasDrawer && receipt.proof !== null) ?? [];
  const printer = printers.find(({ name }) => name === queue?.choice.printer) ?? printers[0];
  if (!hasShift || printer === undefined) return null;
  const outcome = isPrinterUsable(printer.state) ? messages.clerkMenu.drawerOpens : inputError(() => messages.receiptPrinter.useKey);
  return () =>
    void open()
      .then(() => outcome, toDisplayError)
      .then(toast);
}
