import { Printer } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { MadeDeposit } from '../../shared/domain/money/deposit';
import { defineDepositChecks } from '../../shared/reports/deposit';
import { describeDeposit, listDepositWarnings, nameDepositShift } from '../../shared/reports/depositText';
import { createViewText } from '../../shared/reports/text';
import { useRoute } from '../api/queries';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { ReasonField } from '../features/cash/DrawerDialog';
import { PdfButton } from '../features/files/ExportButton';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { joinFacts } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { Noted, Table } from '../ui/Table';
import { DepositSums, layOutDepositSlip, printDepositSlip } from './DepositSlip';
import { Warnings } from './ReportPaper';
import { ScreenTable } from './ReportTables';

interface DepositDialogProps {
  readonly number: number;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** Shows a deposit that was made, prints its slip again, and takes it back. */
export function DepositDialog({ number, view, onClose }: DepositDialogProps) {
  const deposit = useRoute('deposit', number).data;
  const [isTakingBack, setTakingBack] = useState(false);
  if (!deposit) return null;
  if (isTakingBack) return <TakeBackDialog deposit={deposit} onDone={onClose} onClose={() => setTakingBack(false)} />;
  const [texts, text] = [messages.deposits, createViewText(messages, view, {})];
  const title = texts.numbered(deposit.name);
  const shiftRows = deposit.shifts.map((shift) => {
    const [kiosk, ...notes] = nameDepositShift(shift, text);
    return [
      <Noted key="name" notes={[...notes, messages.shift.z(shift.z)]}>
        {kiosk}
      </Noted>,
      text.money(shift.total),
    ];
  });
  return (
    <Dialog className="deposit-dialog" title={title} isDismissible onClose={onClose}>
      <p className="quiet">{joinFacts(...describeDeposit(deposit, text))}</p>
      <ScrollRegion className="deposit-details stack" aria-label={title}>
        <Warnings warnings={listDepositWarnings(deposit, text)} />
        <DepositSums deposit={deposit} text={text} />
        <Table title={messages.shift.shifts} columns={[messages.reports.amount]} rows={shiftRows} />
        <ScreenTable table={defineDepositChecks(deposit, text)} text={text} />
      </ScrollRegion>
      <DialogActions close={messages.common.close} focusClose>
        {!deposit.takenBack && <Button onClick={() => setTakingBack(true)}>{texts.takeBack}</Button>}
        <PdfButton
          subject={{ what: 'deposit', deposit: number }}
          heading={joinFacts(view.site.place || view.site.id, messages.deposit.slip, text.longDate(deposit.at))}
          layOut={() => layOutDepositSlip(deposit, text)}
        />
        <Button icon={Printer} onClick={() => printDepositSlip(number, texts.printing)}>
          {messages.safeDrop.printSlip}
        </Button>
      </DialogActions>
    </Dialog>
  );
}

export function toTakeBackRequest(deposit: number, reason: string): Draft<'bank'> {
  return reason.trim() === '' ? 'incomplete' : { op: 'bank', action: { kind: 'take-back', deposit, reason: reason.trim() } };
}

function TakeBackDialog({ deposit, onDone, onClose }: { deposit: MadeDeposit; onDone: () => void; onClose: () => void }) {
  const texts = messages.deposits;
  const [reason, setReason] = useState('');
  const form = useForm({ toRequest: () => toTakeBackRequest(deposit.number, reason), onDone, onClose });
  return (
    <FormDialog
      form={form}
      onlineOnly
      danger
      title={texts.takeBackTitle(deposit.name)}
      intro={<p>{texts.takeBackText}</p>}
      confirm={texts.takeBack}
    >
      <ReasonField reason={reason} usualReasons={texts.takeBackReasons} onChange={setReason} />
    </FormDialog>
  );
}
