import { CircleAlert, CircleCheckBig, Eye, Hourglass } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import {
  isUsbAddress,
  PRINTER_LABEL_MAX,
  parsePrinterAddress,
  type ReceiptPrinterForm,
  type ReceiptPrinterSettings,
  type UsbPrinter,
} from '../../../shared/api/receiptPrinter';
import { routeQuery, useCall, useQuery } from '../../api/queries';
import { messages, useLanguage } from '../../messages';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { ErrorLine, ErrorText, toDisplayError } from '../../ui/errors';
import { Checkbox, FieldGroup, SegmentedControl, TextField, toOptions } from '../../ui/fields';
import { List, ListRow } from '../../ui/List';
import { StatusLine } from '../../ui/layout';
import { useOverwriteCheck } from '../actions/edits';
import { FormDialog } from '../actions/FormDialog';

const USB_POLL_MS = 1_000;

interface ReceiptPrinterDialogProps {
  /** The latest state of the printer to edit, or null to add one. */
  readonly printer: ReceiptPrinterSettings | null;
  /** Called once the printer's test page is confirmed, so that the caller can select the printer. */
  readonly onTested: (name: string) => void;
  readonly onClose: () => void;
}

/** A new printer starts as the first USB device, if there is one. */
export function toPrinterForm(printer: ReceiptPrinterForm | null, devices: readonly UsbPrinter[]): ReceiptPrinterForm {
  return printer ?? { label: messages.receiptPrinter.defaultLabel, ...toChoice(devices[0], ''), paper: 'roll80', hasDrawer: true };
}

/** Returns the settings to save, and whether their address allows that. */
export function toPrinterRequest({ label, address, identity, paper, hasDrawer }: ReceiptPrinterForm) {
  const settings = { label: label.trim() || messages.receiptPrinter.defaultLabel, address: address.trim(), identity, paper, hasDrawer };
  return { settings, isValid: parsePrinterAddress(settings.address) !== null };
}

/** Adds, changes or removes a receipt printer. A printer with a new address or paper is tested as soon as it has been saved. */
export function ReceiptPrinterDialog({ printer, onTested, onClose }: ReceiptPrinterDialogProps) {
  const texts = messages.receiptPrinter;
  const language = useLanguage();
  const devices = useQuery({ ...routeQuery('usbPrinters'), refetchInterval: USB_POLL_MS }).data ?? [];
  const [name, setName] = useState(printer?.name ?? null);
  const [changes, setChanges] = useState<Partial<ReceiptPrinterForm>>({});
  const [isRemoving, setRemoving] = useState(false);
  const [hasBadAddress, setBadAddress] = useState(false);
  const [save, test, remove] = [useCall('saveReceiptPrinter'), useCall('testReceiptPrinter'), useCall('removeReceiptPrinter')];
  const form = { ...toPrinterForm(printer, devices), ...changes };
  const { label, address, identity, paper, hasDrawer } = form;
  const isUsb = isUsbAddress(address);
  const { settings, isValid } = toPrinterRequest(form);
  const isSame = settings.address === printer?.address && identity === printer.identity && paper === printer.paper;
  // The dialog stays open after saving only if the test has failed.
  const needsTest = !isSame || printer.proof === null || save.isSuccess;
  const isBusy = save.isPending || test.isPending;
  const update = (change: Partial<ReceiptPrinterForm>) => {
    setChanges({ ...changes, ...change });
    setBadAddress(false);
  };
  const saveAndTest = () => {
    if (!isValid) return setBadAddress(true);
    test.reset();
    const onSuccess = (savedName: string) => {
      setName(savedName);
      if (needsTest) test.mutate({ name: savedName, language });
      else onClose();
    };
    save.mutate({ name, ...settings }, { onSuccess });
  };
  const overwrite = useOverwriteCheck<Pick<ReceiptPrinterForm, 'label' | 'address' | 'paper' | 'hasDrawer'>>(
    printer,
    {
      label: messages.common.name,
      address: texts.address,
      paper: [messages.print.paper, (size) => messages.print.papers[size]],
      hasDrawer: texts.hasDrawer,
    },
    saveAndTest,
  );
  const submit = () => !isBusy && overwrite.submit(settings);

  if (isRemoving && name !== null)
    return (
      <Dialog key="remove" title={texts.removeTitle(label)} onClose={() => setRemoving(false)}>
        <p>{texts.removeText}</p>
        <ErrorLine error={remove.error} />
        <DialogActions confirm={texts.remove} danger focusClose onConfirm={() => remove.mutate(name, { onSuccess: onClose })} />
      </Dialog>
    );
  if (test.isSuccess)
    return <TestPageDialog label={label} test={test} onWhole={() => onTested(test.variables.name)} onEdit={test.reset} onClose={onClose} />;
  const removeButton = name !== null && (
    <Button disabled={isBusy} onClick={() => setRemoving(true)}>
      {texts.remove}
    </Button>
  );
  return (
    <FormDialog
      form={{ submit, onClose, disabled: isBusy, error: save.error, dialog: overwrite.dialog }}
      title={printer === null ? texts.add : messages.common.editLabel(printer.label)}
      close={save.isSuccess ? messages.common.close : messages.common.cancel}
      confirm={needsTest ? texts.saveAndTest : messages.common.save}
      aboveButtons={<TestProgress test={test} />}
      betweenButtons={removeButton}
    >
      <div className="form-pair form-pair-top">
        <SegmentedControl
          label={texts.connection}
          value={isUsb ? 'usb' : 'network'}
          options={toOptions(['network', 'usb'] as const, texts.connections)}
          onChange={(next) => update(next === 'usb' ? toChoice(devices[0], '/dev/') : toChoice(undefined, ''))}
        />
        {isUsb ? (
          <FieldGroup label={messages.print.printer} error={hasBadAddress ? texts.chooseUsb : null}>
            <List>
              {devices.map((device) => (
                <ListRow
                  key={device.address}
                  title={formatUsbPrinter(device)}
                  checked={device.address === address && device.identity === identity}
                  onOpen={() => update(toChoice(device, ''))}
                />
              ))}
            </List>
          </FieldGroup>
        ) : (
          <TextField
            label={texts.address}
            error={hasBadAddress ? texts.badAddress : null}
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
    </FormDialog>
  );
}

/** Returns the fields that stand for a USB printer, or else for `address`. */
function toChoice(device: UsbPrinter | undefined, address: string) {
  return { address: device?.address ?? address, identity: device?.identity };
}

/** Adds the device's name, such as lp0, because two printers may report the same name. */
export function formatUsbPrinter({ label, address }: UsbPrinter): string {
  return `${label} (${address.split('/').at(-1)})`;
}

type Test = ReturnType<typeof useCall<'testReceiptPrinter'>>;

/** Shows that a test page is being printed, or why it was not. */
export function TestProgress({ test: { isPending, error } }: { test: Pick<Test, 'isPending' | 'error'> }): ReactNode {
  if (error !== null)
    return (
      <StatusLine tone="bad" icon={CircleAlert}>
        <ErrorText error={toDisplayError(error)} />
      </StatusLine>
    );
  return isPending && <StatusLine icon={Hourglass} text={messages.receiptPrinter.testing} />;
}

interface TestPageDialogProps {
  readonly label: string;
  readonly test: Extract<Test, { isSuccess: true }>;
  /** Called before `onClose` if the printer can be used. */
  readonly onWhole?: () => void;
  /** Opens the printer's settings. It is null for a clerk who may not change them. */
  readonly onEdit: (() => void) | null;
  readonly onClose: () => void;
}

/** Asks whether the test page came out whole. A printer that does not confirm its pages is used only after a yes. */
export function TestPageDialog({ label, test, onWhole, onEdit, onClose }: TestPageDialogProps) {
  const texts = messages.receiptPrinter;
  const judge = useCall('judgeTestPage');
  const { name } = test.variables;
  const isConfirmed = test.data !== 'none';
  const accept = () => {
    onWhole?.();
    onClose();
  };
  if (judge.isSuccess && !judge.variables.isWhole)
    return (
      <Dialog key="rejected" title={label} onClose={onClose}>
        <StatusLine tone="bad" icon={CircleAlert} text={texts.rejected} />
        {texts.causes.map((cause) => (
          <p key={cause}>{cause}</p>
        ))}
        <DialogActions close={messages.common.close} {...(onEdit !== null && { confirm: messages.common.edit, onConfirm: onEdit })} />
      </Dialog>
    );
  return (
    <Dialog key="tested" title={label} onClose={isConfirmed ? accept : onClose}>
      <StatusLine tone={isConfirmed ? 'good' : 'waits'} icon={isConfirmed ? CircleCheckBig : Eye}>
        <span>{isConfirmed ? texts.testConfirmed : texts.testUnconfirmed}</span>
      </StatusLine>
      <p>{isConfirmed ? texts.checkPage : texts.askPage}</p>
      <ErrorLine error={judge.error} />
      <div className="dialog-actions">
        <Button disabled={judge.isPending} onClick={() => judge.mutate({ name, isWhole: false })}>
          {isConfirmed ? texts.pageCut : texts.pageMissing}
        </Button>
        <Button kind="primary" disabled={judge.isPending} onClick={() => judge.mutate({ name, isWhole: true }, { onSuccess: accept })}>
          {isConfirmed ? messages.common.done : texts.pageWhole}
        </Button>
      </div>
    </Dialog>
  );
}
