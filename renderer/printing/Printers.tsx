import { Check, FileText, Plus, Printer, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import {
  choosePrinter,
  isPrinterUsable,
  needsAttention,
  type PrintChoice,
  type PrinterView,
  type PrintQueueView,
} from '../../shared/api/printing';
import { isUsbAddress, type ReceiptPrinterSettings, type UsbPrinter } from '../../shared/api/receiptPrinter';
import type { SessionView } from '../../shared/api/session';
import { useCall } from '../api/queries';
import { useSettings } from '../api/useSettings';
import { toast } from '../features/feedback/Toast';
import { listPaperOptions } from '../features/print-jobs/paperOptions';
import { confirmsPages, describeRemedy, formatPrinterName } from '../features/print-jobs/printStage';
import { formatUsbPrinter, ReceiptPrinterDialog, TestPageDialog, TestProgress } from '../features/print-jobs/ReceiptPrinterDialog';
import { messages, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine, toDisplayError } from '../ui/errors';
import { Checkbox, SegmentedControl } from '../ui/fields';
import { List, ListRow, RowButton } from '../ui/List';
import { Section } from '../ui/layout';

/** The button that adds a receipt printer. Only managers have it. */
export function AddPrinter({ choice, session }: { choice: PrintChoice; session: SessionView }) {
  const choose = useCall('printChoice');
  const [isOpen, setOpen] = useState(false);
  if (!hasAccess(session, ['kiosks'])) return null;
  const select = (printer: string) => choose.mutate({ ...choice, printer }, { onError: (error) => toast(toDisplayError(error)) });
  return (
    <>
      <Button icon={Plus} onClick={() => setOpen(true)}>
        {messages.receiptPrinter.add}
      </Button>
      {isOpen && <ReceiptPrinterDialog printer={null} onTested={select} onClose={() => setOpen(false)} />}
    </>
  );
}

/** Lists the printers and their states. Clerks can select and test a printer. Managers can also edit receipt printers. */
export function Printers({ queue: { printers, choice }, session }: { queue: PrintQueueView; session: SessionView }) {
  const choose = useCall('printChoice');
  const [edited, setEdited] = useState<ReceiptPrinterSettings>();
  const [{ printsAtOnce }, updateSettings] = useSettings();
  const mayEdit = hasAccess(session, ['kiosks']);
  return (
    <div className="printers">
      <Section title={messages.print.printers}>
        <List>
          {printers.map((printer) => (
            <PrinterRow
              key={printer.name ?? ''}
              printer={printer}
              choice={choice}
              onChoose={choose.mutate}
              onEdit={mayEdit ? () => setEdited(printer.receipt) : null}
              mayOpenDrawer={hasAccess(session, ['clerks'])}
            />
          ))}
        </List>
        <ErrorLine error={choose.error} />
        <Checkbox
          label={messages.assistant.printsAtOnce}
          checked={printsAtOnce}
          onChecked={(checked) => updateSettings({ printsAtOnce: checked })}
        />
        {!mayEdit && <p className="hint">{messages.receiptPrinter.managerAdds}</p>}
      </Section>
      {edited !== undefined && (
        <ReceiptPrinterDialog
          printer={printers.find(({ name }) => name === edited?.name)?.receipt ?? edited}
          onTested={(printer) => choose.mutate({ ...choice, printer })}
          onClose={() => setEdited(undefined)}
        />
      )}
    </div>
  );
}

/** Lets a clerk try the USB devices that may be the printer `name`, and choose one. */
function Candidates({ name, candidates }: { name: string; candidates: readonly UsbPrinter[] }) {
  const [test, choose] = [useCall('testUsbCandidate'), useCall('chooseUsbCandidate')];
  const language = useLanguage();
  const texts = messages.receiptPrinter;
  return (
    <>
      <List>
        {candidates.map((device) => (
          <ListRow
            key={device.address}
            data-testid="usb-candidate"
            title={formatUsbPrinter(device)}
            action={{
              label: texts.test,
              disabled: test.isPending,
              onClick: () => test.mutate({ name, address: device.address, language }),
            }}
            footer={
              <Button disabled={test.isPending} onClick={() => choose.mutate({ name, address: device.address })}>
                {texts.useCandidate}
              </Button>
            }
          />
        ))}
      </List>
      <TestProgress test={test} />
      <ErrorLine error={choose.error} />
    </>
  );
}

interface PrinterRowProps {
  readonly printer: PrinterView;
  readonly choice: PrintChoice;
  readonly onChoose: (choice: PrintChoice) => void;
  readonly onEdit: (() => void) | null;
  readonly mayOpenDrawer: boolean;
}

function PrinterRow({ printer, choice, onChoose, onEdit, mayOpenDrawer }: PrinterRowProps) {
  const { name, label, state, detail, receipt, candidates } = printer;
  const [test, openDrawer] = [useCall('testReceiptPrinter'), useCall('openDrawer')];
  /** Whether the test that was last started is the one that this printer needs before it can be used. */
  const [isFirstTest, setFirstTest] = useState(false);
  const language = useLanguage();
  const paperOptions = listPaperOptions(printer.sheet);
  const texts = messages.receiptPrinter;
  const isSelected = name === choice.printer;
  const isUsable = isPrinterUsable(state);
  const mayTest = isUsable || state === 'untested';
  const select = () => onChoose(choosePrinter(printer, choice));
  const printTestPage = (settings: ReceiptPrinterSettings) => {
    setFirstTest(settings.proof === null);
    test.mutate({ name: settings.name, language });
  };
  const edit = () => {
    test.reset();
    onEdit?.();
  };
  const Icon = needsAttention(state) ? TriangleAlert : name === null ? FileText : Printer;
  const confirmationText = receipt?.proof === null ? '' : confirmsPages(printer) ? texts.confirms : texts.neverConfirms;
  // A printer that has stopped mid-page sends no status updates, so the kiosk can't tell whether it is still plugged in.
  const isSilent = receipt !== undefined && (state === 'out_of_paper' || state === 'cover_open');
  const testAction = receipt && { label: texts.test, disabled: test.isPending || !mayTest, onClick: () => printTestPage(receipt) };
  const needsTest = receipt?.proof === null;
  const hint = name === null ? messages.print.folderHint : isSilent ? texts.checkCable : confirmationText;
  return (
    <ListRow
      data-testid="printer"
      data-state={state}
      data-selected={isSelected}
      lead={<Icon />}
      tone={needsAttention(state) ? 'waits' : undefined}
      title={<span className="path">{formatPrinterName(printer)}</span>}
      detail={name === null ? undefined : messages.print.printerStates[state]}
      value={isSelected && needsTest ? messages.print.selected : undefined}
      action={
        needsTest
          ? testAction
          : {
              label: isSelected ? messages.print.selected : messages.print.select,
              icon: isSelected ? Check : undefined,
              'aria-pressed': isSelected,
              onClick: select,
            }
      }
      footer={
        <>
          {needsAttention(state) && (
            <p className="dialog-warning">
              {describeRemedy(printer)} {detail !== null && `(${messages.print.systemMessage(detail)})`}
            </p>
          )}
          {receipt !== undefined && candidates !== undefined && <Candidates name={receipt.name} candidates={candidates} />}
          {hint !== '' && <p className="hint">{hint}</p>}
          {receipt === undefined && isSelected && (
            <SegmentedControl
              label={messages.print.paper}
              value={choice.paper}
              options={paperOptions}
              onChange={(paper) => onChoose({ printer: name, paper })}
            />
          )}
          {!mayTest && receipt?.hasDrawer && <p className="hint">{texts.useKey}</p>}
          {mayTest && <TestProgress test={test} />}
          {test.isSuccess && (
            <TestPageDialog
              label={label}
              test={test}
              onWhole={() => isFirstTest && select()}
              onEdit={onEdit && edit}
              onClose={test.reset}
            />
          )}
        </>
      }
    >
      {receipt !== undefined && (
        <>
          <p className="hint">
            {messages.print.papers[receipt.paper]} · {texts.connections[isUsbAddress(receipt.address) ? 'usb' : 'network']}
            {receipt.hasDrawer && ` · ${texts.drawer}`}
          </p>
          <div className="cluster">
            {!needsTest && testAction && <RowButton {...testAction} />}
            {isSelected && receipt.hasDrawer && mayOpenDrawer && <Button onClick={() => openDrawer.mutate()}>{texts.openDrawer}</Button>}
            {onEdit !== null && (
              <Button aria-label={messages.common.editLabel(receipt.label)} onClick={onEdit}>
                {messages.common.edit}
              </Button>
            )}
          </div>
        </>
      )}
    </ListRow>
  );
}
