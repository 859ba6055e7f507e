// This file imports no text catalogues, so that schemas and the window's start-up code can load it cheaply.

/** The languages of screens, tickets and exports. Each has a folder here, and an entry in `CATALOGUES`. */
export const LANGUAGES = ['en', 'de'] as const;
export type Language = (typeof LANGUAGES)[number];

/** Returns the language for a locale such as "de-CH", or English if there are no texts for it. */
export function matchLanguage(locale: string): Language {
  return LANGUAGES.find((language) => locale.startsWith(language)) ?? 'en';
}
