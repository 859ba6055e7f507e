import { useMutation } from '@tanstack/react-query';
import { CircleCheck } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ListPreview, ListPreviewRequest } from '../../shared/commands/list';
import { LIST_NAME_LENGTH_MAX } from '../../shared/constants';
import type { ListView } from '../../shared/domain/lists';
import { type Column, type ColumnChoice, type GuestFile, type Selection, selectCodes } from '../../shared/guestFiles/guestFile';
import type { readGuestFile } from '../../shared/guestFiles/read';
import { localized } from '../../shared/i18n/messages';
import { send } from '../api/call';
import { FileChooser } from '../features/FileChooser';
import { listEventOptions } from '../features/filters';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { runInWorker } from '../features/workers';
import { messages, region } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { type DisplayError, ErrorLine, inputError, messageError, refusalError, toDisplayError } from '../ui/errors';
import { NameField, SelectField } from '../ui/fields';
import { formatNumber } from '../ui/format';
import { ScrollRegion, StatusLine } from '../ui/layout';
import { getSettings, ListFields } from './ListFields';

/** The largest workbook takes a slow machine about a third of this. */
const READ_TIMEOUT_MS = 60_000;

interface ImportProps {
  /** The list whose codes are replaced, or null for a new one. */
  readonly list: ListView | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

interface Source {
  readonly bytes: Uint8Array;
  readonly fileName: string;
  readonly file: GuestFile;
}

/** An import that the kiosk has checked. */
interface Checked {
  readonly fields: Omit<ListPreviewRequest, 'op'>;
  readonly leftOut: Selection['leftOut'];
  readonly preview: ListPreview;
}

/**
 * Imports a guest list: choose a file, then its columns and the list's settings, and confirm the difference. Each step is a separate dialog,
 * so that a double tap can't press the next step's button.
 */
export function ListImportDialog(props: ImportProps) {
  const { list, view, onClose } = props;
  const texts = messages.lists;
  const [source, setSource] = useState<Source | null>(null);
  if (source !== null) return <ImportSteps {...props} source={source} />;
  return (
    <Dialog title={list === null ? texts.create : texts.importAgainLabel(list.name)} onClose={onClose}>
      <FileChooser
        kind="guests"
        texts={texts}
        timeZone={view.site.timeZone}
        onChoose={async (bytes, fileName) => setSource({ bytes, fileName, file: await readInWorker(bytes) })}
      />
    </Dialog>
  );
}

function readInWorker(bytes: Uint8Array, choice?: ColumnChoice): Promise<GuestFile> {
  const worker = new Worker(new URL('./guestFileWorker.ts', import.meta.url));
  return runInWorker<typeof readGuestFile>(worker, [bytes, region, choice], READ_TIMEOUT_MS, localized('guests_too_slow'));
}

function ImportSteps({ list, view, source, onClose }: ImportProps & { readonly source: Source }) {
  const texts = messages.lists;
  const [file, setFile] = useState(source.file);
  const [name, setName] = useState(list?.name ?? source.fileName.replace(/\.\w+$/, '').slice(0, LIST_NAME_LENGTH_MAX));
  const [settings, setSettings] = useState(() => ({ ...getSettings(list), takesPlaces: list?.takesPlaces ?? source.file.shop !== null }));
  const [checked, setChecked] = useState<Checked | null>(null);
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const reading = useMutation({
    mutationFn: (choice: ColumnChoice) => readInWorker(source.bytes, choice),
    onMutate: () => setError(null),
    onSuccess: setFile,
    onError: (failure) => setError(toDisplayError(failure)),
  });

  /** The kiosk would take a new list with a name that is in use for that list's next import. */
  const checkName = (): DisplayError | null => {
    const other = view.lists.find((candidate) => candidate.name.toLowerCase() === name.trim().toLowerCase());
    if (name.trim() === '') return inputError(() => messages.lists.needsName);
    return list === null && other !== undefined && other.count > 0 ? inputError(() => messages.lists.nameTaken(other.name)) : null;
  };
  const checking = useMutation({
    async mutationFn() {
      if (file.problem !== null) return;
      const mistake = checkName() ?? (settings.events.length === 0 ? inputError(() => messages.lists.needsEvents) : null);
      setError(mistake);
      if (mistake !== null) return;
      const events = view.events.filter(({ id }) => settings.events.includes(id));
      const { codes, leftOut } = selectCodes(file, events, view.site);
      const fields = { name: name.trim(), ...settings, codes, isPresale: file.shop !== null };
      const preview = await send({ op: 'list-preview', ...fields });
      if (!preview.ok) setError(refusalError(preview));
      else if (preview.op === 'list-preview') setChecked({ fields, leftOut, preview });
    },
    onError: (failure) => setError(toDisplayError(failure)),
  });

  if (checked !== null) {
    const { fields, preview } = checked;
    const startImport = async () => {
      const mistake = checkName();
      if (mistake !== null) return setError(mistake);
      const response = await run({ op: 'list', action: { kind: 'import', ...fields, confirmed: preview.isLargeRemoval } });
      if (!response?.ok || response.op !== 'list') return;
      onClose();
      toast(texts.imported(response.name, texts.codes(response.count, formatNumber(response.count))));
    };
    const goBack = () => {
      setError(null);
      setChecked(null);
    };
    return (
      <Dialog key="confirm" hasEntries className="list-dialog" title={texts.confirmTitle(preview.name)} onClose={onClose}>
        <Difference {...checked} view={view} />
        {busy && <StatusLine>{messages.common.wait}</StatusLine>}
        <ErrorLine error={error} />
        <DialogActions
          focusClose
          danger={preview.isLargeRemoval}
          confirm={preview.isLargeRemoval ? texts.confirmRemoval(formatNumber(preview.removed)) : texts.confirm}
          disabled={busy}
          onConfirm={() => void startImport()}
        >
          <Button disabled={busy} onClick={goBack}>
            {messages.common.back}
          </Button>
        </DialogActions>
        {dialog}
      </Dialog>
    );
  }

  const isWaiting = reading.isPending || checking.isPending;
  const choice = reading.isPending ? reading.variables : file.choice;
  const renderColumn = (role: keyof ColumnChoice, isOffered: (column: Column) => boolean) => (
    <SelectField
      label={texts.columns[role]}
      value={String(choice[role] ?? '')}
      options={[
        { value: '', label: texts.noColumn },
        ...file.columns.flatMap((column, position) => (isOffered(column) ? { value: String(position), label: column.name } : [])),
      ]}
      onChange={(value) => !isWaiting && reading.mutate({ ...choice, [role]: value === '' ? null : Number(value) })}
    />
  );
  const count = file.dates.reduce((sum, { codes }) => sum + codes.length, 0);
  const found = [
    file.shop !== null && texts.exportOf(file.shop),
    texts.codes(count, formatNumber(count)),
    file.dates.length > 1 && texts.dates(file.dates.length),
  ];
  return (
    <Dialog
      key="settings"
      hasEntries
      className="list-dialog list-import"
      title={messages.calendar.fileTitle(source.fileName)}
      onClose={onClose}
    >
      <DialogForm onSubmit={checking.mutate}>
        {file.problem !== null && !isWaiting ? (
          <ErrorLine error={messageError(file.problem)} />
        ) : (
          <StatusLine tone={isWaiting ? undefined : 'good'} icon={CircleCheck}>
            <span>{isWaiting ? messages.common.wait : found.filter(Boolean).join(' · ')}</span>
          </StatusLine>
        )}
        <div className="list-columns">
          {renderColumn('code', ({ hasCodes }) => hasCodes)}
          {renderColumn('status', () => true)}
          {renderColumn('date', ({ hasDates }) => hasDates)}
        </div>
        {list === null && <NameField maxLength={LIST_NAME_LENGTH_MAX} value={name} onValue={setName} />}
        <ListFields list={list} view={view} settings={settings} onChange={setSettings} />
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.continue} disabled={isWaiting || file.problem !== null} />
    </Dialog>
  );
}

/** Shows what an import would change, and which rows of the file are left out. */
function Difference({ preview, leftOut, view }: Checked & { readonly view: KioskView }) {
  const texts = messages.lists;
  const { name, isNew, count, added, removed, removedUsed, takesPlaces, overlaps } = preview;
  const events = view.events.filter(({ id }) => preview.events.includes(id));
  const figures = { count, ...(!isNew && { added, removed }), ...Object.fromEntries(Object.entries(leftOut).filter(([, n]) => n > 0)) };
  return (
    <ScrollRegion className="scroll stack-wide" aria-label={texts.difference}>
      {preview.isLargeRemoval && <p className="dialog-warning">{texts.largeRemoval(formatNumber(removed), name)}</p>}
      {overlaps.map((other) => (
        <p key={other.name} className="dialog-warning">
          {texts.overlap(other.name, formatNumber(other.count))}
        </p>
      ))}
      <table className="figures">
        <tbody>
          {Object.entries(figures).map(([figure, n]) => (
            <tr key={figure}>
              <th scope="row">{texts.figures[figure as keyof typeof texts.figures]}</th>
              <td className="numeric">{formatNumber(n)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {removedUsed > 0 && <p>{texts.removedUsed(formatNumber(removedUsed))}</p>}
      <p>{texts.kindHints[takesPlaces ? 'places' : 'counted']}</p>
      <div>
        <h3 className="label">{texts.admitsTo}</h3>
        <ul>
          {listEventOptions(events, view.site.timeZone).map(({ value, label }) => (
            <li key={value}>{label}</li>
          ))}
        </ul>
      </div>
    </ScrollRegion>
  );
}
