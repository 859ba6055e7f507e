import type { CalendarEntry } from './entry';

/** Where a game is played. `elsewhere` is any location that is not the usual home ground, or not known to be. */
export type Venue = 'home' | 'away' | 'elsewhere';

/** Where and against whom a game is played. */
export interface Matchup {
  readonly venue: Venue;
  /** The opposing team. If the entry is not a game, this is the entry's full name. */
  readonly opponent: string;
}

/** Event names up to this length always fit on the smallest tile of the Sell screen. */
const SHORT_NAME_LENGTH_MAX = 32;
const SCHOOL_WORDS = ['university', 'univ', 'college', 'of', 'the', 'st', 'saint'];

/** Splits a text into lower-case words, and removes accents and apostrophes. */
export function toWords(text: string): string[] {
  const plain = text.normalize('NFKD').replace(/[\p{M}'’]/gu, '');
  return plain.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Reports whether each word of `query` is a prefix of a word in `text`: "men's" matches "Men's Soccer", but not "Women's Soccer". */
export function matchesWords(text: string, query: string): boolean {
  const words = toWords(text);
  return toWords(query).every((wanted) => words.some((word) => word.startsWith(wanted)));
}

/** Reports whether two names may mean one team, because one is a short form of the other: "Riverton College" and "Riverton Hawks". */
export function mayBeSameTeam(a: string, b: string): boolean {
  const isShortFor = (short: string, long: string) => {
    const words = toWords(short).filter((word) => !SCHOOL_WORDS.includes(word));
    return words.length > 0 && matchesWords(long, words.join(' '));
  };
  return isShortFor(a, b) || isShortFor(b, a);
}

/**
 * Splits "A vs B" or "A at B" into the two team names, dropping rankings such as "#5" and remarks such as " - Senior Night". Returns null
 * if the name has neither form.
 */
function splitTeams(name: string): { readonly first: string; readonly second: string; readonly isAt: boolean } | null {
  const plain = name.replace(/\(.*?\)|(#|No\. ?)\d+/g, ' ');
  const match = /(?:^|\s)(?:(?:vs?\.?|versus|gegen)\s|(at\s|@))/i.exec(plain);
  if (match === null) return null;
  const second = plain.slice(match.index + match[0].length).split(/\s[-–|@]\s|\sat\s|[:,]/)[0]!;
  return { first: plain.slice(0, match.index).trim(), second: second.trim(), isAt: match[1] !== undefined };
}

/**
 * Rewrites "Home - Away" as "Away at Home". A dash is read in this way only if one team is in most names, and appears on both sides.
 * Otherwise it may just set off a subtitle.
 */
function rewriteDashes(names: readonly string[]): readonly string[] {
  const pairs = names.map((name) => (splitTeams(name) === null ? name.split(/\s[-–—]\s/).slice(0, 2) : []));
  const games = pairs.filter((pair) => pair.length === 2);
  const ownTeam = findMostFrequent(games.flat());
  const sides = games.map((pair) => pair.indexOf(ownTeam ?? '')).filter((side) => side !== -1);
  if (new Set(sides).size < 2 || sides.length <= Math.max(2, names.length / 2)) return names;
  return pairs.map(([home, away], index) => (away === undefined ? names[index]! : `${away} at ${home}`));
}

/**
 * Guesses the venue and the opponent of each game.
 * - "A at B" is an away game, unless B is the site's own team or `sitePlace`.
 * - "A vs B" is also used for games on neutral ground, so it counts as a home game only if its location matches `sitePlace`. If no entry's
 *   location matches, the town that occurs most often is assumed to be home.
 * - A game without a location counts as a home game only if the calendar marks other games as away.
 *
 * The site's own team may be named first or second, because some feeds, such as PrestoSports, list the visitor first even in "A vs B".
 */
export function guessMatchups(entries: readonly Pick<CalendarEntry, 'name' | 'place'>[], sitePlace: string): Matchup[] {
  const teams = rewriteDashes(entries.map(({ name }) => name)).map(splitTeams);
  const ownTeam = findMostFrequent(teams.flatMap((pair) => (pair === null ? [] : [pair.first, pair.second])));
  const ownGames = teams.filter((pair) => pair?.first === ownTeam || pair?.second === ownTeam);
  const hasOwnTeam = ownGames.length > Math.max(2, teams.length / 2);
  const isOwnSecond = teams.map((pair) => hasOwnTeam && pair?.second === ownTeam);
  const isHost = teams.map((pair, index) => pair?.isAt === true && isOwnSecond[index]!);
  const mentionsSite = (text: string) => toWords(sitePlace).length > 0 && matchesWords(text, sitePlace);
  const isAway = entries.map(({ name }, index) => {
    const pair = teams[index];
    return /[[(]away[\])]/i.test(name) || (pair?.isAt === true && !isHost[index] && !mentionsSite(pair.second));
  });
  const isAtSite = entries.map(({ place }, index) => !isAway[index] && mentionsSite(place));
  const towns = entries.map(({ place }) => toWords(place.split(/[,/]/)[0]!).join(' '));
  const usualTown = findMostFrequent(towns.filter((_, index) => !isAway[index]));
  const homeTown = usualTown === '' && !isAway.includes(true) ? null : usualTown;
  const isHome = [isAtSite, isHost].find((flags) => flags.includes(true)) ?? towns.map((town) => town === homeTown);
  return entries.map(({ name }, index) => {
    const pair = teams[index];
    const isVisitorFirst = isOwnSecond[index] || (pair?.isAt && !isAway[index]);
    return {
      venue: isAway[index] ? 'away' : isHome[index] ? 'home' : 'elsewhere',
      opponent: (isVisitorFirst ? pair?.first : pair?.second) || name,
    };
  });
}

/**
 * Returns the most common school prefix among the long event names, or '' if none occurs twice. For example, the prefix of "UC Santa
 * Barbara Men's Soccer vs Cal Poly" is "UC Santa Barbara ".
 *
 * The school is the text before the sport. The sport is assumed to start at "Men's" or "Women's". If neither word appears, the sport is
 * assumed to be the last word before "vs" or "at".
 */
export function findSchoolPrefix(names: readonly string[]): string {
  const longNames = [...new Set(names)].filter((name) => name.length > SHORT_NAME_LENGTH_MAX);
  const schools = longNames.flatMap((name) => splitTeams(name)?.first.replace(/\b(wo)?men['’]?s .*|\S+$/i, '') || []);
  const [school, count] = countOccurrences(schools)[0] ?? ['', 0];
  return count > 1 ? school : '';
}

/** Returns each distinct string with its count, most frequent first. */
export function countOccurrences(texts: readonly string[]): [text: string, count: number][] {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]);
}

/** Returns the most frequent string, or null if the list is empty or there is a tie. */
function findMostFrequent(texts: readonly string[]): string | null {
  const [first, second] = countOccurrences(texts);
  return first === undefined || first[1] === second?.[1] ? null : first[0];
}
