import { ArrowLeft, CreditCard, FileUp, ListPlus, Pencil, Trash2 } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ListView } from '../../shared/domain/gate/lists';
import { useEdits } from '../features/actions/edits';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { toast } from '../features/feedback/Toast';
import { listEventOptions } from '../input/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { useEffect } from '../ui/effects';
import { ErrorLine } from '../ui/errors';
import { formatNumber, formatTimestamp } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page } from '../ui/layout';
import { CardDialog, type ListDialogProps } from './CardDialog';
import { describeListFields, getSettings, ListFields, type ListSettings } from './ListFields';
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
        <Button icon={FileUp} aria-label={texts.importAgainLabel(name)} onClick={() => onOpen('import')}>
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

export function toListRequest(list: ListView, edits: Partial<ListSettings>): Draft<'list', 'events'> {
  const settings = { ...getSettings(list), ...edits };
  return settings.events.length === 0 ? { mistake: 'events' } : { op: 'list', action: { kind: 'change', name: list.name, ...settings } };
}

function EditDialog({ list, view, onClose }: ListDialogProps) {
  const { entries, saved, edits, edit } = useEdits(getSettings(list));
  const form = useForm({
    toRequest: () => toListRequest(list, edits),
    overwrite: { saved, edits, labels: describeListFields(view) },
    onSaved: () => toast(messages.common.saved(list.name)),
    onClose,
  });
  return (
    <FormDialog form={form} className="list-dialog" title={messages.common.editLabel(list.name)}>
      <ListFields list={list} view={view} settings={entries} showsMistakes={Boolean(form.mistake ?? form.error)} onChange={edit} />
    </FormDialog>
  );
}

function EraseDialog({ list: { name, takesPlaces, hasKey, isExpired }, onClose }: ListDialogProps) {
  const texts = messages.lists;
  const request = { op: 'list', action: { kind: 'erase', name } } as const;
  const { submit, busy, error, dialog } = useForm({ toRequest: () => request, onSaved: () => toast(texts.erased(name)), onClose });
  return (
    <Dialog className="list-dialog" title={texts.eraseTitle(name)} onClose={onClose}>
      {!hasKey && !isExpired && <p className="dialog-warning">{texts.eraseWithoutKey}</p>}
      <p>{texts.eraseText}</p>
      {takesPlaces && !isExpired && <p>{texts.erasePlaces}</p>}
      <p className="hint">{texts.eraseLimits}</p>
      <ErrorLine error={error} />
      <DialogActions focusClose danger close={texts.keep} confirm={texts.erase} disabled={busy} onConfirm={submit} />
      {dialog}
    </Dialog>
  );
}
