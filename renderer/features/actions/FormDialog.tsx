import { type ComponentProps, type ReactNode, useState } from 'react';
import type { MutatingRequest } from '../../../shared/api/requests';
import type { Refusal, Success } from '../../../shared/api/responses';
import { messages } from '../../messages';
import { Dialog, DialogActions, DialogForm } from '../../ui/Dialog';
import { type DisplayError, ErrorLine } from '../../ui/errors';
import { type FieldTexts, useOverwriteCheck } from './edits';
import { OnlineDialog } from './OnlineDialog';
import { useAction } from './useAction';

/** What a form's entries come to. While they are incomplete, its button is disabled. A mistake is shown once the button is pressed. */
export type Draft<Op, Mistake = never> = (MutatingRequest & { op: Op }) | { readonly mistake: Mistake } | 'incomplete' | 'unchanged';

interface FormProps<Op, Mistake, Entries> {
  readonly toRequest: (edits: Partial<Entries>) => Draft<Op, Mistake>;
  /** For a form that changes what is saved; see `useOverwriteCheck`. */
  readonly overwrite?: { saved: Entries | null; edits: NoInfer<Partial<Entries>>; labels: NoInfer<FieldTexts<Entries>> };
  /** Called just before sending. Returns true if it has shown a warning, and nothing is to be sent yet. */
  readonly warn?: () => boolean;
  readonly onRefused?: (refusal: Refusal) => void;
  readonly onClose: () => void;
  /** Closes the form after a success, in place of `onClose`. `onSaved` follows. */
  readonly onDone?: () => void;
  readonly onSaved?: (response: Success<Op>) => void;
}

/** Sends a form's request, with the questions about a colleague's change and a manager's PIN. Pass the result to `FormDialog`. */
export function useForm<Op extends string, Mistake, Entries extends object>(props: FormProps<Op, Mistake, Entries>) {
  const { toRequest, overwrite, onClose, onDone = onClose } = props;
  const { run, ...action } = useAction(onClose);
  const [mistake, setMistake] = useState<Mistake | null>(null);
  const clearErrors = () => {
    setMistake(null);
    action.setError(null);
  };
  const check = useOverwriteCheck(overwrite?.saved ?? null, overwrite?.labels ?? ({} as FieldTexts<Entries>), async (edits) => {
    const draft = toRequest(edits);
    if (draft === 'incomplete') return;
    if (draft === 'unchanged') return onClose();
    if ('mistake' in draft) return setMistake(draft.mistake);
    // A colleague's change may have mended the last mistake, which would hide a warning.
    setMistake(null);
    const response = props.warn?.() ? null : await run<MutatingRequest>(draft);
    if (!response?.ok) return response && props.onRefused?.(response);
    onDone();
    props.onSaved?.(response as Success<Op>);
  });
  const edits = overwrite?.edits ?? {};
  const disabled = action.busy || toRequest(edits) === 'incomplete';
  const submit = () => void (disabled || check.submit(edits));
  return { ...action, dialog: check.dialog || action.dialog, mistake, clearErrors, disabled, submit, submitWith: check.submit, onClose };
}

interface FormDialogProps extends Pick<ComponentProps<typeof DialogActions>, 'close' | 'focusClose' | 'confirm' | 'danger' | 'children'> {
  /** From `useForm`, if the form sends one request and then closes. */
  readonly form: { submit(): void; onClose(): void; disabled: boolean; error?: DisplayError | Error | null; dialog?: ReactNode };
  readonly title: string;
  readonly className?: string;
  readonly formClassName?: string;
  readonly hasEntries?: boolean;
  readonly onlineOnly?: boolean;
  /** Shown above the fields. */
  readonly intro?: ReactNode;
  /** Makes an error scroll with the fields. By default, it stays above the buttons. */
  readonly errorInForm?: boolean;
  readonly aboveButtons?: ReactNode;
  readonly betweenButtons?: ReactNode;
}

/** The dialog of a form. Its children are the fields. */
export function FormDialog({ form, title, className = '', formClassName = '', hasEntries = false, ...props }: FormDialogProps) {
  const { onlineOnly, intro, errorInForm, aboveButtons, betweenButtons, children, ...buttons } = props;
  const Frame = onlineOnly ? OnlineDialog : Dialog;
  return (
    <Frame title={title} className={className} hasEntries={hasEntries} onClose={form.onClose}>
      {intro}
      <DialogForm className={formClassName} onSubmit={form.submit}>
        {children}
        {errorInForm && <ErrorLine error={form.error ?? null} />}
      </DialogForm>
      {!errorInForm && <ErrorLine error={form.error ?? null} />}
      {aboveButtons}
      <DialogActions confirm={messages.common.save} disabled={form.disabled} {...buttons}>
        {betweenButtons}
      </DialogActions>
      {form.dialog}
    </Frame>
  );
}
