export interface Completion {
  /** The line, extended by the longest common prefix of the matches. */
  readonly line: string;
  /** The matching words to choose from. Empty if there is only one match. */
  readonly choices: readonly string[];
}

export interface Vocabulary {
  readonly commands: readonly string[];
  /** For each command, the words that can follow it. */
  readonly argumentWords: Readonly<Record<string, readonly string[]>>;
  readonly options: Readonly<Record<string, readonly string[]>>;
}

/** Completes the last word of a console line, as a shell does. Returns null if nothing matches. */
export function complete(line: string, { commands, argumentWords, options }: Vocabulary): Completion | null {
  const start = line.lastIndexOf(' ') + 1;
  const word = line.slice(start);
  const linePrefix = line.slice(0, start);
  const [command] = linePrefix.trim().split(/\s+/);
  const words = command === undefined || command === '' ? commands : ((word.startsWith('-') ? options : argumentWords)[command] ?? []);
  const matches = [...new Set(words)].filter((candidate) => candidate.startsWith(word) && candidate !== word);
  // Offer `event/category` only once the slash is typed. Otherwise the categories would crowd out the events.
  const topLevelMatches = matches.filter((candidate) => !candidate.includes('/', word.length));
  const candidates = topLevelMatches.length > 0 ? topLevelMatches : matches;
  const [first] = candidates;
  if (first === undefined) return null;
  if (candidates.length === 1)
    return { line: `${linePrefix}${first}${words.some((other) => other.startsWith(`${first}/`)) ? '' : ' '}`, choices: [] };
  let commonPrefix = first;
  for (const candidate of candidates) while (!candidate.startsWith(commonPrefix)) commonPrefix = commonPrefix.slice(0, -1);
  return { line: `${linePrefix}${commonPrefix}`, choices: candidates };
}
