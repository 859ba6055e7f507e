import { Plus, Printer } from 'lucide-react';
import { useState } from 'react';
import type { MachineChoices, SiteTemplate } from '../../shared/api/assistant';
import type { PrinterView } from '../../shared/api/printing';
import { isReceiptPrinter, type ReceiptPrinterSettings } from '../../shared/api/receiptPrinter';
import { chooseSheetSize } from '../../shared/domain/sales/paper';
import type { Language } from '../../shared/i18n/languages';
import { useCall, useDeviceRoute } from '../api/queries';
import { useEntries } from '../features/actions/edits';
import { listPaperOptions } from '../features/print-jobs/paperOptions';
import { ReceiptPrinterDialog } from '../features/print-jobs/ReceiptPrinterDialog';
import { messages, region, useLanguage } from '../messages';
import { Button, ToggleButton } from '../ui/Button';
import { Checkbox, FieldGroup, SegmentedControl } from '../ui/fields';
import { StatusLine } from '../ui/layout';
import { Step, type StepProps } from './Step';

const CHECKBOX_SETTINGS = ['printsAtOnce', 'kioskMode', 'startAtLogin'] as const;

type MachineSetup = ReturnType<typeof useMachineSetup>;

export function toMachineForm(template: SiteTemplate | null, printers: readonly PrinterView[], language: Language): MachineChoices {
  const { kioskMode = true, printsAtOnce = true, startAtLogin = true } = template?.counter ?? {};
  const printer = printers.find(({ isDefault }) => isDefault)?.name ?? null;
  return { kioskMode, printsAtOnce, startAtLogin, language, printer, paper: 'roll80' };
}

/** A printer brings its own paper, which only a system printer lets the user change. If a receipt printer has been removed, the printer of `first` is used. */
export function toMachineChoices(first: MachineChoices, edits: Partial<MachineChoices>, printers: readonly PrinterView[]): MachineChoices {
  const choices = { ...first, ...edits };
  const isRemoved = isReceiptPrinter(choices.printer) && !printers.some(({ name }) => name === choices.printer);
  const printer = isRemoved ? first.printer : choices.printer;
  const { receipt, paper = first.paper } = printers.find(({ name }) => name === printer) ?? {};
  return { ...choices, printer, paper: receipt?.paper ?? edits.paper ?? paper };
}

/**
 * Holds the settings that the user chooses for this machine during set-up. Until a printer is chosen, the system's default printer is used.
 * The printers are polled, because one may be plugged in later.
 * @param site the site's time zone, which determines the sheet size. If it is null, this machine's time zone is used
 */
export function useMachineSetup(template: SiteTemplate | null, site = { region }) {
  const language = useLanguage();
  const { data: printers = [], refetch } = useDeviceRoute('listPrintersForSetup');
  const [changes, update] = useEntries<Partial<MachineChoices>>(() => ({}));
  const choices = toMachineChoices(toMachineForm(template, printers, language), changes, printers);
  return { choices, refresh: () => void refetch(), printers, sheet: chooseSheetSize(site), update };
}

/** The step that asks for this machine's printer and its other settings, such as kiosk mode and starting at login. */
export function MachineStep({ machine, error, ...step }: Omit<StepProps, 'title' | 'children'> & { machine: MachineSetup }) {
  const { choices, printers, sheet, refresh, update } = machine;
  /** The receipt printer being edited, null for a new one, or undefined while the dialog is closed. */
  const [editedPrinter, setEditedPrinter] = useState<ReceiptPrinterSettings | null>();
  const selected = printers.find(({ name }) => name === choices.printer);
  const testPrint = useCall('testPrint');
  const texts = messages.assistant;
  const options: readonly Pick<PrinterView, 'name' | 'label' | 'receipt'>[] = [
    ...printers.filter(({ name }) => name !== null),
    { name: null, label: messages.print.folder },
  ];
  const selectPrinter = (printer: string | null) => {
    update({ printer });
    testPrint.reset();
  };
  return (
    <>
      <Step {...step} title={texts.machineTitle} error={error ?? testPrint.error}>
        <FieldGroup className="options" label={texts.printer}>
          {options.map(({ name, label, receipt }) => (
            <ToggleButton
              key={name ?? ''}
              pressed={name === choices.printer}
              onClick={() => (receipt?.proof === null ? setEditedPrinter(receipt) : selectPrinter(name))}
            >
              {label}
            </ToggleButton>
          ))}
          <Button icon={Plus} onClick={() => setEditedPrinter(null)}>
            {messages.receiptPrinter.add}
          </Button>
        </FieldGroup>
        {options.length === 1 && <p className="hint">{texts.noPrinter}</p>}
        {selected?.receipt !== undefined && (
          <div className="form-pair">
            <StatusLine tone={selected.state === 'ready' ? 'good' : 'waits'} icon={Printer}>
              <span>
                {messages.print.printerStates[selected.state]} · {messages.print.papers[selected.receipt.paper]}
              </span>
            </StatusLine>
            <Button onClick={() => setEditedPrinter(selected.receipt)}>{messages.common.edit}</Button>
          </div>
        )}
        {choices.printer !== null && selected?.receipt === undefined && (
          <>
            <div className="form-pair">
              <SegmentedControl
                label={messages.print.paper}
                value={choices.paper}
                options={listPaperOptions(selected?.sheet ?? sheet)}
                onChange={(paper) => update({ paper })}
              />
              <Button disabled={testPrint.isPending} onClick={() => testPrint.mutate({ ...choices, sheet })}>
                {testPrint.isPending ? texts.printing : texts.testPrint}
              </Button>
            </div>
            <p role="status">{testPrint.isSuccess ? texts.tested : ''}</p>
          </>
        )}
        {CHECKBOX_SETTINGS.map((name) => (
          <Checkbox key={name} label={texts[name]} checked={choices[name]} onChecked={(checked) => update({ [name]: checked })} />
        ))}
      </Step>
      {editedPrinter !== undefined && (
        <ReceiptPrinterDialog
          printer={editedPrinter}
          onTested={selectPrinter}
          onClose={() => {
            setEditedPrinter(undefined);
            refresh();
          }}
        />
      )}
    </>
  );
}
