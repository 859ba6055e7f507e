// A site's region is its country, as an ISO 3166 code such as `CA`. It decides how money, numbers and dates are written.
// What this file says about time zones depends on the runtime's data, so nothing that reads or applies the log may ask it.

/** The codes of all inhabited regions. Intl has no such list. */
export const REGIONS =
  `AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BW BY BZ CA CC CD CF CG
CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR
GS GT GU GW GY HK HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA
MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT
PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG
UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW`.split(/\s/);

/** The region of a site that has given no sign of where it is. */
export const DEFAULT_REGION = 'US';

export function isRegion(code: string): boolean {
  return REGIONS.includes(code);
}

/** The names that `isTimeZone` has accepted, because the check is slow. They are in lower case, so that their number is bounded. */
const validTimeZones = new Set(['utc']);

/** Reports whether this machine knows a time zone, such as `Europe/Berlin`. */
export function isTimeZone(name: string): boolean {
  const key = name.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  if (validTimeZones.has(key)) return true;
  // Only newer runtimes accept an offset such as +01:00, and there are thousands of them.
  if (!/^[a-z]/.test(key)) return false;
  try {
    // The list lacks aliases, but a program's first formatter takes ten times as long as the list.
    if (!listKnown('timeZone').includes(name)) new Intl.DateTimeFormat('en', { timeZone: name });
    validTimeZones.add(key);
    return true;
  } catch {
    return false;
  }
}

/** The log may name a time zone that only a newer runtime knows. This kiosk then goes by UTC, and warns of that. */
export function toKnownTimeZone(name: string): string {
  return isTimeZone(name) ? name : 'UTC';
}

/** The time zones of the regions that were asked for. Listing those of all regions takes a noticeable time. */
const zonesByRegion = new Map<string, readonly string[]>();

function listZones(region: string): readonly string[] {
  if (!zonesByRegion.has(region)) {
    // Older runtimes have a `timeZones` property instead of the `getTimeZones` method.
    const locale: Intl.Locale & { getTimeZones?: () => string[] | undefined; timeZones?: string[] } = new Intl.Locale('und', { region });
    zonesByRegion.set(region, locale.getTimeZones?.() ?? locale.timeZones ?? []);
  }
  return zonesByRegion.get(region)!;
}

/** Returns this runtime's name for a time zone that may be given by an alias. */
export function getStandardName(timeZone: string): string {
  return new Intl.DateTimeFormat('en', { timeZone: toKnownTimeZone(timeZone) }).resolvedOptions().timeZone;
}

/**
 * Returns the region that a time zone lies in, or null for a zone such as UTC.
 * @param likely a region to try first, which saves time
 */
export function findZoneRegion(timeZone: string, likely = DEFAULT_REGION): string | null {
  // The lists have only one name for each zone: Asia/Calcutta, but not Asia/Kolkata.
  const name = getStandardName(timeZone);
  if (!name.includes('/') || name.startsWith('Etc/')) return null;
  return [likely, ...REGIONS].find((region) => listZones(region).some((zone) => zone === name || zone === timeZone)) ?? null;
}

/** Guesses a site's region from its time zone or, if that lies in no region, from its currency, whose code begins with its country's. */
export function guessRegion({ timeZone, currency }: { readonly timeZone: string; readonly currency: string }): string {
  const issuer = currency === 'EUR' ? 'DE' : currency.slice(0, 2);
  const likely = isRegion(issuer) ? issuer : DEFAULT_REGION;
  return findZoneRegion(timeZone, likely) ?? likely;
}

/** Returns the region in which a language, such as `de` or `en-GB`, is most likely spoken. */
export function guessLanguageRegion(language: string): string {
  return new Intl.Locale(language).maximize().region ?? DEFAULT_REGION;
}

export function getMachineTimeZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** Lists the time zones or the currencies that this runtime knows. The currencies include withdrawn ones. */
export function listKnown(what: 'timeZone' | 'currency'): readonly string[] {
  return Intl.supportedValuesOf(what);
}
