import { expect, it } from 'vitest';
import { bootstrap, event, recovery } from '../../../core/tickets/fixtures';
import { summarizeHandIn } from '..';
import { TestLog } from '../testing/log';

const [OLD, NEW] = ['a'.repeat(16), 'b'.repeat(16)];
const [CODE, ALIAS] = ['p'.repeat(12), 's'.repeat(12)];
const SETTINGS = { events: ['match'], takesPlaces: true };

function importCode(log: TestLog, list: string, draft: string, aliases?: string) {
  const fields = { op: 'list', list, name: 'Students' } as const;
  log.execute({ ...fields, action: { kind: 'stage', draft, isFirst: true, digests: CODE, ...(aliases && { aliases }) } });
  log.execute({ ...fields, action: { kind: 'change', ...SETTINGS, draft: { id: draft, count: 1 } } });
}

/** Both logs have a list with one code. */
function fork() {
  const site = new TestLog([bootstrap(event('match', 100))]);
  site.execute({ op: 'list', list: OLD, name: 'Students', action: { kind: 'create', ...SETTINGS } });
  importCode(site, OLD, 'first');
  const other = site.fork();
  site.apply(recovery());
  return { site, other };
}

it('enters the second spelling of a code', async () => {
  const { site, other } = fork();
  importCode(other, OLD, 'second', ALIAS);
  await site.enter(await other.handIn());
  expect([CODE, ALIAS].map((digest) => site.shop.lists.findNumber(OLD, digest))).toEqual([1, 1]);
});

it('says that the site lacks a list that has replaced its namesake in the other log', async () => {
  const { site, other } = fork();
  other.execute({ op: 'list', list: NEW, name: 'Students', action: { kind: 'create', ...SETTINGS, replaces: OLD } });
  importCode(other, NEW, 'second');
  expect(JSON.stringify(await summarizeHandIn(await other.handIn(), site))).toContain('lost_no_list');
});
