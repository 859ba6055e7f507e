import { expect, it } from 'vitest';
import type { KnownRequest } from '../../core/engine';
import { findEarlier } from './repeats';

const closing = (shift: number) => ({ kind: 'close', shift, counted: 0 });
const pending = { command: { op: 'shift', action: closing(2) } };
const decision = { stored: { fingerprint: JSON.stringify(['shift', closing(1)]) } };
const find = (op: string, known: object) => findEarlier(op, { pending: null, decision: null, ...known } as KnownRequest);

it('a repeat takes the choices of the attempt that the log has decided, and those of a pending one only until then', () => {
  expect(find('shift', {})).toBeUndefined();
  expect(find('shift', { pending })).toEqual({ op: 'shift', action: closing(2) });
  expect(find('shift', { pending, decision })).toEqual({ op: 'shift', action: closing(1) });
});

it('a repeat takes nothing from an attempt with another op', () => {
  expect(find('hold', { pending, decision })).toBeUndefined();
});
