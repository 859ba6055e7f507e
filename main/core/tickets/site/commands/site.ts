import type { SiteCommand } from '../../../../../shared/commands/site/site.format';
import type { CommandHandler } from '../../handler';

/** Corrects the venue's name, time zone or region. No other part of the state depends on them. */
export const site: CommandHandler<SiteCommand> = {
  fingerprint: ({ place, timeZone, region }) => [place ?? null, timeZone ?? null, region ?? null],

  apply(state, { place, timeZone, region }, slot) {
    const before = state.venueSettings!;
    state.site.changeVenue({ place: place ?? before.place, timeZone: timeZone ?? before.timeZone, region: region ?? before.region });
    return { ok: true, op: 'site', slot };
  },
};
