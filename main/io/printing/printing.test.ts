import { describe, expect, it, vi } from 'vitest';
import type { PrintJob } from '../../../shared/api/printing';
import type { SaleView } from '../../../shared/api/service';
import { PAPER_TYPES, type PageSize, SHEET_FORMATS, SHEET_SIZES, toBitmapSize } from '../../../shared/domain/sales/paper';
import { REGIONS } from '../../../shared/domain/site/region';
import { LANGUAGES } from '../../../shared/i18n/languages';
import { sample } from '../../../shared/testing/depth';
import { formatPrice } from './format';
import { drawTicketPreview, layOutEmergencySheet, layOutTestPage, listTicketPreviews, type PageDeps, renderSlips } from './index';
import { type DocumentRenderer, type PageFormat, renderJob } from './pages';
import { layOutReceipt } from './receipt';
import { drawSlip, type Slip } from './slip';
import { makeItem, makeJob, makeSale } from './testing/job';
import { extractText, findFaults, readSlip } from './testing/slip';
import { layOutTicket, type TicketContent } from './ticket';

const DEPS: PageDeps = {
  site: { id: 'arena', place: 'Harder Stadium', currency: 'USD', timeZone: 'America/Los_Angeles', region: 'US' },
  encodeTicket: ({ event, number, sale }) => `QK3${event}${number}${sale}`,
  clerks: [{ id: 'ann', name: 'Ann López' }],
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

const ITEM = SALE.items[0]!;
/** A code of the usual length. The longest event id adds 100 characters. */
const CODE = 'QK3'.padEnd(135, 'A7');

const makeTicket = (content: Partial<TicketContent> = {}, deps = DEPS) =>
  layOutTicket({ sale: SALE, item: ITEM, number: 4, code: CODE, copyNumber: 0, ...content }, deps);

/** Returns the pages that `print` hands to a printer, and their size. */
async function capture(print: (printer: DocumentRenderer) => Promise<{ readonly size: PageSize }>) {
  let pages: readonly string[] = [];
  const { size } = await print(async (printed) => {
    pages = printed;
    return new Uint8Array();
  });
  return { pages, ...size };
}

const printSlips = (slips: readonly Slip[], format: Partial<PageFormat>) =>
  capture((printer) => renderSlips(slips, { paper: 'sheet', sheet: 'letter', language: 'en', ...format }, printer));

const NAMES = [
  'X',
  'W'.repeat(119),
  'The very long name of a match that goes on and on between two clubs of whom nobody ever heard',
  'Universitätssportzentrum Schwäbisch Gmünd-Nord, Halle 3',
  '東京大学 対 京都大学 サッカー定期戦 第百回記念大会',
];

async function renderTicketPreviews(...[sale, deps, hasOtherOwner]: Parameters<typeof listTicketPreviews>) {
  const previews = await listTicketPreviews(sale, deps, hasOtherOwner);
  return previews.map((preview) => ({ ...preview, svg: drawTicketPreview(sale, preview, deps)! }));
}

const PREVIEWS = await renderTicketPreviews(SALE, DEPS);

describe('a ticket', () => {
  const [first, second, third] = PREVIEWS.map((document) => ({ ...document, words: extractText(document.svg) }));

  it('is drawn once per number, with its own code, and tells whether it would be a copy and whether it was printed', () => {
    expect([first, second, third].map((ticket) => [ticket!.number, ticket!.code, ticket!.copy, ticket!.isPrinted])).toEqual([
      [4, 'QK3ucla47.1', 0, false],
      [5, 'QK3ucla57.1', 2, true],
      [6, 'QK3ucla67.1', 0, false],
    ]);
  });

  it('has event, date, place, category, price, number, sale and kiosk, in the time zone and money of the site', () => {
    const text = first!.words.join(' ');
    for (const part of [
      'Sat, Nov 28, 2026',
      '7:00 PM',
      'Harder Stadium',
      'Adult',
      '$12.00',
      'TICKET NO. 4',
      'SALE 7-1',
      'Kiosk 2',
      'ADMIT ONE',
    ])
      expect(text).toContain(part);
    expect(text).toContain('UCSB <Gauchos> &');
    expect(first!.svg).not.toContain('<Gauchos>');
    expect(third!.words).toContain('Free');
    expect(third!.words).toContain('Any day');
  });

  it.each([...NAMES, '<b>No refunds</b> & "no" exchanges'])("has the site's whole line as text, on every paper: %s", async (ticketLine) => {
    const ticket = makeTicket({ copyNumber: 1 }, { ...DEPS, site: { ...DEPS.site, ticketLine } });
    expect(findFaults(ticket)).toEqual([]);
    for (const paper of PAPER_TYPES)
      for (const slips of [[ticket], [ticket, ticket]]) {
        const { pages } = await printSlips(slips, { paper });
        expect(pages.join('')).not.toContain('<b>');
        const text = pages.flatMap(extractText).join('').replaceAll(' ', '');
        expect(text.split(`Kiosk2${ticketLine.replaceAll(' ', '')}`), paper).toHaveLength(slips.length + 1);
      }
  });

  it('is the same with an empty line as without one', () => {
    expect(drawSlip(makeTicket({}, { ...DEPS, site: { ...DEPS.site, ticketLine: '' } }))).toBe(drawSlip(makeTicket()));
  });

  it('names no clerk, as an original, a copy or a replacement', () => {
    const replacements = [{ event: 'ucla', number: 4, copy: 1, slot: 9, at: 0, kiosk: 1, clerk: 'ann' }];
    const sale = { ...SALE, replacements, comp: { guest: 'Rosa', approver: 'ann' } };
    for (const copyNumber of [0, 1, 2])
      expect(drawSlip(makeTicket({ sale, item: { ...ITEM, isComp: true }, copyNumber }))).not.toMatch(/\bAnn\b|López/);
  });

  it('has the name of its guest if it is a comp, and not if it was paid for beside one', () => {
    const sale = { ...SALE, comp: { guest: 'Rosa <Díaz>', host: 'Mateo', approver: null } };
    const comp = { ...ITEM, price: 0, isComp: true } as const;
    expect(readSlip(makeTicket({ sale, item: comp }))).toContain('Rosa <Díaz>');
    expect(readSlip(makeTicket({ sale, item: comp }))).not.toContain('Mateo');
    expect(readSlip(makeTicket({ sale }))).not.toContain('Rosa');
  });

  it('is marked as a copy or as void', async () => {
    expect(second!.words).toContain('COPY 2');
    const [voidTicket] = await renderTicketPreviews({ ...SALE, status: 'void' }, DEPS);
    expect(extractText(voidTicket!.svg)).toContain('VOID');
    expect(extractText(voidTicket!.svg)).not.toContain('ADMIT ONE');
  });

  it('asks for an ID only if the gate checks it', () => {
    expect(readSlip(makeTicket({ item: { ...ITEM, checkId: true } }))).toContain('show your ID');
    expect(readSlip(makeTicket())).not.toContain('show your ID');
  });

  it('says on every print of a new code which replacement it is, and which of them are copies', () => {
    const replacements = [1, 3].map((copy) => ({ event: 'ucla', number: 4, copy, slot: 9, at: 0, kiosk: 1, clerk: 'ann' }));
    const read = (number: number, copy: number) =>
      extractText(drawSlip(makeTicket({ sale: { ...SALE, replacements }, number, copyNumber: copy })));
    expect(read(4, 3)).toContain('REPLACEMENT 2');
    expect(read(4, 4)).toContain('REPLACEMENT 2 · COPY 4');
    expect(read(5, 0).join()).not.toContain('REPLACEMENT');
  });

  it('admits nobody to a cancelled event', () => {
    const text = readSlip(makeTicket({ item: { ...ITEM, cancelled: true }, copyNumber: 1 }));
    expect(text).toContain('CANCELLED');
    expect(text).not.toContain('ADMIT');
  });

  it.each([
    ['roll80', 72, 5],
    ['roll58', 48, 4],
  ] as const)('is as wide as the head of a %s printer, and its code covers whole dots', async (paper, width, moduleDots) => {
    for (const eventName of NAMES) {
      const { pages, widthMm, heightMm } = await printSlips([makeTicket({ item: { ...ITEM, eventName }, copyNumber: 1 })], { paper });
      expect([widthMm, heightMm % 1]).toEqual([width, 0]);
      const placement = /translate\((\d+) (\d+)\) scale\((\d+)\)/.exec(pages[0]!)!.slice(1);
      const [x, y, module] = placement.map((length) => (Number(length) * toBitmapSize({ widthMm, heightMm }).width) / 576);
      expect([x! % 1, y! % 1, module]).toEqual([0, 0, moduleDots]);
    }
  });

  it('is short if its names are', async () => {
    const ticket = makeTicket({ item: { ...ITEM, eventName: 'UCSB v UCLA' } });
    expect((await printSlips([ticket], { paper: 'roll80' })).heightMm).toBeLessThanOrEqual(75);
  });

  it('is previewed as a copy at a kiosk that does not own the sale', async () => {
    const [unclaimed, claimed] = await renderTicketPreviews(SALE, DEPS, true);
    expect([unclaimed, claimed]).toMatchObject([
      { copy: 1, isOriginalAtOtherKiosk: true },
      { copy: 2, isOriginalAtOtherKiosk: false },
    ]);
    expect(extractText(unclaimed!.svg)).toContain('COPY 1');
  });

  it.each([
    ['de', 'DE', 'EUR', ['KOPIE 2', 'Sa., 28. Nov. 2026', '19:00', '12,00 €', 'VERKAUF']],
    ['de', 'US', 'USD', ['KOPIE 2', 'Sa., 28. Nov. 2026', '7:00 PM', '$12.00']],
    ['en', 'GB', 'GBP', ['28 Nov 2026', '19:00', '£12.00']],
    ['en', 'CA', 'CAD', ['Nov 28, 2026', '7:00 p.m.', ' $12.00']],
  ] as const)('has the words of the language %s, and the formats of the region %s', async (language, region, currency, parts) => {
    const site = { ...DEPS.site, region, currency };
    const words = extractText((await renderTicketPreviews(SALE, { ...DEPS, site, language }))[1]!.svg).join(' ');
    for (const part of parts) expect(words.replace(/\s/g, ' ')).toContain(part);
  });

  it.each(NAMES)('keeps any name on the paper, without overlaps: %s', (name) => {
    for (const language of LANGUAGES)
      for (const status of ['live', 'void'] as const) {
        const sale = { ...SALE, status, sale: '1234567.65535.mwm', kiosk: 255, clerk: name.slice(0, 64) };
        const item = { ...ITEM, eventName: name, categoryName: name.slice(0, 80), price: 10_000_000 };
        const deps = { ...DEPS, language, site: { ...DEPS.site, place: name } };
        const ticket = makeTicket({ sale, item, number: 1_000_000, code: CODE.padEnd(235, 'B'), copyNumber: 12 }, deps);
        expect(findFaults(ticket)).toEqual([]);
        // The numbers and the mark must be whole, because the gate relies on them if the QR code is torn.
        const whole = ['1000000', '1234567-65535-mwm', expect.stringMatching(/^(COPY 12|VOID|KOPIE 12|UNGÜLTIG)$/)];
        expect(extractText(drawSlip(ticket))).toEqual(expect.arrayContaining(whole));
      }
  });

  it('keeps the date and a large price on the paper in every region', () => {
    for (const region of sample(REGIONS, { quick: 16 }))
      for (const language of LANGUAGES) {
        const deps = { ...DEPS, language, site: { ...DEPS.site, region } };
        const ticket = makeTicket({ sale: SALE, item: { ...ITEM, price: 10_000_000 }, number: 5, code: CODE, copyNumber: 0 }, deps);
        expect(findFaults(ticket), `${language} ${region}`).toEqual([]);
      }
  });

  it('has the whole name of an event, even a long one with ordinary words', () => {
    const eventName = 'Landesmeisterschaften der Universitätsmannschaften: Halbfinale Göttingen gegen Schwäbisch Gmünd';
    expect(readSlip(makeTicket({ item: { ...ITEM, eventName } }))).toContain(eventName);
    expect(readSlip(makeTicket({ item: { ...ITEM, eventName: 'W '.repeat(60) + 'W'.repeat(99) } }))).toContain('W…');
  });
});

describe('a page', () => {
  const job: PrintJob = {
    ...makeJob(1),
    sale: '7.1',
    tickets: [4, 5, 6].map((number) => ({ event: 'ucla', number, copy: number - 4 })),
    state: 'rendering',
  };
  const render = (printJob: PrintJob) => capture((printer) => renderJob(printJob, SALE, DEPS, printer));

  // A hundred tickets take longer than the followers wait for their leader's heartbeat.
  it.each([
    ['job', (deps: PageDeps) => capture((printer) => renderJob(job, SALE, deps, printer))],
    ['preview', (deps: PageDeps) => listTicketPreviews(SALE, deps)],
  ])('of a %s lets the kiosk work between its tickets', async (_, draw) => {
    const steps: string[] = [];
    vi.spyOn(performance, 'now').mockImplementation(() => 10 * steps.length);
    const encodeTicket = () => {
      steps.push('ticket');
      setImmediate(() => steps.push('other work'));
      return 'code';
    };
    await draw({ ...DEPS, encodeTicket });
    expect(steps.slice(0, 5)).toEqual(['ticket', 'other work', 'ticket', 'other work', 'ticket']);
  });

  it('of a roll has one ticket, marked as original or copy by its claim', async () => {
    const { pages } = await render(job);
    expect(pages.map((svg) => extractText(svg).find((word) => word.startsWith('COPY')))).toEqual([undefined, 'COPY 1', 'COPY 2']);
  });

  it('is a sheet of the size that is usual at the site', async () => {
    expect(await render({ ...job, paper: 'sheet' })).toMatchObject(SHEET_SIZES.letter);
  });

  it.each(SHEET_FORMATS)('of %s holds four of the longest tickets, half an inch from the edges', async (sheet) => {
    const item = { ...ITEM, eventName: NAMES[1]!, categoryName: NAMES[2]! };
    const deps = { ...DEPS, site: { ...DEPS.site, place: NAMES[3]! } };
    const ticket = makeTicket({ item, code: CODE.padEnd(235, 'B'), copyNumber: 1 }, deps);
    const { pages, widthMm, heightMm } = await printSlips(Array(9).fill(ticket), { sheet });
    const cells = pages.map((svg) => [...svg.matchAll(/<svg [^>]* x="(.+?)" y="(.+?)" width="(.+?)" height="(.+?)"/g)]);
    expect(cells.map(({ length }) => length)).toEqual([4, 4, 1]);
    for (const [, x = 0, y = 0, width = 0, height = 0] of cells.flat().map((match) => match.map(Number)))
      expect(Math.min(x, y, widthMm - x - width, heightMm - y - height)).toBeGreaterThanOrEqual(12.7);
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
    const sale = { ...SALE, sale: '1234567.65535.mwm', kiosk: 255, clerk: name.slice(0, 64), items: [{ ...items[0]!, tickets }, ...items] };
    for (const language of LANGUAGES)
      expect(findFaults(layOutReceipt(sale, 12, { ...DEPS, language, site: { ...DEPS.site, place: name } }))).toEqual([]);
  });

  it('has the lines of the sale, the total, the cash given and the change', () => {
    const words = readSlip(layOutReceipt(SALE, 0, DEPS));
    expect(words).not.toMatch(/COPY|VOID|efund/);
    for (const part of [
      'RECEIPT',
      'Sale 7-1',
      '2 × $12.00 Adult',
      'Ann López',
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

  it.each(['void', 'cancelled'] as const)('of a sale that is %s says that nothing is paid', (status) => {
    const text = readSlip(layOutReceipt({ ...SALE, status }, 0, DEPS));
    for (const part of [status === 'void' ? 'REFUND RECEIPT' : 'VOID', 'Refunded in cash -$24.00', 'Paid after refunds $0.00'])
      expect(text).toContain(part);
  });

  it('of a sale that is refunded in full is a refund receipt, and says who refunded it and when', () => {
    const stamp = { at: Date.parse('2026-11-21T09:15:00-08:00'), slot: 9, kiosk: 2, clerk: 'bob', approver: null, reason: null };
    const reversals = [
      {
        ...stamp,
        items: [{ event: ITEM.event, category: ITEM.category, categoryName: ITEM.categoryName, n: 2, tickets: [4, 5] }],
        total: 2_400,
      },
    ];
    const text = readSlip(layOutReceipt({ ...SALE, status: 'void', reversals }, 0, DEPS));
    expect(text).toMatch(/REFUND RECEIPT.*Refunded: no. 4-5 .*Nov 21, 2026.*9:15 AM.*bob/);
    const unpaid = readSlip(layOutReceipt({ ...SALE, status: 'void', reversals: [{ ...reversals[0]!, unpaid: true }] }, 0, DEPS));
    expect(unpaid).toContain('Payment failed -$24.00 Paid after refunds $0.00');
    expect(unpaid).not.toMatch(/REFUND|Refunded|Cash/);
  });

  it.each([
    ['USD', { kind: 'card', given: 2402, rounding: 0 }, 'Card $24.02 Refunded to card -$12.01 Paid after refunds $12.01'],
    [
      'JPY',
      { kind: 'split', given: 2000, rounding: 0 },
      'Card ¥402 Refunded in cash -¥799 Refunded to card -¥402 Paid after refunds ¥1,201',
    ],
    ['CAD', { kind: 'cash', given: 2400, rounding: -2 }, 'Refunded in cash -CA$12.00 Paid after refunds CA$12.00'],
  ] as const)('shows a partial refund in %s as it was paid out', (currency, payment, expected) => {
    const items = [{ ...ITEM, price: 1201, states: ['used', 'void'] as const }];
    const sale = { ...SALE, total: 2402, payment: { ...payment, change: 0 }, items };
    const text = readSlip(layOutReceipt(sale, 0, { ...DEPS, site: { ...DEPS.site, currency } }));
    expect(text).toContain('Tickets 4-5 Refunded: no. 5');
    expect(text).toContain(expected);
  });

  it('gives no time, like the ticket, if that is to be announced', async () => {
    const sale = { ...SALE, items: [{ ...ITEM, starts: '2026-11-28T00:00:00-08:00', allDay: true as const }] };
    const ticket = extractText((await renderTicketPreviews(sale, DEPS))[0]!.svg).join(' ');
    expect(ticket).toContain('Sat, Nov 28, 2026 Time TBA');
    expect(readSlip(layOutReceipt(sale, 0, DEPS))).toMatch(/Sat, Nov 28, 2026(?!\W+12:00)/);
  });

  it('names a package, like its tickets, and gives no date for an event of it that is postponed', () => {
    const items = [{ ...ITEM, postponed: true as const }, SALE.items[1]!];
    const sale = { ...SALE, items, packages: [{ id: 'season', name: 'Season ticket', lines: 1 }] };
    const slips = [layOutReceipt(sale, 0, DEPS), ...items.map((item) => makeTicket({ sale, item }))];
    const [receipt, packed, single] = slips.map(readSlip);
    expect(receipt).toContain('Season ticket: $24.00');
    expect(packed).toMatch(/Postponed.*\$12\.00 Season ticket/);
    expect(`${receipt} ${packed}`).not.toContain('Nov 28');
    expect(single).not.toContain('Season ticket');
    expect(slips.flatMap(findFaults)).toEqual([]);
  });

  it('says that an event is cancelled', () => {
    expect(readSlip(layOutReceipt({ ...SALE, items: [{ ...ITEM, cancelled: true }] }, 0, DEPS))).toContain('This event is cancelled.');
  });

  it('is one piece on a roll. On sheets each piece is marked and numbered, and the last has the total', async () => {
    const receipt = layOutReceipt({ ...SALE, items: Array(16).fill(ITEM) }, 3, DEPS);
    expect((await printSlips([receipt], { paper: 'roll58' })).pages).toHaveLength(1);
    const { pages } = await printSlips([receipt], {});
    const marks = pages.flatMap(extractText).filter((line) => /^(COPY|Page|Total)/.test(line));
    expect(marks).toEqual(['COPY 3', 'Page 1 of 3', 'COPY 3', 'Page 2 of 3', 'COPY 3', 'Total', 'Page 3 of 3']);
  });
});

it.each(LANGUAGES)('the test page and the emergency sheet fit the paper, with whole codes: %s', (language) => {
  const codes = { fingerprint: 'WWWW-'.repeat(6).slice(0, -1), backupCode: 'WWWWW-'.repeat(4).slice(0, -1) };
  const sheet = layOutEmergencySheet({ ...codes, resetCode: codes.backupCode, site: NAMES[3]!, date: '2026-11-20' }, language);
  expect([sheet, layOutTestPage(language)].flatMap(findFaults)).toEqual([]);
  for (const code of Object.values(codes)) expect(readSlip(sheet).replaceAll('- ', '-')).toContain(code);
});

describe('money on paper', () => {
  it('has the decimal places of its currency', () => {
    expect(formatPrice(1200, { ...DEPS, site: { ...DEPS.site, currency: 'JPY' } })).toBe('¥1,200');
    expect(formatPrice(1250, { ...DEPS, site: { ...DEPS.site, currency: 'USD' } })).toBe('$12.50');
    expect(formatPrice(12_500, { ...DEPS, site: { ...DEPS.site, currency: 'KWD' } })).toBe('KWD\u00a012.500');
  });
});
