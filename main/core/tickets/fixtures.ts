import type { Command } from '../../../shared/commands';
import type { BuyCommand } from '../../../shared/commands/sales/buy.format';
import type { ChangeCommand } from '../../../shared/commands/site/change.format';
import { COMMANDS_VERSION } from '../../../shared/constants';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import type { KeyRecord, KeyState } from '../../../shared/domain/site/keys';
import type { EventSpec } from '../../../shared/domain/site/site';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import type { Bootstrap, Recovery, Value } from '../formats/values';
import { ShopState } from './shopState';

/** A dummy PIN hash, for tests that never verify a PIN. */
export const PIN = { cost: 14, salt: '0'.repeat(32), key: '0'.repeat(64) };

/** Builds an event with two categories, adult (12.00) and child (5.00). */
export function event(id: string, capacity: number): EventSpec {
  return {
    id,
    name: `Event ${id}`,
    capacity,
    categories: [
      { id: 'adult', name: 'Adult', price: 1_200 },
      { id: 'child', name: 'Child', price: 500 },
    ],
  };
}

export function bootstrap(...events: EventSpec[]): Bootstrap {
  const member = { node: 1, incarnation: 'incarnation1', name: 'One', host: '127.0.0.1', port: 7401, priority: 0 };
  return {
    kind: 'bootstrap',
    uid: 'uid00000',
    locality: VENUE_SETTINGS,
    members: [member],
    enrolments: [fakeEnrolment(1, 'site1', null).enrolment],
    events,
    version: COMMANDS_VERSION,
  };
}

/** Returns the state of a new site with these events. */
export function bootstrapSite(...events: EventSpec[]): ShopState {
  const shop = new ShopState();
  shop.apply(1, bootstrap(...events));
  return shop;
}

/** Builds the recovery of kiosk 1 that begins the second generation. */
export function recovery(unseen?: Recovery['unseen']): Recovery {
  return {
    kind: 'recovery',
    generation: 2,
    tag: 'k3f',
    members: bootstrap().members,
    keys: [],
    at: 0,
    ...(unseen === undefined ? {} : { unseen }),
  };
}

type Origin = Partial<Pick<BuyCommand, 'kiosk' | 'clerk' | 'issued' | 'at'>>;

/** Builds a buy. `items` has the syntax of the command line: `2 match/adult + 1 match/child`. */
export function buy(requestId: string, items: string, origin: Origin = {}): BuyCommand {
  return {
    op: 'buy',
    requestId,
    kiosk: 1,
    clerk: 'operator',
    issued: 0,
    at: 0,
    ...origin,
    items: items.split(' + ').map((text) => {
      const [n = '', target = ''] = text.split(' ');
      const [name = '', category = 'adult'] = target.split('/');
      return { event: name, category, n: Number(n) };
    }),
  };
}

/** Builds an offline sale of kiosk 1, with these adult tickets for the event `match`. */
export function offlineSale(sale: string, tickets: readonly number[]): ReserveSale {
  const line = { event: 'match', category: 'adult', categoryName: 'Adult', price: 1_200 };
  const items = Array.from({ length: Math.ceil(tickets.length / 100) }, (_, index) => ({
    ...line,
    tickets: tickets.slice(index * 100, (index + 1) * 100),
  }));
  const payment = { kind: 'card', given: 0, change: 0, rounding: 0 } as const;
  return { sale, requestId: `offline-${sale}`, kiosk: 1, clerk: 'ann', at: 0, shift: null, secret: 1, payment, remaining: 0, items };
}

export function change(
  requestId: string,
  kind: 'add' | 'remove' | 'retire',
  kiosk: number,
  rest: Partial<ChangeCommand> = {},
): ChangeCommand {
  return { op: 'change', requestId, kiosk: 1, clerk: 'operator', issued: 0, at: 0, change: { kind, kiosk }, ...rest };
}

/** Builds a batch that has the time of its newest command. */
export function batch(...commands: Command[]): Value {
  return { kind: 'batch', at: Math.max(...commands.map(({ at }) => at)), commands };
}

/** Sets the log's time, forward or back, with an empty batch in the next slot. */
export function setTime(shop: ShopState, at: number): void {
  shop.apply(shop.applied + 1, { kind: 'batch', at, ...(at < shop.now ? { setsTimeBack: true } : {}), commands: [] });
}

/** A command in which the fields that all commands have are optional. */
export type PartialCommand<C = Command> = C extends unknown ? Omit<C, keyof Origin | 'requestId'> & Origin & { requestId?: string } : never;

/** Applies a command in the next slot. By default, Ann issues it at kiosk 1 at time 0, and in slot 5 its request id is `r5`. */
export function applyOne(shop: ShopState, command: PartialCommand) {
  const slot = shop.applied + 1;
  return shop.apply(slot, batch({ requestId: `r${slot}`, kiosk: 1, clerk: 'ann', issued: 0, at: 0, ...command }))[0]!;
}

/** Returns the fields of an `enrol` command. The state machine checks no signature, so the keys are made up from the machine's name. */
export function fakeEnrolment(kiosk: number, machine: string, by: number | null) {
  const enrolment = { kiosk, link: machine.padEnd(43, 'l'), signing: machine.padEnd(43, 's'), by, signature: '0'.repeat(86) };
  return { enrolment, name: machine, host: '127.0.0.1', port: 7_400 + kiosk, votes: true };
}

/** Returns a record of the key that `fakeEnrolment` makes up. By default, that is the key of a site file. */
export function fakeKey(kiosk: number, state: KeyState = 'known', machine = `site${kiosk}`): KeyRecord {
  return { enrolment: fakeEnrolment(kiosk, machine, null).enrolment, state };
}
