import { findZoneRegion, REGIONS } from '../../../shared/domain/site/region';
import { formatDateTime, formatMoney, nameCode, type SiteFormat, type TimeFormat } from '../../../shared/i18n/formatters';
import { messages } from '../../messages';
import { SearchableSelect } from '../../ui/SearchableSelect';
import { listTimeZones } from './timeZones';

const SAMPLE_CENTS = 123_450;
const SAMPLE_TIME = '2027-02-03T19:45Z';

/** The fields for a site's time zone and region, with a sample of its formats. The region follows the zone unless it was set apart. */
export function ZoneAndRegion({ site, onChange }: { site: SiteFormat; onChange: (change: TimeFormat) => void }) {
  const { timeZone, region } = site;
  const { assistant: texts, languageCode: language } = messages;
  const regions = REGIONS.filter((code) => code !== region)
    .map((value) => ({ value, label: nameCode('region', value, language) }))
    .sort((a, b) => a.label.localeCompare(b.label, language));
  const follows = (findZoneRegion(timeZone, region) ?? region) === region;
  const sampleTime = formatDateTime(SAMPLE_TIME, 'dateAndTime', { timeZone: 'UTC', region }, language);
  return (
    <>
      <div className="form-pair">
        <SearchableSelect
          label={texts.timeZone}
          value={timeZone}
          options={listTimeZones(timeZone)}
          onChange={(zone) => onChange({ timeZone: zone, region: (follows && findZoneRegion(zone)) || region })}
        />
        <SearchableSelect
          label={texts.region}
          value={region}
          options={[{ value: region, label: nameCode('region', region, language) }, ...regions]}
          onChange={(code) => onChange({ timeZone, region: code })}
        />
      </div>
      <p className="hint">{texts.formatSample(formatMoney(SAMPLE_CENTS, site), sampleTime)}</p>
    </>
  );
}
