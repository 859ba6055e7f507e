import type { Catalogue } from './catalogue';
import * as de from './de';
import * as en from './en';
import type { Language } from './languages';

/** All texts, by language. Code that only reports errors imports `./messages` instead, which loads much less. */
export const CATALOGUES: Readonly<Record<Language, Catalogue>> = { en, de };
