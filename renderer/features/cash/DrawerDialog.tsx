import { useRef, useState } from 'react';
import type { KioskView } from '../../../shared/api/service';
import { REASON_LENGTH_MAX } from '../../../shared/constants';
import { compareWithLastCount } from '../../../shared/i18n/shiftText';
import { routeQuery, useQuery, useRoute } from '../../api/queries';
import { AmountPad } from '../../input/AmountPad';
import { messages } from '../../messages';
import { ToggleButton } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { TextField } from '../../ui/fields';
import { formatMoney } from '../../ui/format';
import { type Draft, FormDialog, useForm } from '../actions/FormDialog';
import { toast } from '../feedback/Toast';
import { findLargestBanknote } from './denominations';
import { printDropSlip } from './dropSlip';

/** The keypad warns of a missing decimal point if the amount exceeds this multiple of the currency's largest banknote. */
const PLAUSIBLE_BANKNOTES_MAX = 5;

/** A cash drawer operation: opening the shift, correcting its starting cash, paying in or out, or a safe drop. */
export type DrawerOperation = 'open' | 'float' | 'in' | 'out' | 'drop';

interface DrawerDialogProps {
  readonly step: DrawerOperation;
  readonly view: KioskView;
  /** Another kiosk's shift to pay into or out of, with that kiosk's name. */
  readonly other?: { readonly shift: number; readonly kiosk: string } | undefined;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** `cents` is null while no valid amount is typed. Without `shift`, the request is for this kiosk's open shift. */
export function toDrawerRequest(kind: DrawerOperation, cents: number | null, reason: string, shift?: number): Draft<'shift'> {
  if (cents === null) return 'incomplete';
  if (kind === 'open' || kind === 'float') return { op: 'shift', action: { kind, float: cents, ...(shift && { shift }) } };
  if (kind === 'drop') return cents > 0 ? { op: 'shift', action: { kind, cents } } : 'incomplete';
  if (cents === 0 || reason.trim() === '') return 'incomplete';
  return { op: 'shift', action: { kind, cents, reason: reason.trim(), ...(shift && { shift }) } };
}

/** Asks for the starting cash (the float) of a shift, or for an amount of cash to add to or remove from the drawer. */
export function DrawerDialog({ step, view, other, onDone, onClose }: DrawerDialogProps) {
  const [cents, setCents] = useState<number | null>(step === 'float' ? null : 0);
  const [reason, setReason] = useState('');
  const needsReason = step === 'in' || step === 'out';
  const isCashMovement = needsReason || step === 'drop';
  const lastCount = useRoute('lastCount').data ?? null;
  const money = (amount: number) => formatMoney(amount, view.site.currency);
  const shift = other ?? view.session.shift;
  // The shift may be closed, and another one opened, while this form waits behind the lock.
  const [namedShift] = useState(step === 'float' || other ? shift?.shift : undefined);
  const report = useQuery({ ...routeQuery('shiftReport', namedShift ?? 0), enabled: step === 'float' }).data;
  const float = useQuery({ ...routeQuery('shiftReport', shift?.shift ?? 0), enabled: step === 'in' && shift !== null }).data?.float;
  const [isAsking, setAsking] = useState(false);
  const confirmedCents = useRef<number>(null);
  const texts = messages.shift.steps[step];
  const floatNote = cents ? compareWithLastCount({ float: cents, lastCount }, messages, money) : null;
  const maxPlausibleCents = getMaxPlausibleCents(view.site.currency, isCashMovement ? 0 : (lastCount ?? 0));
  const form = useForm({
    toRequest: () => toDrawerRequest(step, cents, reason, namedShift),
    overwrite: {
      saved: step === 'float' && report ? { float: report.float } : null,
      edits: { float: cents ?? 0 },
      labels: { float: [texts.amount, money] },
    },
    // A large pay-in may lack its decimal point. Comparing it with the expected cash would give that away.
    warn() {
      const isDoubtful = step === 'in' && cents !== confirmedCents.current && (float === undefined || (cents ?? 0) > float);
      setAsking(isDoubtful);
      return isDoubtful;
    },
    onSaved(response) {
      if (step !== 'open') toast(messages.shift.moved[step](money(cents ?? 0)));
      if (step === 'drop') printDropSlip(response.shift, response.requestId);
    },
    onDone,
    onClose,
  });
  const confirmPayIn = () => {
    confirmedCents.current = cents;
    form.submit();
  };
  const { largePayIn } = messages.shift;
  const question = isAsking && (
    <Dialog title={largePayIn.title(money(cents ?? 0))} onClose={() => setAsking(false)}>
      <p>{float === undefined ? largePayIn.check : `${largePayIn.aboveFloat(money(float))} ${largePayIn.check}`}</p>
      <DialogActions focusClose danger close={messages.common.back} confirm={largePayIn.confirm} onConfirm={confirmPayIn} />
    </Dialog>
  );
  const intro = (
    <>
      <p>
        {step !== 'open' && shift
          ? messages.shift.owner(other?.kiosk ?? view.kiosk.name, namedShift ?? shift.shift)
          : messages.shift.floatHint}
      </p>
      {step === 'float' && report && <p className="semibold">{messages.shift.floatNow(money(report.float))}</p>}
      {!isCashMovement && lastCount !== null && <p role="status">{floatNote ?? messages.shift.lastCount(money(lastCount))}</p>}
    </>
  );
  return (
    <FormDialog
      form={{ ...form, dialog: question || form.dialog }}
      onlineOnly={step !== 'open'}
      title={texts.title}
      intro={intro}
      formClassName="form-beside form-drawer"
      errorInForm
      confirm={cents === null && step === 'float' ? messages.common.save : texts.done(money(cents ?? 0))}
    >
      {needsReason && <ReasonField reason={reason} usualReasons={messages.shift.reasons[step]} onChange={setReason} />}
      <AmountPad label={texts.amount} currency={view.site.currency} maxPlausibleCents={maxPlausibleCents} onAmountChange={setCents} />
    </FormDialog>
  );
}

/** Returns the cents above which the keypad warns. A missing decimal point would make an amount about a hundred times the likely one. */
export function getMaxPlausibleCents(currency: string, likelyCents: number): number {
  return Math.max(PLAUSIBLE_BANKNOTES_MAX * findLargestBanknote(currency), 50 * likelyCents);
}

/** A field for a reason, with a button for each usual one. */
export function ReasonField(props: { reason: string; usualReasons: Record<string, string>; onChange: (reason: string) => void }) {
  const { reason, usualReasons, onChange } = props;
  return (
    <>
      <TextField label={messages.common.reason} maxLength={REASON_LENGTH_MAX} value={reason} onValue={onChange} />
      <div className="options">
        {Object.values(usualReasons).map((text) => (
          <ToggleButton key={text} pressed={reason === text} onClick={() => onChange(text)}>
            {text}
          </ToggleButton>
        ))}
      </div>
    </>
  );
}
