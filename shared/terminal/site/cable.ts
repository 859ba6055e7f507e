import type { CableResponse } from '../../commands/site/cable';
import type { CommandWords } from '../definition';
import { splitList, splitOptions } from '../parsing';
import { parseKioskAndAddress } from './arguments';

export const unplugWords = define('unplug', 'in the demo: cut all links of this kiosk, or those to these kiosks; a restart plugs it in');
export const plugWords = define('plug', 'in the demo: undo unplug, for all links or for those to these kiosks');

function define(op: CableResponse['op'], description: string) {
  return {
    help: [{ usage: `${op} [kiosk_id ...]`, description }],
    parse(words: readonly string[]) {
      const kiosks = splitList(splitOptions(words, []).positional).map((word) => parseKioskAndAddress(op, [word]).kiosk);
      return { op, kiosks: kiosks.length === 0 ? undefined : kiosks };
    },
    formatResponse({ unplugged }: CableResponse): string {
      if (unplugged === 'all') return 'unplugged from all kiosks';
      return unplugged.length === 0 ? 'plugged in' : `unplugged from kiosk${unplugged.length === 1 ? '' : 's'} ${unplugged.join(' ')}`;
    },
  } as const satisfies CommandWords;
}
