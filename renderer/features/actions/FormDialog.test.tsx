import { act, renderHook } from '@testing-library/react/pure';
import { expect, it, vi } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import { APPLIED, isDisabled, kiosk, makeRefusal, render, tap, texts } from '../../testing';
import { useEdits } from './edits';
import { type Draft, FormDialog, useForm } from './FormDialog';

const PAY_OUT = { op: 'shift', action: { kind: 'out', cents: 500, reason: 'Ice' } } as const;
const PAID = { ...APPLIED, op: 'shift', shift: 3, expected: 0 } as const;

function Form(props: Partial<Parameters<typeof useForm<'shift', never, { name: string }>>[0]>) {
  return <FormDialog title="Form" form={useForm({ toRequest: () => PAY_OUT, onClose() {}, ...props })} />;
}

it.each<[string, Draft<'shift'>, Response, string[]]>([
  ['closes once it is saved', PAY_OUT, PAID, ['execute', 'onClose', 'onSaved']],
  ['stays open if it is refused', PAY_OUT, makeRefusal('shift', 'faulty'), ['execute', 'onRefused']],
  ['closes without a request if nothing has changed', 'unchanged', PAID, ['onClose']],
])('a form %s', async (_name, draft, response, expected) => {
  const calls = { execute: vi.fn(() => response), onClose: vi.fn(), onSaved: vi.fn(), onRefused: vi.fn() };
  const { execute, ...callbacks } = calls;
  await render(<Form toRequest={() => draft} {...callbacks} />, { execute });
  await tap('Save');
  for (const [name, call] of Object.entries(calls)) expect(call, name).toHaveBeenCalledTimes(expected.includes(name) ? 1 : 0);
});

it('a form can’t be saved again while it waits for the response', async () => {
  await render(<Form />);
  await tap('Save');
  expect(isDisabled('Save')).toBe(true);
});

it('a form asks about a colleague’s change, but not about what it has saved itself', async () => {
  const form = (saved: string, name: string) => <Form overwrite={{ saved: { name: saved }, edits: { name }, labels: { name: 'Name' } }} />;
  const { rerender } = await render(form('Ann', 'Ben'), { execute: PAID });
  await tap('Save');
  rerender(form('Ben', 'Kim'));
  await tap('Save');
  rerender(form('Lee', 'Max'));
  await tap('Save');
  expect(texts('.conflict')).toEqual(['Name Before Ben Now Lee Yours Max']);
  expect(kiosk.calls('execute')).toHaveLength(2);
});

it('a tick that is set to what it was is no edit, so it can’t give back what a colleague takes away', () => {
  const { result, rerender } = renderHook(useEdits, { initialProps: { sell: true, void: false } });
  act(() => result.current.edit({ sell: true, void: true }));
  rerender({ sell: false, void: false });
  expect(result.current.entries).toEqual({ sell: false, void: true });
});
