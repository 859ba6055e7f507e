import type { VenueSettings } from '../domain/site/site';

export const VENUE_SETTINGS: VenueSettings = { currency: 'USD', timeZone: 'America/Los_Angeles', region: 'US', place: 'Harder Stadium' };
