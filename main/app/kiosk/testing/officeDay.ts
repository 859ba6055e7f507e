import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Site } from '../../../../e2e/harness/site';
import { parseLine } from '../../../../shared/api/commandLine';
import type { Request } from '../../../../shared/api/requests';
import type { OkResponse } from '../../../../shared/commands';
import { changesState } from '../../../../shared/commands';
import type { ResponseTo } from '../../../../shared/commands/definition';
import type { HoldResult } from '../../../../shared/commands/events/hold.format';
import type { ShiftsResponse } from '../../../../shared/commands/money/shifts';
import type { BuyResponse } from '../../../../shared/commands/sales/buy.format';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { encodeTicket, readSaleSecret } from './codes';

type HoldResponse = ResponseTo<HoldResult>;

/**
 * Simulates a day at the box office that uses every logged command except `change`. All of them must succeed.
 * @param dayName the name of the day. It is part of every id and name, so that one site can run several days
 */
export async function runOfficeDay(site: Site, kiosk: number, dayName: string): Promise<void> {
  const ann = `ann-${dayName}`;
  const gala = `gala-${dayName}`;
  const cancelledEvent = `rained-${dayName}`;
  let requestCount = 0;

  function send<A extends OkResponse>(baseRequest: Request): Promise<A> {
    requestCount += 1;
    const request = changesState(baseRequest.op) ? { id: `${dayName}-${requestCount}`, clerk: ann, ...baseRequest } : baseRequest;
    return site.askUntilOk<A>(kiosk, request as Request);
  }
  function run<A extends OkResponse>(line: string): Promise<A> {
    const parsed = parseLine(line, VENUE_SETTINGS);
    if (parsed?.ok !== true) throw new Error(`${line}: ${parsed?.message}`);
    return send(parsed.request);
  }
  const buy = (line: string) => run<BuyResponse>(`buy ${line}`);
  const ticketsOf = ({ items }: BuyResponse) => items.flatMap(({ event, tickets }) => tickets.map((number) => ({ event, number })));
  const ticketCodeAt = async ({ sale, requestId, event, tickets }: BuyResponse, ticketIndex: number) =>
    encodeTicket(site, { sale, event, number: tickets[ticketIndex]!, secret: await readSaleSecret(site, kiosk, requestId) });

  await run(`clerk add ${ann} --pin 4711 --name Ann ${dayName}`);
  await run(`clerk change ${ann} --pin 4712 --may sell,void,admit --name Ann K. ${dayName}`);
  await run(`clerk disable ${ann}`);
  await run(`clerk enable ${ann}`);
  await send({ op: 'reset-code', code: '7QK2M-0DX9T-ZB41H-RW6NE' });
  await run(`site --time-zone America/Los_Angeles --region US --name Hall ${dayName}`);
  const turn = await send<Extract<OkResponse, { op: 'update' }>>({ op: 'update', action: { kind: 'take-turn', package: '1.0.0-1' } });
  await send({ op: 'update', action: { kind: 'end-turn', turn: turn.slot } });

  const timeOptions = '--starts 2090-11-28T19:00:00-08:00 --ends 2090-11-28T22:00:00-08:00 --sales-end 2090-11-28T20:00:00-08:00';
  await run(
    `event create ${gala} --capacity 30 --price adult=30,child=10,guest=0 --quota child=5 ${timeOptions} --reentry yes --name Gala ${dayName}`,
  );
  await run(`event change ${gala} --capacity 40 --price adult=32.50 --quota child=6 --ends none --name Gala night ${dayName}`);
  await run(`event change ${gala} --starts 2090-11-28T19:30:00-08:00 --sales-end none --reentry yes`);
  await run(`event close ${gala}`);
  await run(`event open ${gala}`);
  await run(`event create ${cancelledEvent} --capacity 5 --price adult=20`);

  // An earlier day at this kiosk has left its last shift open.
  const { shifts } = await run<ShiftsResponse>('shifts');
  if (shifts.some((shift) => shift.kiosk === kiosk && shift.closed === null)) await run('shift close 80');
  await run('shift open 10');
  await run('shift float 100');
  const cashSale = await buy(`2 ${gala}/adult --given 70 --expects 65`);
  const cardSale = await buy(`1 ${gala}/adult + 2 ${gala}/child --pay card`);
  const splitSale = await buy(`3 ${gala}/adult --pay cash=20,card`);
  await buy(`1 ${gala}/guest --pay free --guest Rosa Ortega`);
  const mixedSale = await buy(`1 ${cancelledEvent} + 1 ${gala}`);
  await run(`package create family-${dayName} --price 70.01 --tickets adult=2,child=1 --name Family ${dayName}`);
  await run(`package create season-${dayName} --price 40 --tickets adult=1 --events ${gala},${cancelledEvent}`);
  await run(`package change season-${dayName} --price 45`);
  const packageSale = await buy(`1 ${gala}/package:family-${dayName} + 1 package:season-${dayName} --pay card`);
  await run(`package withdraw family-${dayName}`);
  const matchSale = await buy('1 match');
  await run(`payment ${cardSale.sale} cash`);
  await run(`payment ${cardSale.sale} card`);
  await run(`payment ${matchSale.sale} cash=2,card`);
  await send({ op: 'payment', sale: matchSale.sale, payment: { kind: 'cash', given: 2_000 } });

  // One ticket of the first hold stays unsold.
  const { hold } = await run<HoldResponse>(`hold 3 ${gala} --until 2090-11-28T18:30:00-08:00 --for Smith`);
  await buy(`2 ${gala} --hold ${hold}`);
  const secondHold = await run<HoldResponse>(`hold 1 ${gala} --until 2090-11-28T18:30:00-08:00 --for Jones`);
  await run(`hold 2 ${gala} --replaces ${secondHold.hold} --until 2090-11-28T19:00:00-08:00 --for Jones`);
  await run(`hold release ${secondHold.hold}`);
  await run(`event postpone ${gala}`);
  await run(`event change ${gala} --starts 2090-12-05T19:30:00-08:00`);
  await run(`event revalidate ${gala}`);

  await send({ op: 'print', sale: cashSale.sale, tickets: ticketsOf(cashSale) });
  await send({ op: 'confirm', sale: cashSale.sale, tickets: ticketsOf(cashSale) });
  await send({ op: 'print', sale: cashSale.sale, tickets: ticketsOf(cashSale) });
  await send({ op: 'print', sale: cashSale.sale, tickets: [], receipt: true });
  await send({ op: 'confirm', sale: cashSale.sale, tickets: [], receipt: true, missing: [0] });
  await send({ op: 'print', sale: splitSale.sale, tickets: ticketsOf(splitSale) });
  await send({ op: 'confirm', sale: splitSale.sale, tickets: ticketsOf(splitSale), missing: [0, 0, 0] });

  await send({ op: 'replace', sale: splitSale.sale, tickets: ticketsOf(splitSale).slice(1) });

  const code = await ticketCodeAt(cashSale, 0);
  for (const action of ['', '--undo', '', '--out', '']) await run(`admit ${code} --event ${gala} ${action}`);
  await run(`admit ${await ticketCodeAt(cardSale, 0)} --event ${gala}`);
  await run(`admit ${await ticketCodeAt(matchSale, 0)}`);
  await run(`admit ${await ticketCodeAt(matchSale, 0)} --undo --manager`);

  const listFile = path.join(site.folder, `presale-${dayName}.csv`);
  await writeFile(listFile, 'Barcode\n40718265\n52930841\n');
  const listImport = await site.runClient(kiosk, ['list', 'import', listFile, '--name', `presale-${dayName}`, '--events', gala, '--yes']);
  if (listImport.status !== 0) throw new Error(`the list was not imported: ${listImport.stdout}${listImport.stderr}`);
  await run(`admit 40718265 --event ${gala}`);

  await run(`void ${packageSale.sale} --ticket ${gala}/${packageSale.tickets[0]}`);
  await run(`void ${splitSale.sale} --ticket ${gala}/${splitSale.tickets[0]} --reason too many`);
  await send({ op: 'void', sale: cashSale.sale, manager: true, expects: { cash: 6_500, card: 0 }, reason: 'ill' });
  await send({ op: 'void', sale: matchSale.sale, undo: true });
  const mistakenSale = await buy(`2 ${gala}`);
  await run(`cancel ${mistakenSale.requestId}`);
  await run(`cancel never-${dayName}`);
  await run(`event cancel ${cancelledEvent}`);
  await run(`void ${mixedSale.sale} --ticket ${cancelledEvent}/1`);

  await run('shift out 20 --reason bank');
  await run('shift in 5 --reason change');
  await run('shift close 100');
  await run('shift open 50');
  await buy(`1 ${gala}`);
}
