import { expect, it } from 'vitest';
import { findAll, isDisabled, render, tap } from '../testing';
import { Output } from './Output';

it('shows huge output in pages, from its end, and leaves nothing out', async () => {
  const text = Array.from({ length: 50_000 }, (_, index) => `sale ${index}`).join(', ');
  const { container } = await render(<Output text={text} timeZone="UTC" />);
  expect(findAll('*').length).toBeLessThan(50);
  const pages = [container.firstChild!.textContent];
  while (!isDisabled('Previous page')) {
    await tap('Previous page');
    pages.unshift(container.firstChild!.textContent);
  }
  expect(pages).toHaveLength(3);
  expect(pages.join('')).toBe(text);
});
