import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { isSeasonList, listEventIds } from '../../shared/domain/listEvents';
import { FormDialog } from '../features/actions/FormDialog';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { formatNumber } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { bindTickedRows } from '../ui/ticks';

/** The ids of events that were just created, and the sentence that says so. */
export interface NewEvents {
  readonly ids: readonly string[];
  readonly savedText: string;
}

/** Adds new events to the guest lists that the manager ticks, with one request each. After an interruption, saving again sends the rest. */
export function ListsDialog({ ids, savedText, view, onClose }: NewEvents & { view: KioskView; onClose: () => void }) {
  const texts = messages.events.lists;
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const { run, busy, error, dialog } = useAction();
  const lists = view.lists.filter(isSeasonList);
  const chosen = lists.filter(({ id }) => ticked.includes(id));
  const ticks = bindTickedRows(ticked, setTicked);
  const submit = async () => {
    for (const list of chosen) {
      const events = [...new Set([...listEventIds(list), ...ids])];
      if (events.length === listEventIds(list).length) continue;
      if (!(await run({ op: 'list', action: { kind: 'change', name: list.name, events } }))?.ok) return;
    }
    onClose();
    toast(texts.saved(chosen.map(({ name }) => name).join(', '), ids.length));
  };
  return (
    <FormDialog
      form={{ submit, onClose, disabled: busy || chosen.length === 0, error, dialog }}
      className="event-dialog"
      title={texts.title(ids.length)}
      intro={
        <p>
          {savedText} {texts.hint}
        </p>
      }
      close={texts.decline}
    >
      <List>
        {lists.map(({ id, name, count }) => {
          const { checked, onChecked } = ticks([id]);
          const codes = messages.lists.codes(count, formatNumber(count));
          return <ListRow key={id} title={name} value={codes} checked={checked} disabled={busy} onOpen={() => onChecked(!checked)} />;
        })}
      </List>
    </FormDialog>
  );
}
