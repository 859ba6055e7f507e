import { describe, expect, it } from 'vitest';
import type { SaleView } from '../../shared/api/service';
import { CATALOGUES } from '../../shared/i18n';
import { LANGUAGES } from '../../shared/i18n/languages';
import { formatAmount } from './format';
import { type PageDeps, renderTicketPreviews } from './index';
import { layOutSheets, renderJob } from './pages';
import { receiptSvgs } from './receipt';
import type { PrintJob } from './records';
import { measureText } from './svg';
import { makeItem, makeSale, makeJob as queuedJob } from './testing/job';
import { ticketSvg } from './ticket';

const DEPS: PageDeps = {
  site: { uid: 'uid00000', id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'America/Los_Angeles' },
  encodeTicket: ({ event, number, sale }) => `QK2${event}${number}${sale}`,
  language: 'en',
};
const SALE: SaleView = {
  ...makeSale([4, 5]),
  payment: { kind: 'cash', given: 5000, change: 2600, rounding: 0 },
  items: [
    {
      ...makeItem([4, 5]),
      event: 'ucla',
      eventName: 'UCSB <Gauchos> & "friends" v UCLA',
      starts: '2026-11-28T19:00:00-08:00',
      printed: [0, 2],
      confirmed: [false, true],
    },
    { ...makeItem([6]), event: 'ucla', eventName: 'UCSB v UCLA', category: 'child', categoryName: 'Child', price: 0 },
  ],
};

/** Returns the visible text of an SVG. The various kinds of space that Intl produces are replaced with plain spaces. */
function extractText(svg: string): string[] {
  return [...svg.matchAll(/<text [^>]*>([^<]*)</g)].map(([, content]) =>
    content!.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code))).replace(/\s/g, ' '),
  );
}

const NAMES = [
  'X',
  'W'.repeat(119),
  'The very long name of a match that goes on and on between two clubs of whom nobody ever heard',
  'Universitätssportzentrum Schwäbisch Gmünd-Nord, Halle 3',
  '東京大学 対 京都大学 サッカー定期戦 第百回記念大会',
];

/** Finds the texts that run into the paper's margins or overlap another text on their line. Rotated text is skipped. */
function findOverlaps(svg: string): string[] {
  const unrotatedSvg = svg.replace(/<g transform="rotate.*?<\/g>/g, '');
  const texts = [
    ...unrotatedSvg.matchAll(
      /<text x="([\d.]+)" y="([\d.]+)"[^>]*font-size="([\d.]+)"[^>]*letter-spacing="(\d+)" text-anchor="(\w+)"[^>]*>([^<]*)</g,
    ),
  ].map(([, x, y, size, spacing, anchor, content]) => {
    const text = content!.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));
    const width = measureText(text) * Number(size) + Number(spacing) * text.length;
    const from = Number(x) - (anchor === 'end' ? width : anchor === 'middle' ? width / 2 : 0);
    return { text, y: Number(y), from, to: from + width };
  });
  return texts.flatMap(({ text, y, from, to }, index) => [
    ...(from < 49 || to > 751 ? [`${text} leaves the paper`] : []),
    ...texts
      .slice(index + 1)
      .filter((other) => Math.abs(other.y - y) < 10 && other.from < to && from < other.to)
      .map((other) => `${text} touches ${other.text}`),
  ]);
}

describe('a ticket', () => {
  const [first, second, third] = renderTicketPreviews(SALE, DEPS).map((document) => ({ ...document, words: extractText(document.svg) }));

  it('is drawn once per number, with its own code, and tells whether it would be a copy and whether it was printed', () => {
    expect([first, second, third].map((ticket) => [ticket!.number, ticket!.code, ticket!.copy, ticket!.onPaper])).toEqual([
      [4, 'QK2ucla47.1', 0, false],
      [5, 'QK2ucla57.1', 2, true],
      [6, 'QK2ucla67.1', 0, false],
    ]);
  });

  it('has event, date, place, category, price, number, sale, kiosk and clerk, in the time zone and money of the site', () => {
    const text = first!.words.join(' ');
    for (const part of ['Sat, Nov 28, 2026', '7:00 PM', 'HARDER STADIUM', 'Adult', '$12.00', '4', '7.1', '2', 'ann', 'ADMIT ONE'])
      expect(text).toContain(part);
    expect(text).toContain('UCSB <Gauchos> &');
    expect(first!.svg).not.toContain('<Gauchos>');
    expect(third!.words).toContain('Free');
    expect(third!.words).toContain('Any day');
  });

  it('is marked as a copy or as void', () => {
    expect(second!.words).toContain('COPY 2');
    const [voidTicket] = renderTicketPreviews({ ...SALE, status: 'void' }, DEPS);
    expect(extractText(voidTicket!.svg).filter((word) => word === 'VOID')).toHaveLength(2);
  });

  it('is previewed as a copy at a kiosk that does not own the sale', () => {
    const [unclaimed, claimed] = renderTicketPreviews(SALE, DEPS, true);
    expect([unclaimed, claimed]).toMatchObject([
      { copy: 1, lacksOriginal: true },
      { copy: 2, lacksOriginal: false },
    ]);
    expect(extractText(unclaimed!.svg)).toContain('COPY 1');
  });

  it('speaks German', () => {
    const words = extractText(renderTicketPreviews(SALE, { ...DEPS, language: 'de' })[1]!.svg).join(' ');
    for (const part of ['KOPIE 2', 'Sa., 28. Nov. 2026', '19:00', '12,00 $', 'KATEGORIE']) expect(words).toContain(part);
  });

  it.each(NAMES)('keeps any name on the paper, without overlaps: %s', (name) => {
    for (const language of LANGUAGES)
      for (const status of ['live', 'void'] as const) {
        const [item] = SALE.items;
        const svg = ticketSvg({
          ...DEPS,
          language,
          site: { ...DEPS.site, place: name },
          sale: { ...SALE, status, sale: '1234567.65535', kiosk: 255, clerk: name.slice(0, 64) },
          item: { ...item!, eventName: name, categoryName: name.slice(0, 80), price: 10_000_000, event: 'W'.repeat(64) },
          number: 1_000_000,
          code: 'QK2',
          copy: 12,
        });
        expect(findOverlaps(svg)).toEqual([]);
        // The ticket number and the COPY or VOID mark must survive truncation: gate staff rely on them if the QR code is torn.
        expect(extractText(svg).join(' ')).toMatch(
          language === 'en' ? /… · 1000000 · (COPY 12|VOID)/ : /… · 1000000 · (KOPIE 12|UNGÜLTIG)/,
        );
      }
  });

  it('has the whole name of an event, even a long one with ordinary words', () => {
    const eventName = 'Landesmeisterschaften der Universitätsmannschaften: Halbfinale Göttingen gegen Schwäbisch Gmünd';
    const [item] = SALE.items;
    const svg = ticketSvg({ ...DEPS, sale: SALE, item: { ...item!, eventName }, number: 1, code: 'QK2', copy: 0 });
    expect(extractText(svg).join(' ')).toContain(eventName);
    const longItem = { ...item!, eventName: 'W '.repeat(60) + 'W'.repeat(99) };
    const truncatedSvg = ticketSvg({ ...DEPS, sale: SALE, item: longItem, number: 1, code: 'QK2', copy: 0 });
    expect(extractText(truncatedSvg).some((word) => /^W.*…$/.test(word))).toBe(true);
  });
});

describe('a page', () => {
  const job: PrintJob = {
    ...queuedJob(1),
    sale: '7.1',
    tickets: [4, 5, 6].map((number) => ({ event: 'ucla', number, copy: number - 4 })),
    state: 'rendering',
  };
  const render = async (printJob: PrintJob, deps = DEPS) => {
    let output: { pages: readonly string[]; widthMm: number; heightMm: number } | null = null;
    await renderJob(printJob, SALE, deps, async (pages, size) => {
      output = { pages, ...size };
      return new Uint8Array();
    });
    return output!;
  };

  it('has one ticket in the printable width, marked as original or copy by its claim', async () => {
    const { pages, widthMm, heightMm } = await render(job);
    expect([pages.length, widthMm, heightMm]).toEqual([3, 72, 115]);
    expect(pages.map((svg) => extractText(svg).find((word) => /^(ADMIT|COPY)/.test(word)))).toEqual(['ADMIT ONE', 'COPY 1', 'COPY 2']);
  });

  it('holds four tickets on the sheet of the site', async () => {
    const { pages, widthMm, heightMm } = await render({ ...job, paper: 'sheet' });
    expect([pages.length, widthMm, heightMm]).toEqual([1, 215.9, 279.4]);
    expect(pages[0]!.match(/<svg x=/g)).toHaveLength(3);
    expect(layOutSheets(Array(9).fill('<svg width="80mm" height="127mm"></svg>'), 'a4')).toHaveLength(3);
  });

  it('is marked by its claim for a receipt too, and never made without one', async () => {
    const receipt = { ...job, kind: 'receipt' as const, tickets: [] };
    for (const [copy, isMarked] of [
      [0, false],
      [2, true],
    ] as const)
      expect(extractText((await render({ ...receipt, copy })).pages[0]!).includes('COPY 2')).toBe(isMarked);
    await expect(async () => render(receipt)).rejects.toThrow(/receipt of sale 7.1 was not claimed/);
  });

  it('is never made for a ticket that was not claimed', async () => {
    await expect(async () => render({ ...job, tickets: [{ event: 'ucla', number: 4, copy: null }] })).rejects.toThrow(/not claimed/);
  });
});

describe('a receipt', () => {
  it.each(NAMES)('keeps any name on the paper, without touching the amount: %s', (name) => {
    const items = SALE.items.map((item) => ({ ...item, eventName: name, categoryName: name.slice(0, 80), price: 10_000_000 }));
    const tickets = Array.from({ length: 100 }, (_, index) => 2 * index + 1);
    const sale = { ...SALE, sale: '1234567.65535', kiosk: 255, clerk: name.slice(0, 64), items: [{ ...items[0]!, tickets }, ...items] };
    for (const language of LANGUAGES)
      for (const page of receiptSvgs(sale, { ...DEPS.site, place: name }, language, 12)) expect(findOverlaps(page)).toEqual([]);
  });

  it('has the lines of the sale, the total, the cash given and the change', () => {
    const [page] = receiptSvgs(SALE, DEPS.site, 'en', 0);
    const words = extractText(page!).join(' ');
    expect(words).not.toMatch(/COPY|KOPIE/);
    for (const part of [
      'RECEIPT',
      'Sale 7.1',
      '2 × UCSB',
      '$24.00',
      'Tickets 4-5',
      'Ticket 6',
      '$0.00',
      'Total',
      'Cash',
      '$50.00',
      'Change',
      '$26.00',
      'Nov 20, 2026',
      '10:30 AM',
    ])
      expect(words).toContain(part);
  });

  it('is marked as void if the sale was undone', () => {
    expect(extractText(receiptSvgs({ ...SALE, status: 'void' }, DEPS.site, 'de', 0)[0]!)).toContain('UNGÜLTIG');
    expect(extractText(receiptSvgs(SALE, DEPS.site, 'de', 0)[0]!)).not.toContain('UNGÜLTIG');
  });

  it('takes several pages for many lines, with the total on the last', () => {
    const pages = receiptSvgs({ ...SALE, items: Array(13).fill(SALE.items[0]!) }, DEPS.site, 'de', 3);
    // Each page is marked as a copy, in case one is torn off.
    expect(pages.map((page) => extractText(page).includes('KOPIE 3'))).toEqual([true, true, true]);
    expect(pages.map((page) => extractText(page).includes('Summe'))).toEqual([false, false, true]);
    expect(extractText(pages[1]!)).toContain('Seite 2 von 3');
  });
});

describe('money on paper', () => {
  it('has the decimal places of its currency', () => {
    expect(formatAmount(1200, 'JPY', CATALOGUES.en.paper)).toBe('¥1,200');
    expect(formatAmount(1250, 'USD', CATALOGUES.en.paper)).toBe('$12.50');
    expect(formatAmount(12_500, 'KWD', CATALOGUES.en.paper)).toBe('KWD\u00a012.500');
  });
});
