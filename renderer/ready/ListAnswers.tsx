import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { findListsLacking, isAnswered, listComingGames } from '../../shared/domain/gate/listEvents';
import type { ListView } from '../../shared/domain/gate/lists';
import { getSiteTime } from '../api/clock';
import type { Action } from '../features/actions/useAction';
import { labelEvents } from '../features/event-forms/EventChecklist';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Checkbox } from '../ui/fields';

interface ListAnswersProps {
  readonly event: string;
  readonly view: KioskView;
  /** It belongs to the screen, because the answer takes the question away, and that may be before the response has come. */
  readonly action: Pick<Action, 'run' | 'busy'>;
}

/** Asks of each season's list that has no answer for an event whether it admits to it. */
export function ListAnswers(props: ListAnswersProps) {
  return findListsLacking(props.view.lists, props.event).map((list) => <ListAnswer key={list.id} list={list} {...props} />);
}

function ListAnswer({ list, event, view, action: { run, busy } }: ListAnswersProps & { readonly list: ListView }) {
  const texts = messages.lists.answers;
  const [isForAll, setForAll] = useState(false);
  const others = listComingGames(view.events, getSiteTime()).flatMap(({ id }) => (id === event || isAnswered(list, id) ? [] : id));
  const events = isForAll ? [event, ...others] : [event];
  const answer = (kind: 'admit' | 'decline') => ignoreDoubleTap(() => void run({ op: 'list', action: { kind, name: list.name, events } }));
  return (
    <div className="stack">
      <p>{texts.question(list.name)}</p>
      {others.length > 0 && <Checkbox label={texts.allComing(others.length)} checked={isForAll} onChecked={setForAll} />}
      {isForAll && <p className="hint">{labelEvents(others, view).join('; ')}</p>}
      <div className="cluster">
        <Button disabled={busy} onClick={answer('admit')}>
          {texts.admit}
        </Button>
        <Button disabled={busy} onClick={answer('decline')}>
          {texts.decline(events.length)}
        </Button>
      </div>
    </div>
  );
}
