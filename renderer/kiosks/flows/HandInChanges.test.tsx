import { expect, it } from 'vitest';
import { localized } from '../../../shared/i18n/messages';
import { render, tap, textOf } from '../../testing';
import { useHandInChanges } from './HandInChanges';

const CHANGES = [
  { note: localized('lost_movement', 1, 2, 'out', '$15.00', 'Ice'), id: 'aaaaaa', unticked: localized('lost_cash_again') },
  { note: localized('lost_cancelled', 'Derby'), id: 'bbbbbb' },
];

function Question() {
  const { list, choice } = useHandInChanges(CHANGES);
  return (
    <>
      {list}
      {JSON.stringify(choice)}
    </>
  );
}

it('starts a repeated pay-out unticked, says why, and answers with what the manager has changed', async () => {
  await render(<Question />);
  expect([...document.querySelectorAll('input')].map(({ checked }) => checked)).toEqual([false, true]);
  expect(textOf()).toMatch(/\(Ice\)\. Unticked, because the same amount was entered in this shift since.*\{"without":\[\]\}/);
  await tap(/Ice/, /Derby/);
  expect(textOf()).toContain('{"without":["bbbbbb"],"with":["aaaaaa"]}');
});
