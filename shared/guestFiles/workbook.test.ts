import { describe, expect, it } from 'vitest';
import { buildShownWorkbook, buildWorkbook, dateCell, formattedCell, numberCell } from '../testing/workbook';
import { readSheets } from './tables';

const readRows = async (bytes: Uint8Array) => (await readSheets(bytes))[0]!.rows;

describe('a cell of a workbook', () => {
  it.each<readonly [string, number | string, string]>([
    ['"S"0000000', 41_234, 'S0041234'],
    ['\\S0000000;;', 41_234, 'S0041234'],
    ['000\\-00\\-0000', 4_123_456, '004-12-3456'],
    ['0000000', 234, '0000234'],
    ['"S"General', 41_234, 'S41234'],
    ['"S-"@', 'ab123', 'S-ab123'],
    ['"S"0000000', 'T0041234', 'T0041234'],
    ['"S"0000000', 41_234.5, '41234.5'],
    ['"S"0', 7.523_27e20, '7.52327e+20'],
    ...['#,##0', '0.00', '0%', '0.00E+00', '"$"0', '0,', ';;;', '"S'].map((format) => [format, 1_234_567, '1234567'] as const),
  ])('with the format %s and the value %s is %s', async (format, value, text) => {
    expect(await readRows(buildShownWorkbook({ formats: [format] }, [[formattedCell(value)]]))).toEqual([[text]]);
  });

  it.each([
    ['0', '2027-10-03'],
    ['false', '2027-10-03'],
    ['1', '2031-10-04'],
    ['true', '2031-10-04'],
  ])('counts its days from the year that date1904="%s" says', async (date1904, day) => {
    const [[date = ''] = []] = await readRows(buildShownWorkbook({ date1904 }, [[dateCell('2027-10-03T19:00')]]));
    expect(date.slice(0, 19)).toBe(`${day}T19:00:00`);
  });

  it('is read without the words of a cell that are struck through', async () => {
    const run = (text: string, font: string) => `<r><rPr>${font}</rPr><t>${text}</t></r>`;
    const cells = [run('2', '<strike/>') + run(' 4', '<strike val="false"/>'), run('Ann', '<strike val="true"/>'), '<t>Bo</t>'];
    const row = cells.map((cell) => `<c t="inlineStr"><is>${cell}</is></c>`).join('');
    expect(await readRows(buildWorkbook(`<row>${row}</row>`))).toEqual([['4', '', 'Bo']]);
  });

  it('is read however its program has written it', async () => {
    const cells = [
      '<x:c t="inlineStr"><x:is><x:r><x:t>A &amp; </x:t></x:r><x:r><x:t>&#x20BB7;_x0041_</x:t></x:r><x:rPh><x:t>no</x:t></x:rPh></x:is></x:c>',
      '<c t="str"><f>A1&amp;"x"</f><v>result</v></c><c t="e"><v>#DIV/0!</v></c><c s="1"/><c t="b"><v>1</v></c>',
      '<c r="G1" t="d"><v>2027-10-03T19:00:00</v></c>',
    ];
    expect(await readRows(buildWorkbook(`<row>${cells.join('')}</row><row r="3"><c><v>7.0</v></c></row>`))).toEqual([
      ['A & 𠮷A', 'result', '', '', 'true', '', '2027-10-03T19:00:00.500Z'],
      [],
      ['7'],
    ]);
  });
});

it.each([
  ['all rows are hidden', buildShownWorkbook({ hiddenRows: [1] }, [['QX70011']]), 'guests_all_hidden'],
  ['only a hidden sheet has rows', buildShownWorkbook({ hiddenSheets: [2] }, [], [['QX70011']]), 'guests_all_hidden'],
  ['a number is none', buildWorkbook([[numberCell('x')]]), 'guests_not_a_table'],
  ['a shared string is missing', buildWorkbook('<row><c t="s"><v>0</v></c></row>'), 'guests_not_a_table'],
  ['its XML breaks off', buildWorkbook('<row><c><v>1'), 'guests_not_a_table'],
])('a workbook is refused if %s', async (_, bytes, code) => {
  await expect(readSheets(bytes)).rejects.toMatchObject({ said: { code } });
});
