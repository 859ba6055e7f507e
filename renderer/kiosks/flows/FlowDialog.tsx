import { CircleCheckBig } from 'lucide-react';
import { createContext, type ReactNode, useContext, useState } from 'react';
import type { KioskView } from '../../../shared/api/service';
import type { Approval } from '../../../shared/api/session';
import { MAX_CAPACITY } from '../../../shared/constants';
import type { Action } from '../../features/useAction';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../../ui/Dialog';
import { type DisplayError, ErrorLine } from '../../ui/errors';
import { TextField } from '../../ui/fields';
import { StatusLine } from '../../ui/layout';
import { type Flow, lacksMajority } from './flow';

/** The frame of every flow, and the parts that several flows use. */

/** The screens to which a flow can lead. */
export type FlowScreen = 'clerks' | 'shift';

interface FlowState {
  readonly view: KioskView;
  readonly title: string;
  /** The manager's PIN, which every step sends along. It is undefined where none is needed. */
  readonly approval: Approval | undefined;
  /** Sends the flows' requests. It outlives a flow, so that a late response does not interrupt the next one as a message. */
  readonly action: Action;
  /** Goes on to another flow with the same PIN, or closes the dialog. */
  readonly onFlow: (flow: Flow | null) => void;
  /** Closes the dialog, and shows another screen. */
  readonly onScreen: (screen: FlowScreen) => void;
}

export const FlowContext = createContext<FlowState | null>(null);

export function useFlow(): FlowState {
  return useContext(FlowContext)!;
}

interface FlowDialogProps {
  /** The step's main button. Without it, the dialog can only be closed. */
  readonly action?: { readonly label: string; readonly run: () => void; readonly disabled?: boolean; readonly danger?: boolean } | null;
  /** Set if closing the dialog no longer cancels anything. */
  readonly done?: boolean;
  /** See `DialogActions`. */
  readonly focusClose?: boolean;
  readonly error?: DisplayError | Error | null;
  readonly children: ReactNode;
}

/** One step of a flow. */
export function FlowDialog({ action = null, done = false, focusClose = false, error = null, children }: FlowDialogProps) {
  const { title, onFlow } = useFlow();
  const { close, cancel } = messages.common;
  // The key gives each step a dialog of its own, so that the second half of a double tap is ignored (see `useTouchInput`).
  return (
    <Dialog key={action?.label} title={title} className="flow" onClose={() => onFlow(null)}>
      <DialogForm onSubmit={() => !action?.disabled && action?.run()}>{children}</DialogForm>
      <ErrorLine error={error} />
      <DialogActions
        close={done ? close : cancel}
        focusClose={focusClose}
        confirm={action?.label}
        danger={action?.danger ?? false}
        disabled={action?.disabled ?? false}
      />
    </Dialog>
  );
}

export function Warning({ text }: { text: string | null }) {
  return text === null ? null : <p className="dialog-warning">{text}</p>;
}

export function Success({ text }: { text: string }) {
  return (
    <StatusLine tone="good" icon={CircleCheckBig} data-testid="flow-done">
      <span>{text}</span>
    </StatusLine>
  );
}

/** While this kiosk can't change the log, says so, and leads on to a recovery if that is possible. */
export function MajorityWarning() {
  const { view, onFlow } = useFlow();
  if (view.connection === 'selling') return null;
  return (
    <>
      <Warning text={messages.flows.needsMajority} />
      {lacksMajority(view) && <Button onClick={() => onFlow({ kind: 'recover' })}>{messages.flows.recover.offer}</Button>}
    </>
  );
}

/** Asks for one ticket number per event. No field has a default, and `numbers` is null until each has a valid number. */
export function useTicketNumbers(events: readonly { readonly event: string; readonly label: string }[]) {
  const [texts, setTexts] = useState<ReadonlyMap<string, string>>(new Map());
  const numbers = events.map(({ event }) => ({ event, upTo: Number.parseInt(texts.get(event) ?? '', 10) }));
  const fields = events.map(({ event, label }) => (
    <TextField
      key={event}
      label={label}
      inputMode="numeric"
      value={texts.get(event) ?? ''}
      onValue={(text) => setTexts(new Map(texts).set(event, text.replace(/\D/g, '')))}
    />
  ));
  return { fields, numbers: numbers.every(({ upTo }) => upTo <= MAX_CAPACITY) ? numbers : null };
}

/** Returns the kiosks that are ticked, and the props of each kiosk's checkbox. */
export function useTickedKiosks() {
  const [ticked, setTicked] = useState<readonly number[]>([]);
  const checkbox = (id: number) => ({
    checked: ticked.includes(id),
    onChecked: (checked: boolean) => setTicked(checked ? [...ticked, id] : ticked.filter((other) => other !== id)),
  });
  return [ticked, checkbox] as const;
}
