import { expect, it } from 'vitest';
import { siteTemplateSchema } from '../../../shared/api/assistant';
import { parseLine } from '../../../shared/api/commandLine';
import { requestSchema } from '../../../shared/api/requests';
import { explainIssues, parseJsonFile } from '../../../shared/domain/site/site';
import { CATALOGUES } from '../../../shared/i18n';
import { toEnglish } from '../../../shared/i18n/messages';
import { createRouter, route } from './router';

const listIds = (length: number) => Array.from({ length }, (_, n) => `e${n}`);
const EVENT = { id: 'derby', name: 'Derby', capacity: 9, categories: [{ id: 'adult', name: 'Adult', price: 0 }] };
const PREVIEW = { op: 'list-preview', name: 'Students', codes: ['7100001'] };
const createEvent = (fields: object) => ({ op: 'event', action: { kind: 'create', event: { ...EVENT, ...fields } } });

it.each([
  [{ ...PREVIEW, events: listIds(201) }, /^at most 200 events can be chosen; leave out/],
  [{ ...PREVIEW, name: 'x'.repeat(61) }, /^the name is longer than 60 characters; shorten it$/],
  [{ op: 'buy', items: [{ n: 101 }] }, /^at most 100 tickets go into one .*; make several$/],
  [createEvent({ capacity: 1_000_001 }), /^the capacity can be at most 1000000; enter a lower number$/],
  [createEvent({ categories: listIds(21).map((id) => ({ id, name: id, price: 0 })) }), /^an event has at most 20 prices/],
])('the window and the client say what to do past a limit (%#)', async (request, text) => {
  expect(explainIssues(requestSchema.safeParse(request).error!.issues)).toMatch(text);
  const router = createRouter(
    { execute: route('anyone', requestSchema, () => null) },
    () => ({}) as never,
    () => {},
  );
  const reply = await router('execute', request);
  if (reply.ok) expect.unreachable();
  expect(toEnglish(reply.error)).toMatch(text);
  expect(CATALOGUES.de.formatMessage(reply.error)).toMatch(/höchstens|länger als/);
});

it.each([`list change Students --events ${listIds(201)}`, `package create all --price 1 --tickets adult=1 --events ${listIds(101)}`])(
  'a typed command says what to do with too many events (%#)',
  (line) => {
    expect(parseLine(line, { currency: 'USD', timeZone: 'UTC', region: 'US' })).toMatchObject({
      message: expect.stringMatching(/^at most \d+ events can be chosen; leave out/),
    });
  },
);

it.each([
  [listIds(201).map((id) => ({ ...EVENT, id })), 'events: a site begins with at most 200 events; add the others once it is open'],
  [[{ ...EVENT, name: 'x'.repeat(121) }], 'events[0].name: the name is longer than 120 characters; shorten it'],
])('a file says where it is past a limit, and what to do (%#)', (events, message) => {
  const text = JSON.stringify({ site: 'campus', currency: 'USD', timeZone: 'UTC', events });
  expect(parseJsonFile(siteTemplateSchema, text)).toEqual({ ok: false, message });
});
