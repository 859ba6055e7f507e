export interface ConsoleLine {
  readonly text: string;
  /** The index of the recalled command in the history, or null while a new command is being typed. */
  readonly historyIndex: number | null;
  /** The new command as typed so far. It is restored when the user moves past the end of the history. */
  readonly draft: string;
}

export const EMPTY_LINE: ConsoleLine = { text: '', historyIndex: null, draft: '' };

/** Returns `line` with its text replaced. Editing a recalled command changes neither the history nor the draft. */
export function editLine(line: ConsoleLine, text: string): ConsoleLine {
  return { ...line, text, draft: line.historyIndex === null ? text : line.draft };
}

/** Recalls the previous or next command in the history. Moving past the newest one restores the draft. */
export function recallLine(line: ConsoleLine, history: readonly string[], direction: 'previous' | 'next'): ConsoleLine {
  const index = line.historyIndex ?? history.length;
  const next = direction === 'previous' ? index - 1 : index + 1;
  if (next < 0 || next > history.length) return line;
  if (next === history.length) return { text: line.draft, historyIndex: null, draft: line.draft };
  return { ...line, text: history[next]!, historyIndex: next };
}
