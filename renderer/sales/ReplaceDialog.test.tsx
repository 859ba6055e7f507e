import { expect, it } from 'vitest';
import { makeSale, makeSaleItem, makeView, render, texts } from '../testing';
import { ReplaceDialog } from './ReplaceDialog';

it.each([
  [[1], ['No. 1 · Adult']],
  [[1, 2], []],
])('of the tickets %j, it begins with %j', async (tickets, ticked) => {
  await render(<ReplaceDialog sale={makeSale({ items: [makeSaleItem({ tickets })] })} view={makeView()} onClose={() => {}} />);
  expect(texts('[aria-pressed=true] strong')).toEqual(ticked);
});
