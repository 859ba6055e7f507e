import { Check, Hourglass, OctagonAlert, Usb } from 'lucide-react';
import { useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { Approval } from '../../shared/api/session';
import { routeQuery, useCall, useQuery } from '../api/queries';
import { ManagerPinGuard } from '../features/actions/ApprovalDialog';
import { useAction } from '../features/actions/useAction';
import { BackupProgress } from '../features/feedback/Progress';
import { EmergencySheetCard } from '../features/site-setup/EmergencySheetCard';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine, ErrorText, messageError } from '../ui/errors';
import { Checkbox, TextField } from '../ui/fields';
import { formatFullDate } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { StatusLine } from '../ui/layout';

/** How often the list of drives is refreshed while it is shown, so that a USB stick appears when it is plugged in. */
const DRIVES_POLL_MS = 3_000;

type Step = 'state' | 'target' | 'sheet';

interface ApprovedDialogProps {
  readonly approval: Approval | null;
  readonly onClose: () => void;
}

/** The dialogs for this kiosk's automatic backups and for the emergency sheet. */
export function BackupsDialog({ view, onClose }: { view: KioskView; onClose: () => void }) {
  const [step, setStep] = useState<Step>('state');
  const [isSheetKept, setSheetKept] = useState(false);
  const back = () => setStep('state');
  // A backup can't be opened without the emergency sheet, so ask the manager to keep a copy of the sheet before first setting up backups.
  const needsSheet = view.backup.target === null && !isSheetKept;
  if (step === 'state') return <BackupStatusDialog view={view} onStep={setStep} onClose={onClose} />;
  return (
    <ManagerPinGuard title={step === 'sheet' ? messages.emergencySheet.title : messages.backups.choose} onClose={back}>
      {(approval) => {
        const props = { approval: approval ?? null, onClose: back };
        if (step === 'sheet') return <SheetDialog {...props} view={view} />;
        return needsSheet ? (
          <SheetDialog {...props} view={view} onCopyConfirmed={() => setSheetKept(true)} />
        ) : (
          <BackupTargetDialog {...props} />
        );
      }}
    </ManagerPinGuard>
  );
}

function BackupStatusDialog({ view, onStep, onClose }: { view: KioskView; onStep: (step: Step) => void; onClose: () => void }) {
  const texts = messages.backups;
  const { target, isOnOwnDisk, lastGoodAt, error, isRunning } = view.backup;
  const backUp = useCall('backUpNow');
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <p className="path">{target === null ? texts.noTarget : texts.target(target)}</p>
      {isOnOwnDisk && <p className="dialog-warning">{texts.ownDisk}</p>}
      {lastGoodAt !== null && (
        <StatusLine tone={error === null ? 'good' : undefined} icon={Check}>
          <span>{texts.lastGood(formatFullDate(new Date(lastGoodAt).toISOString(), view.site.timeZone))}</span>
        </StatusLine>
      )}
      {isRunning && (
        <StatusLine tone="waits" icon={Hourglass} text={texts.running}>
          <BackupProgress />
        </StatusLine>
      )}
      {!isRunning && error !== null && (
        <StatusLine tone="bad" icon={OctagonAlert}>
          <ErrorText error={messageError(error)} />
        </StatusLine>
      )}
      <p className="hint">{texts.explanation}</p>
      <ErrorLine error={backUp.error} />
      <DialogActions
        close={messages.common.close}
        confirm={target === null ? texts.choose : texts.now}
        disabled={isRunning}
        onConfirm={() => (target === null ? onStep('target') : backUp.mutate())}
      >
        {hasAccess(view.session, ['clerks']) && <Button onClick={() => onStep('sheet')}>{messages.emergencySheet.title}</Button>}
        {target !== null && <Button onClick={() => onStep('target')}>{texts.change}</Button>}
      </DialogActions>
    </Dialog>
  );
}

function BackupTargetDialog({ approval, onClose }: ApprovedDialogProps) {
  const texts = messages.backups;
  const drives = useQuery({ ...routeQuery('drives'), refetchInterval: DRIVES_POLL_MS });
  /** The path that is being typed, or null while the drives are listed. */
  const [folder, setFolder] = useState<string | null>(null);
  const { mutate, isPending, error } = useCall('chooseBackupTarget');
  const choose = (target: string) => mutate({ target, approval }, { onSuccess: onClose });
  return (
    <Dialog title={texts.choose} onClose={onClose}>
      {folder === null ? (
        <>
          <p>{drives.isPending ? messages.common.wait : drives.data?.length ? texts.tapDrive : texts.noDrives}</p>
          <List className="scroll">
            {drives.data?.map(({ path, name }) => (
              <ListRow key={path} lead={<Usb aria-hidden="true" />} title={name} disabled={isPending} onOpen={() => choose(path)} />
            ))}
          </List>
        </>
      ) : (
        <DialogForm onSubmit={() => choose(folder.trim())}>
          <TextField label={texts.folder} autoFocus autoCapitalize="none" maxLength={1_000} value={folder} onValue={setFolder} />
          <p className="hint">{texts.folderHint}</p>
        </DialogForm>
      )}
      <ErrorLine error={error ?? (folder === null ? drives.error : null)} />
      <DialogActions confirm={folder === null ? undefined : messages.common.save} disabled={isPending || folder?.trim() === ''}>
        {folder === null && <Button onClick={() => setFolder('')}>{texts.useFolder}</Button>}
      </DialogActions>
    </Dialog>
  );
}

interface SheetDialogProps extends ApprovedDialogProps {
  readonly view: KioskView;
  /** If set, the dialog asks the user to confirm that they have a copy of the sheet, and calls this function when they continue. */
  readonly onCopyConfirmed?: () => void;
}

function SheetDialog({ view, approval, onCopyConfirmed, onClose }: SheetDialogProps) {
  const texts = messages.emergencySheet;
  const [isKept, setKept] = useState(false);
  const maySee = hasAccess(view.session, ['clerks']);
  // Fetch the sheet only once, so that the PIN is not checked again. `gcTime: 0` removes the sheet and the PIN from the query cache when
  // the dialog closes.
  const sheet = useQuery({ ...routeQuery('emergencySheet', { approval }), enabled: maySee, staleTime: 'static', gcTime: 0 });
  const print = useCall('printEmergencySheet');
  const lacksPrinter = view.kiosks.find(({ isSelf }) => isSelf)?.report?.printer?.label === null;
  const [resetCode, setResetCode] = useState<string | null>(null);
  const [isRenewing, setRenewing] = useState(false);
  const endRenewal = (code: string | null) => {
    setRenewing(false);
    if (code === null) return;
    setResetCode(code);
    setKept(false);
    print.reset();
  };
  if (isRenewing) return <NewResetCodeDialog approval={approval} onEnd={endRenewal} />;
  // The main button prints, until the sheet is kept and there is a next step.
  const mainButton =
    onCopyConfirmed !== undefined && (isKept || lacksPrinter || !maySee)
      ? { confirm: messages.common.continue, disabled: !isKept, onConfirm: onCopyConfirmed }
      : !lacksPrinter && {
          confirm: texts.print,
          disabled: !maySee || print.isPending,
          onConfirm: () => print.mutate({ approval, resetCode }),
        };
  return (
    <Dialog title={texts.title} onClose={onClose}>
      {sheet.data !== undefined && (
        <EmergencySheetCard
          sheet={{ ...sheet.data, resetCode }}
          missingCode={view.session.hasResetCode ? texts.resetCodeElsewhere : texts.noResetCode}
        />
      )}
      {resetCode === null ? (
        <p className="hint">
          {maySee ? texts.purpose : texts.askManager} {texts.keep}
        </p>
      ) : (
        <p className="dialog-warning">{texts.keepResetCode}</p>
      )}
      {maySee && lacksPrinter && resetCode === null && <p>{texts.copy}</p>}
      {onCopyConfirmed !== undefined && <Checkbox label={texts.kept} checked={isKept} onChecked={setKept} />}
      {print.isSuccess && <StatusLine tone="good">{texts.printed}</StatusLine>}
      <ErrorLine error={sheet.error ?? print.error} />
      <DialogActions close={messages.common.close} {...mainButton}>
        {maySee && resetCode === null && <Button onClick={() => setRenewing(true)}>{texts.newResetCode}</Button>}
      </DialogActions>
    </Dialog>
  );
}

/** Replaces the site's reset code. `onEnd` receives the new code once the log has its hash, or null if the dialog was closed. */
function NewResetCodeDialog({ approval, onEnd }: { approval: Approval | null; onEnd: (code: string | null) => void }) {
  const texts = messages.emergencySheet;
  const close = () => onEnd(null);
  const action = useAction(close);
  const draw = useCall('drawResetCode');
  const submit = async (code: string) => {
    if ((await action.run({ op: 'reset-code', code }, approval ?? undefined))?.ok) onEnd(code);
  };
  return (
    <Dialog title={texts.newResetCode} onClose={close}>
      <p>{texts.newResetCodeText}</p>
      <ErrorLine error={action.error ?? draw.error} />
      <DialogActions
        confirm={messages.common.continue}
        disabled={draw.isPending || action.busy}
        onConfirm={() => draw.mutate(undefined, { onSuccess: submit })}
      />
      {action.dialog}
    </Dialog>
  );
}
