import { type ComponentProps, useState } from 'react';
import { isReferencedKind, REFERENCE_LENGTH_MAX, REFERENCED_KINDS, type ReferencedKind } from '../../../shared/domain/money/bankChecks';
import { isPaper } from '../../../shared/domain/money/paymentKinds';
import { Keypad } from '../../input/Keypad';
import { messages } from '../../messages';
import { SegmentedControl, TextField, toOptions } from '../../ui/fields';
import { FormDialog } from '../actions/FormDialog';

export interface ReferencedPayment {
  readonly kind: ReferencedKind;
  readonly reference: string;
}

/** Holds the entries of a `ReferenceDialog`. Each kind has its own text, so that a check's number never becomes who is billed. */
export function useReference(initial: { readonly kind: string; readonly reference?: string | undefined }) {
  const [kind, setKind] = useState(isReferencedKind(initial.kind) ? initial.kind : 'check');
  const [texts, setTexts] = useState({ check: '', invoice: '', [kind]: initial.reference ?? '' });
  const payment: ReferencedPayment = { kind, reference: texts[kind].trim() };
  return { payment, text: texts[kind], setKind, setText: (text: string) => setTexts({ ...texts, [kind]: text }) };
}

interface ReferenceDialogProps extends Pick<ComponentProps<typeof FormDialog>, 'form' | 'title' | 'confirm'> {
  readonly entries: ReturnType<typeof useReference>;
  /** The formatted total. */
  readonly total: string;
}

/** Asks whether a sale is paid by check or put on invoice, and for its reference. A check's number has the keypad. */
export function ReferenceDialog({ entries: { payment, text, setKind, setText }, total, ...props }: ReferenceDialogProps) {
  const { checks, common } = messages;
  const { kind } = payment;
  const isCheck = isPaper({ kind });
  const kinds = (
    <SegmentedControl
      label={`${common.total} ${total}`}
      value={kind}
      options={toOptions(REFERENCED_KINDS, messages.payment.kinds)}
      onChange={setKind}
    />
  );
  return (
    <FormDialog {...props} onlineOnly className="reference-dialog" formClassName={isCheck ? 'form-beside' : ''} intro={kinds}>
      <div className="amount flex-column">
        <TextField
          label={checks.reference[kind]}
          hint={isCheck ? checks.hints.check : `${checks.hints.invoice} ${common.nameIsKept}`}
          maxLength={REFERENCE_LENGTH_MAX}
          value={text}
          onValue={setText}
        />
        {isCheck && (
          <Keypad
            onDigit={(digit) => setText(`${text}${digit}`.slice(0, REFERENCE_LENGTH_MAX))}
            onErase={() => setText(text.slice(0, -1))}
          />
        )}
      </div>
    </FormDialog>
  );
}
