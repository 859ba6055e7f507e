import { FolderOpen, HardDrive, Usb } from 'lucide-react';
import { useState } from 'react';
import type { BackupComparison, BackupSummary, FoundBackup } from '../../shared/api/backups';
import type { Unseen } from '../../shared/commands/site/recover';
import { getMachineTimeZone } from '../../shared/domain/site/region';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { useCall, useDeviceRoute } from '../api/queries';
import { FrozenTotal, toUnseenField, useEventFields } from '../features/event-forms/useEventFields';
import { CodeField } from '../input/CodeField';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { describeTypo } from '../ui/errors';
import { Checkbox } from '../ui/fields';
import { formatDateTime, formatMoney, formatNumber } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { NoteList } from '../ui/NoteList';
import { MachineStep, useMachineSetup } from './MachineStep';
import { bindLastCall, type FlowProps, Step, type StepProps, useSteps } from './Step';

const STEPS = ['backup', 'check', 'unseen', 'machine'] as const;

/** A verified backup, and the code that has opened it. */
type OpenedBackup = BackupSummary & BackupComparison & { readonly code: string | null };
type Navigation = Pick<StepProps, 'progress' | 'onBack'>;

/** Restores a site from a backup or from an old data folder. Nothing is written before the last step. */
export function RestoreSite({ template, onBack, onDone }: FlowProps) {
  const texts = messages.assistant;
  const { step, navigation, goToNext } = useSteps(texts.flows.restore.title, STEPS, onBack);
  const [summary, setSummary] = useState<OpenedBackup | null>(null);
  const [unseen, setUnseen] = useState<Unseen>([]);
  const machine = useMachineSetup(template, summary ?? undefined);
  const restore = useCall('restoreSite');
  const onOpened = (opened: OpenedBackup) => {
    setSummary(opened);
    setUnseen([]);
    goToNext();
  };
  const onSubmitUnseen = (counts: Unseen) => {
    setUnseen(counts);
    goToNext();
  };
  if (summary === null || step === 'backup') return <BackupStep {...navigation} onOpened={onOpened} />;
  // The key clears the checkbox when another backup is opened.
  if (step === 'check')
    return <VerifyBackupStep key={summary.later?.path} {...navigation} summary={summary} onOpened={setSummary} onNext={goToNext} />;
  if (step === 'unseen') return <UnseenStep {...navigation} summary={summary} initial={unseen} onSubmit={onSubmitUnseen} />;
  const submit = () => restore.mutate({ unseen, choices: machine.choices }, { onSuccess: onDone });
  return <MachineStep {...navigation} {...bindLastCall(restore)} machine={machine} nextLabel={texts.restore} onNext={submit} />;
}

/** Asks for a backup and, if it is encrypted, for the backup code. */
function BackupStep({ onOpened, ...navigation }: Navigation & { onOpened: (summary: OpenedBackup) => void }) {
  const { data: found } = useDeviceRoute('findBackups');
  const [encrypted, setEncrypted] = useState<FoundBackup | null>(null);
  const [code, setCode] = useState('');
  const [browse, inspect] = [useCall('browseBackups'), useCall('inspectBackup')];
  const texts = messages.assistant;
  const open = (file: string, code: string | null) =>
    inspect.mutate({ file, code }, { onSuccess: (summary) => onOpened({ ...summary, code }) });
  const select = (backup: FoundBackup | null) => {
    inspect.reset();
    if (backup === null || backup.isEncrypted) setEncrypted(backup);
    else open(backup.path, null);
  };
  const typo = describeTypo(inspect.error);
  if (encrypted !== null)
    return (
      <Step
        key="code"
        {...navigation}
        title={texts.backupCodeTitle}
        canContinue={code.trim() !== ''}
        busy={inspect.isPending}
        error={typo === null ? inspect.error : null}
        onBack={() => select(null)}
        onNext={() => open(encrypted.path, code)}
      >
        <p className="hint">{texts.backupCodeHint(encrypted.name)}</p>
        <CodeField label={messages.emergencySheet.backupCode} error={typo} groupLength={5} value={code} onValue={setCode} />
      </Step>
    );
  const backups = new Map([...(browse.data ?? []), ...(found ?? [])].map((backup) => [backup.path, backup]));
  const isSearching = inspect.isPending || found === undefined;
  const hint = backups.size === 0 || browse.data?.length === 0 ? texts.noBackups : texts.backupHint;
  return (
    <Step key="backup" {...navigation} title={texts.backupTitle} busy={inspect.isPending} error={inspect.error ?? browse.error}>
      <p className="hint" role="status">
        {isSearching ? messages.common.wait : hint}
      </p>
      <List>
        {[...backups.values()].map((backup) => (
          <ListRow
            key={backup.path}
            lead={backup.drive === null ? <HardDrive /> : <Usb />}
            title={backup.at === null ? texts.noDate : formatDateTime(backup.at, 'dateAndTime', getMachineTimeZone())}
            detail={backup.drive === null ? texts.ownData(backup.name) : `${backup.drive} · ${backup.name}`}
            disabled={inspect.isPending}
            onOpen={() => select(backup)}
          />
        ))}
      </List>
      <Button icon={FolderOpen} disabled={browse.isPending || inspect.isPending} onClick={() => browse.mutate()}>
        {texts.browse}
      </Button>
    </Step>
  );
}

interface VerifyBackupStepProps extends Navigation {
  readonly summary: OpenedBackup;
  /** Called when the user has switched to a backup that ends later. */
  readonly onOpened: (summary: OpenedBackup) => void;
  readonly onNext: () => void;
}

/**
 * Shows which site and kiosk a backup comes from, and asks the user to confirm that it is genuine. The program can't verify this by itself.
 * The user must compare the fingerprint with the one on the emergency sheet, and check that none of the listed kiosks was stolen.
 */
function VerifyBackupStep({ summary, onOpened, ...navigation }: VerifyBackupStepProps) {
  const { site, place, at, timeZone, sales, fingerprint, chain, later, uncompared, others = [], code } = summary;
  const inspect = useCall('inspectBackup');
  const [isConfirmed, setConfirmed] = useState(false);
  const texts = messages.assistant;
  const [signer, ...enrollers] = chain.map(({ kiosk, name }) => texts.kiosk(kiosk, name));
  const isStolen = chain.some((kiosk) => kiosk.isStolen);
  return (
    <Step
      {...navigation}
      title={texts.checkTitle}
      canContinue={isConfirmed && inspect.error === null}
      busy={inspect.isPending}
      error={inspect.error}
    >
      <p>{texts.backupSummary(place || site, formatDateTime(at, 'dateAndTime', timeZone), formatNumber(sales))}</p>
      {summary.isDamaged && <p className="dialog-warning">{texts.damagedData}</p>}
      <NoteList notes={summary.shiftNotes ?? []} />
      <UncertainList summary={summary} />
      {later !== null && (
        <>
          <p className="dialog-warning">{texts.laterBackup(later.name, formatNumber(later.sales))}</p>
          <Button
            disabled={inspect.isPending}
            onClick={() => inspect.mutate({ file: later.path, code }, { onSuccess: (opened) => onOpened({ ...opened, code }) })}
          >
            {texts.useLaterBackup}
          </Button>
        </>
      )}
      {others.map(({ kiosk, name, sales: count, isTaken }) => (
        <p key={name} className={isTaken ? undefined : 'dialog-warning'}>
          {(isTaken ? texts.otherTaken : texts.otherLeftOut)(kiosk, name, formatNumber(count))}
        </p>
      ))}
      {uncompared > 0 && <p className="dialog-warning">{texts.uncompared(formatNumber(uncompared))}</p>}
      {fingerprint === null ? (
        <p className="dialog-warning">{texts.noFingerprint}</p>
      ) : (
        <>
          <p>
            <span className="label">{messages.emergencySheet.fingerprint}</span>
            <strong className="assistant-fingerprint">{fingerprint}</strong>
          </p>
          <p>
            {texts.signedBy(signer ?? '')} {enrollers.length > 0 && texts.enrolledThrough(enrollers.join(', '))}
          </p>
          <p className={isStolen ? 'dialog-warning' : 'hint'}>{isStolen ? texts.signerStolen : texts.stolenHint}</p>
        </>
      )}
      <Checkbox label={fingerprint === null ? texts.trusted : texts.fingerprintMatches} checked={isConfirmed} onChecked={setConfirmed} />
    </Step>
  );
}

/** Names what may have happened just before the kiosk stopped. The restore leaves it out of the books. */
function UncertainList({ summary: { uncertain, currency, timeZone } }: { readonly summary: BackupSummary }) {
  if (uncertain === null) return null;
  const texts = messages.assistant.uncertain;
  return (
    <>
      <p className="dialog-warning">{uncertain.changes.length === 0 ? texts.others : texts.hint}</p>
      <List>
        {uncertain.changes.map(({ kind, kiosk, at, cents, items }) => {
          const title = texts[kind](items.map(({ name, tickets }) => `${name} ${formatTicketRanges(tickets)}`).join(' + '));
          const detail = texts.where(kiosk, formatDateTime(at, 'dateAndTime', timeZone));
          return <ListRow key={title + at} title={title} detail={detail} value={kind !== 'used' && formatMoney(cents, currency)} />;
        })}
      </List>
    </>
  );
}

function toRestoreForm(events: BackupSummary['events'], entered: Unseen) {
  return events.map((event) => {
    const earlier = entered.find((entry) => entry.event === event.id);
    return { ...toUnseenField(event, event.remaining), ...(earlier && { initial: earlier.n }) };
  });
}

interface UnseenStepProps extends Navigation {
  readonly summary: BackupSummary;
  readonly initial: Unseen;
  readonly onSubmit: (unseen: Unseen) => void;
}

/** Asks how many tickets of each event may have been sold after the backup, so that they are not sold again. */
function UnseenStep({ summary: { events, uncertain }, initial, onSubmit, ...navigation }: UnseenStepProps) {
  const texts = messages.assistant;
  const { fields, numbers } = useEventFields(toRestoreForm(events, initial));
  const withUncertain = numbers?.map(({ event, n }) => ({
    event,
    n: n + (uncertain?.unseen.find((other) => other.event === event)?.n ?? 0),
  }));
  return (
    <Step {...navigation} title={texts.unseenTitle} canContinue={numbers !== null} onNext={() => onSubmit(numbers!)}>
      <p className="hint">{texts.unseenHint}</p>
      {fields}
      <FrozenTotal unseen={withUncertain ?? null} findStock={(event) => events.find(({ id }) => id === event)!} />
    </Step>
  );
}
