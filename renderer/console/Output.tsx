import { type CSSProperties, useState } from 'react';
import { formatTimestamp } from '../ui/format';
import { Pager, splitText } from '../ui/Pager';
import { memo } from '../ui/select';

/** Output with more or longer lines than this is shown as plain text, because formatting each line would be slow. */
const FORMATTED_LINES_MAX = 500;
const FORMATTED_LINE_LENGTH_MAX = 5_000;
/** Matches a UTC time that stands alone as a word. Times in JSON or in quotes don't match. */
const UTC_TIME = /(?<=^|\s)\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g;

/** Longer output comes in pages. A single entry of the log can be megabytes long. */
const PAGE_LENGTH_MAX = 200_000;

export const Output = memo(function Output({ text, timeZone }: { text: string; timeZone: string }) {
  const pages = splitText(text, PAGE_LENGTH_MAX);
  // The console is read from its end.
  const [page = pages.length - 1, setPage] = useState<number>();
  return (
    <>
      <OutputPage text={pages[page]!} timeZone={timeZone} />
      <Pager page={page} count={pages.length} onPage={setPage} />
    </>
  );
});

/** Displays a command's output, with UTC times converted to `timeZone`. Long lines wrap at punctuation, with a hanging indent. */
function OutputPage({ text, timeZone }: { text: string; timeZone: string }) {
  const localize = (part: string) => part.replace(UTC_TIME, (time) => formatTimestamp(Date.parse(time), timeZone));
  const lines = text.split(/(?<=\n)/);
  if (lines.length > FORMATTED_LINES_MAX || lines.some((line) => line.length > FORMATTED_LINE_LENGTH_MAX)) return localize(text);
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
}
