import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Permission } from '../../shared/constants';
import { said, told } from '../../shared/said';
import { hostileArguments, IPC_CASES } from '../../shared/testing/ipcCases';
import type { Answerer, Gate } from './gate';
import { type IpcParts, setupIpc } from './ipc';
import { reset, world } from './testing/electron';

vi.mock('./electron', async () => (await import('./testing/electron')).electron);
vi.mock('./openSales', () => ({
  OpenSales: class {
    view = () => null;
    seen = () => undefined;
  },
}));

/** A sale of two tickets. The second was claimed for printing, the receipt was not. */
const SALE = { sale: '2.1', receipts: 0, items: [{ event: 'match', tickets: [1, 2], printed: [0, 1] }] };
const TICKETS = '/data/tickets/sale.pdf';
const RECEIPTED = { ...SALE, receipts: 1 };

/** A window where the clerk has these permissions. */
function page(may: readonly Permission[], sale: object = SALE, mode: IpcParts['mode'] = 'plain') {
  const printed: unknown[] = [];
  const sent: string[] = [];
  let ask: Answerer | null = null;
  const gate = {
    open: (answerer: Answerer) => {
      ask = answerer;
    },
  } as Gate;
  const service = { sale: () => sale, view: () => ({ desk: { clerk: { id: 'ann' } } }), subscribe: () => undefined };
  const queue = {
    add: (order: unknown) => printed.push(order) && ['job'],
    view: () => ({ jobs: [{ file: TICKETS }] }),
    subscribe: () => undefined,
  };
  setupIpc(gate, {
    window: { isDestroyed: () => false, webContents: { send: (channel: string) => sent.push(channel) } },
    kiosk: { service, session: { may: (permission: Permission) => may.includes(permission) } },
    queue,
    mode,
    pages: () => {
      throw told('file_first');
    },
    onUse: () => undefined,
    onPreview: () => undefined,
    log: () => undefined,
  } as unknown as IpcParts);
  return { ask: ask!, printed, sent };
}

const order = (more: object) => ({ sale: '2.1', printer: null, paper: 'ticket', ...more });
const FRESH = order({ tickets: [{ event: 'match', number: 1 }] });
const AGAIN = order({ tickets: [{ event: 'match', number: 2 }] });
const HIDDEN = { ok: false, error: said('reprint_hidden') };

beforeEach(reset);

describe('requests to print', () => {
  it('need permission to sell for an original, and to reprint for a copy', async () => {
    const seller = page(['sell']);
    expect(await seller.ask('kiosk:print', FRESH)).toEqual({ ok: true, value: ['job'] });
    expect(await seller.ask('kiosk:print', order({ receipt: true }))).toMatchObject({ ok: true });
    for (const copy of [AGAIN, order({})]) expect(await seller.ask('kiosk:print', copy)).toEqual(HIDDEN);
    expect(seller.printed).toHaveLength(2);
    expect(await page(['sell'], RECEIPTED).ask('kiosk:print', order({ receipt: true }))).toEqual(HIDDEN);
    for (const wanted of [FRESH, AGAIN, order({}), order({ receipt: true })]) {
      expect(await page(['reprint'], RECEIPTED).ask('kiosk:print', wanted)).toMatchObject({ ok: true });
      const gate = page(['admit', 'reports', 'void']);
      expect(await gate.ask('kiosk:print', wanted)).toEqual(HIDDEN);
      expect(gate.printed).toEqual([]);
    }
  });

  it('need one of these permissions for a preview too, because it is a valid ticket', async () => {
    expect(await page(['admit', 'void']).ask('kiosk:tickets', { sale: '2.1' })).toEqual({ ok: false, error: said('tickets_hidden') });
    for (const right of ['sell', 'reprint'] as const)
      expect(await page([right]).ask('kiosk:tickets', { sale: '2.1' })).toMatchObject({ ok: false, error: { code: 'file_first' } });
  });
});

it('opens only files that the kiosk has saved, for clerks who may see them, and never at a locked counter', async () => {
  const open = ({ ask }: ReturnType<typeof page>, file: string) => ask('kiosk:open-file', { file });
  for (const file of ['/bin/sh', '/data/tickets/../../bin/sh', ''])
    expect(await open(page(['sell']), file)).toEqual({ ok: false, error: said('file_not_opened', file) });
  expect(await open(page(['admit']), TICKETS)).toEqual({ ok: false, error: said('tickets_hidden') });
  expect(await open(page(['sell'], SALE, 'counter'), TICKETS)).toMatchObject({ ok: false });
  expect(world.asked).toEqual([]);
  expect(await open(page(['sell']), TICKETS)).toMatchObject({ ok: true });
  expect(world.asked).toEqual([`open ${TICKETS}`]);
});

it('an invalid request is refused with a message, whoever is signed in', async () => {
  const { ask, printed } = page(['sell', 'reprint']);
  for (const channel of Object.keys(IPC_CASES) as (keyof typeof IPC_CASES)[])
    for (const [name, argument] of hostileArguments(IPC_CASES[channel]))
      expect(await ask(channel, argument), `${channel}: ${name}`).toMatchObject({ ok: false, error: { code: 'misunderstood' } });
  // Properties from a prototype don't count.
  expect(await ask('kiosk:page-pdf', new Error('name'))).toMatchObject({ ok: false, error: { code: 'misunderstood' } });
  expect(printed).toEqual([]);
});

it('the page is told when the machine wakes up', () => {
  const { sent } = page([]);
  world.power.emit('suspend');
  expect(sent).toEqual([]);
  world.power.emit('resume');
  expect(sent).toEqual(['kiosk:woke']);
});
