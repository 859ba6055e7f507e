import { useQuery } from '@tanstack/react-query';
import { CircleAlert, CircleCheckBig, Eye, Hourglass } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import {
  PRINTER_LABEL_MAX,
  parsePrinterAddress,
  type ReceiptPrinterForm,
  type ReceiptPrinterSettings,
} from '../../shared/api/receiptPrinter';
import { routeQuery, useCall } from '../api/queries';
import { messages, useLanguage } from '../messages';
import { Button, ToggleButton } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine, ErrorText, inputError, toDisplayError } from '../ui/errors';
import { Checkbox, SegmentedControl, TextField, toOptions } from '../ui/fields';
import { StatusLine } from '../ui/layout';

const USB_POLL_MS = 1_000;

interface ReceiptPrinterDialogProps {
  /** The printer to edit, or null to add one. */
  readonly printer: ReceiptPrinterSettings | null;
  /** Called after a successful test of a new printer or a new address, so that the caller can select the printer. */
  readonly onTested: (name: string) => void;
  readonly onClose: () => void;
}

/** Adds, changes or removes a receipt printer. A printer at a new address is tested as soon as it has been saved. */
export function ReceiptPrinterDialog({ printer, onTested, onClose }: ReceiptPrinterDialogProps) {
  const texts = messages.receiptPrinter;
  const language = useLanguage();
  const devices = useQuery({ ...routeQuery('usbPrinters'), refetchInterval: USB_POLL_MS }).data ?? [];
  const [name, setName] = useState(printer?.name ?? null);
  const [changes, setChanges] = useState<Partial<ReceiptPrinterForm>>({});
  const [isRemoving, setRemoving] = useState(false);
  const [hasBadAddress, setBadAddress] = useState(false);
  const [save, test, remove] = [useCall('saveReceiptPrinter'), useCall('testReceiptPrinter'), useCall('removeReceiptPrinter')];
  const defaults = { label: texts.defaultLabel, address: devices[0]?.address ?? '', paper: 'roll80', hasDrawer: true } as const;
  const { label, address, paper, hasDrawer } = { ...defaults, ...printer, ...changes };
  const isUsb = address.startsWith('/dev/');
  const needsTest = printer === null || printer.proof === null || address.trim() !== printer.address;
  const isBusy = save.isPending || test.isPending;
  const update = (change: Partial<ReceiptPrinterForm>) => {
    setChanges({ ...changes, ...change });
    setBadAddress(false);
  };
  const submit = () => {
    if (isBusy) return;
    if (parsePrinterAddress(address.trim()) === null) return setBadAddress(true);
    test.reset();
    const onSuccess = (savedName: string) => {
      setName(savedName);
      if (needsTest) test.mutate({ name: savedName, language }, { onSuccess: () => onTested(savedName) });
      else onClose();
    };
    save.mutate({ name, label: label.trim() || texts.defaultLabel, address: address.trim(), paper, hasDrawer }, { onSuccess });
  };

  if (isRemoving && name !== null)
    return (
      <Dialog key="remove" title={texts.removeTitle(label)} onClose={() => setRemoving(false)}>
        <p>{texts.removeText}</p>
        <ErrorLine error={remove.error} />
        <DialogActions confirm={texts.remove} danger focusClose onConfirm={() => remove.mutate(name, { onSuccess: onClose })} />
      </Dialog>
    );
  if (test.isSuccess)
    return (
      <Dialog key="tested" title={label} onClose={onClose}>
        <TestResult test={test} />
        <p>
          {texts.checkPage} {test.data === 'none' && texts.noPage}
        </p>
        <div className="dialog-actions">
          <Button onClick={() => test.reset()}>{messages.common.edit}</Button>
          <Button kind="primary" onClick={onClose}>
            {messages.common.done}
          </Button>
        </div>
      </Dialog>
    );
  return (
    <Dialog key="form" title={printer === null ? texts.add : messages.common.editLabel(printer.label)} onClose={onClose}>
      <DialogForm onSubmit={submit}>
        <div className="form-pair">
          <SegmentedControl
            label={texts.connection}
            value={isUsb ? 'usb' : 'network'}
            options={toOptions(['network', 'usb'] as const, texts.connections)}
            onChange={(next) => update({ address: next === 'usb' ? (devices[0]?.address ?? '/dev/') : '' })}
          />
          {isUsb ? (
            <div className="stack">
              {devices.map((device) => (
                <ToggleButton
                  key={device.address}
                  className="choice-row"
                  pressed={device.address === address}
                  onClick={() => update({ address: device.address })}
                >
                  {device.label}
                </ToggleButton>
              ))}
            </div>
          ) : (
            <TextField
              label={texts.address}
              inputMode="decimal"
              autoCapitalize="none"
              maxLength={260}
              value={address}
              onValue={(next) => update({ address: next.replaceAll(',', '.') })}
            />
          )}
        </div>
        <p className="hint">{!isUsb ? texts.addressHint : devices.length === 0 ? texts.noUsb : texts.usbHint}</p>
        <div className="form-pair">
          <SegmentedControl
            label={messages.print.paper}
            value={paper}
            options={toOptions(['roll80', 'roll58'] as const, messages.print.papers)}
            onChange={(next) => update({ paper: next })}
          />
          <TextField label={messages.common.name} maxLength={PRINTER_LABEL_MAX} value={label} onValue={(next) => update({ label: next })} />
        </div>
        <Checkbox label={texts.hasDrawer} checked={hasDrawer} onChecked={(checked) => update({ hasDrawer: checked })} />
      </DialogForm>
      <ErrorLine error={hasBadAddress ? inputError(() => (isUsb ? texts.chooseUsb : texts.badAddress)) : save.error} />
      <TestResult test={test} />
      <DialogActions
        close={save.isSuccess ? messages.common.close : messages.common.cancel}
        confirm={needsTest ? texts.saveAndTest : messages.common.save}
        disabled={isBusy}
      >
        {name !== null && (
          <Button disabled={isBusy} onClick={() => setRemoving(true)}>
            {texts.remove}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  );
}

/** Shows the progress or outcome of a receipt printer's test page. */
export function TestResult({ test: { isPending, error, data } }: { test: ReturnType<typeof useCall<'testReceiptPrinter'>> }): ReactNode {
  const texts = messages.receiptPrinter;
  if (error !== null)
    return (
      <StatusLine tone="bad" icon={CircleAlert}>
        <ErrorText error={toDisplayError(error)} />
      </StatusLine>
    );
  if (!isPending && data === undefined) return null;
  const [tone, icon, text] = isPending
    ? ([undefined, Hourglass, texts.testing] as const)
    : data === 'none'
      ? (['waits', Eye, texts.testUnconfirmed] as const)
      : (['good', CircleCheckBig, texts.testConfirmed] as const);
  return (
    <StatusLine tone={tone} icon={icon} data-testid="printer-test">
      <span>{text}</span>
    </StatusLine>
  );
}
