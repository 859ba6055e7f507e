// The part of `errors.ts` about the limits of a site and of a request.

/** The words for the fields of a request whose names are none. */
const FIELDS: Readonly<Record<string, string>> = {
  for: 'name',
  guest: 'guest’s name',
  items: 'prices and packages',
  keep: 'reserve',
  pin: 'PIN',
  place: 'site’s name',
  price: 'price, in cents,',
  ticketIndexes: 'tickets',
  ticketLine: 'line on tickets',
};

export const limitErrors = {
  limit_events: (max: number) => `at most ${max} events can be chosen; leave out past events, or put the rest into another list or package`,
  limit_prices: (max: number) => `an event has at most ${max} prices on sale; remove some`,
  limit_tickets: (max: number) => `at most ${max} tickets go into one sale, hold or package; make several`,
  limit_entries: (field: string, max: number) => `at most ${max} ${FIELDS[field] ?? field} are possible at once; leave some out`,
  limit_length: (field: string, max: number) => `the ${FIELDS[field] ?? field} is longer than ${max} characters; shorten it`,
  limit_number: (field: string, max: number) => `the ${FIELDS[field] ?? field} can be at most ${max}; enter a lower number`,
  command_too_large: () => 'this is more than the site can agree on at once; do it in smaller parts',
  holds_full: (name: string, max: number) => `${name} already has the maximum of ${max} holds; release one of them`,
  site_full: (members: number) => `this site already has ${members} kiosks, which is the limit; retire one first`,
  clerks_full: (max: number) => `this site already has the maximum of ${max} clerks; rename a former clerk instead`,
  events_full: (max: number) => `this site already has the maximum of ${max} events; set up a new site for further ones`,
  packages_full: (max: number) => `this site already has the maximum of ${max} packages; withdraw one first`,
  package_too_large: (n: number, max: number) =>
    `this package has ${n} tickets, but one sale takes at most ${max}; choose fewer tickets or events`,
  packages_too_many: (max: number) => `one sale takes at most ${max} tickets; sell the packages in several sales`,
  categories_full: (event: string, max: number) =>
    `event ${event} already has the maximum of ${max} prices, including removed ones; rename one of them instead`,
  lists_full: (max: number) => `a site has at most ${max} guest lists, including erased ones; import the file into an existing list`,
  card_rules_full: (list: string) => `${list} knows too many kinds of card; let it forget them, and teach it those that are in use`,
} as const;
