import type { KioskView } from '../../shared/api/service';
import { DEMO_LIST } from '../../shared/constants';
import { windowMode } from '../api/queries';
import { messages } from '../messages';

/** In the demo, names a code of its guest list, because a visitor has none to scan. */
export function DemoCode({ view, hasEvents }: { view: KioskView; hasEvents: boolean }) {
  const hasList = windowMode() === 'demo' && view.lists.some(({ name, count }) => name === DEMO_LIST.name && count > 0);
  return hasList && <p>{messages.lists[hasEvents ? 'demoCode' : 'demoGame'](DEMO_LIST.code)}</p>;
}
