import type { SiteCommand } from '../../../shared/commands/site';
import type { CommandHandler } from './handler';

/** Corrects the venue's name or the time zone. No other part of the state depends on them. */
export const site: CommandHandler<SiteCommand> = {
  fingerprint: ({ place, timeZone }) => [place ?? null, timeZone ?? null],

  apply(state, { place, timeZone }, slot) {
    const before = state.venueSettings!;
    state.venueSettings = { ...before, place: place ?? before.place, timeZone: timeZone ?? before.timeZone };
    return { ok: true, op: 'site', slot };
  },
};
