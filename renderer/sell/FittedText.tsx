import type { CSSProperties } from 'react';

interface FittedTextProps {
  readonly text: string;
  /** Pass the same text to all labels in a row, to give them the same font size. */
  readonly longest?: string;
}

/** A text on one line, such as an amount. Its font shrinks to fit the nearest CSS query container. */
export function FittedText({ text, longest = text }: FittedTextProps) {
  return (
    <span className="fitted" style={{ '--letters': longest.length } as CSSProperties}>
      {text}
    </span>
  );
}
