import type * as en from './en';

/** The texts of one language. The English ones define the type, so a translation that lacks a key or a parameter does not compile. */
export type Catalogue = Translation<typeof en>;

type Translation<T> = T extends string
  ? string
  : T extends (...values: infer V) => string
    ? (...values: V) => string
    : { readonly [K in keyof T]: Translation<T[K]> };
