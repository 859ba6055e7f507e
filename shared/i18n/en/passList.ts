// Texts for importing a pass list, and those that it shares with the import of a guest list.

export const passList = {
  title: 'Pass list',
  titleFor: (event: string) => `Pass list for ${event}`,
  intro: 'Choose a CSV or xlsx file with a row for each guest: the name and, if you like, the number of tickets and whose guest it is.',
  price: 'Price',
  sheet: 'Sheet',
  columns: { guest: 'Column of guests', count: 'Column of counts', host: 'Column of hosts' },
  chooseColumn: 'Choose',
  noColumn: 'None',
  oneEach: 'None: one ticket each',
  plusGuest: 'Plus the guest: the counts are of companions',
  filterTitle: 'Who gets comps?',
  guests: (n: number, shown: string) => `${shown} ${n === 1 ? 'guest' : 'guests'}`,
  host: 'Guest of',
  guestOf: (host: string) => `Guest of ${host}`,
  unchanged: (guests: string) => `${guests} unchanged`,
  additions: 'New',
  reductions: 'Fewer or missing',
  reductionsHint: 'Only those that you tick are refunded.',
  respellings: 'Taken for the same guest',
  issuedAs: (names: string) => `has comps as ${names}`,
  insteadOf: (n: number, has: number) => `${n} instead of ${has}`,
  missing: 'no longer listed',
  pickedUp: 'picked up',
  used: (n: number) => `${n} used, and not refunded`,
  nothingNew: 'Nothing is new',
  nothingNewHint: 'Every guest in this file has their tickets.',
  namesAreKept: 'These names stay in the log for good. The comps wait at will-call.',
  add: (n: number, shown: string) => `Add ${shown} ${n === 1 ? 'comp' : 'comps'}`,
  refund: (shown: string) => `Refund ${shown}`,
  nothingTicked: 'Refund',
  importing: 'Importing the pass list…',
  imported: (added: string, refunded: string) => `The pass list is imported. Comps added: ${added}, refunded: ${refunded}.`,
};

/** What both imports say of a workbook. `shown` is `n` as a text. */
export const omissions = {
  hiddenRows: (n: number, shown: string) => `Left out: ${shown} hidden or filtered ${n === 1 ? 'row' : 'rows'}`,
  struckRows: (n: number, shown: string) => `Left out: ${shown} ${n === 1 ? 'row that is' : 'rows that are'} struck through`,
  hiddenColumns: (n: number, shown: string) => `Left out: ${shown} hidden ${n === 1 ? 'column' : 'columns'}`,
  hidden: (name: string) => `${name} (hidden)`,
};
