import { useState } from 'react';
import type { HandInChange } from '../../../shared/commands/site/invite';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Checkbox } from '../../ui/fields';
import { capitalize } from '../../ui/format';
import { useFlow } from './FlowDialog';

/** Returns the list of what a hand-in will enter besides sales, and what the manager has unticked and ticked. */
export function useHandInChanges(changes: readonly HandInChange[] = []) {
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map());
  const listIds = (isTicked: boolean) => changes.flatMap(({ id }) => (id !== undefined && ticks.get(id) === isTicked ? id : []));
  const say = (code: 'lost_changes' | 'lost_untick') => capitalize(messages.formatMessage({ code, values: [] }));
  const list = changes.length > 0 && (
    <div className="stack" data-testid="hand-in-changes">
      <p>{`${say('lost_changes')}${changes.some(({ id }) => id !== undefined) ? `. ${say('lost_untick')}` : ''}:`}</p>
      {changes.map(({ note, id, unticked }, index) => {
        const text = capitalize(messages.formatMessage(note));
        const why = unticked && messages.formatMessage({ code: 'lost_unticked', values: [messages.formatMessage(unticked)] });
        return id === undefined ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: two notes can be equal
          <p key={index} className="dialog-item">
            {text}
          </p>
        ) : (
          <Checkbox
            key={id}
            label={why ? `${text}. ${capitalize(why)}.` : text}
            checked={ticks.get(id) ?? unticked === undefined}
            onChecked={(isTicked) => setTicks(new Map(ticks).set(id, isTicked))}
          />
        );
      })}
    </div>
  );
  const taken = listIds(true);
  return { list, choice: { without: listIds(false), ...(taken.length > 0 && { with: taken }) } };
}

/** Some changes of a hand-in wait for this. */
export function FinishUpdateButton() {
  const { onFlowChange } = useFlow();
  return <Button onClick={() => onFlowChange({ kind: 'finishUpdate' })}>{messages.flows.finishUpdate.open}</Button>;
}
