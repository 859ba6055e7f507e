import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useRef } from 'react';
import { messages } from '../messages';
import { IconButton } from './Button';
import { SelectField } from './fields';

/**
 * Chooses one of `count` pages, which are numbered from 0. It shows nothing if there is only one. It stands below the pages, in the same
 * box, and scrolls to the start of that box when it turns one.
 */
export function Pager({ page, count, onPage }: { page: number; count: number; onPage: (page: number) => void }) {
  const pager = useRef<HTMLDivElement>(null);
  if (count <= 1) return null;
  const turnTo = (next: number) => {
    pager.current?.parentElement?.firstElementChild?.scrollIntoView({ block: 'start' });
    onPage(next);
  };
  const texts = messages.common.pages;
  const options = Array.from({ length: count }, (_, index) => ({ value: String(index), label: texts.position(index + 1, count) }));
  return (
    <div ref={pager} className="pager flex-row">
      <IconButton icon={ChevronLeft} label={texts.previous} disabled={page === 0} onClick={() => turnTo(page - 1)} />
      <SelectField label={texts.label} value={String(page)} options={options} onChange={(value) => turnTo(Number(value))} />
      <IconButton icon={ChevronRight} label={texts.next} disabled={page === count - 1} onClick={() => turnTo(page + 1)} />
    </div>
  );
}

/** Cuts a text into one or more parts of at most `length` characters, if possible after a line, or else after a word. */
export function splitText(text: string, length: number): string[] {
  const parts: string[] = [];
  let rest = text;
  while (rest.length > length) {
    const head = rest.slice(0, length);
    const end = head.lastIndexOf('\n') + 1 || head.lastIndexOf(' ') + 1 || length;
    parts.push(rest.slice(0, end));
    rest = rest.slice(end);
  }
  return [...parts, rest];
}
