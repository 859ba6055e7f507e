import { ArrowLeft, CreditCard, FileUp, ListPlus, Pencil, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ListView } from '../../shared/domain/lists';
import { useEdits, useOverwriteCheck } from '../features/actions/edits';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { listEventOptions } from '../input/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { formatNumber, formatTimestamp } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page } from '../ui/layout';
import { CardDialog, type ListDialogProps } from './CardDialog';
import { describeListFields, getSettings, ListFields } from './ListFields';
import { ListImportDialog } from './ListImportDialog';
import { keepLastChoices } from './lastChoices';

/** How many of a list's events its row names. */
const NAMED_EVENTS_MAX = 3;
const DIALOGS = { import: ListImportDialog, edit: EditDialog, card: CardDialog, erase: EraseDialog } as const;
type DialogKind = keyof typeof DIALOGS;

/** The guest lists, newest first. Those that should be erased come before the others. */
export function ListsScreen({ view, onBack }: { view: KioskView; onBack: () => void }) {
  const texts = messages.lists;
  const [isCreating, setIsCreating] = useState(false);
  const [opened, setOpened] = useState<{ kind: DialogKind; list: ListView } | null>(null);
  const lists = view.lists.toReversed().sort((a, b) => Number(b.isExpired) - Number(a.isExpired));
  const OpenDialog = opened && DIALOGS[opened.kind];
  const ids = view.lists.map(({ id }) => id).join();
  useEffect(() => {
    keepLastChoices(ids.split(','));
  }, [ids]);
  const createButton = (
    <Button kind="primary" icon={ListPlus} onClick={() => setIsCreating(true)}>
      {texts.create}
    </Button>
  );
  return (
    <Page
      title={texts.title}
      actions={
        <>
          <Button icon={ArrowLeft} onClick={onBack}>
            {messages.nav.events}
          </Button>
          {lists.length > 0 && createButton}
        </>
      }
    >
      {lists.length === 0 && (
        <EmptyState title={texts.none} hint={texts.noneHint}>
          {createButton}
        </EmptyState>
      )}
      <List>
        {lists.map((list) => (
          <GuestListRow key={list.id} list={list} view={view} onOpen={(kind) => setOpened({ kind, list })} />
        ))}
      </List>
      {isCreating && <ListImportDialog list={null} view={view} onClose={() => setIsCreating(false)} />}
      {OpenDialog && (
        <OpenDialog list={lists.find(({ id }) => id === opened.list.id) ?? opened.list} view={view} onClose={() => setOpened(null)} />
      )}
    </Page>
  );
}

function GuestListRow({ list, view, onOpen }: { list: ListView; view: KioskView; onOpen: (kind: DialogKind) => void }) {
  const texts = messages.lists;
  const { name, count, takesPlaces, importedAt, cards, hasKey, isExpired } = list;
  const { timeZone } = view.site;
  const eventIds = getSettings(list).events;
  const events = listEventOptions(
    view.events.filter(({ id }) => eventIds.includes(id)),
    timeZone,
  );
  const facts = [
    texts.kinds[takesPlaces ? 'places' : 'counted'],
    importedAt !== undefined && texts.importedAt(formatTimestamp(importedAt, timeZone)),
    cards.length > 0 && texts.readsCards,
  ];
  const warning = isExpired ? texts.expiredText : !hasKey ? texts.noKey : count === 0 ? texts.noCodes : null;
  const edit = { label: messages.common.edit, 'aria-label': messages.common.editLabel(name), onClick: () => onOpen('edit') };
  const erase = { label: texts.erase, 'aria-label': texts.eraseLabel(name), onClick: () => onOpen('erase') };
  const [action, { label, ...other }] = isExpired ? [erase, edit] : [edit, erase];
  return (
    <ListRow
      data-testid="guest-list"
      title={name}
      detail={facts.filter(Boolean).join(' · ')}
      value={texts.codes(count, formatNumber(count))}
      action={action}
      footer={warning !== null && <p className="dialog-warning">{warning}</p>}
    >
      <ul className="hint">
        {events.slice(0, NAMED_EVENTS_MAX).map(({ value, label }) => (
          <li key={value}>{label}</li>
        ))}
        {events.length > NAMED_EVENTS_MAX && <li>{texts.moreEvents(events.length - NAMED_EVENTS_MAX)}</li>}
      </ul>
      <div className="cluster">
        <Button icon={FileUp} aria-label={texts.importAgainLabel(name)} disabled={!hasKey} onClick={() => onOpen('import')}>
          {texts.importAgain}
        </Button>
        <Button icon={CreditCard} aria-label={texts.teachLabel(name)} onClick={() => onOpen('card')}>
          {texts.teach}
        </Button>
        <Button icon={isExpired ? Pencil : Trash2} {...other}>
          {label}
        </Button>
      </div>
    </ListRow>
  );
}

function EditDialog({ list, view, onClose }: ListDialogProps) {
  const { name } = list;
  const { form: settings, edits, edit } = useEdits(getSettings(list));
  const { run, busy, error, dialog } = useAction(onClose);
  const [isSubmitted, setSubmitted] = useState(false);
  const save = async () => {
    setSubmitted(true);
    if (settings.events.length === 0) return;
    if (!(await run({ op: 'list', action: { kind: 'change', name, ...settings } }))?.ok) return;
    onClose();
    toast(messages.common.saved(name));
  };
  const overwrite = useOverwriteCheck(getSettings(list), describeListFields(view), save);
  return (
    <Dialog className="list-dialog" title={messages.common.editLabel(name)} onClose={onClose}>
      <DialogForm onSubmit={() => overwrite.submit(edits)}>
        <ListFields list={list} view={view} settings={settings} showsMistakes={isSubmitted} onChange={edit} />
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={busy} />
      {overwrite.dialog}
      {dialog}
    </Dialog>
  );
}

function EraseDialog({ list: { name, takesPlaces, isExpired }, onClose }: ListDialogProps) {
  const texts = messages.lists;
  const { run, busy, error, dialog } = useAction(onClose);
  const erase = async () => {
    if (!(await run({ op: 'list', action: { kind: 'erase', name } }))?.ok) return;
    onClose();
    toast(texts.erased(name));
  };
  return (
    <Dialog className="list-dialog" title={texts.eraseTitle(name)} onClose={onClose}>
      <p>{texts.eraseText}</p>
      {takesPlaces && !isExpired && <p>{texts.erasePlaces}</p>}
      <p className="hint">{texts.eraseLimits}</p>
      <ErrorLine error={error} />
      <DialogActions focusClose danger close={texts.keep} confirm={texts.erase} disabled={busy} onConfirm={() => void erase()} />
      {dialog}
    </Dialog>
  );
}
