/** The filter for all text that a program prints or logs. Such text may come from a backup, a data folder, a peer or the log. */

/** The characters with which a text could start a line of its own, control a terminal, or reverse the text around it. */
export const CONTROL_PATTERN = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** Returns the text as one line, with each control character written as `\uXXXX`. A line of JSON keeps its meaning. */
export function escapeControls(text: string): string {
  return text.replace(CONTROL_PATTERN, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Escapes the control characters in each line of a text. */
export function escapeLines(text: string): string {
  return text.split('\n').map(escapeControls).join('\n');
}

/** Moves the cursor to the first column, and erases the screen from there on. */
const ERASE_LINE = '\r\x1b[J';
const CURSOR_UP = '\x1b[A';

interface Prompt {
  readonly output: NodeJS.WritableStream;
  /** Draws the prompt and what has been typed. Like readline, it first moves the cursor up by `countRowsAbove`. */
  readonly draw: () => void;
  /** Returns how many rows of a wrapped line are above the cursor. */
  readonly countRowsAbove: () => number;
}

/** The prompt that waits for input, if there is one. */
let prompt: Prompt | null = null;

/** Draws a prompt, and from now on again below whatever is written. Null says that there is no prompt any more. */
export function setPrompt(next: Prompt | null): void {
  prompt = next;
  prompt?.draw();
}

/** The line on standard error that stays below whatever is written, if there is one. */
let status: string | null = null;

/** Replaces that line. Null erases it. Standard error must be a terminal, and have no prompt. */
export function setStatus(next: string | null): void {
  if (next !== status) process.stderr.write(`${ERASE_LINE}${escapeControls(next ?? '')}`);
  status = next;
}

/** Writes the escaped lines and a final newline. Returns false if the stream is full, as `write` does. */
export function writeLines(stream: NodeJS.WritableStream, text: string): boolean {
  const shownStatus = status;
  setStatus(null);
  const rows = prompt?.countRowsAbove() ?? 0;
  prompt?.output.write(CURSOR_UP.repeat(rows) + ERASE_LINE);
  const hasRoom = stream.write(`${escapeLines(text)}\n`);
  if (rows > 0) prompt?.output.write('\n'.repeat(rows));
  prompt?.draw();
  setStatus(shownStatus);
  return hasRoom;
}

/** Leaves a kiosk's incarnation out of a text that goes to a terminal. Only programs and the log file have a use for it. */
export function hideIncarnation(stream: { readonly isTTY?: boolean }, text: string): string {
  return stream.isTTY ? text.replace(/, (incarnation [a-z0-9]+|as a new incarnation)\b/g, '') : text;
}

/** Says that a kiosk takes commands. A program waits for this line, and a person has the log's line that the kiosk runs. */
export function announceReady(info: object): void {
  if (!process.stdout.isTTY) writeLines(process.stdout, `ready ${JSON.stringify(info)}`);
}

/** Writes a line of a kiosk's log to standard error. */
export function writeLogLine(line: string): void {
  writeLines(process.stderr, hideIncarnation(process.stderr, line));
}

/** Gives the terminal its usual mode back, if a prompt is reading keys. Call it before this process kills itself. */
export function restoreTerminal(): void {
  if (process.stdin.isRaw && !process.stdin.isPaused()) process.stdin.setRawMode(false);
}
