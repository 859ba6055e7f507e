import { quoteRefund, type RefundFacts } from '../../shared/api/refundQuote';
import type { SaleView } from '../../shared/api/service';
import type { VoidRequest } from '../../shared/commands/sales/void.format';
import { supports } from '../../shared/domain/site/features';
import { useRoute, useSaleView } from '../api/queries';
import { OnlineDialog } from '../features/actions/OnlineDialog';
import { useAction } from '../features/actions/useAction';
import { RefundDue, showRefundToast } from '../features/cash/LargeAmount';
import { toast } from '../features/feedback/Toast';
import { HandedOverWarning } from '../features/sold-tickets/HandedOverWarning';
import { listValidTickets } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';
import { DialogActions } from '../ui/Dialog';
import { ErrorLine, refusalError } from '../ui/errors';
import { dispatch, showsResult, useCheckout } from './checkout/store';

const closeQuestion = () => dispatch({ type: 'close_question' });

/** After its minute, an undo is a refund with a fixed reason. It has the same outcome, and needs what any refund needs. */
function planUndo(sale: SaleView, facts: RefundFacts) {
  const { fields, back } = quoteRefund(sale, facts, { undo: true });
  const tickets = listValidTickets(sale);
  const isUsed = tickets.some((ticket) => ticket.isUsed);
  const manager = isUsed || (!facts.mayUndo && tickets.some(({ replacement }) => replacement));
  const reason = facts.mayUndo ? undefined : messages.voiding.lateUndo;
  const request: VoidRequest = { op: 'void', sale: sale.sale, ...(reason && { reason }), ...(manager && { manager }), ...fields };
  return { request, back, isUsed };
}

/** Asks before the last sale is undone, and undoes it. That is an ordinary action, which goes on while the next cart is filled. */
export function UndoSale() {
  const asked = useCheckout(({ question, sale }) => question?.kind === 'undo' && sale.kind === 'sold' && sale.sold.sale);
  const { run, dialog } = useAction();
  const undo = async (sale: SaleView, facts: RefundFacts): Promise<void> => {
    const response = await run(planUndo(sale, facts).request);
    if (response === null) return;
    // The minute may have ended while the question was open.
    if (!response.ok && response.reason === 'too_late' && facts.mayUndo) return undo(sale, { ...facts, mayUndo: false });
    if (!response.ok) return void (response.reason === 'already_void' || toast(refusalError(response)));
    dispatch({ type: 'undone', sale: sale.sale, refund: response.refund });
    if (!showsResult(sale.sale)) showRefundToast(response.refund, facts.currency);
  };
  return (
    <>
      {asked && <UndoDialog id={asked} onUndo={undo} />}
      {dialog}
    </>
  );
}

function UndoDialog({ id, onUndo }: { id: string; onUndo: (sale: SaleView, facts: RefundFacts) => void }) {
  const [sale, { data: facts, error }] = [useSaleView(id), useRoute('refundFacts', id)];
  const plan = sale && facts && planUndo(sale, facts);
  const heldFor = facts && supports(facts, 'reversals') ? sale?.heldFor : undefined;
  const confirm = () => {
    closeQuestion();
    onUndo(sale!, facts!);
  };
  return (
    <OnlineDialog title={messages.result.undoTitle(id)} className="question" onClose={closeQuestion}>
      {plan && (
        <>
          <RefundDue refund={plan.back} currency={facts.currency} isPlanned />
          {plan.isUsed ? (
            <p className="dialog-warning">{messages.result.undoUsed}</p>
          ) : (
            <p>{heldFor === undefined ? messages.voiding.text : messages.voiding.backOnHold(heldFor)}</p>
          )}
          <HandedOverWarning sale={sale} />
          {!facts.mayUndo && <p className="hint">{messages.result.undoLate}</p>}
        </>
      )}
      <ErrorLine error={error} />
      <DialogActions
        focusClose
        close={messages.voiding.keep}
        confirm={messages.result.confirmUndo}
        danger
        disabled={!plan}
        onConfirm={confirm}
      />
    </OnlineDialog>
  );
}
