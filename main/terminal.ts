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

/** Writes the escaped lines and a final newline. Returns false if the stream is full, as `write` does. */
export function writeLines(stream: NodeJS.WritableStream, text: string): boolean {
  return stream.write(`${escapeLines(text)}\n`);
}
