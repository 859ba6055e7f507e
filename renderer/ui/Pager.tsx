import { ChevronLeft, ChevronRight } from 'lucide-react';
import { messages } from '../messages';
import { IconButton } from './Button';
import { SelectField } from './fields';

/** Chooses one of `count` pages, which are numbered from 0. It shows nothing if there is only one. */
export function Pager({ page, count, onPage }: { page: number; count: number; onPage: (page: number) => void }) {
  if (count <= 1) return null;
  const texts = messages.common.pages;
  const options = Array.from({ length: count }, (_, index) => ({ value: String(index), label: texts.position(index + 1, count) }));
  return (
    <div className="pager flex-row">
      <IconButton icon={ChevronLeft} label={texts.previous} disabled={page === 0} onClick={() => onPage(page - 1)} />
      <SelectField label={texts.label} value={String(page)} options={options} onChange={(value) => onPage(Number(value))} />
      <IconButton icon={ChevronRight} label={texts.next} disabled={page === count - 1} onClick={() => onPage(page + 1)} />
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
