import type * as en from './en';

/** The texts of one language. The type is derived from the English texts, so a missing translation is a compile error. */
export type Catalogue = Translation<typeof en>;

type Translation<T> = T extends string
  ? string
  : T extends (...values: infer V) => string
    ? (...values: V) => string
    : { readonly [K in keyof T]: Translation<T[K]> };
