import { useRef, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { LIST_CODE_PATTERN, learnCardRules } from '../../shared/domain/gate/listCodes';
import type { ListView } from '../../shared/domain/gate/lists';
import { localized } from '../../shared/i18n/messages';
import { send } from '../api/call';
import { FormDialog } from '../features/actions/FormDialog';
import { useAction } from '../features/actions/useAction';
import { type ScannedCode, useCardScan } from '../input/useScan';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { useEffect } from '../ui/effects';
import { messageError, refusalError } from '../ui/errors';
import { SegmentedControl, TextField, toOptions } from '../ui/fields';

const MODES = ['teach', 'try'] as const;

interface Status {
  readonly tone: 'good' | 'waits';
  readonly text: string;
}

export interface ListDialogProps {
  readonly list: ListView;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** Returns null unless `number` can be a code of a list. */
export function toCardRequest(name: string, { code, otherLayout }: ScannedCode, number: string) {
  const readings = otherLayout === undefined ? [code] : [code, otherLayout];
  const action = { kind: 'card', name, readings, number: number.trim() } as const;
  return LIST_CODE_PATTERN.test(action.number) ? ({ op: 'list', action } as const) : null;
}

/** Teaches a guest list where the number is on the campus's cards, and lets a manager try other cards. It never shows a swipe. */
export function CardDialog({ list, view, onClose }: ListDialogProps) {
  const { name, cards, hasKey } = view.lists.find(({ id }) => id === list.id) ?? list;
  const [mode, setMode] = useState<(typeof MODES)[number]>(cards.length === 0 ? 'teach' : 'try');
  const [swipe, setSwipe] = useState<ScannedCode | null>(null);
  const [number, setNumber] = useState('');
  const [status, setStatus] = useState<Status | null>(null);
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (mode === 'teach') field.current?.focus();
  }, [mode]);
  const texts = messages.cards;

  const begin = (nextMode: typeof mode, nextStatus: Status | null = null) => {
    setMode(nextMode);
    setSwipe(null);
    setNumber('');
    setStatus(nextStatus);
    setError(null);
  };
  /** Shows whether a card is on a list. `learned` says what the list has just learned from it. */
  const check = async (card: ScannedCode, learned?: string) => {
    if (!hasKey) return setError(messageError(localized('list_key_missing', name)));
    const response = await send({ op: 'verify', ...card });
    if (!response.ok && response.reason === 'not_permitted' && learned !== undefined) return setStatus({ tone: 'good', text: learned });
    // A card that is used, or is for another day, is on its list all the same.
    const ticket = response.ok ? response : response.ticket;
    if (!response.ok && ticket === undefined && response.reason !== 'bad_code' && response.reason !== 'cannot_check')
      return setError(refusalError(response));
    const listName = !response.ok && response.reason === 'unlisted' ? undefined : ticket?.listName;
    const missing = learned === undefined && ticket === undefined ? texts.notFound : texts.notListed;
    const text = listName === undefined ? missing : texts.listed(listName);
    setStatus({ tone: listName === name ? 'good' : 'waits', text: learned === undefined ? text : `${learned} ${text}` });
  };
  useCardScan((card) => {
    if (busy) return;
    setError(card === null ? messageError(localized('code_incomplete')) : null);
    setSwipe(mode === 'teach' ? card : null);
    setStatus(mode === 'teach' && card !== null ? { tone: 'good', text: texts.read } : null);
    if (mode === 'try' && card !== null) void check(card);
  });
  const request = busy || swipe === null ? null : toCardRequest(name, swipe, number);
  const teach = async () => {
    if (swipe === null || request === null || !(await run(request))?.ok) return;
    const text = learnCardRules(request.action.readings, request.action.number)?.length === 0 ? texts.needsNoRule : texts.learned;
    begin('try', { tone: 'good', text });
    await check(swipe, text);
  };
  const forget = async () => {
    if ((await run({ op: 'list', action: { kind: 'forget-cards', name } }))?.ok) begin('teach', { tone: 'good', text: texts.forgotten });
  };

  const forgetButton = cards.length > 0 && (
    <Button disabled={busy} onClick={() => void forget()}>
      {texts.forget}
    </Button>
  );
  const buttons = { close: messages.common.close, betweenButtons: forgetButton, confirm: mode === 'teach' ? texts.learn : undefined };
  const form = { submit: teach, onClose, disabled: request === null, error, dialog };
  return (
    <FormDialog form={form} title={texts.title(name)} onlineOnly errorInForm {...buttons}>
      <SegmentedControl label={texts.mode} value={mode} options={toOptions(MODES, texts.modes)} onChange={begin} />
      <p>{texts.hints[mode]}</p>
      <p className={status === null ? 'job' : `job job-${status.tone}`} role="status">
        {status?.text ?? texts.waiting}
      </p>
      {mode === 'teach' && <TextField ref={field} label={texts.number} inputMode="numeric" value={number} onValue={setNumber} />}
    </FormDialog>
  );
}
