import { expect, it } from 'vitest';
import { News } from './news';

it('tells who has come and gone, and who leads, once each', () => {
  const news = new News();
  const tell = (connected: number[], leader: number | null, notSelling: string | null = null) =>
    news.describe({ kiosk: 1, members: [1, 2, 3], connected, leader, notSelling });
  expect(tell([], null)).toBeNull();
  expect(tell([2, 3], 3)).toBe('* kiosks 2 3 are here; kiosk 3 is the leader');
  expect(tell([2, 3], 3)).toBeNull();
  expect(tell([2], 1, 'they are electing a leader')).toBe('* kiosk 3 has gone');
  expect(tell([2], 2)).toBe('* kiosk 2 is the leader');
  expect([tell([2], null), tell([2], 2)]).toEqual([null, null]);
  expect(tell([2, 3, 4], 2)).toBe('* kiosk 3 is back; kiosk 4 is here');
  expect(tell([4], 2)).toBe('* kiosks 2 3 have gone; too few are left for a majority');
  expect(tell([2, 4], 2)).toBe('* kiosk 2 is back; kiosk 2 is the leader');
});
