import { useState } from 'react';
import type { Unseen } from '../../../shared/commands/site/recover';
import { MAX_CAPACITY } from '../../../shared/constants';
import { countFrozen, suggestUnseenCount, type UnsoldStock } from '../../../shared/domain/reserves/unseen';
import { messages } from '../../messages';
import { TextField } from '../../ui/fields';
import { formatNumber } from '../../ui/format';

export interface EventField {
  readonly event: string;
  readonly label: string;
  readonly initial: number;
}

/**
 * Provides one input per event (`fields`), for a count of tickets, and the values entered (`numbers`). `numbers` is null until all of them
 * are valid.
 */
export function useEventFields(events: readonly EventField[]) {
  const [texts, setTexts] = useState<ReadonlyMap<string, string>>(new Map());
  const getText = ({ event, initial }: EventField) => texts.get(event) ?? String(initial);
  const numbers = events.map((field) => ({ event: field.event, n: Number.parseInt(getText(field), 10) }));
  const fields = events.map((field) => (
    <TextField
      key={field.event}
      label={field.label}
      inputMode="numeric"
      value={getText(field)}
      error={Number(getText(field)) > MAX_CAPACITY ? messages.events.numberError(formatNumber(MAX_CAPACITY)) : null}
      onValue={(text) => setTexts(new Map(texts).set(field.event, text.replace(/\D/g, '')))}
    />
  ));
  return { fields, numbers: numbers.every(({ n }) => n <= MAX_CAPACITY) ? numbers : null };
}

/** Returns the field that asks how many of an event's `remaining` tickets may have been sold unseen. It starts with the suggestion. */
export function toUnseenField({ id, name }: { readonly id: string; readonly name: string }, remaining: number): EventField {
  return { event: id, label: messages.flows.recover.unseen(name, formatNumber(remaining)), initial: suggestUnseenCount(remaining) };
}

/** Says how many tickets a recovery or a restore will freeze for these estimates, margins included. */
export function FrozenTotal({ unseen, findStock }: { unseen: Unseen | null; findStock: (event: string) => UnsoldStock }) {
  if (!unseen?.length) return null;
  const total = unseen.reduce((sum, { event, n }) => sum + countFrozen(findStock(event), n), 0);
  const estimated = unseen.reduce((sum, { event, n }) => sum + Math.min(findStock(event).free, n), 0);
  const texts = messages.flows.recover;
  return (
    <p className="form-total" role="status">
      {texts.total(formatNumber(total))} {total > estimated && texts.margin(formatNumber(total - estimated))}
    </p>
  );
}
