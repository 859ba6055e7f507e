import type { EventAction } from '../../shared/commands/event';
import { MAX_CAPACITY, MAX_KEEP, MAX_PRICE_CENTS } from '../../shared/constants';
import { fromDateTimeInput, toDateTimeInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import type { EventTimes } from '../../shared/domain/eventTimes';
import { parseMoney, plainMoney } from '../../shared/domain/money';
import type { CategorySpec, SiteFile } from '../../shared/domain/site';
import { makeSlug } from '../features/slug';

/** The fields of the form, as typed. */
export interface EventForm {
  readonly name: string;
  /** For example `2026-11-28T19:00` in the site's time zone; empty for no date, or for the usual time. */
  readonly starts: string;
  readonly ends: string;
  readonly salesEnd: string;
  readonly capacity: string;
  /** People may leave and come back. */
  readonly reentry: boolean;
  /** Tickets in each kiosk's reserve; empty for none. */
  readonly keep: string;
  readonly categories: readonly CategoryForm[];
}
export const TIMES = ['starts', 'ends', 'salesEnd'] as const;
export interface CategoryForm {
  /** Null for a new category. */
  readonly id: string | null;
  /** React key. It does not change while typing. */
  readonly key: number;
  readonly name: string;
  /** As typed, for example 12.50 or 12,50. */
  readonly price: string;
  /** Empty for none. */
  readonly quota: string;
}

export type FormError =
  'name' | 'time' | 'order' | 'capacity' | 'categories' | 'category_name' | 'category_twice' | 'price' | 'quota' | 'keep';
export const CATEGORIES_MAX = 20;

/** What the form needs to know of the site. */
type FormSite = Pick<SiteFile, 'timeZone' | 'currency'>;

/** A price as the field shows it: 1250 is 12.50, or 12,50 in some languages. */
function priceText(cents: number, currency: string, comma: boolean): string {
  const text = plainMoney(cents, currency);
  return comma ? text.replace('.', ',') : text;
}

export function toEventForm(event: EventState | null, { timeZone, currency }: FormSite, comma: boolean): EventForm {
  const time = (at: string | undefined) => (at === undefined ? '' : toDateTimeInput(at, timeZone));
  const times = { starts: time(event?.starts), ends: time(event?.ends), salesEnd: time(event?.salesEnd) };
  if (event === null)
    return {
      name: '',
      ...times,
      capacity: '100',
      reentry: false,
      keep: '',
      categories: [{ id: null, key: 0, name: '', price: '', quota: '' }],
    };
  return {
    name: event.name,
    ...times,
    capacity: String(event.capacity),
    reentry: event.reentry === true,
    keep: event.keep ? String(event.keep) : '',
    categories: event.categories.map(({ id, name, price, quota }, key) => ({
      id,
      key,
      name,
      price: priceText(price, currency, comma),
      quota: quota === undefined ? '' : String(quota),
    })),
  };
}

/** The form for a new event with the capacity and the prices of another: they rarely change within a season. */
export function newFormLike(other: EventForm): EventForm {
  return {
    ...other,
    name: '',
    starts: '',
    ends: '',
    salesEnd: '',
    categories: other.categories.map((category) => ({ ...category, id: null })),
  };
}

export type FormResult = { readonly ok: true; readonly action: EventAction | null } | { readonly ok: false; readonly mistake: FormError };

/** The command for the log; null if nothing was changed. */
export function toEventAction(
  form: EventForm,
  event: EventState | null,
  taken: readonly string[],
  { timeZone, currency }: FormSite,
): FormResult {
  const name = form.name.trim();
  if (name === '') return { ok: false, mistake: 'name' };
  const capacity = /^\d+$/.test(form.capacity.trim()) ? Number(form.capacity) : 0;
  if (capacity < 1 || capacity > MAX_CAPACITY) return { ok: false, mistake: 'capacity' };
  const keep = Number(form.keep);
  if (!/^\d*$/.test(form.keep.trim()) || keep > MAX_KEEP) return { ok: false, mistake: 'keep' };
  if (TIMES.some((time) => form[time] !== '' && Number.isNaN(Date.parse(`${form[time]}:00Z`)))) return { ok: false, mistake: 'time' };
  if (form.ends !== '' && form.ends <= form.starts) return { ok: false, mistake: 'order' };
  if (form.categories.length === 0 || form.categories.length > CATEGORIES_MAX) return { ok: false, mistake: 'categories' };
  const categories: CategorySpec[] = [];
  for (const category of form.categories) {
    const price = parseMoney(category.price, currency);
    const title = category.name.trim();
    if (title === '') return { ok: false, mistake: 'category_name' };
    if (categories.some((other) => other.name === title)) return { ok: false, mistake: 'category_twice' };
    if (price === null || price > MAX_PRICE_CENTS) return { ok: false, mistake: 'price' };
    const quota = category.quota.trim();
    if (quota !== '' && !(/^\d+$/.test(quota) && Number(quota) >= 1 && Number(quota) <= MAX_CAPACITY))
      return { ok: false, mistake: 'quota' };
    // An old id would bring back a retired category under another name.
    const ids = [...categories.map(({ id }) => id), ...form.categories.flatMap(({ id }) => id ?? [])];
    categories.push({
      id: category.id ?? makeSlug(title, ids, 'category'),
      name: title,
      price,
      ...(quota === '' ? {} : { quota: Number(quota) }),
    });
  }
  const changedTimes = TIMES.filter((time) => form[time] !== (event?.[time] === undefined ? '' : toDateTimeInput(event[time], timeZone)));
  const times = Object.fromEntries(changedTimes.map((time) => [time, form[time] === '' ? null : fromDateTimeInput(form[time], timeZone)]));
  if (event === null) {
    const made = {
      id: makeSlug(name, taken, 'event'),
      name,
      capacity,
      categories,
      ...(times as EventTimes),
      ...(form.reentry ? { reentry: true } : {}),
      ...(keep === 0 ? {} : { keep }),
    };
    return { ok: true, action: { kind: 'create', event: made } };
  }
  const sameCategories =
    JSON.stringify(categories) ===
    JSON.stringify(
      event.categories.map(({ id, name: title, price, quota }) => ({ id, name: title, price, ...(quota === undefined ? {} : { quota }) })),
    );
  const changed = {
    ...(name === event.name ? {} : { name }),
    ...times,
    ...(capacity === event.capacity ? {} : { capacity }),
    ...(form.reentry === (event.reentry === true) ? {} : { reentry: form.reentry }),
    ...(keep === (event.keep ?? 0) ? {} : { keep }),
    ...(sameCategories ? {} : { categories }),
  };
  return { ok: true, action: Object.keys(changed).length === 0 ? null : { kind: 'change', event: event.id, ...changed } };
}
