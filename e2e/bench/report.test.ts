import { expect, test } from 'vitest';
import { checkBound, compareSamples, drawChart, formatGrid, measureInterleaved, quantile } from './report';

const ROW = { what: 'latency', unit: 'ms', samples: [30, 15, 100] };
const COMPARED_ROW = { ...ROW, reference: { name: 'etcd', samples: [20, 10, 10] } };

test('quantiles are interpolated between sorted samples', () => {
  expect([0, 0.5, 1].map((fraction) => quantile([100, 9, 20, 30], fraction))).toEqual([9, 25, 100]);
});

test.each([
  [{ ...ROW, atMost: 30 }, 'holds'],
  [{ ...ROW, atMost: 0 }, 'MISSED'],
  [{ ...ROW, samples: [], atMost: 30 }, 'MISSED'],
  [{ ...COMPARED_ROW, atMost: 2 }, 'holds'],
  [{ ...COMPARED_ROW, atLeast: 2 }, 'MISSED'],
  [{ ...COMPARED_ROW, atLeast: 1 }, 'ahead'],
])('a bound applies to the median of the ratios, or else of the samples (%#)', (row, result) => {
  expect(checkBound(row)).toBe(result);
});

test('contenders go first in turns, and keep their own results', async () => {
  let turn = 0;
  const results = await measureInterleaved([10, 20], 2, async (contender) => contender + turn++);
  expect(compareSamples('etcd', results)(Number)).toEqual({ samples: [10, 13], reference: { name: 'etcd', samples: [21, 22] } });
});

test('the chart shows the rows next to etcd that have a bound, and a rate even without one', () => {
  const svg = drawChart([{ ...ROW, atMost: 1 }, COMPARED_ROW, { ...COMPARED_ROW, atMost: 2 }, { ...COMPARED_ROW, unit: 'sales/s' }], '');
  expect(svg.match(/\S{3} of etcd, \w+/g)).toEqual(['1.5 of etcd, less', '1.5 of etcd, more']);
  expect(drawChart([{ ...COMPARED_ROW, unit: 'ms/sale', isInChart: true }], '')).toContain('1.5 of etcd, less');
  expect(svg).not.toContain('NaN');
});

test('the grid has the rows with a cell, and marks those that miss their bound', () => {
  const inCell = (row: string, column: string, atMost: number) => ({ ...ROW, atMost, cell: { row, column, text: '30' } });
  expect(formatGrid([ROW])).toBe('');
  expect(formatGrid([inCell('a', 'x', 30), ROW, inCell('a', 'y', 29), inCell('b', 'y', 30)]).split('\n')).toEqual([
    '',
    '|   | x  | y      |',
    '| - | -- | ------ |',
    '| a | 30 | **30** |',
    '| b |    | 30     |',
    '',
  ]);
});
