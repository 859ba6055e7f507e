import type { SiteCommand } from '../../../../../shared/commands/site/site.format';
import type { CommandHandler } from '../../handler';

/** Corrects the venue's name, time zone or region, or sets its line on tickets. No other part of the state depends on them. */
export const site: CommandHandler<SiteCommand> = {
  fingerprint: ({ place, timeZone, region, ticketLine }) => [
    place ?? null,
    timeZone ?? null,
    region ?? null,
    ...(ticketLine === undefined ? [] : [ticketLine]),
  ],

  apply(state, { place, timeZone, region, ticketLine }, slot) {
    const before = state.venueSettings!;
    state.site.changeVenue({ place: place ?? before.place, timeZone: timeZone ?? before.timeZone, region: region ?? before.region });
    if (ticketLine !== undefined) state.site.changeVenue({ ticketLine });
    return { ok: true, op: 'site', slot };
  },
};
