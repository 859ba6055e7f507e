import { FormDialog, useForm } from '../features/actions/FormDialog';
import { printDropSlip } from '../features/cash/dropSlip';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { formatMoney } from '../ui/format';

interface TakeBackDialogProps {
  readonly shift: number;
  /** The request id of the safe drop. */
  readonly drop: string;
  readonly cents: number;
  readonly currency: string;
  readonly onClose: () => void;
}

/** Asks before a safe drop is taken back, and prints the slip for that. */
export function TakeBackDialog({ shift, drop, cents, currency, onClose }: TakeBackDialogProps) {
  const [texts, amount] = [messages.safeDrop.takeBack, formatMoney(cents, currency)];
  const form = useForm({
    toRequest: () => ({ op: 'shift', action: { kind: 'take-back', shift, drop, cents } }) as const,
    onSaved({ requestId }) {
      toast(texts.done(amount));
      printDropSlip(shift, requestId);
    },
    onClose,
  });
  return (
    <FormDialog form={form} onlineOnly title={texts.title(amount)} className="question" focusClose danger confirm={texts.confirm}>
      <p>{texts.text(amount)}</p>
    </FormDialog>
  );
}
