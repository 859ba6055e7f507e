import { findZoneRegion, guessLanguageRegion } from '../../shared/domain/site/region';
import { makeSlug } from '../../shared/domain/slug';
import { nameCode } from '../../shared/i18n/formatters';
import type { Option } from '../ui/fields';

/**
 * The currencies in use (ISO 4217). Intl's own list is unsuitable, because it includes withdrawn currencies. The first two letters of a
 * currency code are the country code.
 */
const CURRENCIES = `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CLP CNY COP CRC
CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES
KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR
PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS
UAH UGX USD UYU UZS VES VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG`.split(/\s/);

/**
 * Ids that a site can't use, because its folder is named after its id. The list covers the app's other folders and the file names that
 * Windows reserves.
 */
const RESERVED_IDS = ['assistant', 'tools', 'demo', 'con', 'prn', 'aux', 'nul', ...[...'123456789'].flatMap((n) => [`com${n}`, `lpt${n}`])];

/** Derives a site's id from its name, which may be in any alphabet. The id is also the name of the site's folder. */
export function makeSiteId(name: string): string {
  return makeSlug(name, RESERVED_IDS, 'site');
}

/** Guesses a machine's currency. The time zone takes precedence over the language, which is often left at American English. */
export function guessCurrency(timeZone: string, language: string): string {
  const findCurrency = (region: string | null) => CURRENCIES.find((code) => code.slice(0, 2) === region);
  const zoneCurrency = findCurrency(findZoneRegion(timeZone));
  if (zoneCurrency !== undefined || timeZone.startsWith('Europe/')) return zoneCurrency ?? 'EUR';
  return findCurrency(guessLanguageRegion(language)) ?? 'EUR';
}

/** Lists the currencies, with the chosen one first. */
export function listCurrencies(chosen: string, language: string): readonly Option[] {
  return [...new Set([chosen, ...CURRENCIES])].map((value) => ({ value, label: `${nameCode('currency', value, language)} (${value})` }));
}
