import { type Locality, pickLocality } from '../../shared/domain/site';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';

/** What a site file says about currency, time zone and place, if the log says something else; null if they agree. */
export function localityWarning(file: Locality, log: Locality | null): LocalizedMessage | null {
  const values = (locality: Locality) => Object.values(pickLocality(locality));
  const [own, agreed] = [values(file), values(log ?? file)];
  const differ = own.map((value, index) => value !== agreed[index]);
  if (!differ.includes(true)) return null;
  const listed = (all: readonly string[]) => all.filter((_, index) => differ[index]).join(', ');
  return localized('site_file_differs', listed(own), listed(agreed));
}
