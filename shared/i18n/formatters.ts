/** The formatters created so far, by locale and options. They are reused because creating one takes far longer than using it. */
const formatters = new Map<string, Intl.NumberFormat | Intl.DateTimeFormat>();

/** Like `new Intl.NumberFormat`, but returns the same object for the same arguments. @throws RangeError if they are invalid */
export function getNumberFormat(locale: string, options: Intl.NumberFormatOptions): Intl.NumberFormat {
  const key = `${locale}n${JSON.stringify(options)}`;
  if (!formatters.has(key)) formatters.set(key, new Intl.NumberFormat(locale, options));
  return formatters.get(key) as Intl.NumberFormat;
}

/** Like `new Intl.DateTimeFormat`, but returns the same object for the same arguments. @throws RangeError if they are invalid */
export function getDateFormat(locale: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = `${locale}d${JSON.stringify(options)}`;
  if (!formatters.has(key)) formatters.set(key, new Intl.DateTimeFormat(locale, options));
  return formatters.get(key) as Intl.DateTimeFormat;
}

type DateTexts = { readonly locale: string; readonly events: { readonly withoutTime: (date: string) => string } };

/** Formats an ISO 8601 time with weekday, date and time of day. If `allDay` is set, the time of day is shown as "to be announced". */
export function formatLongDate(isoTime: string, timeZone: string, { locale, events }: DateTexts, allDay?: true): string {
  const text = getDateFormat(locale, { timeZone, dateStyle: 'full', ...(!allDay && { timeStyle: 'short' }) }).format(new Date(isoTime));
  return allDay ? events.withoutTime(text) : text;
}

/** Formats a wait in seconds or, from two minutes on, in minutes. The units are the same in all languages. */
export function formatWait(seconds: number): string {
  return seconds < 120 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
}
