import type { EventAction } from '../../../shared/commands/events/event.format';
import { DAY_MS, MAX_CAPACITY, MAX_PRICE_CENTS, MAX_RESERVE_PER_EVENT } from '../../../shared/constants';
import { fromDateTimeInput, toDateTimeInput } from '../../../shared/domain/day';
import type { EventState } from '../../../shared/domain/events/events';
import { type EventTimes, getSalesEndTime, moveTimes } from '../../../shared/domain/events/eventTimes';
import { toNameKey } from '../../../shared/domain/names';
import type { CategorySpec, SiteFile } from '../../../shared/domain/site/site';
import { makeSlug } from '../../../shared/domain/slug';
import { formatTypedDate, parseCount } from '../../../shared/i18n/formatters';
import { messages, region } from '../../messages';
import { formatExampleAmount, formatMoney, formatTypedAmount, joinFacts, parseMoney } from '../../ui/format';
import type { FieldTexts } from '../actions/edits';

export interface EventForm {
  readonly name: string;
  /** The start as a local time, such as `2026-11-28T19:00`, or empty if the event has no date. */
  readonly starts: string;
  /** The end as a local time, or empty for the default. */
  readonly ends: string;
  /** When sales end, as a local time, or empty for the default. */
  readonly salesEnd: string;
  /** True if only the date is known and the time is still to be announced. `starts` is then midnight on that date. */
  readonly allDay?: boolean;
  readonly capacity: string;
  /** Whether ticket holders may leave and re-enter. */
  readonly reentry: boolean;
  /** How many tickets each kiosk keeps in reserve to sell while offline. Empty means none. */
  readonly keep: string;
  readonly categories: readonly CategoryForm[];
}
export const TIME_FIELDS = ['starts', 'ends', 'salesEnd'] as const;
export interface CategoryForm {
  /** Null for a new category. */
  readonly id: string | null;
  /** The row's React key, which stays the same while the category is edited. */
  readonly key: number;
  readonly name: string;
  /** The price as typed, for example 12.50 or 12,50. */
  readonly price: string;
  /** Empty if the category has no quota. */
  readonly quota: string;
  /** Whether the gate checks the guest's ID. */
  readonly checkId?: boolean;
  /** Whether a ticket needs a guest's name and a manager's approval. */
  readonly comp?: boolean;
}

export type FormError = keyof typeof messages.events.inputErrors | 'price';
export const CATEGORIES_MAX = 20;
const WEEK_MS = 7 * DAY_MS;

/** Returns a message that explains a form error and how to correct it. */
export function describeFormError(error: FormError, currency: string): string {
  const texts = messages.events;
  return error === 'price'
    ? texts.priceError(formatExampleAmount(currency), formatMoney(MAX_PRICE_CENTS, currency, true))
    : texts.inputErrors[error];
}

export function describeEventFields(currency: string): FieldTexts<EventForm> {
  const texts = messages.events;
  const showTime = (time: string) => formatTypedDate(time, region);
  const showCategory = ({ name, price, quota, checkId, comp }: CategoryForm) =>
    joinFacts(name, price, quota && `${texts.quota} ${quota}`, checkId && texts.checkId, comp && texts.comp);
  return {
    name: messages.common.name,
    starts: [texts.times.starts, showTime],
    ends: [texts.times.ends, showTime],
    salesEnd: [texts.times.salesEnd, showTime],
    allDay: texts.allDay,
    capacity: texts.capacity,
    reentry: texts.reentry,
    keep: texts.reserve,
    categories: [texts.categories(currency), (categories) => categories.map(showCategory)],
  };
}

type SiteFormats = Pick<SiteFile, 'timeZone' | 'currency'>;

const EMPTY_TIME_FIELDS = { starts: '', ends: '', salesEnd: '' };
const NEW_CATEGORY: CategoryForm = { id: null, key: 0, name: '', price: '', quota: '' };

/** Returns the form values for editing `event`, or the defaults for a new event if `event` is null. */
export function toEventForm(event: EventState | null, { timeZone, currency }: SiteFormats): EventForm {
  if (event === null) return { name: '', ...EMPTY_TIME_FIELDS, capacity: '100', reentry: false, keep: '', categories: [NEW_CATEGORY] };
  const toInputValue = (at: string | undefined) => (at === undefined ? '' : toDateTimeInput(at, timeZone));
  return {
    name: event.name,
    starts: toInputValue(event.starts),
    ends: toInputValue(event.ends),
    salesEnd: toInputValue(event.salesEnd),
    allDay: event.allDay === true,
    capacity: String(event.capacity),
    reentry: event.reentry === true,
    keep: event.keep ? String(event.keep) : '',
    categories: event.categories.map(({ id, name, price, quota, checkId = false, comp }, key) => ({
      id,
      key,
      name,
      price: formatTypedAmount(price, currency),
      quota: quota === undefined ? '' : String(quota),
      checkId,
      ...(comp && { comp }),
    })),
  };
}

/**
 * Returns a form for a new event with the capacity and prices of `template`. These rarely change within a season. A quota is often meant
 * for one game, and its field is folded away, so it is not copied.
 */
export function createFormFromTemplate(template: EventForm): EventForm {
  const categories = template.categories.map((category) => ({ ...category, id: null, quota: '' }));
  return { ...template, name: '', ...EMPTY_TIME_FIELDS, allDay: false, categories };
}

/**
 * Returns the form for a new event like `model`. It suggests the same weekday and time of day, in the first later week that is still to
 * come. `now` is in ms since 1970.
 */
export function createFormLike(model: EventState, site: SiteFormats, now: number): EventForm {
  const saved = toEventForm(model, site);
  const categories = saved.categories.map((category) => ({ ...category, id: null }));
  const form = { ...createFormFromTemplate(saved), name: saved.name, categories };
  if (saved.starts === '') return form;
  // Local times are treated as UTC, so that they keep their time of day when the clocks change.
  const start = Date.parse(`${saved.starts}:00Z`);
  const age = Date.parse(`${toDateTimeInput(new Date(now).toISOString(), site.timeZone)}:00Z`) - start;
  const weeks = Math.max(0, Math.floor(age / WEEK_MS)) + 1;
  const times = { starts: new Date(start + weeks * WEEK_MS).toISOString().slice(0, 16), allDay: model.allDay === true };
  return { ...form, ...times, ...moveFormTimes(saved, times) };
}

/** Returns the end and the end of sales that follow from a new start, as local times. They keep their distance from the start. */
export function moveFormTimes(
  saved: EventForm,
  { starts, allDay }: Pick<EventForm, 'starts' | 'allDay'>,
): Pick<EventForm, 'ends' | 'salesEnd'> {
  if (starts === '' || Number.isNaN(Date.parse(`${starts}:00Z`))) return { ends: saved.ends, salesEnd: saved.salesEnd };
  // Local times are treated as UTC, so that they keep their time of day when the clocks change.
  const toIso = (time: string) => (time === '' ? undefined : `${time}:00Z`);
  const old = { starts: toIso(saved.starts), ends: toIso(saved.ends), salesEnd: toIso(saved.salesEnd), allDay: saved.allDay || undefined };
  const { ends, salesEnd } = moveTimes(old, `${starts}:00Z`, allDay || undefined);
  return { ends: ends?.slice(0, 16) ?? '', salesEnd: salesEnd?.slice(0, 16) ?? '' };
}

/** Reports whether a form would end the sales of a new event, or of one that is still to come, at once. `now` is in ms since 1970. */
export function endsSales(form: EventForm, event: EventState | null, timeZone: string, now: number): boolean {
  const toIso = (time: string) => (Number.isNaN(Date.parse(`${time}:00Z`)) || time === '' ? undefined : fromDateTimeInput(time, timeZone));
  const times = { starts: toIso(form.starts), ends: toIso(form.ends), salesEnd: toIso(form.salesEnd), allDay: form.allDay || undefined };
  const hasEnded = (candidate: EventTimes) => (getSalesEndTime(candidate) ?? Number.POSITIVE_INFINITY) <= now;
  if (event === null) return hasEnded(times);
  const getsNewDate = event.postponed === true && form.starts !== (event.starts && toDateTimeInput(event.starts, timeZone));
  return hasEnded(times) && (getsNewDate || !hasEnded(event));
}

/** Reports whether a new start, as a local time, is another day for an event that has let guests in. Their tickets are used up. */
export function leavesTicketsUsed(event: EventState, starts: string, timeZone: string): boolean {
  const before = event.starts === undefined ? '' : toDateTimeInput(event.starts, timeZone);
  const hasNewDay = starts !== before && (event.postponed === true || starts.slice(0, 10) !== before.slice(0, 10));
  return hasNewDay && event.inside !== undefined;
}

/** Lists the quotas of an event or its form, for example "Child 20, Student 50". It is empty if there are none. */
export function listQuotas(categories: readonly { readonly name: string; readonly quota?: number | string | undefined }[]): string {
  return categories.flatMap(({ name, quota }) => (quota ? `${name} ${quota}` : [])).join(', ');
}

export interface FormMistake {
  readonly error: FormError;
  /** The `key` of the category that has the mistake. */
  readonly category?: number;
}

export type FormResult = { readonly ok: true; readonly action: EventAction | null } | ({ readonly ok: false } & FormMistake);

/**
 * Validates the form and converts it to an action. The action is null if nothing was changed.
 * @param events the site's events. A new price gets the id that they have for its name
 */
export function toEventAction(
  form: EventForm,
  event: EventState | null,
  events: readonly Pick<EventState, 'id' | 'categories'>[],
  { timeZone, currency }: SiteFormats,
): FormResult {
  const name = form.name.trim();
  if (name === '') return { ok: false, error: 'name' };
  const capacity = parseCount(form.capacity) ?? 0;
  if (capacity < 1 || capacity > MAX_CAPACITY) return { ok: false, error: 'capacity' };
  const keep = Number(form.keep);
  if (!/^\d*$/.test(form.keep.trim()) || keep > MAX_RESERVE_PER_EVENT) return { ok: false, error: 'keep' };
  if (TIME_FIELDS.some((time) => form[time] !== '' && Number.isNaN(Date.parse(`${form[time]}:00Z`)))) return { ok: false, error: 'time' };
  if (form.ends !== '' && form.ends <= form.starts) return { ok: false, error: 'order' };
  if (form.categories.length === 0 || form.categories.length > CATEGORIES_MAX) return { ok: false, error: 'categories' };
  const categories: CategorySpec[] = [];
  for (const category of form.categories) {
    const price = parseMoney(category.price, currency);
    const categoryName = category.name.trim();
    if (categoryName === '') return { ok: false, error: 'category_name', category: category.key };
    if (categories.some((other) => toNameKey(other.name) === toNameKey(categoryName)))
      return { ok: false, error: 'category_twice', category: category.key };
    if (price === null || price > MAX_PRICE_CENTS) return { ok: false, error: 'price', category: category.key };
    const quota = category.quota.trim() === '' ? null : (parseCount(category.quota) ?? 0);
    if (quota !== null && (quota < 1 || quota > MAX_CAPACITY)) return { ok: false, error: 'quota', category: category.key };
    // A new category must not take the id of another category in the form.
    const ids = [...categories.map(({ id }) => id), ...form.categories.flatMap(({ id }) => id ?? [])];
    const namesake = events
      .flatMap((other) => other.categories)
      .findLast(({ id, name }) => toNameKey(name) === toNameKey(categoryName) && !ids.includes(id));
    categories.push({
      id: category.id ?? namesake?.id ?? makeSlug(categoryName, ids, 'category'),
      name: categoryName,
      price,
      ...(quota === null ? {} : { quota }),
      ...(category.checkId ? { checkId: true } : {}),
      ...(category.comp ? { comp: true } : {}),
    });
  }
  const allDay = form.allDay === true && form.starts !== '';
  const isChanged = (time: (typeof TIME_FIELDS)[number]) =>
    form[time] !== (event?.[time] === undefined ? '' : toDateTimeInput(event[time], timeZone));
  const isMoved = isChanged('starts') || allDay !== (event?.allDay === true);
  // A new start would move the times that are not sent with it.
  const changedTimes = TIME_FIELDS.filter((time) => isChanged(time) || (isMoved && form[time] !== ''));
  const times = {
    ...Object.fromEntries(changedTimes.map((time) => [time, form[time] === '' ? null : fromDateTimeInput(form[time], timeZone)])),
    ...(allDay && changedTimes.includes('starts') ? { allDay } : {}),
  };
  if (event === null) {
    const takenIds = events.map(({ id }) => id);
    const settings = { ...(times as EventTimes), ...(form.reentry && { reentry: true }), ...(keep !== 0 && { keep }) };
    return {
      ok: true,
      action: { kind: 'create', event: { id: makeSlug(name, takenIds, 'event'), name, capacity, categories, ...settings } },
    };
  }
  const toText = (list: readonly CategorySpec[]) =>
    JSON.stringify(list.map(({ id, name, price, quota, checkId = false, comp = false }) => [id, name, price, quota, checkId, comp]));
  const changes = {
    ...(name === event.name ? {} : { name }),
    ...times,
    ...(capacity === event.capacity ? {} : { capacity }),
    ...(form.reentry === (event.reentry === true) ? {} : { reentry: form.reentry }),
    ...(keep === (event.keep ?? 0) ? {} : { keep }),
    ...(toText(categories) === toText(event.categories) ? {} : { categories }),
  };
  return { ok: true, action: Object.keys(changes).length === 0 ? null : { kind: 'change', event: event.id, ...changes } };
}
