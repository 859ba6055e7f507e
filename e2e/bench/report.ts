import { escapeXml } from '../../main/lib/xml';

/**
 * One measured figure. If it has a reference, the bound (`atMost` or `atLeast`) applies to the median ratio of its samples to the
 * reference's. Otherwise the bound applies to the median sample.
 */
export interface Row {
  /** The figure's label in the table. */
  readonly what: string;
  readonly unit: string;
  readonly samples: readonly number[];
  /** The measurement to compare with, such as etcd's. It has one sample for each of this row's samples, taken in the same pass. */
  readonly reference?: { readonly name: string; readonly samples: readonly number[] };
  readonly atMost?: number;
  readonly atLeast?: number;
  /** Puts the figure into the chart, although it is no rate and has no bound. */
  readonly isInChart?: boolean;
  /** The figure's place and text in the grid that is printed below the table. */
  readonly cell?: { readonly row: string; readonly column: string; readonly text: string };
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Returns a quantile of the samples, interpolating between neighbours. `fraction` is from 0 to 1. Returns NaN if there are no samples. */
export function quantile(samples: readonly number[], fraction: number): number {
  const sorted = Float64Array.from(samples).sort();
  const rank = fraction * (sorted.length - 1);
  const [below, above] = [sorted[Math.floor(rank)]!, sorted[Math.ceil(rank)]!];
  return below + (above - below) * (rank % 1);
}

export function median(samples: readonly number[]): number {
  return quantile(samples, 0.5);
}

/**
 * Measures each contender once per pass, and returns the results by contender. The order of the contenders alternates between passes, so
 * that a drift in the machine's speed favours none of them.
 */
export async function measureInterleaved<C, R>(
  contenders: readonly C[],
  passes: number,
  measure: (contender: C) => Promise<R>,
): Promise<R[][]> {
  const results = contenders.map((): R[] => []);
  const order = [...contenders.entries()];
  for (let pass = 0; pass < passes; pass += 1) {
    for (const [index, contender] of order) results[index]!.push(await measure(contender));
    order.reverse();
  }
  return results;
}

/** Returns a function that picks a row's samples from the results of `measureInterleaved`. The second contender, if any, is the reference. */
export function compareSamples<R>(name: string, [ours, theirs]: readonly R[][]) {
  return (pick: (result: R) => number): Pick<Row, 'samples' | 'reference'> => ({
    samples: ours!.map(pick),
    ...(theirs && { reference: { name, samples: theirs.map(pick) } }),
  });
}

/** Labels a row as the baseline's, and removes its bound. */
export function toBaselineRow({ atMost: _, ...row }: Row): Row {
  return { ...row, what: `baseline: ${row.what}` };
}

function computeRatios({ samples, reference }: Row): number[] | undefined {
  return reference?.samples.map((theirs, pass) => samples[pass]! / theirs);
}

/** Reports whether a row is within its bound. "ahead" means that the row is within its bound and also at least as good as its reference. */
export function checkBound(row: Row): '' | 'holds' | 'ahead' | 'MISSED' {
  const bound = row.atMost ?? row.atLeast;
  if (bound === undefined) return '';
  const value = median(computeRatios(row) ?? row.samples);
  const reaches = (limit: number) => (row.atMost === undefined ? value >= limit : value <= limit);
  if (!reaches(bound)) return 'MISSED';
  return row.reference !== undefined && reaches(1) ? 'ahead' : 'holds';
}

function formatNumber(value: number): string {
  return `${value >= 100 ? Math.round(value) : Number(value.toPrecision(3))}`;
}

function formatSamples(samples: readonly number[] | undefined): string {
  if (!samples?.every(Number.isFinite)) return '';
  const [min, middle, max] = [0, 0.5, 1].map((fraction) => formatNumber(quantile(samples, fraction)));
  return min === max ? middle! : `${middle} [${min}..${max}]`;
}

export function formatTable(rows: readonly Row[]): string {
  const header = ['figure', 'unit', 'Quorum Kiosk', 'next to', 'ratio', 'bound', 'result'];
  const formatBound = (sign: string, value?: number) => (value === undefined ? '' : `${sign} ${formatNumber(value)}`);
  const body = rows.map((row) => [
    row.what,
    row.unit,
    formatSamples(row.samples),
    row.reference === undefined ? '' : `${row.reference.name} ${formatSamples(row.reference.samples)}`,
    formatSamples(computeRatios(row)),
    formatBound('<=', row.atMost) + formatBound('>=', row.atLeast),
    checkBound(row),
  ]);
  return formatColumns(header, body);
}

/** Lays out the rows that have a `cell`. Those that miss their bound are in bold. Returns an empty string if there are none. */
export function formatGrid(rows: readonly Row[]): string {
  const cells = rows.flatMap(({ cell, ...row }) =>
    cell === undefined ? [] : [{ ...cell, text: checkBound(row) === 'MISSED' ? `**${cell.text}**` : cell.text }],
  );
  if (cells.length === 0) return '';
  const columns = [...new Set(cells.map(({ column }) => column))];
  const findText = (row: string, column: string) => cells.find((cell) => cell.row === row && cell.column === column)?.text ?? '';
  const body = [...new Set(cells.map(({ row }) => row))].map((row) => [row, ...columns.map((column) => findText(row, column))]);
  return `\n${formatColumns(['', ...columns], body)}`;
}

function formatColumns(header: readonly string[], body: readonly (readonly string[])[]): string {
  const widths = header.map((_, column) => Math.max(...[header, ...body].map((cells) => cells[column]!.length)));
  const lines = [header, widths.map((width) => '-'.repeat(width)), ...body];
  return lines.map((cells) => `| ${cells.map((cell, column) => cell.padEnd(widths[column]!)).join(' | ')} |\n`).join('');
}

const WIDTH = 760;
const LABEL_WIDTH = 380;
const BAR_WIDTH = 275;
const ROW_HEIGHT = 46;
const TOP_MARGIN = 58;

/** Draws the rows next to etcd that are a rate, have a bound or ask for it as an SVG chart, for light and dark pages. */
export function drawChart(rows: readonly Row[], caption: string): string {
  const isRate = (row: Row) => row.unit.endsWith('/s');
  const chartRows = rows.filter((row) => row.reference?.name === 'etcd' && (isRate(row) || row.atMost !== undefined || row.isInChart));
  const height = TOP_MARGIN + chartRows.length * ROW_HEIGHT + 18;
  const parts = chartRows.map((row, index) => {
    const y = TOP_MARGIN + index * ROW_HEIGHT;
    const [ours, theirs] = [median(row.samples), median(row.reference!.samples)];
    const longest = Math.max(ours, theirs);
    const drawBar = (value: number, top: number, kind: string) => {
      const width = Math.max(2, (value / longest) * BAR_WIDTH);
      return `<rect class="${kind}" x="${LABEL_WIDTH}" y="${top}" width="${width.toFixed(1)}" height="14" rx="2"/><text class="value" x="${(LABEL_WIDTH + width + 6).toFixed(1)}" y="${top + 11}">${escapeXml(`${formatNumber(value)} ${row.unit}`)}</text>`;
    };
    return [
      `<text class="label" x="${LABEL_WIDTH - 12}" y="${y + 15}">${escapeXml(row.what)}</text>`,
      `<text class="ratio" x="${LABEL_WIDTH - 12}" y="${y + 31}">${escapeXml(`${formatNumber(median(computeRatios(row)!))} of etcd, ${isRate(row) ? 'more' : 'less'} is better`)}</text>`,
      drawBar(ours, y + 3, 'ours'),
      drawBar(theirs, y + 20, 'theirs'),
    ].join('\n');
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${escapeXml(caption)}">
<style>
text { font: 12px system-ui, sans-serif; fill: #24292f; }
.label, .ratio { text-anchor: end; }
.label { font-weight: 600; }
.ratio, .caption { fill: #57606a; font-size: 11px; }
.ours { fill: #0a6b4f; }
.theirs { fill: #b0b7bf; }
.back { fill: #ffffff; }
@media (prefers-color-scheme: dark) { text { fill: #e6edf3; } .ratio, .caption { fill: #9198a1; } .ours { fill: #2fbf8f; } .theirs { fill: #6e7681; } .back { fill: #0d1117; } }
</style>
<rect class="back" width="${WIDTH}" height="${height}" rx="6"/>
<rect class="ours" x="16" y="14" width="12" height="12" rx="2"/><text x="34" y="24">Quorum Kiosk</text>
<rect class="theirs" x="132" y="14" width="12" height="12" rx="2"/><text x="150" y="24">etcd</text>
<text class="caption" x="16" y="44">${escapeXml(caption)}</text>
${parts.join('\n')}
</svg>
`;
}
