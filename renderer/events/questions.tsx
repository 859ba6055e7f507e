// What the forms for events ask before they save something that is allowed, but seldom meant.

import { type ReactNode, useRef, useState } from 'react';
import type { EventState } from '../../shared/domain/events/events';
import type { CategorySpec } from '../../shared/domain/site/site';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { describeEventDate, formatMoney, formatNumber } from '../ui/format';
import { ScrollRegion } from '../ui/layout';

export interface Question {
  readonly title: string;
  /** What has caused the question. Without any, it is not asked. `action` is a button that gives another answer. */
  readonly facts: readonly { readonly text: string; readonly action?: ReactNode }[];
  readonly hint: string;
  /** The answer that saves, if there is one. */
  readonly confirm?: string | undefined;
}

/**
 * Returns `ask`, which shows the first question that has no answer yet, and reports whether there was one. Its answer calls `saveAgain`.
 * The caller must render `dialog`, outside of any form.
 */
export function useQuestions(saveAgain: () => void) {
  const answered = useRef(new Set<string>());
  const [shown, setShown] = useState<Question | null>(null);
  const identify = ({ facts }: Question) => facts.map(({ text }) => text).join('\n');
  const ask = (questions: readonly Question[]) => {
    const open = questions.find((question) => question.facts.length > 0 && !answered.current.has(identify(question)));
    setShown(open ?? null);
    return open !== undefined;
  };
  const close = () => setShown(null);
  const confirm = (question: Question) => {
    answered.current.add(identify(question));
    close();
    saveAgain();
  };
  const dialog = shown !== null && (
    <Dialog key={shown.title} title={shown.title} onClose={close}>
      <ScrollRegion className="scroll stack" aria-label={shown.title}>
        {shown.facts.map(({ text, action }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the games of a doubleheader have one text, and the list never changes
          <div key={index} className="question-fact">
            <p className="dialog-warning">{text}</p>
            {action}
          </div>
        ))}
        <p>{shown.hint}</p>
      </ScrollRegion>
      <DialogActions focusClose close={messages.common.back} confirm={shown.confirm} onConfirm={() => confirm(shown)} />
    </Dialog>
  );
  return { ask, close, dialog };
}

/** Asks about the comps that cost money, unless they are `saved` like that already. */
export function askAboutPaidComps(prices: readonly CategorySpec[], saved: readonly CategorySpec[], currency: string): Question {
  const { text, ...texts } = messages.events.paidComp;
  const isSaved = ({ id, name }: CategorySpec) => saved.some((old) => old.id === id && old.name === name && old.comp && old.price > 0);
  const paid = prices.filter((price) => price.comp && price.price > 0 && !isSaved(price));
  return { ...texts, facts: paid.map(({ name, price }) => ({ text: text(name, formatMoney(price, currency)) })) };
}

/** Asks about the new quotas that are below what their prices have `sold`. */
export function askAboutLowQuotas(
  prices: readonly CategorySpec[],
  saved: readonly CategorySpec[],
  sold: Readonly<Record<string, number>>,
): Question {
  const { text, ...texts } = messages.events.lowQuota;
  const facts = prices.flatMap(({ id, name, quota }) => {
    const isLow = quota !== undefined && quota < (sold[id] ?? 0) && quota !== saved.find((old) => old.id === id)?.quota;
    return isLow ? { text: text(name, formatNumber(quota), formatNumber(sold[id]!)) } : [];
  });
  return { ...texts, facts };
}

interface TwinAnswers {
  /** Called with the event that a new game is said to be. */
  readonly onSame?: ((twin: EventState) => void) | undefined;
  /** False if the kiosk would refuse the game, because another has its very name and start. */
  readonly mayBeOther: boolean;
}

/** Asks whether a game is one of the `twins`, as a calendar's import does. */
export function askAboutTwins(twins: readonly EventState[], timeZone: string, { onSame, mayBeOther }: TwinAnswers): Question {
  const texts = messages.events.twin;
  const facts = twins.map((twin) => ({
    text: messages.calendar.similar(twin.name, describeEventDate(twin, timeZone)),
    action: onSame && (
      <Button aria-label={texts.sameLabel(twin.name)} onClick={() => onSame(twin)}>
        {texts.same}
      </Button>
    ),
  }));
  const hint = onSame && mayBeOther ? `${messages.calendar.movedOrNew} ${texts.hint}` : texts.hint;
  return { title: texts.title, facts, hint, confirm: mayBeOther ? texts.other : undefined };
}
