import { expect, it, vi } from 'vitest';

vi.mock('./electron', () => ({ powerSaveBlocker: {} }));
const { isBlockedKey } = await import('./kioskMode');

const noModifiers = { control: false, meta: false, alt: false };

it('blocks keys that lead out of the page, and allows those for typing', () => {
  for (const key of ['F1', 'F5', 'F11', 'F12', 'Meta', 'BrowserBack']) expect(isBlockedKey({ ...noModifiers, key }), key).toBe(true);
  for (const key of ['q', 'w', 'r', 'p', 'Tab', '+', 'I']) expect(isBlockedKey({ ...noModifiers, control: true, key }), key).toBe(true);
  for (const key of ['F4', 'Tab', 'ArrowLeft', ' ']) expect(isBlockedKey({ ...noModifiers, alt: true, key }), key).toBe(true);
  expect(isBlockedKey({ ...noModifiers, meta: true, key: 'q' })).toBe(true);
  for (const key of ['1', 'a', 'Enter', 'Escape', 'Tab', 'ArrowLeft', 'f', 'F'])
    expect(isBlockedKey({ ...noModifiers, key }), key).toBe(false);
  for (const key of ['a', 'c', 'v', 'x', 'z']) expect(isBlockedKey({ ...noModifiers, control: true, key }), key).toBe(false);
  // AltGr+E on a German keyboard.
  expect(isBlockedKey({ ...noModifiers, control: true, alt: true, key: '€' })).toBe(false);
});
