import { useMutation } from '@tanstack/react-query';
import { ListPlus } from 'lucide-react';
import { useMemo, useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { RequiredApproval } from '../../shared/api/session';
import type { PassListPreview, PassListRequest } from '../../shared/commands/sales/passList';
import { countAdded, countSaleTickets, type Reduction } from '../../shared/domain/sales/passList';
import { type Answers, getAdmitting } from '../../shared/guestFiles/filters';
import { type PassSelection, rethrowForPasses, selectPasses } from '../../shared/guestFiles/passes';
import type { Sheet } from '../../shared/guestFiles/sheet';
import { send } from '../api/call';
import { ApprovalDialog } from '../features/actions/ApprovalDialog';
import { toast } from '../features/feedback/Toast';
import { FileChooser } from '../features/files/FileChooser';
import { FilterFields } from '../features/files/FilterFields';
import { readInWorker } from '../features/files/guestFiles';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { type DisplayError, ErrorLine, refusalError } from '../ui/errors';
import { HidesLabels } from '../ui/fields';
import { describeEventDate, formatNumber, joinFacts } from '../ui/format';
import { StatusLine } from '../ui/layout';
import { PassListChanges } from './PassListChanges';
import { attempt, usePassListFields } from './PassListFields';

interface PassListProps {
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** Opens the import. Like the other imports, it shows the files on the kiosk's drives, and so is only for those who manage events. */
export function PassListButton({ view }: Pick<PassListProps, 'view'>) {
  const [isOpen, setOpen] = useState(false);
  if (!hasAccess(view.session, ['events'])) return null;
  return (
    <>
      <Button icon={ListPlus} onClick={() => setOpen(true)}>
        {messages.passList.title}
      </Button>
      {/* The button is beside a page's title, where fields hide their labels. */}
      <HidesLabels value={false}>{isOpen && <PassListDialog view={view} onClose={() => setOpen(false)} />}</HidesLabels>
    </>
  );
}

interface Source {
  readonly fileName: string;
  readonly sheets: readonly Sheet[];
}

/**
 * Imports a pass list: choose a file, its game, its columns and the values that get comps, and confirm the difference. Each step is a
 * separate dialog, so that a double tap can't press the next step's button.
 */
function PassListDialog({ view, onClose }: PassListProps) {
  const [source, setSource] = useState<Source | null>(null);
  if (source !== null) return <ImportSteps view={view} source={source} onBack={() => setSource(null)} onClose={onClose} />;
  return (
    <Dialog title={messages.passList.title} onClose={onClose}>
      <FileChooser
        kind="passes"
        texts={{ ...messages.lists, intro: messages.passList.intro }}
        timeZone={view.site.timeZone}
        onChoose={async (bytes, fileName) => setSource({ fileName, sheets: await readInWorker(bytes).catch(rethrowForPasses) })}
      />
    </Dialog>
  );
}

function ImportSteps({ view, source, onBack, onClose }: PassListProps & { readonly source: Source; readonly onBack: () => void }) {
  const texts = messages.passList;
  const [answers, setAnswers] = useState<Answers>(new Map());
  const [isFiltering, setFiltering] = useState(false);
  /** Whether the manager has tried to leave the filters. They then say what is missing. */
  const [isSubmitted, setSubmitted] = useState(false);
  const changeAnswers = (next: Answers) => {
    setAnswers(next);
    setSubmitted(false);
    check.reset();
  };
  // Another game or another column asks other questions.
  const { fields, target, read } = usePassListFields(view, source.sheets, () => changeAnswers(new Map()));
  const selected = useMemo(() => {
    const { value, error } = read;
    return value === null ? { value, error } : attempt(() => selectPasses(value.rows, value.filters, answers));
  }, [read, answers]);
  const check = useMutation({ mutationFn: ({ passes }: PassSelection) => send({ op: 'pass-list-preview', ...target, passes }) });
  if (check.data?.ok) {
    const sheetsLeftOut = source.sheets.filter((sheet) => sheet !== read.value?.rows.table.sheet);
    const shown = { selection: check.variables, sheetsLeftOut, preview: check.data };
    return <ConfirmStep view={view} {...shown} onBack={check.reset} onClose={onClose} />;
  }
  const filters = read.value?.filters ?? [];
  const unanswered = filters.find((filter) => getAdmitting(filter, answers).size === 0);
  const showPreview = () => {
    setSubmitted(true);
    if (unanswered === undefined && selected.value !== null) check.mutate(selected.value);
  };
  const passes = selected.value?.passes ?? [];
  const tickets = passes.reduce((sum, { n }) => sum + n, 0);
  const error = selected.error ?? (check.data && refusalError(check.data));
  const outcome = error ? (
    <ErrorLine error={error} />
  ) : (
    <p role="status">{joinFacts(texts.guests(passes.length, formatNumber(passes.length)), messages.common.tickets(tickets))}</p>
  );
  if (isFiltering)
    return (
      <Dialog key="filters" hasEntries className="list-dialog" title={texts.filterTitle} onClose={onClose}>
        <FilterFields
          filters={filters}
          answers={answers}
          unanswered={isSubmitted ? unanswered : undefined}
          onChange={changeAnswers}
          onSubmit={showPreview}
        />
        {unanswered === undefined && outcome}
        <DialogActions confirm={messages.common.continue} disabled={check.isPending}>
          <Button onClick={() => setFiltering(false)}>{messages.common.back}</Button>
        </DialogActions>
      </Dialog>
    );
  const hasFilters = filters.length > 0;
  return (
    <Dialog key="columns" hasEntries className="list-dialog" title={messages.calendar.fileTitle(source.fileName)} onClose={onClose}>
      <DialogForm onSubmit={hasFilters ? () => setFiltering(true) : showPreview}>{fields}</DialogForm>
      {!hasFilters && outcome}
      <DialogActions confirm={messages.common.continue} disabled={(!hasFilters && selected.value === null) || check.isPending}>
        <Button onClick={onBack}>{messages.common.back}</Button>
      </DialogActions>
    </Dialog>
  );
}

interface ConfirmProps extends PassListProps {
  readonly selection: PassSelection;
  readonly sheetsLeftOut: readonly Sheet[];
  readonly preview: PassListPreview;
  readonly onBack: () => void;
}

/** An import has no id and is in no outbox, so its dialog stays for the outcome. To send it again is harmless. */
function ConfirmStep({ view, selection, sheetsLeftOut, preview, onBack, onClose }: ConfirmProps) {
  const texts = messages.passList;
  const [ticked, setTicked] = useState<readonly Reduction[]>([]);
  const [needs, setNeeds] = useState<RequiredApproval | null>(null);
  const [error, setError] = useState<DisplayError | null>(null);
  const { event, category, eventName, categoryName, additions } = preview;
  const refunds = ticked.flatMap(({ surplus }) => surplus);
  const request: PassListRequest = { op: 'pass-list', event, category, passes: selection.passes, refunds };
  const onEnd = (response: Response | null) => {
    setNeeds(null);
    if (response?.ok === false) setError(refusalError(response));
    if (!response?.ok || response.op !== 'pass-list') return;
    onClose();
    toast(texts.imported(formatNumber(response.added), formatNumber(response.refunded)));
  };
  const { mutate, isPending } = useMutation({
    async mutationFn() {
      setError(null);
      const response = await send(request);
      if (!response.ok && response.needs !== undefined) setNeeds(response.needs);
      else onEnd(response);
    },
  });
  const [added, refunded] = [countAdded(additions), countSaleTickets(refunds)];
  const change = joinFacts(added > 0 && texts.add(added, formatNumber(added)), refunded > 0 && texts.refund(formatNumber(refunded)));
  const game = view.events.find(({ id }) => id === event);
  const date = game?.starts !== undefined && describeEventDate(game, view.site.timeZone);
  const isEmpty = additions.length + preview.reductions.length === 0;
  return (
    <Dialog hasEntries={!isEmpty} className="list-dialog" title={texts.titleFor(eventName)} onClose={isPending ? null : onClose}>
      <PassListChanges
        facts={joinFacts(date, categoryName)}
        plan={preview}
        leftOut={{ ...selection, sheetsLeftOut }}
        ticked={ticked}
        onTicked={isPending ? () => {} : setTicked}
      />
      {error === null && added > 0 && !isPending && <p className="hint">{texts.namesAreKept}</p>}
      <ErrorLine error={error} />
      {isPending ? (
        <StatusLine>{texts.importing}</StatusLine>
      ) : (
        <DialogActions
          focusClose
          close={isEmpty ? messages.common.close : messages.common.cancel}
          danger={refunded > 0}
          confirm={isEmpty ? undefined : change || texts.nothingTicked}
          disabled={added + refunded === 0}
          onConfirm={() => mutate()}
        >
          <Button onClick={onBack}>{messages.common.back}</Button>
        </DialogActions>
      )}
      {needs !== null && (
        <ApprovalDialog
          request={request}
          requiredPermission={needs}
          texts={{ ...messages.approval, text: `${change}. ${messages.approval.text}` }}
          onEnd={onEnd}
        />
      )}
    </Dialog>
  );
}
