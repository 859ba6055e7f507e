import { ArrowDownToLine, ArrowUpToLine } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import type { EventState } from '../../shared/api/responses';
import { ALL, eventOptions, Picker } from '../features/Picker';
import { messages } from '../messages';

interface LogToolsProps {
  readonly events: readonly EventState[];
  readonly event: string | null;
  readonly onEvent: (event: string | null) => void;
  /** Null if it is already visible. */
  readonly onNewest: (() => void) | null;
  readonly onOldest: (() => void) | null;
  readonly onJump: (slot: number) => void;
}

/** Filter by event, jump to either end or to a slot. */
export function LogTools({ events, event, onEvent, onNewest, onOldest, onJump }: LogToolsProps) {
  const [target, setTarget] = useState('');
  const slot = Number(target);
  const valid = target !== '' && Number.isSafeInteger(slot) && slot >= 1;
  const jump = (submit: FormEvent) => {
    submit.preventDefault();
    if (valid) onJump(slot);
  };
  return (
    <form className="log-tools" onSubmit={jump}>
      <Picker
        label={messages.log.filter}
        value={event ?? ALL}
        all={messages.log.allEvents}
        onValue={(id) => onEvent(id === ALL ? null : id)}
      >
        {eventOptions(events)}
      </Picker>
      <button type="button" className="button" aria-label={messages.log.newest} disabled={onNewest === null} onClick={() => onNewest?.()}>
        <ArrowUpToLine aria-hidden="true" />
        <span>{messages.log.newest}</span>
      </button>
      <button type="button" className="button" aria-label={messages.log.oldest} disabled={onOldest === null} onClick={() => onOldest?.()}>
        <ArrowDownToLine aria-hidden="true" />
        <span>{messages.log.oldest}</span>
      </button>
      <label className="field log-jump">
        <span>{messages.log.jump}</span>
        <input
          inputMode="numeric"
          autoComplete="off"
          value={target}
          aria-invalid={target !== '' && !valid}
          onChange={(change) => setTarget(change.target.value.trim())}
        />
      </label>
      <button type="submit" className="button" disabled={!valid}>
        {messages.log.go}
      </button>
    </form>
  );
}
