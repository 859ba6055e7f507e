export * from './bankChecks';
export * from './cards';
export * from './clerks';
export * from './deposit';
export * from './events';
export * from './flows';
export * from './frame';
export * from './gate';
export * from './incidents';
export * from './kiosks';
export * from './lists';
export * from './log';
export * from './packages';
export * from './passList';
export * from './printing';
export * from './protocol';
export * from './ready';
export * from './reports';
export * from './sales';
export * from './sell';
export * from './tables';
export * from './windowErrors';
export * from './withheld';

/** The language of these texts, for the words in dates and for sorting. */
export const languageCode = 'en';
