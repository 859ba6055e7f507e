import { cached } from './queries';
/** The time that the site agrees on, in ms since 1970. This machine's clock may be off. */
export function siteTime(): number {
  return Date.now() - (cached('view')?.clockOffMs ?? 0);
}
