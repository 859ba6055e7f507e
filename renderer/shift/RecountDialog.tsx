import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { type ClosedShift, getLatestCount, type ShiftReport } from '../../shared/domain/money/shifts';
import { formatLineAmount } from '../../shared/i18n/shiftText';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { getMaxPlausibleCents, ReasonField } from '../features/cash/DrawerDialog';
import { toast } from '../features/feedback/Toast';
import { AmountPad } from '../input/AmountPad';
import { messages } from '../messages';
import { formatMoney } from '../ui/format';
import { CheckDialog, useTicks } from './CheckDialog';
import { formatKiosk } from './ShiftList';

/** `counted` is in cents, and null while no valid amount is typed. */
export function toRecountRequest(shift: number, counted: number | null, reason: string, checks?: readonly string[]): Draft<'recount'> {
  return counted === null || reason.trim() === ''
    ? 'incomplete'
    : { op: 'recount', shift, counted, reason: reason.trim(), ...(checks && { checks }) };
}

/** Asks what was really in the drawer of a closed shift, and why it was counted again. */
export function RecountDialog({
  shift,
  view,
  onClose,
}: {
  shift: ClosedShift & Pick<ShiftReport, 'checks'>;
  view: KioskView;
  onClose: () => void;
}) {
  const texts = messages.shift.recount;
  const { currency } = view.site;
  const [cents, setCents] = useState<number | null>(null);
  const [reason, setReason] = useState('');
  const money = (amount: number) => formatMoney(amount, currency);
  const { expected, counted, checks } = getLatestCount(shift.closed);
  const ticks = useTicks(shift.checks, checks?.found);
  const form = useForm({
    toRequest: () => toRecountRequest(shift.shift, cents, reason, ticks.ticked),
    overwrite: { saved: { counted }, edits: { counted: cents ?? 0 }, labels: { counted: [texts.amount, money] } },
    onSaved: ({ count }) => toast(texts.saved(formatLineAmount({ cents: count.difference, isDifference: true }, messages, money))),
    onClose,
  });
  const title = `${texts.title}: ${messages.shift.owner(formatKiosk({ shift, view }), shift.shift)}`;
  if (ticks.isAsking) return <CheckDialog ticks={ticks} title={title} currency={currency} onClose={onClose} />;
  return (
    <FormDialog
      form={form}
      onlineOnly
      hasEntries={ticks.ticked !== undefined}
      title={title}
      intro={<p>{texts.text(money(counted))}</p>}
      formClassName="form-beside form-drawer"
      errorInForm
      confirm={cents === null ? messages.common.save : texts.done(money(cents))}
    >
      <ReasonField reason={reason} usualReasons={texts.reasons} onChange={setReason} />
      <AmountPad
        label={texts.amount}
        currency={currency}
        maxPlausibleCents={getMaxPlausibleCents(currency, expected)}
        onAmountChange={setCents}
      />
    </FormDialog>
  );
}
