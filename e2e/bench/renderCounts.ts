import type { Page } from './page';
import { sum } from './report';
import { waitFor } from './system';

/** A node of React's tree. `alternate` is its version before the last update, or null if it has had none. */
interface Fiber {
  readonly tag: number;
  readonly flags: number;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly alternate: Fiber | null;
}

/** Reloads the page with the hook of React's DevTools, which a production build calls too. It slows the page down. */
export async function startCountingRenders(page: Page): Promise<void> {
  await page.send('Page.enable');
  await page.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${installHook})()` });
  await page.send('Page.reload');
  // A call fails if the old page goes away under it.
  await waitFor('the first commit', async () => (await page.evaluate(takeCommits).catch(() => [])).length > 0);
}

/** Counts React's commits during `action`, and the components rendered for them. Throws if there were none. */
export async function countRenders(page: Page, action: () => Promise<void>) {
  await page.evaluate(takeCommits);
  await action();
  const counts = await page.evaluate(takeCommits);
  if (sum(counts) === 0) throw new Error('React reported no rendered component');
  return { commits: counts.length, components: sum(counts) };
}

/** Runs in the page. Returns the number of components rendered for each commit since the last call. */
function takeCommits(): number[] {
  const marks = performance.getEntriesByName('commit') as PerformanceMark[];
  performance.clearMarks('commit');
  return marks.map(({ detail }) => detail);
}

/** Runs in the page, before React. */
function installHook(): void {
  // Function, class, forwardRef and plain memo components. Any other memo has its component as a child.
  const COMPONENT_TAGS = [0, 1, 11, 15];
  const PERFORMED_WORK = 1;
  const countRendered = (fiber: Fiber): number => {
    let count = COMPONENT_TAGS.includes(fiber.tag) && fiber.flags & PERFORMED_WORK ? 1 : 0;
    // React has skipped children that both versions share. Their flags are left from an earlier commit.
    if (fiber.child === fiber.alternate?.child) return count;
    for (let { child } = fiber; child !== null; child = child.sibling) count += countRendered(child);
    return count;
  };
  Reflect.set(window, '__REACT_DEVTOOLS_GLOBAL_HOOK__', {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: (_: number, root: { current: Fiber }) => performance.mark('commit', { detail: countRendered(root.current) }),
  });
}
