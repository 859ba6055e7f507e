import { Check, CircleCheck, CircleHelp, FileText, Plus, Printer, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import { isPrinterUsable, needsAttention, type PrintChoice, type PrinterView, type PrintQueueView } from '../../shared/api/printing';
import { isUsbAddress, type ReceiptPrinterSettings, type UsbPrinter } from '../../shared/api/receiptPrinter';
import type { SessionView } from '../../shared/api/session';
import { useCall } from '../api/queries';
import { listPaperOptions } from '../features/paperOptions';
import { confirmsPages, describeRemedy, formatPrinterName } from '../features/printStage';
import { formatUsbPrinter, ReceiptPrinterDialog, TestPageDialog, TestProgress } from '../features/ReceiptPrinterDialog';
import { messages, useLanguage } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl } from '../ui/fields';

/** Lists the printers and their states. Clerks can select and test a printer. Managers can also add and edit receipt printers. */
export function Printers({ queue: { printers, choice }, session }: { queue: PrintQueueView; session: SessionView }) {
  const choose = useCall('printChoice');
  /** The printer being edited. It is null while a new printer is being added, and undefined while the dialog is closed. */
  const [edited, setEdited] = useState<ReceiptPrinterSettings | null>();
  const mayEdit = hasAccess(session, ['kiosks']);
  return (
    <section className="printers stack" aria-labelledby="printers-title">
      <h3 id="printers-title">{messages.print.printers}</h3>
      <ul className="printer-list">
        {printers.map((printer) => (
          <PrinterCard
            key={printer.name ?? ''}
            printer={printer}
            choice={choice}
            onChoose={choose.mutate}
            onEdit={mayEdit ? () => setEdited(printer.receipt) : null}
            mayOpenDrawer={hasAccess(session, ['clerks'])}
          />
        ))}
      </ul>
      <ErrorLine error={choose.error} />
      {mayEdit ? (
        <Button icon={Plus} onClick={() => setEdited(null)}>
          {messages.receiptPrinter.add}
        </Button>
      ) : (
        <p className="hint">{messages.receiptPrinter.managerAdds}</p>
      )}
      {edited !== undefined && (
        <ReceiptPrinterDialog
          printer={edited}
          onTested={(printer) => choose.mutate({ ...choice, printer })}
          onClose={() => setEdited(undefined)}
        />
      )}
    </section>
  );
}

/** Lets a clerk try the USB devices that may be the printer `name`, and choose one. */
function Candidates({ name, candidates }: { name: string; candidates: readonly UsbPrinter[] }) {
  const [test, choose] = [useCall('testUsbCandidate'), useCall('chooseUsbCandidate')];
  const language = useLanguage();
  const texts = messages.receiptPrinter;
  return (
    <>
      {candidates.map((device) => (
        <div key={device.address} className="stack" data-testid="usb-candidate">
          <strong>{formatUsbPrinter(device)}</strong>
          <div className="printer-actions cluster">
            <Button disabled={test.isPending} onClick={() => test.mutate({ name, address: device.address, language })}>
              {texts.test}
            </Button>
            <Button disabled={test.isPending} onClick={() => choose.mutate({ name, address: device.address })}>
              {texts.useCandidate}
            </Button>
          </div>
        </div>
      ))}
      <TestProgress test={test} />
      <ErrorLine error={choose.error} />
    </>
  );
}

interface PrinterCardProps {
  readonly printer: PrinterView;
  readonly choice: PrintChoice;
  readonly onChoose: (choice: PrintChoice) => void;
  readonly onEdit: (() => void) | null;
  readonly mayOpenDrawer: boolean;
}

function PrinterCard({ printer, choice, onChoose, onEdit, mayOpenDrawer }: PrinterCardProps) {
  const { name, state, detail, receipt, candidates } = printer;
  const [test, openDrawer] = [useCall('testReceiptPrinter'), useCall('openDrawer')];
  /** Whether the test that was last started is the one that this printer needs before it can be used. */
  const [isFirstTest, setFirstTest] = useState(false);
  const language = useLanguage();
  const paperOptions = listPaperOptions();
  const texts = messages.receiptPrinter;
  const isSelected = name === choice.printer;
  const isUsable = isPrinterUsable(state);
  const mayTest = isUsable || state === 'untested';
  const select = () => onChoose({ printer: name, paper: choice.paper });
  const printTestPage = (settings: ReceiptPrinterSettings) => {
    setFirstTest(settings.proof === null);
    test.mutate({ name: settings.name, language });
  };
  const Icon = name === null ? FileText : Printer;
  const StateIcon = state === 'ready' ? CircleCheck : state === 'untold' ? CircleHelp : TriangleAlert;
  const confirmationText = receipt?.proof === null ? '' : confirmsPages(printer) ? texts.confirms : texts.neverConfirms;
  // A printer that has stopped mid-page sends no status updates, so the kiosk can't tell whether it is still plugged in.
  const isSilent = receipt !== undefined && (state === 'out_of_paper' || state === 'cover_open');
  return (
    <li className="printer card stack" data-testid="printer" data-state={state} data-selected={isSelected} data-usable={isUsable}>
      <div className="printer-head">
        <Icon aria-hidden="true" className="printer-icon" />
        <div className="open-text">
          <strong className="path">{formatPrinterName(printer)}</strong>
          <span className="printer-state flex-row">
            <StateIcon className="icon-small" aria-hidden="true" />
            {messages.print.printerStates[state]}
          </span>
        </div>
        <Button
          icon={isSelected ? Check : undefined}
          aria-pressed={isSelected}
          disabled={!isSelected && receipt?.proof === null}
          onClick={select}
        >
          {isSelected ? messages.print.selected : messages.print.select}
        </Button>
      </div>
      {needsAttention(state) && (
        <p className="printer-remedy">
          {describeRemedy(printer)} {detail !== null && messages.print.systemMessage(detail)}
        </p>
      )}
      {receipt !== undefined && candidates !== undefined && <Candidates name={receipt.name} candidates={candidates} />}
      <p className="printer-facts">
        {receipt !== undefined && (
          <span>
            {messages.print.papers[receipt.paper]} · {texts.connections[isUsbAddress(receipt.address) ? 'usb' : 'network']}
            {receipt.hasDrawer && ` · ${texts.drawer}`}
          </span>
        )}
        <span>{name === null ? messages.print.folderHint : isSilent ? texts.checkCable : confirmationText}</span>
      </p>
      {receipt === undefined ? (
        isSelected && (
          <SegmentedControl
            label={messages.print.paper}
            value={choice.paper}
            options={paperOptions}
            onChange={(paper) => onChoose({ printer: name, paper })}
          />
        )
      ) : (
        <div className="printer-actions cluster">
          <Button disabled={test.isPending || !mayTest} onClick={() => printTestPage(receipt)}>
            {texts.test}
          </Button>
          {isSelected && receipt.hasDrawer && mayOpenDrawer && <Button onClick={() => openDrawer.mutate()}>{texts.openDrawer}</Button>}
          {onEdit !== null && (
            <Button aria-label={messages.common.editLabel(receipt.label)} onClick={onEdit}>
              {messages.common.edit}
            </Button>
          )}
        </div>
      )}
      {!mayTest && receipt?.hasDrawer && <p className="hint">{texts.useKey}</p>}
      {mayTest && <TestProgress test={test} />}
      {test.isSuccess && (
        <TestPageDialog
          label={printer.label}
          test={test}
          onWhole={() => isFirstTest && select()}
          onEdit={
            onEdit &&
            (() => {
              test.reset();
              onEdit();
            })
          }
          onClose={test.reset}
        />
      )}
    </li>
  );
}
