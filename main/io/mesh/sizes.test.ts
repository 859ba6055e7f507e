/** No kiosk may send what its receiver must refuse. This checks the largest messages, and that docs/above-paxos.md lists every kind. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { kioskReportSchema } from '../../../shared/api/kioskReport';
import { type PrintQueueView, toPrinterSummary } from '../../../shared/api/printing';
import { MAX_RESERVE_TOTAL, MAX_TICKETS_PER_BUY, PAGE_BYTES } from '../../../shared/constants';
import { reserveSaleSchema } from '../../../shared/domain/reserves/reserves';
import { GOOD_REPORT } from '../../../shared/testing/kioskReport';
import { APPLIED_ENTRY_BYTES_MAX } from '../../core/formats/appliedEntry';
import { helloSchema, messageSchema } from '../../core/formats/messages';
import { ShopState } from '../../core/tickets';
import { batch, bootstrap, buy } from '../../core/tickets/fixtures';
import { EARLIER_EPOCHS_MAX, joinRequestSchema, MESSAGE_BYTES_MAX as PAIRING_BYTES_MAX } from '../../maintenance/pairing/protocol';
import { isTooLarge } from './mesh';
import { MESSAGE_BYTES_MAX } from './settings';

type Schema = z.core.JSONSchema.JSONSchema;

const NUMBER_BYTES = 25;
const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

/**
 * Returns the most bytes of JSON that a schema allows, or Infinity. A hash or a string with a pattern counts as ASCII, and any other as text whose
 * characters take three bytes each.
 */
function measure(schema: Schema): number {
  const { type, anyOf, oneOf, properties = {}, items, maxItems = Infinity, maxLength, pattern } = schema;
  const options = anyOf ?? oneOf;
  const values = schema.enum ?? (schema.const === undefined ? undefined : [schema.const]);
  if (options !== undefined) return Math.max(...options.map(measure));
  if (values !== undefined) return Math.max(...values.map((value) => JSON.stringify(value).length));
  if (type === 'object')
    return (
      2 +
      sum(
        Object.entries(properties).map(
          ([key, field]) => key.length + 4 + measure(key === 'hash' ? { ...(field as Schema), pattern: '' } : (field as Schema)),
        ),
      )
    );
  if (type === 'array') return 2 + maxItems * (1 + measure(items as Schema));
  if (type === undefined) return Infinity;
  if (type !== 'string') return schema.maximum === undefined ? NUMBER_BYTES : String(schema.maximum).length + 1;
  if (pattern === undefined) return 2 + 3 * (maxLength ?? Infinity);
  return (
    2 +
    (maxLength ?? (/[+*]/.test(pattern.replaceAll(/\[.*?\]/g, '')) ? Infinity : 1 + Math.max(...pattern.match(/\d+(?=\})/g)!.map(Number))))
  );
}

const measureSchema = (schema: z.ZodType) => measure(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }));

/** The kinds whose schemas set no limit that is low enough. Their senders divide them into pages. */
const PAGED = ['promise', 'accept', 'accepted', 'log-page', 'snapshot-page', 'sign', 'forward', 'history-page'];
const KINDS = messageSchema.options.map((option) => [option.shape.t.value, option] as const);

it.for([...KINDS.filter(([kind]) => !PAGED.includes(kind)), ['hello', helloSchema] as const])('the largest %s fits', ([, schema]) => {
  expect(measureSchema(schema)).toBeLessThan(MESSAGE_BYTES_MAX);
});

it('a page fits, and so does a report of a whole reserve, which no page limits', () => {
  const { items, ...sale } = reserveSaleSchema.shape;
  const item = measureSchema(items.element.omit({ tickets: true })) + NUMBER_BYTES;
  expect(3 * PAGE_BYTES + 100_000).toBeLessThan(MESSAGE_BYTES_MAX);
  expect(MAX_RESERVE_TOTAL * item + 25 * 100 * Object.keys(sale).length).toBeLessThan(MESSAGE_BYTES_MAX);
});

it('a message is measured in bytes', () => {
  const toPage = (text: string) => ({ t: 'history-page' as const, to: 1, before: '', entries: [text.repeat(MESSAGE_BYTES_MAX / 2)] });
  expect([isTooLarge(toPage('a')), isTooLarge(toPage('€'))]).toEqual([false, true]);
});

it('the largest entry with its results can be fetched and backed up', () => {
  const name = '\u0001'.repeat(80);
  const id = (index: number) => String(index).padEnd(64, 'x');
  const category = { id: id(0), name, price: 1 };
  const events = Array.from({ length: MAX_TICKETS_PER_BUY }, (_, index) => ({ id: id(index), name, capacity: 9, categories: [category] }));
  const shop = new ShopState();
  shop.apply(1, bootstrap(...events));
  const spec = { id: 'season', name, price: 100, tickets: [{ category: category.id, n: 1 }], events: events.map((event) => event.id) };
  shop.packages.set(spec.id, spec);
  const [result] = shop.apply(2, batch({ ...buy('a', '1 match'), items: [], packages: [{ package: spec.id, n: 1 }] }));
  expect(result).toMatchObject({ ok: true, items: { length: MAX_TICKETS_PER_BUY } });
  // With a package for each ticket, a result is up to twice as large. A leader puts at most 256 commands into an entry.
  expect(256 * 2 * JSON.stringify(result).length).toBeLessThan(APPLIED_ENTRY_BYTES_MAX);
});

it('a report is valid whatever the printer is called', () => {
  const printer = toPrinterSummary({ printers: [], choice: { printer: 'x'.repeat(1_000) } } as unknown as PrintQueueView);
  expect(kioskReportSchema.safeParse({ ...GOOD_REPORT, printer }).error).toBeUndefined();
});

it('the largest request to start over fits', () => {
  const epoch = { slot: 999_999_999, hash: 'a'.repeat(32) };
  const key = 'a'.repeat(43);
  const log = { id: epoch.hash, epoch, earlier: Array(EARLIER_EPOCHS_MAX).fill(epoch) };
  const old = { uid: 'a'.repeat(64), kiosk: 255, key: { link: key, signing: key, proof: 'a'.repeat(86) }, log };
  const request = {
    name: '€'.repeat(80),
    signing: key,
    ports: Array(32).fill(65_535),
    protocol: 99,
    version: 'a'.repeat(40),
    supports: 99,
    site: 'a'.repeat(64),
    old,
  };
  expect(Object.keys(request)).toEqual(Object.keys(joinRequestSchema.shape));
  expect(Buffer.byteLength(JSON.stringify(request))).toBeLessThan(PAIRING_BYTES_MAX);
});

it('the documentation says what bounds each kind', () => {
  const [, section = ''] = readFileSync(new URL('../../../docs/above-paxos.md', import.meta.url), 'utf8').split('## The size of messages');
  const table = section.split('##')[0]!;
  expect(KINDS.map(([kind]) => kind).filter((kind) => !table.includes(`\`${kind}\``))).toEqual([]);
});
