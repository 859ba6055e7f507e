import type { Locality } from '../domain/site';

export const LOCALITY: Locality = { currency: 'USD', timeZone: 'America/Los_Angeles', place: 'Harder Stadium' };
