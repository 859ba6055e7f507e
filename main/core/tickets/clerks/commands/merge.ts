/** The part of `merge` about clerks. */
import type { Slot } from '../../../../../shared/ballot';
import type { MergeCommand } from '../../../../../shared/commands/handIn/merge.format';
import type { FactOf } from '../../../../../shared/domain/handIn/facts';
import type { State } from '../../handler';
import { clerk } from './clerk';

/** Takes all of a command's facts about one clerk at once, because the rules for managers span them. Repeating it changes nothing. */
export function mergeClerk(state: State, target: string, { facts, from: _, ...base }: MergeCommand, slot: Slot): boolean {
  const find = <Kind extends 'clerk' | 'permissions' | 'pin' | 'disabled'>(kind: Kind) =>
    facts.find((fact): fact is FactOf<Kind> => fact.kind === kind && 'clerk' in fact && fact.clerk === target);
  const [name, permissions, pin, disabled] = [find('clerk')?.value, find('permissions')?.value, find('pin')?.value, find('disabled')];
  const run = (action: Parameters<typeof clerk.apply>[1]['action']) => clerk.apply(state, { ...base, op: 'clerk', action }, slot, 1).ok;
  if (!state.clerks.has(target) && !(name && permissions && pin && run({ kind: 'add', target, name, permissions, pin }))) return false;
  return run({ kind: 'change', target, name, permissions, pin, active: disabled && disabled.value === null });
}
