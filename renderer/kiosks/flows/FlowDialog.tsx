// The dialog that hosts every guided flow, plus the components and hooks that the flows share.

import { CircleCheckBig } from 'lucide-react';
import { createContext, type ReactNode, useContext, useState } from 'react';
import type { KioskSummary, KioskView } from '../../../shared/api/service';
import type { Approval } from '../../../shared/api/session';
import { isKnown, listStranded } from '../../../shared/readiness/members';
import type { Action } from '../../features/actions/useAction';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../../ui/Dialog';
import { type DisplayError, ErrorLine } from '../../ui/errors';
import { capitalize } from '../../ui/format';
import { StatusLine } from '../../ui/layout';
import { bindTickedRows } from '../../ui/ticks';
import { describeKiosk, type Flow } from './flow';

/** The screens that a guided flow can open. */
export type FlowScreen = 'clerks' | 'shift';

interface FlowState {
  readonly view: KioskView;
  readonly title: string;
  /** The manager's PIN, which every step sends with its requests. It is undefined if no PIN is needed. */
  readonly approval: Approval | undefined;
  /**
   * Sends the requests of all flows. They share one `Action`, so that a late response to an earlier flow does not open the Messages dialog
   * over the current one.
   */
  readonly action: Action;
  /** Switches to another flow without asking for the PIN again, or closes the dialog if `flow` is null. */
  readonly onFlowChange: (flow: Flow | null) => void;
  /** Closes the dialog, and shows another screen. */
  readonly onNavigate: (screen: FlowScreen) => void;
}

export const FlowContext = createContext<FlowState | null>(null);

export function useFlow(): FlowState {
  return useContext(FlowContext)!;
}

interface FlowDialogProps {
  /** Replaces the flow's title, in a step that asks a question of its own. */
  readonly title?: string;
  /** The step's main button. Without it, the dialog can only be closed. */
  readonly action?: { readonly label: string; readonly run: () => void; readonly disabled?: boolean; readonly danger?: boolean } | null;
  /** Names the step if its main button's label changes within it. */
  readonly step?: string;
  /** A second answer to the step's question. It stands beside the main button, so that no long text can push it out of sight. */
  readonly otherAnswer?: ReactNode;
  /** If true, the closing button is labelled "Close" instead of "Cancel", because there is nothing left to cancel. */
  readonly isDone?: boolean;
  /** If true, the closing button gets the focus. See `DialogActions`. */
  readonly focusClose?: boolean;
  readonly error?: DisplayError | Error | null;
  /** Lies on top of the step, such as *Checking*. */
  readonly dialog?: ReactNode;
  readonly children?: ReactNode;
}

/** Shows one step of a guided flow as a dialog. */
export function FlowDialog({ action = null, isDone = false, focusClose = false, error = null, ...props }: FlowDialogProps) {
  const { step = action?.label, otherAnswer, dialog, children } = props;
  const { title, onFlowChange, action: request } = useFlow();
  const { close, cancel } = messages.common;
  // The React key remounts the dialog for each step, so that `useTouchInput` ignores the second tap of a double tap.
  return (
    <>
      <Dialog key={step} title={props.title ?? title} className="flow" onClose={() => onFlowChange(null)}>
        <DialogForm onSubmit={() => !action?.disabled && action?.run()}>{children}</DialogForm>
        <ErrorLine error={error} />
        <DialogActions
          close={isDone || request.busy ? close : cancel}
          focusClose={focusClose}
          confirm={action?.label}
          danger={action?.danger ?? false}
          disabled={action?.disabled ?? false}
        >
          {otherAnswer}
        </DialogActions>
      </Dialog>
      {dialog}
    </>
  );
}

/** Shown in place of a flow that is not available right now. `reason` explains why. */
export function BlockedStep({ reason }: { reason: string }) {
  return (
    <FlowDialog isDone>
      <Warning text={reason} />
    </FlowDialog>
  );
}

export function Warning({ text }: { text: string | null }) {
  return text === null ? null : <p className="dialog-warning">{text}</p>;
}

export function Success({ text }: { text: string }) {
  return <StatusLine tone="good" icon={CircleCheckBig} data-testid="flow-done" text={text} />;
}

/** Shows a warning while this kiosk can't write to the log. If this kiosk could recover the site, a button opens the recovery flow. */
export function MajorityWarning({ text = messages.flows.needsMajority }: { text?: string }) {
  const { view, onFlowChange } = useFlow();
  if (view.connection === 'selling') return null;
  return (
    <>
      <Warning text={text} />
      {view.remedy === 'recover' && <Button onClick={() => onFlowChange({ kind: 'recover' })}>{messages.flows.recover.offer}</Button>}
    </>
  );
}

/** Names the kiosks to switch on before `kiosk` is retired. Without a majority, this kiosk can't tell who is absent. */
export function StrandedWarning({ kiosk }: { kiosk: number }) {
  const { kiosks, connection } = useFlow().view;
  const stranded = connection === 'selling' ? listStranded(kiosks, kiosk) : [];
  const names = kiosks.filter(({ id }) => stranded.includes(id)).map(describeKiosk);
  return names.length === 0 ? null : <Warning text={messages.flows.retire.switchOnFirst(names.join(', '))} />;
}

/** Says what `kiosk` would leave undone if it left the site now. Without a majority, nothing can be done about that. */
export function LeavingWarnings({ kiosk }: { kiosk: KioskSummary }) {
  const { kiosks, kiosksWithShift, connection } = useFlow().view;
  if (connection !== 'selling') return null;
  const { openShift, lastBackups } = messages.flows.retire;
  const withBackups = kiosks.filter((other) => isKnown(other) && other.report?.backup).map(({ id }) => id);
  return (
    <>
      {kiosksWithShift.includes(kiosk.id) && <Warning text={openShift(describeKiosk(kiosk))} />}
      {withBackups.length === 1 && withBackups[0] === kiosk.id && <Warning text={lastBackups(describeKiosk(kiosk))} />}
    </>
  );
}

export function findStrangersWarning({ warnings }: KioskView) {
  return warnings.find(({ code }) => code === 'strangers_sell');
}

/** Repeats the warning that unknown machines are selling, because it says when to start over. */
export function StrangersWarning() {
  const rumour = findStrangersWarning(useFlow().view);
  return rumour && <Warning text={`${capitalize(messages.formatMessage(rumour))}.`} />;
}

/** Returns the ids of the checked kiosks, and a function that returns the props for a kiosk's checkbox. */
export function useCheckedKiosks() {
  const [checkedIds, setCheckedIds] = useState<readonly number[]>([]);
  const checkbox = (id: number) => bindTickedRows(checkedIds, setCheckedIds)([id]);
  return [checkedIds, checkbox] as const;
}
