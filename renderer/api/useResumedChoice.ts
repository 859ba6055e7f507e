import type { PageChoices } from '../../shared/domain/site/updates';
import { useEffect } from '../ui/effects';
import { useView } from './queries';

type ChoiceName = keyof PageChoices;

/** What the clerk has selected on the page now. */
export const currentChoices = new Map<ChoiceName, string>();
const restoredNames = new Set<ChoiceName>();

/**
 * Keeps a choice across the restart after an update, which the clerk may not notice. `restore` is called once after that restart, unless
 * the earlier value is no longer among `options`.
 */
export function useResumedChoice<T extends string>(
  name: ChoiceName,
  { value, options, restore }: { value: string; options: readonly T[]; restore: (value: T) => void },
): void {
  useEffect(() => {
    currentChoices.set(name, value);
    return () => void currentChoices.delete(name);
  }, [name, value]);
  const resumed = useView(({ update }) => options.find((option) => option === update.resumedChoices[name]));
  useEffect(() => {
    if (resumed === undefined || restoredNames.has(name)) return;
    restoredNames.add(name);
    restore(resumed);
  }, [name, resumed, restore]);
}
