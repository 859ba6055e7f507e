import { expect, it } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import type { CableRequest, Unplugged } from '../../../../shared/commands/site/cable';
import { NO_SITE } from '../../../../shared/i18n/formatters';
import { formatResponse } from '../../../io/client/format';
import { handleCable } from './control';

/** Returns kiosk 1 of five. */
function createKiosk(site: { readonly demo?: true }) {
  const links = {
    unplugged: [] as Unplugged,
    addresses: { all: () => [1, 2, 3, 4, 5].map((kiosk) => ({ kiosk })) },
    isUnpluggedFrom: (kiosk: number): boolean => links.unplugged === 'all' || links.unplugged.includes(kiosk),
    setUnplugged: async (unplugged: Unplugged): Promise<void> => void Object.assign(links, { unplugged }),
  };
  const deps = { self: { id: 1 }, files: { site }, links, feed: { scheduleUrgentUpdate() {} } };
  const type = async (line: string) =>
    formatResponse(await handleCable((parseLine(line, null) as { request: CableRequest }).request, deps), NO_SITE);
  return { links, type };
}

it.each(['unplug', 'unplug 2', 'plug', 'plug 2'])('a real site refuses %s', async (line) => {
  const { links, type } = createKiosk({});
  expect([await type(line), links.unplugged]).toEqual([expect.stringContaining('only a kiosk of the demo'), []]);
});

it('each command changes only the links that it names', async () => {
  const { type } = createKiosk({ demo: true });
  for (const [line, answer] of [
    ['unplug 4', 'unplugged from kiosk 4'],
    ['unplug 5, 3 and 4', 'unplugged from kiosks 3 4 5'],
    ['unplug 2 1', expect.stringContaining('no link to kiosk 1')],
    ['plug 3 9', expect.stringContaining('no link to kiosk 9')],
    ['plug 4', 'unplugged from kiosks 3 5'],
    ['unplug', 'unplugged from all kiosks'],
    ['unplug 2', 'unplugged from all kiosks'],
    ['plug 2', 'unplugged from kiosks 3 4 5'],
    ['plug', 'plugged in'],
  ])
    expect(await type(line), line).toEqual(answer);
});
