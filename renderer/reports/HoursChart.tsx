import { useMemo, useRef } from 'react';
import uPlot from 'uplot';
import { toKnownTimeZone } from '../../shared/domain/site/region';
import { toDate } from '../../shared/i18n/formatters';
import 'uplot/dist/uPlot.min.css';
import type { SalesReport } from '../../shared/api/reports';
import { currentSettings } from '../api/useSettings';
import { messages, region, useLanguage } from '../messages';
import { useEffect } from '../ui/effects';
import { formatDate, formatMoney, formatNumber } from '../ui/format';
import { type Bars, formatTickLabels, toBars } from './bars';

const HEIGHT_PX = 240;
/** The width of the printed chart, which fits an A4 page. It also applies while its tab is hidden, as it is still printed then. */
const PRINT_WIDTH_PX = 640;
const SECONDS_PER_HOUR = 3_600;
const HOURS_PER_DAY = 24;
/** The allowed intervals between labels on the time axis, in hours, for hourly and for daily bars. */
const TICK_STEPS_HOURS = { hour: [1, 2, 3, 6, 12, 24], day: [24, 48, 168, 336, 720] } as const;
/** The height of the time axis, with room for two lines: the hour and the date. */
const AXIS_HEIGHT_PX = 42;
/** The margin at each end of the time axis, as a fraction of one bar's interval (an hour or a day). */
const MARGIN_RATIO = 0.5;
/** The line height of the labels above a bar. */
const LINE_HEIGHT_PX = 18;

interface HoursChartProps {
  readonly hours: SalesReport['hours'];
  readonly timeZone: string;
  readonly currency: string;
}

/** A chart of the tickets sold by hour or day. It is hidden from screen readers, because a table shows the same figures. */
export function HoursChart({ hours, timeZone, currency }: HoursChartProps) {
  const container = useRef<HTMLDivElement>(null);
  const language = useLanguage();
  const bars = useMemo(() => toBars(hours, timeZone), [hours, timeZone]);
  const plot = useRef<uPlot>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts depend on the language and the region
  useEffect(() => {
    const element = container.current;
    if (element === null) return undefined;
    const getWidth = () => element.clientWidth || PRINT_WIDTH_PX;
    const chart = new uPlot(createChartOptions(bars.unit, getWidth(), timeZone, currency), [[], [], []], element);
    plot.current = chart;
    const observer = new ResizeObserver(() => chart.setSize({ width: getWidth(), height: HEIGHT_PX }));
    observer.observe(element);
    // A canvas does not follow CSS changes, so redraw the chart when the system's colour scheme or the app's theme changes.
    const darkScheme = matchMedia('(prefers-color-scheme: dark)');
    // Make the chart rebuild its cached drawing paths too, or the bars would keep their original colour.
    const redraw = () => chart.redraw(true, true);
    darkScheme.addEventListener('change', redraw);
    const themeObserver = new MutationObserver(redraw);
    themeObserver.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    // Always print in the light theme, because the dark theme's light text would be invisible on white paper.
    const { dataset } = document.documentElement;
    const beforePrint = () => {
      dataset.theme = 'light';
      chart.setSize({ width: PRINT_WIDTH_PX, height: HEIGHT_PX });
      redraw();
    };
    const afterPrint = () => {
      dataset.theme = currentSettings().theme;
      chart.setSize({ width: getWidth(), height: HEIGHT_PX });
      redraw();
    };
    window.addEventListener('beforeprint', beforePrint);
    window.addEventListener('afterprint', afterPrint);
    return () => {
      observer.disconnect();
      themeObserver.disconnect();
      darkScheme.removeEventListener('change', redraw);
      window.removeEventListener('beforeprint', beforePrint);
      window.removeEventListener('afterprint', afterPrint);
      chart.destroy();
    };
  }, [bars.unit, timeZone, currency, language, region]);
  // When sales come in, update only the data, which is much cheaper than recreating the chart.
  // biome-ignore lint/correctness/useExhaustiveDependencies: these changes recreate the chart, which then needs its data again
  useEffect(() => {
    plot.current?.setData([bars.from, bars.tickets, bars.cents]);
  }, [bars, currency, language, region]);
  const dates = [hours[0], hours.at(-1)].flatMap((hour) => (hour === undefined ? [] : formatDate(hour.from, timeZone)));
  return (
    <figure className="card chart" aria-hidden="true">
      <figcaption>
        {messages.reports.chart[bars.unit]} <span className="note">{[...new Set(dates)].join(' – ')}</span>
      </figcaption>
      <div ref={container} className="chart-place" />
    </figure>
  );
}

/** Returns the chart's options. The colours are read on each redraw, because the theme can change. */
function createChartOptions(unit: Bars['unit'], width: number, timeZone: string, currency: string): uPlot.Options {
  const style = getComputedStyle(document.documentElement);
  const colorGetter = (name: string) => () => resolveColor(style.getPropertyValue(name));
  const font = `14px ${style.getPropertyValue('--font')}`;
  const axis = {
    stroke: colorGetter('--ink-quiet'),
    font,
    grid: { show: false },
    ticks: { show: false },
  };
  const barPaths = uPlot.paths.bars!({ size: [0.6, 88], radius: 0.08 });
  const fromZero: uPlot.Scale = { range: (_chart, min, max) => uPlot.rangeNum(Math.min(0, min), Math.max(1, max), 0.1, true) };
  const paddingSeconds = MARGIN_RATIO * SECONDS_PER_HOUR * (unit === 'hour' ? 1 : HOURS_PER_DAY);
  return {
    width,
    height: HEIGHT_PX,
    padding: [2 * LINE_HEIGHT_PX, 0, 0, 0],
    hooks: { draw: [(chart) => drawBarLabels(chart, currency, style)] },
    tzDate: (seconds) => uPlot.tzDate(toDate(seconds * 1_000), toKnownTimeZone(timeZone)),
    cursor: { show: false },
    legend: { show: false },
    scales: {
      x: { time: true, range: ({ data: [times] }) => [times[0]! - paddingSeconds, times[times.length - 1]! + paddingSeconds] },
      tickets: fromZero,
    },
    series: [
      {},
      {
        label: messages.reports.tickets,
        scale: 'tickets',
        fill: colorGetter('--accent'),
        // Draw no outline, because it would show up as a line for bars of zero height.
        width: 0,
        paths: barPaths,
        points: { show: false },
      },
      // The revenue is not plotted. `drawBarLabels` shows it as a label above each bar.
      { scale: 'money', show: false },
    ],
    axes: [
      {
        ...axis,
        size: AXIS_HEIGHT_PX,
        border: { show: true, stroke: colorGetter('--line-strong'), width: 1 },
        // A date with a year is wider.
        space: (_chart, _axis, from, to) => (/\d{4}/.test(formatTickLabels([from, to], unit, timeZone).join()) ? 112 : 64),
        incrs: TICK_STEPS_HOURS[unit].map((hours) => hours * SECONDS_PER_HOUR),
        values: (_chart, ticks) => formatTickLabels(ticks, unit, timeZone),
      },
      {
        ...axis,
        scale: 'tickets',
        size: 52,
        values: (_chart, ticks) => ticks.map((tick) => (tick === null ? null : formatNumber(tick))),
        filter: (_chart, ticks) => ticks.map((tick) => (Number.isInteger(tick) ? tick : null)),
      },
    ],
  };
}

/** Draws the ticket count and the revenue above each bar. It draws nothing if the labels would overlap. */
function drawBarLabels(chart: uPlot, currency: string, style: CSSStyleDeclaration): void {
  const { ctx, bbox } = chart;
  const [times, tickets, cents] = chart.data as [number[], number[], number[]];
  const amounts = cents.map((amount) => formatMoney(amount, currency, true));
  const setFont = (weight: number, color: string) => {
    ctx.font = `${weight} ${14 * uPlot.pxRatio}px ${style.getPropertyValue('--font')}`;
    ctx.fillStyle = resolveColor(style.getPropertyValue(color));
  };
  const writeLine = (texts: readonly string[], linesUp: number) => {
    for (const [index, text] of texts.entries()) {
      const top = chart.valToPos(Math.max(0, tickets[index]!), 'tickets', true);
      ctx.fillText(text, chart.valToPos(times[index]!, 'x', true), top - (2 + linesUp * LINE_HEIGHT_PX) * uPlot.pxRatio);
    }
  };
  // Save and restore the canvas state, because uPlot caches the styles it has set and assumes that they are unchanged.
  ctx.save();
  ctx.textAlign = 'center';
  ctx.textBaseline = 'bottom';
  setFont(400, '--ink-quiet');
  if (amounts.every((text) => ctx.measureText(`${text} `).width < bbox.width / times.length)) {
    writeLine(amounts, 0);
    setFont(700, '--ink');
    writeLine(tickets.map(formatNumber), 1);
  }
  ctx.restore();
}

/** Resolves a CSS colour value by applying it to a temporary element, because a canvas does not understand light-dark(). */
function resolveColor(value: string): string {
  const probe = document.createElement('span');
  probe.style.color = value;
  document.body.append(probe);
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}
