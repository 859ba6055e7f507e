import { describe, expect, it, onTestFinished } from 'vitest';
import { eventActionSchema } from '../../../shared/commands/events/event.format';
import { MAX_CAPACITY, MAX_PRICE_CENTS, MAX_RESERVE_PER_EVENT } from '../../../shared/constants';
import type { EventState } from '../../../shared/domain/events/events';
import { messages, setRegion } from '../../messages';
import {
  CATEGORIES_MAX,
  createFormLike,
  describeEventFields,
  type EventForm,
  endsSales,
  moveFormTimes,
  TIME_FIELDS,
  toEventAction,
  toEventForm,
} from './eventForm';

const SITE = { timeZone: 'America/Los_Angeles', currency: 'USD' };
const event: EventState = {
  id: 'match',
  name: 'Match',
  starts: '2026-11-28T19:00:00-08:00',
  capacity: 100,
  sold: 4,
  remaining: 96,
  open: true,
  categories: [
    { id: 'adult', name: 'Adult', price: 1200 },
    { id: 'child', name: 'Child', price: 0 },
  ],
};
const form = toEventForm(event, SITE);
const submitChange = (patch: Partial<EventForm>) => toEventAction({ ...form, ...patch }, event, [event], SITE);
const newPrice = (name: string, key = 0) => ({ id: null, key, name, price: '1', quota: '' });

describe('the form of an event', () => {
  it("has prices with the decimal places of the site's currency", () => {
    const priceText = (currency: string) => toEventForm(event, { ...SITE, currency }).categories[0]!.price;
    setRegion('DE');
    onTestFinished(() => setRegion('US'));
    expect(['EUR', 'KWD'].map(priceText)).toEqual(['12,00', '1,200']);
    setRegion('US');
    expect(['USD', 'JPY'].map(priceText)).toEqual(['12.00', '1200']);
    const submitPrice = (text: string, currency: string) =>
      toEventAction({ ...form, categories: [{ ...form.categories[0]!, price: text }] }, event, [event], { ...SITE, currency });
    expect(submitPrice('1500', 'JPY')).toMatchObject({ action: { categories: [{ price: 1_500 }] } });
    expect(submitPrice('1.5', 'KWD')).toMatchObject({ action: { categories: [{ price: 1_500 }] } });
    for (const [text, currency] of [
      ['12.5', 'JPY'],
      ['1.234', 'USD'],
      ['999999', 'USD'],
    ] as const)
      expect(submitPrice(text, currency)).toEqual({ ok: false, error: 'price', category: 0 });
  });

  it('notices times that would end the sales at once, unless they had ended anyway', () => {
    const check = (old: EventState | null, patch: Partial<EventForm>, now: string) =>
      endsSales({ ...form, ...patch }, old, SITE.timeZone, Date.parse(`${now}:00-08:00`));
    for (const old of [event, null]) {
      expect(check(old, { starts: '2026-11-28T07:00' }, '2026-11-28T13:00')).toBe(true);
      expect(check(old, { salesEnd: '2026-11-27T19:00' }, '2026-11-28T13:00')).toBe(true);
      expect(check(old, { starts: '2026-13-45T07:00' }, '2026-11-28T13:00')).toBe(false);
      expect(check(old, { starts: '2026-11-28T12:00' }, '2026-11-28T13:00')).toBe(false);
      expect(check(old, { starts: '2026-11-28T00:00', allDay: true }, '2026-11-28T13:00')).toBe(false);
    }
    const postponed = { ...event, postponed: true as const };
    expect(check(postponed, { starts: '2026-11-29T19:00' }, '2026-12-05T13:00')).toBe(true);
    expect(check(postponed, { name: 'Derby' }, '2026-12-05T13:00')).toBe(false);
    expect(check(event, { starts: '2026-11-29T19:00' }, '2026-12-05T13:00')).toBe(false);
  });

  it('sends the start together with whether its time is to be announced', () => {
    const starts = '2026-11-28T00:00:00-08:00';
    expect(submitChange({ allDay: true, starts: '2026-11-28T00:00' })).toMatchObject({ action: { starts, allDay: true } });
    const withoutTime = { ...event, starts, allDay: true as const };
    const submit = (patch: Partial<EventForm>) => toEventAction({ ...toEventForm(withoutTime, SITE), ...patch }, withoutTime, [], SITE);
    expect(submit({})).toEqual({ ok: true, action: null });
    expect(submit({ starts: '' })).toEqual({ ok: true, action: { kind: 'change', event: 'match', starts: null } });
    expect(submit({ allDay: false })).toEqual({ ok: true, action: { kind: 'change', event: 'match', starts } });
  });

  it('names the number to keep only if it changes', () => {
    expect(submitChange({ keep: '0' })).toEqual({ ok: true, action: null });
    expect(submitChange({ keep: ' 10 ' })).toMatchObject({ action: { keep: 10 } });
    expect(toEventAction(form, { ...event, keep: 10 }, [], SITE)).toMatchObject({ action: { keep: 0 } });
    expect(toEventAction({ ...form, keep: '0' }, null, [], SITE)).not.toHaveProperty('action.event.keep');
    for (const keep of ['-1', '1.5', 'ten', '501']) expect(submitChange({ keep })).toEqual({ ok: false, error: 'keep' });
  });

  it('has a quota for each category, or none', () => {
    const child = { ...form.categories[1]!, quota: ' 20 ' };
    expect(submitChange({ categories: [form.categories[0]!, child] })).toMatchObject({
      action: { categories: [{ id: 'adult' }, { quota: 20 }] },
    });
    expect(submitChange({ categories: [{ ...child, quota: '0' }] })).toEqual({ ok: false, error: 'quota', category: 1 });
    const eventWithQuota = { ...event, categories: [{ ...event.categories[0]!, quota: 5, left: 1 }] };
    expect(toEventAction(toEventForm(eventWithQuota, SITE), eventWithQuota, [], SITE)).toEqual({ ok: true, action: null });
  });

  it('only sends what was changed', () => {
    expect(submitChange({})).toEqual({ ok: true, action: null });
    expect(submitChange({ capacity: '120' })).toEqual({ ok: true, action: { kind: 'change', event: 'match', capacity: 120 } });
    expect(submitChange({ starts: '' })).toEqual({ ok: true, action: { kind: 'change', event: 'match', starts: null } });
    expect(submitChange({ starts: '2026-11-29T14:00', name: 'Cup ' })).toEqual({
      ok: true,
      action: { kind: 'change', event: 'match', name: 'Cup', starts: '2026-11-29T14:00:00-08:00' },
    });
  });

  it('moves the other times with the start, and sends one that the manager has put back', () => {
    const timed = { ...event, starts: '2026-10-31T19:00:00-07:00', salesEnd: '2026-10-31T19:45:00-07:00' };
    const saved = toEventForm(timed, SITE);
    expect(moveFormTimes(saved, { starts: '2026-11-07T19:00' })).toEqual({ ends: '', salesEnd: '2026-11-07T19:45' });
    expect(moveFormTimes(saved, { starts: '' })).toEqual({ ends: '', salesEnd: saved.salesEnd });
    expect(toEventAction({ ...saved, starts: '2026-10-31T19:30' }, timed, [], SITE)).toMatchObject({
      action: { salesEnd: timed.salesEnd },
    });
  });

  it('sets the ID check of a category, and sends nothing if it is unchanged', () => {
    const categories = [{ ...form.categories[0]!, checkId: true }];
    expect(submitChange({ categories })).toMatchObject({ action: { categories: [{ id: 'adult', checkId: true }] } });
    const checked = { ...event, categories: [{ ...event.categories[0]!, checkId: true }] };
    expect(toEventAction(toEventForm(checked, SITE), checked, [], SITE)).toEqual({ ok: true, action: null });
  });

  it('keeps the ids of categories, and gives new ones a new id', () => {
    const categories = [
      form.categories[1]!,
      { id: null, key: 9, name: 'Adult', price: '15,00', quota: '' },
      { id: null, key: 10, name: 'Child!', price: '1', quota: '' },
    ];
    expect(submitChange({ categories })).toMatchObject({
      action: {
        categories: [
          { id: 'child', name: 'Child', price: 0 },
          { id: 'adult', name: 'Adult', price: 1500 },
          { id: 'child-2', name: 'Child!', price: 100 },
        ],
      },
    });
  });

  it('gives a new category neither the id of a later one nor that of another new one', () => {
    const categories = [newPrice(' Child '), newPrice('Child!'), { ...form.categories[1]!, name: 'Junior' }];
    expect(submitChange({ categories })).toMatchObject({
      action: { categories: [{ id: 'child-2', name: 'Child' }, { id: 'child-3' }, { id: 'child' }] },
    });
  });

  it('saves a category that only becomes complimentary', () => {
    const categories = form.categories.with(1, { ...form.categories[1]!, comp: true });
    expect(submitChange({ categories })).toMatchObject({ action: { categories: [{ id: 'adult' }, { comp: true }] } });
  });

  it('shows its times and all rules of a category, or a colleague’s change would be overwritten without a question', () => {
    const fields = describeEventFields('USD');
    for (const time of TIME_FIELDS) {
      const [, showTime] = fields[time] as Exclude<typeof fields.starts, string>;
      expect(showTime(form.starts)).toMatch(/^11\/28\/2026.*7:00/);
    }
    const [, show] = fields.categories;
    const { quota, checkId, comp } = messages.events;
    expect(show([newPrice('A'), { ...newPrice('B'), quota: '5', checkId: true, comp: true }])).toEqual([
      'A · 1',
      `B · 1 · ${quota} 5 · ${checkId} · ${comp}`,
    ]);
  });

  it.each<[string, number, number, (n: number) => Partial<EventForm>]>([
    ['capacity', 1, MAX_CAPACITY, (n) => ({ capacity: String(n) })],
    ['keep', 0, MAX_RESERVE_PER_EVENT, (n) => ({ keep: String(n) })],
    ['price', 0, MAX_PRICE_CENTS, (n) => ({ categories: [{ ...newPrice('A'), price: String(n / 100) }] })],
    ['quota', 1, MAX_CAPACITY, (n) => ({ categories: [{ ...newPrice('A'), quota: String(n) }] })],
    ['categories', 1, CATEGORIES_MAX, (length) => ({ categories: Array.from({ length }, (_, key) => newPrice(`Row ${key}`, key)) })],
  ])('takes %s from %i to %i', (error, min, max, enter) => {
    const results = [min - 1, min, max, max + 1].map((n) => submitChange(enter(n)));
    expect(results).toMatchObject([{ error }, { ok: true }, { ok: true }, { error }]);
  });

  it('creates a valid new event', () => {
    const result = toEventAction(
      { ...form, name: 'Grand Final', categories: [{ id: null, key: 0, name: 'Everybody', price: '0', quota: '' }] },
      null,
      [{ ...event, id: 'grand-final' }],
      SITE,
    );
    expect(result).toMatchObject({
      action: { kind: 'create', event: { id: 'grand-final-2', categories: [{ id: 'everybody', price: 0 }] } },
    });
    expect(result.ok && eventActionSchema.safeParse(result.action).success).toBe(true);
  });

  it('copies all that the next event shares, but nothing of what has happened to this one', () => {
    const categories = [
      { id: 'student', name: 'Student', price: 500, quota: 20, checkId: true },
      { id: 'guest', name: 'Guest', price: 0, comp: true as const },
    ];
    const shared = { name: 'Match', capacity: 100, reentry: true, keep: 5, categories };
    const times = { starts: '2026-10-24T19:00:00-07:00', ends: '2026-10-25T00:30:00-07:00', salesEnd: '2026-10-24T19:45:00-07:00' };
    const model: EventState = { ...event, ...shared, ...times, open: false, cancelled: true, postponed: true, inside: 3 };
    const create = (patch: Partial<EventState>, now: string) =>
      toEventAction(createFormLike({ ...model, ...patch }, SITE, Date.parse(now)), null, [event], SITE);
    const created = (newTimes: object) => ({ ok: true, action: { kind: 'create', event: { id: 'match-2', ...shared, ...newTimes } } });
    // The clocks go back on 1 November.
    expect(create({}, '2026-10-31T19:00:00-07:00')).toEqual(
      created({ starts: '2026-11-07T19:00:00-08:00', ends: '2026-11-08T00:30:00-08:00', salesEnd: '2026-11-07T19:45:00-08:00' }),
    );
    for (const now of ['2026-09-01T12:00:00-07:00', '2026-10-31T18:59:00-07:00'])
      expect(create({}, now)).toMatchObject(created({ starts: '2026-10-31T19:00:00-07:00' }));
    expect(create({ starts: undefined }, times.starts)).toEqual(created({}));
    expect(createFormLike({ ...model, starts: undefined }, SITE, 0).allDay).toBe(false);
    expect(create({ starts: '2026-10-24T00:00:00-07:00', allDay: true, ends: undefined, salesEnd: undefined }, times.starts)).toEqual(
      created({ starts: '2026-10-31T00:00:00-07:00', allDay: true }),
    );
  });

  it.each([
    [{ name: ' ' }, 'name', undefined],
    [{ salesEnd: '2026-13-45T07:00' }, 'time', undefined],
    [{ ends: form.starts }, 'order', undefined],
    [{ capacity: 'many' }, 'capacity', undefined],
    [{ categories: [] }, 'categories', undefined],
    [{ categories: [{ id: null, key: 0, name: '', price: '1', quota: '' }] }, 'category_name', 0],
    [{ categories: [{ id: null, key: 0, name: 'A', price: 'dear', quota: '' }] }, 'price', 0],
    [{ categories: [0, 1].map((key) => ({ id: null, key, name: 'A', price: '1', quota: '' })) }, 'category_twice', 1],
  ] as const)('names what is wrong with %j', (patch, error, category) => {
    expect(submitChange(patch)).toEqual({ ok: false, error, category });
  });
});

it('a copied price keeps the id that packages know it by, unless it gets another name', () => {
  const model = { ...event, categories: [{ id: 'child', name: 'Under 12', price: 0 }] };
  const copy = createFormLike(model, SITE, 0);
  const submit = (name: string) => toEventAction({ ...copy, categories: [{ ...copy.categories[0]!, name }] }, null, [model], SITE);
  expect(submit('Under 12')).toMatchObject({ action: { event: { categories: [{ id: 'child' }] } } });
  expect(submit('Box')).toMatchObject({ action: { event: { categories: [{ id: 'box' }] } } });
});
