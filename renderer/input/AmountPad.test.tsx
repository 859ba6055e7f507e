import { describe, expect, it, vi } from 'vitest';
import { findAll, press, render, tap, texts } from '../testing';
import { AmountPad } from './AmountPad';

describe.each([
  ['tapped', (keys: string) => tap(...[...keys].map((key) => key.replace('<', 'Delete')))],
  ['typed', (keys: string) => press(keys.replace('<', '{Backspace}'))],
])('an amount that is %s', (_name, enter) => {
  it.each([
    ['28', 'USD', 2_800, '$28.00', ''],
    ['37.6', 'USD', 3_760, '$37.60', ''],
    ['.05', 'USD', 5, '$0.05', ''],
    ['194<', 'USD', 1_900, '$19.00', ''],
    ['2850', 'USD', 285_000, '$2,850.00', 'That is a lot. If you mean $28.50, type 28.50.'],
    ['1.2.3', 'USD', null, '1.2.3', undefined],
    ['500', 'JPY', 500, '¥500', ''],
  ])('as %s in %s is %s cents', async (keys, currency, cents, shown, warning) => {
    const onChange = vi.fn();
    await render(<AmountPad label="Amount" currency={currency} maxPlausibleCents={50_000} onAmountChange={onChange} />);
    await enter(keys);
    expect(onChange).toHaveBeenLastCalledWith(cents);
    expect(findAll('.amount-value')[0]!.textContent).toBe(shown);
    expect(texts('.amount-warning')[0]).toBe(warning);
  });
});
