/** The current console line: a new command or an earlier one. */
export interface ConsoleLine {
  readonly text: string;
  /** Index of the earlier command, from the oldest; null for a new one. */
  readonly past: number | null;
  /** The unfinished new command, to return to. */
  readonly draft: string;
}

export const EMPTY_LINE: ConsoleLine = { text: '', past: null, draft: '' };

/** The line after typing. Changing an earlier command does not change the history. */
export function editLine(line: ConsoleLine, text: string): ConsoleLine {
  return { ...line, text, draft: line.past === null ? text : line.draft };
}

/** Moves to an earlier or later command. After the last one comes the unfinished new command. */
export function recallLine(line: ConsoleLine, earlier: readonly string[], step: 'back' | 'on'): ConsoleLine {
  const at = line.past ?? earlier.length;
  const next = step === 'back' ? at - 1 : at + 1;
  if (next < 0 || next > earlier.length) return line;
  if (next === earlier.length) return { text: line.draft, past: null, draft: line.draft };
  return { ...line, text: earlier[next]!, past: next };
}
