import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import {
  BAG_LENGTH_MAX,
  type DepositBook,
  type DepositHead,
  type DepositShift,
  type NoDrawerMoney,
  sumAmounts,
} from '../../shared/domain/money/deposit';
import { listDepositParts, nameDepositShift } from '../../shared/reports/depositText';
import { createViewText, type ReportText } from '../../shared/reports/text';
import { call } from '../api/call';
import { getSiteTime } from '../api/clock';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { getMaxPlausibleCents, ReasonField } from '../features/cash/DrawerDialog';
import { AmountPad } from '../input/AmountPad';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { TextField } from '../ui/fields';
import { joinFacts } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { Facts } from '../ui/Table';
import { printDepositSlip } from './DepositSlip';
import { Warnings } from './ReportPaper';

type Added = DepositHead['added'];

/** The request names the amounts on the screen, so that it is refused if one has changed. */
export function toDepositRequest(shifts: readonly DepositShift[], bag: string, added: Added): Draft<'bank'> {
  const { total } = sumAmounts(shifts, added?.cents);
  if (total < 0 || (shifts.length === 0 && added === undefined)) return 'incomplete';
  const named = shifts.map(({ shift, cash, drops, checks }) => ({ shift, shown: { cash, drops, checks } }));
  return {
    op: 'bank',
    action: { kind: 'make', total, shifts: named, ...(bag.trim() !== '' && { bag: bag.trim() }), ...(added && { added }) },
  };
}

export function describeNoDrawer(money: NoDrawerMoney, text: ReportText): string {
  const checks = money.checks.map(({ reference, cents }) => `${messages.checks.named.check(reference)} (${text.money(cents)})`);
  const sentence = messages.deposits.noDrawer(text.money(sumNoDrawer(money)), money.kiosks.map(text.kiosk).join(', '));
  return checks.length === 0 ? `${sentence}.` : `${sentence}: ${[text.money(money.cash), ...checks].join(', ')}.`;
}

function sumNoDrawer({ cash, checks }: NoDrawerMoney): number {
  return checks.reduce((sum, { cents }) => sum + cents, cash);
}

/** Lets a manager say which shifts are in the bag. The list stands still meanwhile, because the bag is packed by it. */
export function MakeDepositDialog({ book: first, view, onClose }: { book: DepositBook; view: KioskView; onClose: () => void }) {
  const [texts, text] = [messages.deposits, createViewText(messages, view, { from: getSiteTime(), to: getSiteTime() + 1 })];
  const [{ waiting, noDrawer }, setBook] = useState(first);
  const [ticked, setTicked] = useState(() => first.waiting.shifts.map(({ shift }) => shift));
  const [bag, setBag] = useState('');
  const [added, setAdded] = useState<Added>();
  const [isAdding, setAdding] = useState(false);
  const shifts = waiting.shifts.filter(({ shift }) => ticked.includes(shift));
  const sums = sumAmounts(shifts, added?.cents);
  const form = useForm({
    toRequest: () => toDepositRequest(shifts, bag, added),
    onRefused: () => void call('deposits', 1).then(setBook, () => {}),
    onSaved: ({ deposit }) => printDepositSlip(deposit!.number, texts.made(deposit!.name, text.money(deposit!.sums.total))),
    onClose,
  });
  const isTicked = ({ shift }: { readonly shift: number | null }) => shifts.some((other) => other.shift === shift);
  const missing = waiting.missingChecks
    .filter(isTicked)
    .map(({ reference, cents }) => `${messages.checks.named.check(reference)} (${text.money(cents)})`);
  const parts = listDepositParts({ sums, shiftCount: shifts.length, added, checks: waiting.checks.filter(isTicked) }, text);
  const finishAdding = (next: Added) => {
    setAdded(next);
    setAdding(false);
  };
  const adding = isAdding && (
    <AddAmountDialog currency={view.site.currency} added={added} likelyCents={noDrawer ? sumNoDrawer(noDrawer) : 0} onDone={finishAdding} />
  );
  return (
    <FormDialog
      form={{ ...form, dialog: adding || form.dialog }}
      onlineOnly
      className="deposit-dialog"
      formClassName="deposit-form"
      title={texts.make}
      confirm={texts.confirm(text.money(sums.total))}
      betweenButtons={<Button onClick={() => setAdding(true)}>{texts.add}</Button>}
      aboveButtons={
        <Facts
          facts={parts.filter(({ cents }, index) => index === 0 || cents !== 0).map(({ label, cents }) => [label, text.money(cents)])}
        />
      }
    >
      <TextField label={texts.bag} maxLength={BAG_LENGTH_MAX} value={bag} onValue={setBag} />
      <Warnings
        warnings={[
          ...(sums.total < 0 ? [texts.negative] : []),
          ...(noDrawer && !added ? [describeNoDrawer(noDrawer, text)] : []),
          ...(missing.length > 0 ? [messages.deposit.missing(missing.join('; '))] : []),
          ...(waiting.moreShifts > 0 ? [texts.moreShifts(waiting.moreShifts)] : []),
        ]}
      />
      <List aria-label={texts.waiting}>
        {waiting.shifts.map((row) => {
          const checks = waiting.checks.filter(({ shift }) => shift === row.shift);
          return (
            <ListRow
              key={row.shift}
              checked={isTicked(row)}
              onOpen={() => setTicked(isTicked(row) ? ticked.filter((shift) => shift !== row.shift) : [...ticked, row.shift])}
              title={joinFacts(...nameDepositShift(row, text))}
              detail={joinFacts(
                messages.shift.z(row.z),
                row.isRecounted && messages.reports.drawerFigures.recounted,
                row.drops > 0 && `${messages.safeDrop.plural} ${text.money(row.drops)}`,
                ...checks.map(({ reference, cents }) => `${messages.checks.named.check(reference)} ${text.money(cents)}`),
              )}
              value={text.money(row.total)}
            />
          );
        })}
      </List>
    </FormDialog>
  );
}

interface AddAmountProps {
  readonly currency: string;
  readonly added: Added;
  readonly likelyCents: number;
  readonly onDone: (added: Added) => void;
}

function AddAmountDialog({ currency, added, likelyCents, onDone }: AddAmountProps) {
  const texts = messages.deposits;
  const [cents, setCents] = useState<number | null>(null);
  const [reason, setReason] = useState(added?.reason ?? '');
  const disabled = !cents || reason.trim() === '';
  return (
    <FormDialog
      form={{ disabled, submit: () => disabled || onDone({ cents: cents!, reason: reason.trim() }), onClose: () => onDone(added) }}
      title={texts.add}
      intro={<p>{texts.addHint}</p>}
      formClassName="form-beside form-drawer"
      confirm={messages.common.continue}
      betweenButtons={added && <Button onClick={() => onDone(undefined)}>{texts.dropAdded}</Button>}
    >
      <ReasonField reason={reason} usualReasons={texts.addReasons} onChange={setReason} />
      <AmountPad
        label={messages.reports.amount}
        currency={currency}
        maxPlausibleCents={getMaxPlausibleCents(currency, likelyCents)}
        onAmountChange={setCents}
      />
    </FormDialog>
  );
}
