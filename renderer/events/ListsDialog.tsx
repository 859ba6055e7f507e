import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { isSeasonList, listEventIds } from '../../shared/domain/gate/listEvents';
import type { ListView } from '../../shared/domain/gate/lists';
import { supports } from '../../shared/domain/site/features';
import { FormDialog } from '../features/actions/FormDialog';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatNumber } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { bindTickedRows } from '../ui/ticks';

/** The ids of events that were just created, and the sentence that says so. */
export interface NewEvents {
  readonly ids: readonly string[];
  readonly savedText: string;
}

/** Adds new events to the guest lists that the manager ticks, and declines them for the others, with one request for each list. */
export function ListsDialog({ ids, savedText, view, onClose }: NewEvents & { view: KioskView; onClose: () => void }) {
  const texts = messages.events.lists;
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const { run, busy, error, dialog } = useAction();
  const lists = view.lists.filter(isSeasonList);
  const chosen = lists.filter(({ id }) => ticked.includes(id));
  const ticks = bindTickedRows(ticked, setTicked);
  const answer = async (admitting: readonly ListView[]) => {
    const requests = lists.flatMap((list) => {
      const kind = admitting.includes(list) ? 'admit' : 'decline';
      // A list has the events already if an earlier attempt was interrupted.
      const events = ids.filter((id) => !listEventIds(list).includes(id));
      const isPossible = kind === 'admit' || supports(view.update, 'declinedLists');
      return events.length > 0 && isPossible ? ({ kind, name: list.name, events } as const) : [];
    });
    for (const [index, action] of requests.entries()) {
      const response = await run({ op: 'list', action });
      const leftOut = requests.slice(index + 1).map(({ name }) => name);
      if (response === null && leftOut.length > 0) toast(messages.lists.answers.leftOut(leftOut.join(', ')));
      if (!response?.ok) return;
    }
    onClose();
    toast(admitting.length === 0 ? savedText : texts.saved(admitting.map(({ name }) => name).join(', '), ids.length));
  };
  return (
    <FormDialog
      form={{ submit: () => answer(chosen), onClose, disabled: busy || chosen.length === 0, error, dialog }}
      className="event-dialog"
      title={texts.title(ids.length)}
      intro={
        <p>
          {savedText} {texts.hint}
        </p>
      }
      close={messages.lists.answers.later}
      betweenButtons={
        <Button disabled={busy || chosen.length > 0} onClick={() => void answer([])}>
          {texts.decline}
        </Button>
      }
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
