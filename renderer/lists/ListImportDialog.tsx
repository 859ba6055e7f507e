import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ListPreview } from '../../shared/commands/gate/list.format';
import { LIST_NAME_LENGTH_MAX } from '../../shared/constants';
import type { ListView } from '../../shared/domain/gate/lists';
import { type Answers, type Filter, getAdmitting, listFilters, type Selection, selectCodes } from '../../shared/guestFiles/filters';
import { type Guests, proposeSheet, type Table } from '../../shared/guestFiles/layout';
import type { Sheet } from '../../shared/guestFiles/sheet';
import { send } from '../api/call';
import { useEdits, useOverwriteCheck } from '../features/actions/edits';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { FileChooser } from '../features/files/FileChooser';
import { FilterFields } from '../features/files/FilterFields';
import { readInWorker } from '../features/files/guestFiles';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine, inputError, refusalError, toDisplayError } from '../ui/errors';
import { NameField } from '../ui/fields';
import { formatNumber, formatTimestamp, joinFacts } from '../ui/format';
import { StatusLine } from '../ui/layout';
import { AdmittingCount, Difference, TrialScan } from './ImportSummary';
import { describeListFields, getSettings, ListFields } from './ListFields';
import { loadLastChoices, recallAnswers, recallTables, saveLastChoices, toLastChoices } from './lastChoices';
import { proposeTable, TableStep } from './TableStep';

interface ImportProps {
  /** The list whose codes are replaced, or null for a new one. */
  readonly list: ListView | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

interface Source {
  readonly fileName: string;
  readonly sheets: readonly Sheet[];
}

/** Each step has what the ones before it have found. The events come before the filters, because they choose a series' date. */
type Step =
  | { readonly kind: 'table' }
  | { readonly kind: 'settings'; readonly guests: Guests }
  | { readonly kind: 'filters'; readonly guests: Guests; readonly filters: readonly Filter[] }
  | { readonly kind: 'newer'; readonly guests: Guests; readonly filters: readonly Filter[]; readonly older: ListView }
  | {
      readonly kind: 'confirm';
      readonly guests: Guests;
      readonly filters: readonly Filter[];
      readonly selection: Selection;
      readonly preview: ListPreview;
      readonly keepsBoth: boolean;
    };

/**
 * Imports a guest list: choose a file, its column of codes, the list's settings and the values that admit, and confirm the difference. Each
 * step is a separate dialog, so that a double tap can't press the next step's button.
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
        onChoose={async (bytes, fileName) => setSource({ fileName, sheets: await readInWorker(bytes) })}
      />
    </Dialog>
  );
}

/** A new list is named after its file, and takes places if that is a ticket shop's export. */
export function toListImportForm(list: ListView | null, fileName: string, isFromShop: boolean) {
  const name = list?.name ?? fileName.replace(/\.\w+$/, '').slice(0, LIST_NAME_LENGTH_MAX);
  return { name, settings: { ...getSettings(list), takesPlaces: list?.takesPlaces ?? isFromShop } };
}

/** Returns what both the preview and the import send. */
export function toListImportFields(form: ReturnType<typeof toListImportForm>, guests: Guests, { codes, unformatted }: Selection) {
  return { name: form.name.trim(), ...form.settings, codes, ...(unformatted && { unformatted }), isPresale: guests.shop !== null };
}

function ImportSteps({ list: opened, view, source: { fileName, sheets }, onClose }: ImportProps & { readonly source: Source }) {
  const texts = messages.lists;
  /** The list that a new one has turned out to be a newer file of. */
  const [replaced, setReplaced] = useState<ListView | null>(null);
  const list = opened ?? view.lists.find(({ id }) => id === replaced?.id) ?? replaced;
  const [last] = useState(() => (list === null ? new Set<string>() : loadLastChoices(list.id)));
  const [tables, setTables] = useState<readonly Table[]>(() => {
    const [recalled, sheet] = [recallTables(last, sheets), proposeSheet(sheets)];
    return recalled.length > 0 || sheet === null ? recalled : [proposeTable(sheet)];
  });
  const [isFromShop] = useState(tables.some(({ shop }) => shop !== null));
  const first = toListImportForm(list, fileName, isFromShop);
  const [name, setName] = useState(first.name);
  const { entries: settings, edits, edit } = useEdits(first.settings);
  const [codeWords, setCodeWords] = useState<ReadonlySet<string>>(new Set());
  const [answers, setAnswers] = useState<Answers>(new Map());
  const [step, setStep] = useState<Step>({ kind: 'table' });
  const { run, busy, error, setError, dialog } = useAction(onClose);
  /** Whether the manager has tried to leave the step. Its fields then say what is missing. */
  const [isSubmitted, setSubmitted] = useState(false);
  const goTo = (next: Step) => {
    setSubmitted(false);
    setError(null);
    setStep(next);
  };

  /** The kiosk would take a new list with a name that is in use for that list's next import. */
  const checkName = (): string | null => {
    const other = view.lists.find((candidate) => candidate.name.toLowerCase() === name.trim().toLowerCase());
    if (name.trim() === '') return texts.needsName;
    return list === null && other !== undefined && other.count > 0 ? texts.nameTaken(other.name) : null;
  };
  const showPreview = async (guests: Guests, filters: readonly Filter[], keepsBoth = false) => {
    const selection = selectCodes(guests, filters, answers);
    const preview = await send({ op: 'list-preview', ...toListImportFields({ name, settings }, guests, selection), keepsBoth });
    if (preview.ok) return goTo({ kind: 'confirm', guests, filters, selection, preview, keepsBoth });
    const { said } = preview;
    const older = said?.code === 'list_newer_export' ? view.lists.find((other) => other.name === said.values[0]) : undefined;
    if (older === undefined) setError(refusalError(preview));
    else goTo({ kind: 'newer', guests, filters, older });
  };
  const advance = useMutation({
    async mutationFn() {
      if (step.kind === 'filters') return showPreview(step.guests, step.filters);
      if (step.kind === 'newer') return showPreview(step.guests, step.filters, true);
      if (step.kind !== 'settings') return;
      const { guests } = step;
      const filters = listFilters(
        guests,
        view.events.filter(({ id }) => settings.events.includes(id)),
        view.site,
      );
      if (filters.length === 0) return showPreview(guests, filters);
      // The events may have changed since a date was ticked.
      const kept = [...answers].filter(([column]) => filters.some((filter) => filter.name === column && filter.kind !== 'date'));
      setAnswers(new Map([...recallAnswers(last, filters), ...kept]));
      goTo({ kind: 'filters', guests, filters });
    },
    onError: (failure) => setError(toDisplayError(failure)),
  });
  const submit = (isComplete: boolean) => {
    setSubmitted(true);
    if (isComplete) advance.mutate();
  };
  const startImport = async () => {
    if (step.kind !== 'confirm') return;
    const { guests, filters, selection, preview, keepsBoth } = step;
    const mistake = checkName();
    if (mistake !== null) return setError(inputError(() => mistake));
    const fields = toListImportFields({ name, settings }, guests, selection);
    const confirmed = preview.isLargeRemoval || preview.replaces !== undefined;
    const response = await run({ op: 'list', action: { kind: 'import', ...fields, keepsBoth, confirmed } });
    if (!response?.ok) return;
    saveLastChoices(response.list, toLastChoices(tables, filters, answers));
    onClose();
    toast(texts.imported(response.name, texts.codes(response.count, formatNumber(response.count))));
  };
  const showCodes = ({ count, importedAt }: Pick<ListView, 'count' | 'importedAt'>) =>
    joinFacts(
      texts.codes(count, formatNumber(count)),
      importedAt !== undefined && texts.importedAt(formatTimestamp(importedAt, view.site.timeZone)),
    );
  const overwrite = useOverwriteCheck(
    list && { ...getSettings(list), codes: { count: list.count, importedAt: list.importedAt } },
    { ...describeListFields(view), codes: [name, showCodes] },
    startImport,
  );
  const isWaiting = busy || advance.isPending;
  const renderBack = (previous: Step) => (
    <Button disabled={isWaiting} onClick={() => goTo(previous)}>
      {messages.common.back}
    </Button>
  );
  // An import can't be called off, and Messages does not know of it until its codes are sent. So the dialog stays for its outcome.
  const renderStep = (title: string, content: ReactNode) => (
    <Dialog key={step.kind} hasEntries className={`list-dialog list-step-${step.kind}`} title={title} onClose={busy ? null : onClose}>
      {content}
    </Dialog>
  );

  const fileTitle = messages.calendar.fileTitle(fileName);
  if (step.kind === 'table') {
    const changeTables = (next: readonly Table[]) => {
      setTables(next);
      setCodeWords(new Set());
      setAnswers(new Map());
    };
    return renderStep(
      fileTitle,
      <TableStep
        sheets={sheets}
        tables={tables}
        onChange={changeTables}
        codeWords={codeWords}
        onCodeWords={setCodeWords}
        onContinue={(guests) => goTo({ kind: 'settings', guests })}
      />,
    );
  }
  const { guests } = step;
  if (step.kind === 'settings')
    return renderStep(
      replaced === null ? fileTitle : texts.importAgainLabel(name),
      <>
        <DialogForm onSubmit={() => submit(checkName() === null && settings.events.length > 0)}>
          {list === null && (
            <NameField maxLength={LIST_NAME_LENGTH_MAX} value={name} error={isSubmitted ? checkName() : null} onValue={setName} />
          )}
          <ListFields list={list} view={view} settings={settings} showsMistakes={isSubmitted} onChange={edit} />
        </DialogForm>
        <ErrorLine error={error} />
        <DialogActions confirm={messages.common.continue} disabled={isWaiting}>
          {renderBack({ kind: 'table' })}
        </DialogActions>
      </>,
    );
  const { filters } = step;
  if (step.kind === 'filters') {
    const unanswered = filters.find((filter) => getAdmitting(filter, answers).size === 0);
    const changeAnswers = (next: Answers) => {
      if (isWaiting) return;
      setError(null);
      setSubmitted(false);
      setAnswers(next);
    };
    return renderStep(
      texts.filterTitle,
      <>
        <FilterFields
          filters={filters}
          answers={answers}
          unanswered={isSubmitted ? unanswered : undefined}
          onChange={changeAnswers}
          onSubmit={() => submit(unanswered === undefined)}
        />
        {error === null ? <AdmittingCount guests={guests} filters={filters} answers={answers} /> : <ErrorLine error={error} />}
        <DialogActions confirm={messages.common.continue} disabled={isWaiting}>
          {renderBack({ kind: 'settings', guests })}
        </DialogActions>
      </>,
    );
  }

  if (step.kind === 'newer') {
    const { older } = step;
    const importAgain = () => {
      setReplaced(older);
      setName(older.name);
      edit({ events: [...new Set([...getSettings(older).events, ...settings.events])] });
      goTo({ kind: 'settings', guests });
    };
    return renderStep(
      texts.newerExport.title(older.name),
      <>
        <p>{texts.newerExport.text(older.name)}</p>
        <p className="hint">{texts.newerExport.hint}</p>
        <ErrorLine error={error} />
        <DialogActions focusClose confirm={texts.importAgain} disabled={isWaiting} onConfirm={importAgain}>
          <Button disabled={isWaiting} onClick={() => advance.mutate()}>
            {texts.newerExport.keepBoth}
          </Button>
        </DialogActions>
      </>,
    );
  }

  const { selection, preview } = step;
  const sheetsLeftOut = sheets.filter((sheet) => tables.every((table) => table.sheet !== sheet));
  return renderStep(
    texts.confirmTitle(preview.name),
    <>
      {preview.replaces !== undefined && (
        <p className="dialog-warning">
          {texts.replaces(preview.name, texts.codes(preview.replaces.count, formatNumber(preview.replaces.count)))}{' '}
          {texts.admitAgain(preview.replaces.used, formatNumber(preview.replaces.used))}
        </p>
      )}
      <Difference preview={preview} selection={selection} sheetsLeftOut={sheetsLeftOut} view={view} />
      {busy && <StatusLine>{texts.importing}</StatusLine>}
      {!busy && error === null && <TrialScan guests={guests} filters={filters} answers={answers} cards={list?.cards ?? []} />}
      <ErrorLine error={error} />
      {!busy && (
        <DialogActions
          focusClose
          danger={preview.isLargeRemoval}
          confirm={preview.isLargeRemoval ? texts.confirmRemoval(formatNumber(preview.removed)) : texts.confirm}
          onConfirm={() => overwrite.submit({ ...edits, codes: { count: selection.codes.length, importedAt: undefined } })}
        >
          {renderBack(filters.length === 0 ? { kind: 'settings', guests } : { kind: 'filters', guests, filters })}
        </DialogActions>
      )}
      {overwrite.dialog}
      {dialog}
    </>,
  );
}
