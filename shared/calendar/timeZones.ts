import { getDateFormat } from '../i18n/formatters';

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

/** Returns the IANA name for a calendar's TZID, or null if it is unknown. The name may have a prefix, as in `/mozilla.org/1/Europe/Rome`. */
export function findTimeZone(tzid: string): string | null {
  const windowsName = tzid.replace(/^\(.*?\) /, '').replace(/ (Standard |Daylight )?Time\b.*/, '');
  const candidates = [WINDOWS_ZONES.get(windowsName) ?? tzid, tzid.split('/').slice(-2).join('/')];
  return candidates.find(isKnown) ?? null;
}

function isKnown(timeZone: string): boolean {
  try {
    getDateFormat('en', { timeZone });
    return true;
  } catch {
    return false;
  }
}
