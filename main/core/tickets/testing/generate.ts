/**
 * Generates logs from the schemas of the commands, so that a new command or field is covered without a change here. Each value is either
 * plausible, such as the id of something that exists, or one of the extremes that its schema accepts.
 */

import * as fc from 'fast-check';
import { z } from 'zod';
import { type Command, LOGGED_COMMANDS } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { HOUR_MS, KIOSK_ID_MAX, MAX_EVENTS } from '../../../../shared/constants';
import type { Random } from '../../../simulator/random';
import type { Value } from '../../formats/values';
import { measureText } from '../collections/rows';
import { bootstrap, event, fakeEnrolment, fakeKey } from '../fixtures';
import { formatOfflineSaleId } from '../reserves/reserves';
import { formatSaleId, listSecrets } from '../sales/sales';
import type { ShopState } from '../shopState';

const START = Date.UTC(2027, 0, 1);
/** Stands in for the length of a string or a list that has no limit. It is more than a row has room for. */
const UNLIMITED = 70_000;
/** About how many values a command may have, mostly and now and then. */
const VALUES_MAX = { usual: 2_500, rare: 15_000 };
const EXTREME_NUMBERS = [63, 64, 255, 256, 65_536, 2 ** 31, 2 ** 32, 8.64e15, 9e15];
const EXTREME_TEXTS = [
  ...['0000-01-01T00:00:00+23:59', '9999-12-31T23:59:59.999-23:59', `2027-01-01T09:00:00.${'1'.repeat(UNLIMITED)}Z`],
  ...[
    `2027-01-01T09:00:00.${'0'.repeat(32_700)}Z`,
    `${'9'.repeat(16)}.${'9'.repeat(16)}`,
    'constructor',
    '__proto__',
    'Mars/Olympus',
    'UTC',
  ],
];
const CHARACTERS = ['a', '0', 'Z', '€', '😀', '"', '\u0000', '\ud800', '\ufeff'];
/** How likely a value is to be extreme. Each command has one of these chances. */
const EXTREME_CHANCES = [0, 0, 0, 0.03, 0.03, 0.1, 0.3, 0.9];
/** How likely a list is to be as long as it may be, or empty. At 1, all of a command's lists are full. */
const LONG_LIST_CHANCES = [0, 0, 0.05, 0.05, 0.05, 0.2, 0.2, 1];
/** The commands that build up a state, and so are drawn more often. */
const COMMON_OPS = ['buy', 'buy', 'buy', 'import', 'import', 'admit', 'admit', 'void', 'lend', 'shift', 'list', 'hold', 'event'];

/** The optional fields without which most commands would be refused. */
const USUAL_FIELDS = ['sale', 'secret', 'added'];

type Candidates = Readonly<Record<string, readonly unknown[]>>;

function cached<T>(compute: (schema: z.ZodType) => T): (schema: z.ZodType) => T {
  const cache = new Map<z.ZodType, T>();
  return (schema) => cache.get(schema) ?? cache.set(schema, compute(schema)).get(schema)!;
}

const readLimits = cached((schema) => z.toJSONSchema(schema, { io: 'input' }));

const [generator] = await fc.sample(fc.gen(), { seed: 1, numRuns: 1 });

/** Returns texts that match a pattern. A clone of the generator starts from the seed, so they don't depend on earlier calls. */
function listMatches(pattern: RegExp): string[] {
  const draw = fc.cloneIfNeeded(generator!);
  const build = () => fc.stringMatching(pattern, { size: 'large' });
  return Array.from({ length: 12 }, () => draw(build));
}

/** Returns the extremes of a number or a string. */
const listExtremes = cached((schema): unknown[] => {
  const { type, minimum, maximum, minLength = 0, maxLength = UNLIMITED, pattern } = readLimits(schema);
  const matches = pattern === undefined ? [] : listMatches(new RegExp(pattern));
  const repeats = [minLength, 1, 64, maxLength].flatMap((length) => CHARACTERS.map((character) => character.repeat(length)));
  const candidates = type === 'string' ? [...matches, ...repeats, ...EXTREME_TEXTS] : [minimum, maximum, maximum, ...EXTREME_NUMBERS];
  const accepted = candidates.filter((candidate) => schema.safeParse(candidate).success);
  if (accepted.length === 0) throw new Error(`no value is known for ${JSON.stringify(readLimits(schema))}`);
  // Half of them are the largest.
  const largest = accepted.reduce((a, b) => (measureText(String(b)) > measureText(String(a)) ? b : a));
  return accepted.flatMap((value) => [value, largest]);
});

/** Makes the entries of one log. Apply each to `shop`, and pass its results to `learn`, before asking for the next. */
export class LogGenerator {
  /** What earlier commands and their results have had in a field of each name. */
  private readonly seen = new Map<string, unknown[]>();
  private readonly setUp: Value[];
  private readonly hasWrongClocks: boolean;
  private plausible: Candidates = {};
  private extremeChance = 0;
  private longListChance = 0;
  private optionalChance = 0;
  private valuesLeft = 0;
  private commandCount = 0;

  constructor(
    private readonly random: Random,
    private readonly shop: ShopState,
  ) {
    // One log in 25 has the largest season, with the longest ids.
    const ids = random.chance(1 / 25)
      ? Array.from({ length: MAX_EVENTS }, (_, index) => String(index).padStart(64, 'e'))
      : ['match', 'gala'];
    const [first, ...others] = ids.map((id) => ({ ...event(id, random.pick([12, 300, 1_000_000])), keep: 5, reentry: random.chance(0.5) }));
    const founding = bootstrap(first!);
    const members = [1, 2, 3].map((node) => ({ ...founding.members[0]!, node, incarnation: `incarnation${node}` }));
    const fields = { op: 'event', kiosk: 1, clerk: 'ann', issued: 0, at: START } as const;
    const commands = others.map((spec): Command => ({ ...fields, requestId: spec.id, action: { kind: 'create', event: spec } }));
    const locality = { ...founding.locality, currency: random.pick(['USD', 'CHF', 'JPY']) };
    this.setUp = [
      { ...founding, locality, members, enrolments: members.map(({ node }) => fakeKey(node).enrolment), version: 1 },
      { kind: 'batch', at: START, commands },
    ];
    this.hasWrongClocks = random.chance(0.1);
  }

  next(): Value {
    const { random, shop } = this;
    const setUp = this.setUp.shift();
    if (setUp !== undefined) return setUp;
    const isClockWrong = this.hasWrongClocks && random.chance(0.05);
    const at = isClockWrong ? random.pick([0, 9e15, Number.MAX_SAFE_INTEGER]) : START + shop.applied * 10_000;
    if (random.chance(0.01)) {
      const generation = shop.memberships.at(-1)!.generation + 1;
      const unseen = shop.inventory.ids.map((id) => ({ event: id, n: random.pick([0, 3, 1_000_000]) }));
      return { kind: 'recovery', generation, tag: `k${(generation % 8) + 2}f`, members: shop.members.slice(0, 1), keys: [], unseen, at };
    }
    const commands = Array.from({ length: random.pick([1, 1, 1, 2, 4]) }, () => this.drawCommand());
    const [command] = commands;
    if (command?.op === 'change' && random.chance(0.3))
      return { kind: 'configuration', command, members: shop.memberships[0]!.members.slice(0, random.int(1, 3)) };
    return { kind: 'batch', at, ...(at < shop.now && { setsTimeBack: true }), commands };
  }

  /** Remembers the values of an entry that was applied, for later commands. */
  learn(value: Value, results: readonly CommandResult[]): void {
    const remember = (name: string, item: unknown): void => {
      if (Array.isArray(item)) for (const element of item.slice(0, 3)) remember(name, element);
      else if (typeof item === 'object' && item !== null) for (const [key, field] of Object.entries(item)) remember(key, field);
      else this.seen.set(name, [...(this.seen.get(name) ?? []).slice(-3), item]);
    };
    if (value.kind === 'batch')
      for (const [index, result] of results.entries()) if (result.ok) remember('', [value.commands[index], result]);
  }

  private drawCommand(): Command {
    const { random } = this;
    const op = random.pick(random.chance(0.5) ? COMMON_OPS : LOGGED_COMMANDS.map((definition) => definition.op));
    const { commandSchema } = LOGGED_COMMANDS.find((definition) => definition.op === op)!;
    this.commandCount += 1;
    // A schema's rules across fields are not known here, so try until they hold.
    for (let attempt = 0; attempt < 1_000; attempt += 1) {
      this.plausible = this.listPlausible();
      this.extremeChance = random.pick(EXTREME_CHANCES);
      this.longListChance = random.pick(LONG_LIST_CHANCES);
      this.optionalChance = random.pick([0.02, 0.15, 0.6]);
      this.valuesLeft = random.chance(this.longListChance === 1 ? 0.3 : 0.02) ? VALUES_MAX.rare : VALUES_MAX.usual;
      const parsed = commandSchema.safeParse(this.draw(commandSchema, '', 0));
      if (parsed.success) return JSON.parse(JSON.stringify(parsed.data));
    }
    throw new Error(`no valid ${op} command was found`);
  }

  /** Returns values that fit together, by the name of their field. They are about one sale, one reserve, one list and so on. */
  private listPlausible(): Candidates {
    const { random, shop, commandCount } = this;
    const { sales, reserves, inventory, lists, shifts, now } = shop;
    const pickFrom = <T>(items: readonly T[]) => (items.length === 0 ? undefined : random.pick(items));
    const sale = sales.count === 0 ? undefined : sales.read(random.int(Math.max(0, sales.count - 6), sales.count - 1));
    const sold = sale?.items.flatMap(({ pool, tickets: numbers }) => numbers.map((number) => ({ event: pool.spec.id, number }))) ?? [];
    const reserve = pickFrom(reserves.all);
    const lent = reserve?.items.flatMap((item) => item.tickets.map((number) => ({ event: item.event, number }))) ?? [];
    const others = inventory.ids.map((id) => ({ event: id, number: random.int(1, 14) }));
    const ticketsMeant = random.pick([sold.slice(1), sold, sold, sold, lent, others].filter(({ length }) => length > 0));
    const [events, numbers] = [ticketsMeant.map((ticket) => ticket.event), ticketsMeant.map(({ number }) => number)];
    const offlineIds = [1, 2, 3].map((nth) => formatOfflineSaleId(reserve?.id ?? '900.1', nth + random.int(0, 9)));
    // A later online sale may get this id too.
    if (random.chance(0.1)) offlineIds.unshift(shop.logTags.formatId(shop.applied + random.int(1, 3), 1));
    const holds = inventory.pools.flatMap((pool) => pool.holds.all.map(({ id }) => id));
    const member = pickFrom(shop.members.filter(({ node }) => !shop.roster.isStolen(node))) ?? shop.members[0]!;
    const list = pickFrom(lists.current);
    const fresh = `r${commandCount}`;
    const usedIds = [`r${commandCount - random.int(0, 5)}`, sale?.requestId];
    const amount = random.pick([1, 2, 40]);
    const times = [random.int(-2, 30), random.int(-2, 30)].map((hours) => new Date(START + hours * HOUR_MS).toISOString());
    return {
      requestId: random.chance(0.05) ? usedIds : [fresh],
      offline: random.chance(0.2) ? usedIds : [`${fresh}-offline`],
      target: [...usedIds, 'ann'].slice(random.int(0, 2)),
      kiosk: [member.node],
      enrolment: [fakeEnrolment(random.int(1, KIOSK_ID_MAX), fresh, member.node).enrolment],
      incarnation: [member.incarnation],
      clerk: ['ann'],
      issued: [shop.applied],
      at: [now],
      sale: ticketsMeant === lent || ticketsMeant === others || sale === undefined ? offlineIds : [formatSaleId(sale)],
      secret: sale === undefined ? [] : listSecrets(sale, 0).slice(-1),
      event: events,
      gate: events,
      events: inventory.ids,
      number: numbers,
      tickets: random.chance(0.8) ? numbers : numbers.slice(0, 1),
      upTo: random.chance(0.5) ? numbers : [0],
      ticketIndex: [0, 1],
      ticketIndexes: [0, 1, 2],
      category: ['adult', 'child'],
      permissions: ['clerks'],
      package: [...shop.packages.keys()],
      reserve: [random.chance(0.8) ? reserve?.id : pickFrom(reserves.frozen.all)?.id],
      withheld: shop.events().flatMap(({ withheld = [] }) => withheld.map(({ id }) => id)),
      ranges: numbers,
      log: ['0123456789abcdef'],
      without: reserves.all.map(({ id }) => id),
      after: [reserves.findNewestId(member.node)],
      hold: holds,
      replaces: holds,
      shift: [shifts.lastShiftNumber],
      deposit: [1],
      // A deposit is refused unless its total is right. So the amount that is added is often all of it.
      total: [amount],
      cents: [amount],
      list: [list?.id],
      count: [list?.draft?.count],
      id: [list?.draft?.id ?? `id${random.int(0, 2)}`],
      until: times,
      starts: times,
      ends: times,
      salesEnd: times,
      timeZone: ['Europe/Berlin'],
    };
  }

  /** @param position its place in the lists around it, so that the elements of a long list name different things */
  private draw(schema: z.ZodType, name: string, position: number): unknown {
    const { random } = this;
    const drawPart = (part: unknown, partName = name, at = position) => this.draw(part as z.ZodType, partName, at);
    const isExtreme = random.chance(this.extremeChance);
    this.valuesLeft -= 1;
    if (name === 'enrolment' && !isExtreme) return this.plausible.enrolment![0];
    if (schema instanceof z.ZodObject)
      return Object.fromEntries(Object.entries(schema.shape).map(([key, field]) => [key, drawPart(field, key)]));
    if (schema instanceof z.ZodOptional)
      return isExtreme || random.chance(USUAL_FIELDS.includes(name) ? 0.8 : this.optionalChance) ? drawPart(schema.unwrap()) : undefined;
    if (schema instanceof z.ZodNullable) return this.plausible[name]?.[0] === null || random.chance(0.2) ? null : drawPart(schema.unwrap());
    if (schema instanceof z.ZodReadonly) return drawPart(schema.unwrap());
    if (schema instanceof z.ZodUnion) return drawPart(random.pick(schema.options));
    if (schema instanceof z.ZodLiteral) return random.pick([...schema.values]);
    if (schema instanceof z.ZodEnum) return (!isExtreme && this.plausible[name]?.[0]) || random.pick(schema.options);
    if (schema instanceof z.ZodTuple) return schema.def.items.map((item, index) => drawPart(item, index === 0 ? name : ''));
    if (schema instanceof z.ZodBoolean) return random.chance(0.5);
    if (schema instanceof z.ZodArray) {
      const { minItems = 0, maxItems = UNLIMITED } = readLimits(schema);
      const isLong = isExtreme || random.chance(maxItems === UNLIMITED ? 0.03 : this.longListChance);
      const longLengths = this.longListChance === 1 ? [maxItems] : [0, maxItems, maxItems, this.plausible.event!.length];
      const wanted = isLong ? random.pick(longLengths) : random.int(1, 2);
      const elements: unknown[] = [];
      while (elements.length < minItems || (elements.length < Math.min(wanted, maxItems) && this.valuesLeft > 0))
        elements.push(drawPart(schema.element, name, position * wanted + elements.length));
      return elements;
    }
    const { type, minimum = 0, maximum = 0 } = readLimits(schema);
    if (type !== 'integer' && type !== 'string') throw new Error(`${name}: teach the generator to make a value of type ${type}`);
    if (isExtreme && type === 'integer' && random.chance(0.5)) return random.int(Math.max(0, minimum), maximum);
    const candidates = isExtreme ? [] : (this.plausible[name] ?? (random.chance(0.5) ? this.seen.get(name) : []) ?? []);
    const candidate = candidates[position % candidates.length];
    // A command may carry the id of another request, and the two are mostly different.
    if (name === 'requestId' && candidates.length === 1 && random.chance(0.7)) return `${candidate}-${this.valuesLeft}`;
    if (candidate !== undefined && schema.safeParse(candidate).success) return candidate;
    return isExtreme || type === 'string'
      ? random.pick(listExtremes(schema))
      : Math.min(maximum, Math.max(0, minimum) + random.pick([0, 1, 2, 40]));
  }
}
