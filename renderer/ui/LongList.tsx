import { type ComponentProps, type ReactNode, useRef, useState } from 'react';
import { useEffect } from './effects';
import { List } from './List';
import { Fold } from './layout';

const FIRST_ROWS = 6;

interface LongListProps<Item> extends Omit<ComponentProps<typeof List>, 'children'> {
  readonly items: readonly Item[];
  /** Returns an item's `ListRow`, with its key. */
  readonly renderRow: (item: Item) => ReactNode;
}

/** A list that grows over the years. It draws a few rows, and as many again whenever the last one comes into sight. */
export function LongList<Item>({ items, renderRow, ...props }: LongListProps<Item>) {
  const [count, setCount] = useState(FIRST_ROWS);
  const list = useRef<HTMLUListElement>(null);
  // Without a list of dependencies, because a search can replace the last row.
  useEffect(() => {
    if (count >= items.length) return;
    const observer = new IntersectionObserver((entries) => entries.some(({ isIntersecting }) => isIntersecting) && setCount(2 * count));
    observer.observe(list.current!.lastElementChild!);
    return () => observer.disconnect();
  });
  return (
    <List ref={list} {...props}>
      {items.slice(0, count).map(renderRow)}
    </List>
  );
}

/**
 * A `LongList` that is folded away, and not drawn until it is unfolded. It shows nothing without items.
 * With `pinned`, the fold has that text as its second line, and stays in sight below a long list.
 */
export function FoldedList<Item>({ title, pinned, ...props }: LongListProps<Item> & { title: string; pinned?: string | undefined }) {
  const [wasUnfolded, setWasUnfolded] = useState(false);
  if (props.items.length === 0) return null;
  return (
    <Fold title={title} summary={pinned ?? ''} data-pinned={pinned && true} onClick={() => setWasUnfolded(true)}>
      {wasUnfolded && <LongList {...props} />}
    </Fold>
  );
}
