import { createContext, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';

/** True within a document that is laid out for a PDF. */
export const IsPaper = createContext(false);

let lastPrint: Promise<unknown> = Promise.resolve();

/**
 * Makes `content` the only thing that the window prints, for as long as `print` runs. It never shows on screen, and stays even if the clerk
 * leaves the screen meanwhile. It is outside the app's tree, so it can't use queries. Prints take turns.
 */
export function withPaper<T>(content: ReactNode, print: () => Promise<T>): Promise<T> {
  const result = lastPrint.then(async () => {
    const paper = document.body.appendChild(Object.assign(document.createElement('div'), { className: 'paper' }));
    const root = createRoot(paper);
    try {
      flushSync(() => root.render(<IsPaper value>{content}</IsPaper>));
      return await print();
    } finally {
      root.unmount();
      paper.remove();
    }
  });
  lastPrint = result.catch(() => undefined);
  return result;
}
