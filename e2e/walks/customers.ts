/** What customers do between the steps of a walk. A kiosk may refuse any of it. What it grants is recorded. */
import { expect } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { readSiteFiles } from '../../main/io/site/siteFiles';
import { signTicketCode } from '../../main/io/site/ticketCode';
import type { Random } from '../../main/simulator/random';
import { findLine, type Receipt, readLines, type Sale } from './receipts';
import { demand, EVENT, type Kiosk, type Venue } from './venue';

/** Sells at every running kiosk. Then one customer may come to a gate, and one may ask for a refund, at any kiosk of any log. */
export async function serveCustomers(venue: Venue, random: Random, round: number | 'theft'): Promise<void> {
  const { running } = venue;
  if (running.length === 0) return;
  await sellEverywhere(venue, random, round);
  const all = listSales(venue).filter(({ isForked }) => !isForked);
  if (all.length === 0) return;
  const pickSale = () => random.pick(random.chance(0.5) ? all : all.slice(-running.length));
  if (random.chance(0.7)) await admit(venue, random.pick(running), `scan-${round}`, pickSale());
  if (random.chance(0.7)) await refund(venue, random.pick(running), `refund-${round}`, pickSale());
}

/** Sells at every running kiosk, and returns the sales. See `Sale` for `isForked`. */
export async function sellEverywhere(venue: Venue, random: Random, round: number | string, isForked = false): Promise<Sale[]> {
  const sellAt = (kiosk: Kiosk) => sell(venue, kiosk, `sale-${round}-${kiosk.machine}`, random.int(1, 2), isForked);
  const sales = (await Promise.all(venue.running.map(sellAt))).filter((sale) => sale !== null);
  // The order of the responses must not change which customers come back.
  for (const sale of sales) addSale(venue, sale);
  return sales;
}

export function listSales({ receipts }: Venue): Sale[] {
  return receipts.filter((receipt) => receipt.kind === 'sale');
}

function addSale(venue: Venue, sale: Sale): void {
  expect(
    listSales(venue).flatMap(({ id, isForked }) => (isForked ? [] : id)),
    'the ids of earlier sales',
  ).not.toContain(sale.id);
  venue.receipts.push(sale);
}

async function sell(venue: Venue, kiosk: Kiosk, requestId: string, n: number, isForked: boolean): Promise<Sale | null> {
  const response = await venue.ask(kiosk, { op: 'buy', items: [{ n }], id: requestId });
  if (!response.ok || response.op !== 'buy') {
    venue.note(`  ${requestId} at ${kiosk}: ${response.ok || response.message}`);
    return null;
  }
  const { sale: id, tickets: numbers, unreported } = response;
  // The log may have made another sale of this request before the kiosk went offline.
  const marks = [`"${requestId}"`, ...(unreported ? [`"sale":"${id}"`] : [])];
  const line = await waitUntilRecorded(kiosk, marks);
  const secret = Number(new RegExp(`"${requestId}".*?"secret":(\\d+)`).exec(line)![1]);
  const { site, keys } = unwrap(await readSiteFiles(kiosk.siteFile, kiosk.id));
  const signer = { uid: site.uid, kiosk: kiosk.id, key: keys.signing };
  const tickets = numbers.map((number) => ({ number, code: signTicketCode({ event: EVENT, number, sale: id, secret }, signer) }));
  const sale: Sale = { kind: 'sale', requestId, marks, id, seller: kiosk, log: kiosk.log.name, tickets, isForked };
  if (!unreported) kiosk.log.owed.add(sale);
  venue.note(`  ${requestId} at ${kiosk}: ${id} has tickets ${numbers.join(' ')}${unreported ? ', offline' : ''}`);
  return sale;
}

async function admit(venue: Venue, kiosk: Kiosk, requestId: string, sale: Sale): Promise<void> {
  const ticket = sale.tickets[0]!;
  const response = await venue.ask(kiosk, { op: 'admit', code: ticket.code, gate: EVENT, id: requestId });
  const receipt = { kind: 'admission', requestId, ticket, marks: null } as const;
  const outcome = response.ok ? `admitted${'offline' in response ? ' offline' : ''}` : response.message;
  venue.note(`  ${requestId} of ticket ${ticket.number} of ${sale.id} at ${kiosk}: ${outcome}`);
  if (sale.seller.revoked !== 'stolen') expect(outcome, `the scan of a ticket of ${sale.id}`).not.toContain('forged');
  if (response.ok && response.op === 'admit') {
    // A gate that lacks the sale goes by the number. Another log takes that over only if it happens to have the sale first.
    const marks = response.unreported ? null : [`"${requestId}"`];
    await record(venue, kiosk, { ...receipt, marks }, !response.offline);
  } else if (!response.ok && response.reason === 'timeout') venue.receipts.push(receipt);
}

export async function refund(venue: Venue, kiosk: Kiosk, requestId: string, sale: Sale): Promise<void> {
  const response = await venue.ask(kiosk, { op: 'void', sale: sale.id, id: requestId });
  const receipt = { kind: 'refund', requestId, sale, marks: null } as const;
  venue.note(`  ${requestId} of ${sale.id} at ${kiosk}: ${response.ok ? 'refunded' : response.message}`);
  if (response.ok) {
    expect(response, `the refund of ${sale.id}`).toMatchObject({ tickets: sale.tickets.map(({ number }) => number) });
    await record(venue, kiosk, { ...receipt, marks: [`"${requestId}"`] }, true);
  } else if (response.reason === 'timeout') venue.receipts.push(receipt);
}

async function record(venue: Venue, kiosk: Kiosk, receipt: Receipt, isCommitted: boolean): Promise<void> {
  if (receipt.marks !== null) await waitUntilRecorded(kiosk, receipt.marks);
  if (isCommitted) kiosk.log.owed.add(receipt);
  venue.receipts.push(receipt);
}

/** A kiosk may respond before its own disk has the entry, if the others form a majority. Returns the line that records it. */
function waitUntilRecorded(kiosk: Kiosk, marks: readonly string[]): Promise<string> {
  return demand(`${kiosk} has written ${marks[0]}`, async () => findLine(await readLines(kiosk.data), marks));
}
