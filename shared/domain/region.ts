// A site's region is its country, as an ISO 3166 code such as `CA`. It decides how money, numbers and dates are written.
// The answers in this file depend on the runtime's data, so they only serve to offer a choice. The log accepts any two capital letters.

const LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];

/** The region of a site that has given no sign of where it is. */
export const DEFAULT_REGION = 'US';

/** Each region's time zones. They are listed only once, because that takes milliseconds. */
let zonesByRegion: ReadonlyMap<string, readonly string[]> | undefined;

function getZonesByRegion(): ReadonlyMap<string, readonly string[]> {
  zonesByRegion ??= new Map(
    LETTERS.flatMap((first) => LETTERS.map((second) => first + second))
      .map((region) => [region, listZones(region)] as const)
      .filter(([, zones]) => zones.length > 0),
  );
  return zonesByRegion;
}

/** Returns no zones for a code that is unassigned, or that stands for another, as `UK` does for `GB`. */
function listZones(region: string): readonly string[] {
  // Older runtimes have a `timeZones` property instead of the `getTimeZones` method.
  const locale: Intl.Locale & { getTimeZones?: () => string[] | undefined; timeZones?: string[] } = new Intl.Locale('und', { region });
  return locale.region === region ? (locale.getTimeZones?.() ?? locale.timeZones ?? []) : [];
}

/** Lists the codes of all regions. */
export function listRegions(): readonly string[] {
  return [...getZonesByRegion().keys()];
}

export function isRegion(code: string): boolean {
  return /^[A-Z]{2}$/.test(code) && listZones(code).length > 0;
}

/** Returns this runtime's name for a time zone that may be given by an alias. @throws RangeError if the zone is unknown */
export function getStandardName(timeZone: string): string {
  return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone;
}

/** Returns the region that a time zone lies in, or null for a zone such as UTC. @throws RangeError if the zone is unknown */
export function findZoneRegion(timeZone: string): string | null {
  const findRegion = (matches: (zone: string) => boolean) => [...getZonesByRegion()].find(([, zones]) => zones.some(matches))?.[0];
  // The lists have only one name for each zone: Asia/Calcutta, but not Asia/Kolkata.
  const resolved = getStandardName(timeZone);
  return findRegion((zone) => zone === timeZone) ?? findRegion((zone) => zone === resolved) ?? null;
}

/** Guesses a site's region from its time zone or, if that lies in no region, from its currency, whose code begins with its country's. */
export function guessRegion({ timeZone, currency }: { readonly timeZone: string; readonly currency: string }): string {
  const issuer = currency === 'EUR' ? 'DE' : currency.slice(0, 2);
  return findZoneRegion(timeZone) ?? (isRegion(issuer) ? issuer : DEFAULT_REGION);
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
