import type { SiteFormat } from '../i18n/formatters';

/** How a request is typed and explained, and how its response reads. `table.ts` lists the words of all requests. */
export interface CommandWords<Response = never> {
  /** What `help COMMAND` says. Only commands that a user can type have `help` and `parse`. */
  readonly help?: readonly { readonly usage: string; readonly description: string }[];
  /**
   * Parses the command's arguments into a request, or a list of them. Optional fields may be undefined; `parseLine` removes them.
   * @param words they still have their quotes; `splitOptions` reads them
   * @throws ParseError if the arguments are invalid
   */
  readonly parse?: (words: readonly string[], site: SiteFormat | null) => object;
  /** Formats a successful response for people. Ids of sales, holds and reserves go through `formatId`, and request ids are left out. */
  readonly formatResponse: (response: Response, site: SiteFormat, nameEvent: NameEvent) => string;
}

/** Returns the name of the event with this id, or the id if the name is not known. */
export type NameEvent = (id: string) => string;
