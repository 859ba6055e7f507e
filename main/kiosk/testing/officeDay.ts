import type { Site } from '../../../e2e/harness/site';
import { parseLine } from '../../../shared/api/commandLine';
import type { Request } from '../../../shared/api/requests';
import type { OkResponse } from '../../../shared/commands';
import { changesState } from '../../../shared/commands';
import type { BuyResponse } from '../../../shared/commands/buy';
import type { ResponseTo } from '../../../shared/commands/definition';
import type { HoldResult } from '../../../shared/commands/hold';
import { encodeTicket, saleSecret } from './codes';

type HoldResponse = ResponseTo<HoldResult>;

/**
 * A day at the box office, with every command that is written to the log except `change`. All of them must succeed.
 * @param name of the day: part of all ids, so that a site can have several days
 */
export async function officeDay(site: Site, kiosk: number, name: string): Promise<void> {
  const ann = `ann-${name}`;
  const gala = `gala-${name}`;
  const rained = `rained-${name}`;
  let count = 0;

  function ask<A extends OkResponse>(asked: Request): Promise<A> {
    count += 1;
    const request = changesState(asked.op) ? { id: `${name}-${count}`, clerk: ann, ...asked } : asked;
    return site.askUntilOk<A>(kiosk, request as Request);
  }
  function say<A extends OkResponse>(line: string): Promise<A> {
    const parsed = parseLine(line, 'USD');
    if (parsed?.ok !== true) throw new Error(`${line}: ${parsed?.message}`);
    return ask(parsed.request);
  }
  const buy = (line: string) => say<BuyResponse>(`buy ${line}`);
  const ticketsOf = ({ items }: BuyResponse) => items.flatMap(({ event, tickets }) => tickets.map((number) => ({ event, number })));
  const codeIn = async ({ sale, requestId, event, tickets }: BuyResponse, place: number) =>
    encodeTicket(site, { sale, event, number: tickets[place]!, secret: await saleSecret(site, kiosk, requestId) });

  await say(`clerk add ${ann} --pin 4711 --name Ann`);
  await say(`clerk change ${ann} --pin 4712 --may sell,void,admit --name Ann K.`);
  await say(`clerk disable ${ann}`);
  await say(`clerk enable ${ann}`);

  const times = '--starts 2090-11-28T19:00:00-08:00 --ends 2090-11-28T22:00:00-08:00 --sales-end 2090-11-28T20:00:00-08:00';
  await say(`event create ${gala} --capacity 30 --price adult=30,child=10,guest=0 --quota child=5 ${times} --reentry yes --name Gala`);
  await say(`event change ${gala} --capacity 40 --price adult=32.50 --quota child=6 --ends none --name Gala night`);
  await say(`event change ${gala} --starts 2090-11-28T19:30:00-08:00 --sales-end none --reentry yes`);
  await say(`event close ${gala}`);
  await say(`event open ${gala}`);
  await say(`event create ${rained} --capacity 5 --price adult=20`);

  await say('shift open 100');
  const cash = await buy(`2 ${gala}/adult --given 70 --expects 65`);
  const card = await buy(`1 ${gala}/adult + 2 ${gala}/child --pay card`);
  const parts = await buy(`3 ${gala}/adult --pay cash=20,card`);
  await buy(`1 ${gala}/guest --pay free`);
  const late = await buy(`1 ${rained} + 1 ${gala}`);
  const match = await buy('1 match');
  await say(`payment ${card.sale} cash`);
  await say(`payment ${card.sale} card`);
  await say(`payment ${match.sale} cash=2,card`);
  await ask({ op: 'payment', sale: match.sale, payment: { kind: 'cash', given: 2_000 } });

  // One ticket of the first hold stays unsold.
  const { hold } = await say<HoldResponse>(`hold 3 ${gala} --until 2090-11-28T18:30:00-08:00 --for Smith`);
  await buy(`2 ${gala} --hold ${hold}`);
  const other = await say<HoldResponse>(`hold 1 ${gala} --until 2090-11-28T18:30:00-08:00 --for Jones`);
  await say(`hold release ${other.hold}`);

  await ask({ op: 'print', sale: cash.sale, tickets: ticketsOf(cash) });
  await ask({ op: 'confirm', sale: cash.sale, tickets: ticketsOf(cash) });
  await ask({ op: 'print', sale: cash.sale, tickets: ticketsOf(cash) });
  await ask({ op: 'print', sale: cash.sale, tickets: [], receipt: true });
  await ask({ op: 'confirm', sale: cash.sale, tickets: [], receipt: true, missing: [0] });
  await ask({ op: 'print', sale: parts.sale, tickets: ticketsOf(parts) });
  await ask({ op: 'confirm', sale: parts.sale, tickets: ticketsOf(parts), missing: [0, 0, 0] });

  const code = await codeIn(cash, 0);
  for (const action of ['', '--undo', '', '--out', '']) await say(`admit ${code} --event ${gala} ${action}`);
  await say(`admit ${await codeIn(card, 0)} --event ${gala}`);
  await say(`admit ${await codeIn(match, 0)}`);
  await say(`admit ${await codeIn(match, 0)} --undo --manager`);

  await say(`void ${parts.sale} --ticket ${gala}/${parts.tickets[0]} --reason too many`);
  await ask({ op: 'void', sale: cash.sale, manager: true, expects: { cash: 6_500, card: 0 }, reason: 'ill' });
  await ask({ op: 'void', sale: match.sale, undo: true });
  const wrong = await buy(`2 ${gala}`);
  await say(`cancel ${wrong.requestId}`);
  await say(`cancel never-${name}`);
  await say(`event cancel ${rained}`);
  await say(`void ${late.sale} --ticket ${rained}/1`);

  await say('shift out 20 --reason bank');
  await say('shift in 5 --reason change');
  await say('shift close 100');
  await say('shift open 50');
  await buy(`1 ${gala}`);
}
