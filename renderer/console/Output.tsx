import type { CSSProperties } from 'react';
import { formatTimestamp } from '../ui/format';
import { memo } from '../ui/select';

/** Output with more lines than this is shown as plain text, because formatting each line would be slow. */
const FORMATTED_LINES_MAX = 500;
/** Matches a UTC time that stands alone as a word. Times in JSON or in quotes don't match. */
const UTC_TIME = /(?<=^|\s)\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g;

/** Displays a command's output, with UTC times converted to `timeZone`. Long lines wrap at punctuation, with a hanging indent. */
export const Output = memo(function Output({ text, timeZone }: { text: string; timeZone: string }) {
  const localize = (part: string) => part.replace(UTC_TIME, (time) => formatTimestamp(Date.parse(time), timeZone));
  const lines = text.split(/(?<=\n)/);
  if (lines.length > FORMATTED_LINES_MAX) return localize(text);
  return lines.map((line, row) => (
    <span
      // biome-ignore lint/suspicious/noArrayIndexKey: the lines never move
      key={row}
      className="console-row"
      data-heading={!line.startsWith(' ') && lines[row + 1]?.startsWith(' ')}
      style={{ '--indent': line.search(/[^ ]|$/) } as CSSProperties}
    >
      {line.split(/(?<=[,:;] )(?! )/).map((phrase, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the phrases never move
        <span key={index}>{localize(phrase)}</span>
      ))}
    </span>
  ));
});
