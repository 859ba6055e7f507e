import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import {
  EVENT_NAME_LENGTH_MAX,
  MAX_CAPACITY,
  MAX_PRICE_CENTS,
  MAX_RESERVE_PER_EVENT,
  NAME_ID_PATTERN,
  PAGE_BYTES,
  UID_LENGTH_MAX,
} from '../../constants';
import { toEnglish } from '../../i18n/messages';
import { pinHashSchema, resetCodeHashSchema } from '../clerks/pinHash';
import { findPassedLimit } from '../overLimit';
import { type Enrolment, enrolmentSchema } from './enrolment';
import { KNOWN_KEYS_MAX } from './keys';
import { isTimeZone } from './region';

/** A human-readable id, such as that of a site, event, category or clerk. */
export const nameIdSchema = z.string().regex(NAME_ID_PATTERN, 'must be 1 to 64 of A-Z a-z 0-9 . _ - and begin with a letter or digit');

export const siteIdSchema = nameIdSchema;

export const categorySchema = z.strictObject({
  id: nameIdSchema,
  name: z.string().min(1).max(80),
  /** The price in cents, or 0 for a free ticket. */
  price: z.int().min(0).max(MAX_PRICE_CENTS),
  /** The maximum number of tickets in this category. Without a quota, only the event's capacity limits sales. */
  quota: z.int().min(1).max(MAX_CAPACITY).optional(),
  /** Whether gate staff must check the holder's ID, for example for student tickets. The default is false. */
  checkId: z.boolean().optional(),
  /** Whether these are complimentary tickets, which need a guest's name and a manager's approval. The default is false. */
  comp: z.boolean().optional(),
});
export type CategorySpec = z.infer<typeof categorySchema>;

export const MAX_CATEGORIES = 20;

/** A time in ISO 8601 with offset, as the log takes it: its fraction of a second may have any length. */
export const isoTimeSchema = z.iso.datetime({ offset: true });
/** The same as it may be requested, with at most nanoseconds. */
export const newIsoTimeSchema = isoTimeSchema.max('2027-01-01T19:00:00.123456789-08:00'.length);

export const eventSchema = z.strictObject({
  id: nameIdSchema,
  name: z.string().min(1).max(EVENT_NAME_LENGTH_MAX),
  /** The start time, in ISO 8601 with offset. */
  starts: isoTimeSchema.optional(),
  /** Set if the day is known, but the start time is not. `starts` is then the beginning of that day at the site. */
  allDay: z.literal(true).optional(),
  /**
   * The UID of the calendar entry that the event is linked to. No two events at a site have the same UID, so an import appends " +" to one
   * that is still taken. Read it with `getEntryUid` (shared/calendar/match.ts).
   */
  uid: z.string().min(1).max(UID_LENGTH_MAX).optional(),
  /** The end time. The default is three hours after the start. */
  ends: isoTimeSchema.optional(),
  /** When sales end. The default is the end of the event. Sales for an undated event never end automatically. */
  salesEnd: isoTimeSchema.optional(),
  /** Whether ticket holders may leave and re-enter. */
  reentry: z.boolean().optional(),
  /** How many tickets each kiosk keeps in reserve, to sell while it is offline. The default is 0. */
  keep: z.int().min(0).max(MAX_RESERVE_PER_EVENT).optional(),
  /** The total number of tickets, shared by all categories. */
  capacity: z.int().min(1).max(MAX_CAPACITY),
  categories: z.array(categorySchema).min(1).max(MAX_CATEGORIES),
});
export type EventSpec = z.infer<typeof eventSchema>;

/** An event as it may be requested. */
export const newEventSchema = eventSchema.extend({
  starts: newIsoTimeSchema.optional(),
  ends: newIsoTimeSchema.optional(),
  salesEnd: newIsoTimeSchema.optional(),
});

export const SITE_FILE_EVENTS_MAX = 200;

/** Returns the schema of the events that a site begins with. */
export function listFirstEvents<Event extends z.ZodType>(event: Event) {
  return z
    .array(event)
    .max(SITE_FILE_EVENTS_MAX, `a site begins with at most ${SITE_FILE_EVENTS_MAX} events; add the others once it is open`);
}

export const hostSchema = z
  .string()
  .max(253)
  .regex(/^[A-Za-z0-9]([A-Za-z0-9.:-]*[A-Za-z0-9])?$|^::1?$/, 'must be a host name or an IP address');
export const portSchema = z.int().min(1).max(65535);

const kioskSpecSchema = z.strictObject({
  id: kioskIdSchema,
  name: z.string().min(1).max(80),
  host: hostSchema,
  port: portSchema,
  /** The kiosk's priority in leader elections. The kiosk with the highest priority is the first to take over. */
  priority: z.int().min(0).max(255).default(0),
  /** The kiosk's public keys. They are absent in site files that only serve as templates. */
  keys: enrolmentSchema.omit({ kiosk: true }).optional(),
});
export type KioskSpec = z.infer<typeof kioskSpecSchema>;

export const PLACE_LENGTH_MAX = 120;
export const TICKET_LINE_LENGTH_MAX = 120;

/** The settings that all kiosks of a site share. They are in the first entry of the log, and the `site` command corrects them. */
export const venueSettingsSchema = z.strictObject({
  currency: z.string().regex(/^[A-Z]{3}$/, 'must be a three-letter currency code'),
  timeZone: z.string(),
  /** The country whose way of writing money, numbers and dates the site follows. */
  region: z.string().regex(/^[A-Z]{2}$/, 'must be a two-letter country code'),
  /** The name of the venue. */
  place: z.string().max(PLACE_LENGTH_MAX),
});

/** The site's own line on its tickets, such as its refund terms or a sponsor. An empty one is not printed. */
export const ticketLineSchema = z.string().trim().max(TICKET_LINE_LENGTH_MAX);

/** The settings as the state has them. Only the `site` command adds a ticket line, so neither a site file nor the first entry has one. */
export const savedVenueSettingsSchema = venueSettingsSchema.extend({ ticketLine: ticketLineSchema.optional() });
export type VenueSettings = Readonly<z.infer<typeof savedVenueSettingsSchema>>;

/** The settings as they may be requested. Runtimes know different time zones, so the log's schema must not ask. */
export const newVenueSettingsSchema = venueSettingsSchema.extend({
  timeZone: z.string().max(64).refine(isTimeZone, 'is not a time zone that this machine knows'),
});

/** Returns the settings that a site file has. */
export function pickVenueSettings({ currency, timeZone, region, place }: VenueSettings) {
  return { currency, timeZone, region, place };
}

/** The first clerk of a site, who has all permissions. */
export const firstManagerSchema = z.strictObject({
  id: nameIdSchema,
  name: z.string().trim().min(1).max(60),
  pin: pinHashSchema,
  /** The hash of the reset code on the site's first emergency sheet. */
  resetCodeHash: resetCodeHashSchema.optional(),
});
export type FirstManager = z.infer<typeof firstManagerSchema>;

export const siteSchema = z
  .strictObject({
    site: siteIdSchema,
    /** A random id that distinguishes sites with the same name. */
    uid: z.string().regex(/^[a-z0-9]{8,64}$/, 'must be 8 to 64 of a-z 0-9'),
    ...newVenueSettingsSchema.shape,
    /** Set on a demo site, where each window starts with a signed-in clerk and an open shift. */
    demo: z.literal(true).optional(),
    kiosks: z.array(kioskSpecSchema).min(1).max(KNOWN_KEYS_MAX),
    members: z.array(kioskIdSchema).min(1).max(9),
    events: listFirstEvents(eventSchema).min(1),
    /** The site's first clerk. If it is absent, everybody has full access until a clerk is added. */
    manager: firstManagerSchema.optional(),
  })
  .superRefine((site, context) => {
    const report = (path: (string | number)[], message: string) => context.addIssue({ code: 'custom', path, message });
    const kioskIds = site.kiosks.map(({ id }) => id);
    const uniqueLists: [field: string, label: string, values: readonly (string | number)[]][] = [
      ['kiosks', 'kiosk', kioskIds],
      ['kiosks', 'address', site.kiosks.map(({ host, port }) => `${host}:${port}`)],
      ['members', 'member', site.members],
      ['events', 'event', site.events.map(({ id }) => id)],
    ];
    for (const [field, label, values] of uniqueLists) {
      const seen = new Set<string | number>();
      for (const [index, value] of values.entries()) {
        if (seen.has(value)) report([field, index], `${label} ${value} appears twice`);
        seen.add(value);
      }
    }
    for (const [index, event] of site.events.entries()) {
      const ids = event.categories.map(({ id }) => id);
      if (new Set(ids).size !== ids.length) report(['events', index, 'categories'], `a category of ${event.id} appears twice`);
    }
    // The first log entry contains all the events, so they must fit into one message.
    const bytes = new TextEncoder().encode(JSON.stringify(site.events)).length;
    if (bytes > PAGE_BYTES)
      report(['events'], `take ${bytes} bytes, and at most ${PAGE_BYTES} can be agreed on at once; add some of them once the site is open`);
    for (const [index, member] of site.members.entries())
      if (!kioskIds.includes(member)) report(['members', index], `member ${member} is not among the kiosks`);
  });
/**
 * The site file, which lists the kiosks that sell from one pool. The members, events, manager, currency, time zone, region and place are
 * only initial values: after bootstrap, they come from the log.
 */
export type SiteFile = z.infer<typeof siteSchema>;

/** Returns the enrolments of the kiosks whose keys are listed (pinned) in a site file. */
export function listPinnedEnrolments({ kiosks }: SiteFile): readonly Enrolment[] {
  return kiosks.flatMap(({ id, keys }) => (keys === undefined ? [] : [{ kiosk: id, ...keys }]));
}

export type ParseSiteResult<Site = SiteFile> = { ok: true; site: Site } | { ok: false; message: string };

export function parseSite(text: string): ParseSiteResult {
  return parseJsonFile(siteSchema, text);
}

/** Parses a site file or a template. An error message gives the path of the invalid field, for example `events[0].capacity: ...`. */
export function parseJsonFile<Site>(schema: z.ZodType<Site>, text: string): ParseSiteResult<Site> {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    return { ok: false, message: `not valid JSON: ${(error as Error).message}` };
  }
  const parsed = schema.safeParse(json);
  if (parsed.success) return { ok: true, site: parsed.data };
  return { ok: false, message: parsed.error.issues.map((issue) => locate(issue, wordLimit([issue]) ?? wordIssue(issue))).join('; ') };
}

/** Says what is wrong with a user's request. Past a limit, it says what to do. Otherwise it names the field, after `prefix`. */
export function explainIssues(issues: readonly z.core.$ZodIssue[], prefix = ''): string {
  return wordLimit(issues) ?? issues.map((issue) => prefix + describeIssue(issue)).join('; ');
}

/** Formats a validation error with the path of its field. It gives no advice, so it also suits data that no user has written. */
export function describeIssue(issue: z.core.$ZodIssue): string {
  return locate(issue, wordIssue(issue));
}

function wordLimit(issues: readonly z.core.$ZodIssue[]): string | null {
  const limit = findPassedLimit(issues.filter((issue) => !hasOwnMessage(issue)));
  return limit && toEnglish(limit);
}

/** zod's messages are for programmers. Unlike ours, they begin with a capital. */
function hasOwnMessage({ message }: z.core.$ZodIssue): boolean {
  return !/^[A-Z]/.test(message);
}

function locate(issue: z.core.$ZodIssue, problem: string): string {
  const location = issue.path.reduce<string>(
    (text, step) => (typeof step === 'number' ? `${text}[${step}]` : text ? `${text}.${String(step)}` : String(step)),
    '',
  );
  return location ? `${location}: ${problem}` : problem;
}

function wordIssue(issue: z.core.$ZodIssue): string {
  if (hasOwnMessage(issue)) return issue.message;
  const subject = 'origin' in issue && (issue.origin === 'string' || issue.origin === 'array') ? 'its length ' : '';
  switch (issue.code) {
    case 'too_big':
      return `${subject}must be ${issue.inclusive ? 'at most' : 'less than'} ${issue.maximum}`;
    case 'too_small':
      return `${subject}must be ${issue.inclusive ? 'at least' : 'more than'} ${issue.minimum}`;
    case 'invalid_type':
      return `is missing, or is no ${issue.expected === 'int' ? 'whole number' : issue.expected}`;
    case 'invalid_value':
      return `must be ${issue.values.join(' or ')}`;
    case 'invalid_format':
      return issue.format === 'datetime' ? 'must be a date and a time of day, such as 2027-02-06T19:00:00-08:00' : 'is not valid';
    case 'unrecognized_keys':
      return `unknown field ${issue.keys.map((key) => JSON.stringify(key)).join(', ')}`;
    default:
      return 'is not valid';
  }
}
