import { isTimeZone } from '../domain/site/region';

/**
 * Maps common Windows time zone names, without the suffix "Standard Time", to IANA names. Outlook includes the definitions of these zones
 * in its files, but other programs give only the name.
 */
const WINDOWS_ZONES = new Map(
  Object.entries({
    Hawaiian: 'Pacific/Honolulu',
    Alaskan: 'America/Anchorage',
    Pacific: 'America/Los_Angeles',
    'US Mountain': 'America/Phoenix',
    Mountain: 'America/Denver',
    Central: 'America/Chicago',
    'Canada Central': 'America/Regina',
    Eastern: 'America/New_York',
    'US Eastern': 'America/Indiana/Indianapolis',
    Atlantic: 'America/Halifax',
    Newfoundland: 'America/St_Johns',
    GMT: 'Europe/London',
    'W. Europe': 'Europe/Berlin',
    Romance: 'Europe/Paris',
    'Central Europe': 'Europe/Budapest',
    'Central European': 'Europe/Warsaw',
    FLE: 'Europe/Helsinki',
    GTB: 'Europe/Bucharest',
    India: 'Asia/Kolkata',
    China: 'Asia/Shanghai',
    Tokyo: 'Asia/Tokyo',
    'AUS Eastern': 'Australia/Sydney',
    'New Zealand': 'Pacific/Auckland',
  }),
);

/**
 * Maps the first letter of an abbreviation such as "EST" to its North American time zone. The other letters are ignored, because people
 * write "EST" even during daylight saving time.
 */
const AMERICAN_ZONES: Readonly<Record<string, string>> = { E: 'Eastern', C: 'Central', M: 'Mountain', P: 'Pacific' };
/** Matches the time zone names that are safe to pass to Intl. Intl misreads some others: it takes "BST" for Bangladesh time. */
const INTL_SAFE_NAME = /\/|^(UTC|GMT|CET|EET|WET|HST|MST)$/i;

/** Returns the IANA name for a calendar's TZID, or null if it is unknown. A prefix, as in `/mozilla.org/1/Europe/Rome`, is ignored. */
export function findTimeZone(tzid: string): string | null {
  if (INTL_SAFE_NAME.test(tzid)) return [tzid, tzid.split('/').slice(-2).join('/')].find(isTimeZone) ?? null;
  const windowsName = tzid
    .replace(/^\(.*?\) | (Standard |Daylight )?Time( \(US (&|and) Canada\))?$/g, '')
    .replace(/^([ECMP])[SD]?T$/, (_, initial) => AMERICAN_ZONES[initial]!);
  return WINDOWS_ZONES.get(windowsName) ?? null;
}
