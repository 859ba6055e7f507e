import { ArrowDownToLine, ArrowUpToLine } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import type { EventState } from '../../shared/domain/events';
import { ALL, eventOptions, Picker } from '../features/Picker';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { TextField } from '../ui/fields';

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
        label={messages.sales.event}
        value={event ?? ALL}
        all={messages.log.allEvents}
        onChange={(id) => onEvent(id === ALL ? null : id)}
        options={eventOptions(events)}
      />
      <Button icon={ArrowUpToLine} aria-label={messages.log.newest} disabled={onNewest === null} onClick={() => onNewest?.()}>
        <span>{messages.log.newest}</span>
      </Button>
      <Button icon={ArrowDownToLine} aria-label={messages.log.oldest} disabled={onOldest === null} onClick={() => onOldest?.()}>
        <span>{messages.log.oldest}</span>
      </Button>
      <TextField
        label={messages.log.jump}
        className="log-jump"
        inputMode="numeric"
        value={target}
        aria-invalid={target !== '' && !valid}
        onValue={(value) => setTarget(value.trim())}
      />
      <Button type="submit" disabled={!valid}>
        {messages.log.go}
      </Button>
    </form>
  );
}
