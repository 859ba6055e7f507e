import { isTimeZone } from '../domain/day';

/** The common time zones of Windows, without "Standard Time". Outlook defines the zones that it uses, but other programs only name them. */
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

/** The time zones of North America by their first letter. The rest is ignored, because people write "EST" even in summer. */
const AMERICAN_ZONES: Readonly<Record<string, string>> = { E: 'Eastern', C: 'Central', M: 'Mountain', P: 'Pacific' };
/** The names that are safe to pass to Intl. It misreads some others: for example, it takes "BST" for Bangladesh time. */
const PLAIN_NAME = /\/|^(UTC|GMT|CET|EET|WET|HST|MST)$/i;

/** Returns the IANA name for a calendar's TZID, or null if it is unknown. It may have a prefix, as in `/mozilla.org/1/Europe/Rome`. */
export function findTimeZone(tzid: string): string | null {
  if (PLAIN_NAME.test(tzid)) return [tzid, tzid.split('/').slice(-2).join('/')].find(isTimeZone) ?? null;
  const windowsName = tzid
    .replace(/^\(.*?\) | (Standard |Daylight )?Time( \(US (&|and) Canada\))?$/g, '')
    .replace(/^([ECMP])[SD]?T$/, (_, initial) => AMERICAN_ZONES[initial]!);
  return WINDOWS_ZONES.get(windowsName) ?? null;
}
