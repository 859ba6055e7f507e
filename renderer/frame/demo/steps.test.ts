import { expect, it, onTestFinished } from 'vitest';
import { GUIDE_STEPS, type GuideStep } from '../../../shared/api/guide';
import type { KioskView } from '../../../shared/api/service';
import { LANGUAGES } from '../../../shared/i18n/languages';
import { messages, setLanguage } from '../../messages';
import { MATCH, OFFLINE } from '../../sell/testing/fixtures';
import { describeStep } from './steps';

const FIVE = [1, 2, 3, 4, 5];
const GAME = { id: MATCH.id, name: MATCH.name, open: true, remaining: 9 };

/** Asks the guide in slow motion. By default it is at kiosk 2, in a site of three that kiosk 3 leads, and what is missing has crashed. */
function ask(step: GuideStep | undefined, site = {}, fields = {}) {
  const {
    self = 2,
    leader = 3,
    ids = [1, 2, 3],
    missing = [],
    isSplit = false,
    canRestart = missing.length > 0 && !isSplit,
  } = site as Site;
  const kiosks = FIVE.map((id) => {
    const isConnected = ids.includes(id) && !missing.includes(id);
    const membership = ids.includes(id) ? 'member' : 'none';
    return { id, key: 'known', membership, isSelf: id === self, isConnected, isLeader: id === leader && isConnected };
  });
  const view = { kiosk: { id: self }, kiosks, events: [GAME], isSlowMotion: true, ...fields } as unknown as KioskView;
  const instruction = describeStep(step, { view, isSplit, canRestart, now: 0 });
  return { ...instruction, text: instruction.text.replace('\n', ' '), todo: instruction.text.split('\n')[1]! };
}
type Site = Partial<{ self: number; leader: number; ids: number[]; missing: number[]; isSplit: boolean; canRestart: boolean }>;

function* listSites() {
  for (const ids of [3, 4, 5].map((count) => FIVE.slice(0, count)))
    for (const self of ids)
      for (const leader of ids)
        for (let bits = 0; bits < 2 ** ids.length; bits += 1)
          yield { self, leader, ids, missing: ids.filter((id) => id !== self && bits & (1 << (id - 1))) };
}

it.each(LANGUAGES)('sends the visitor only to a running kiosk, and names the button to press there (%s)', (language) => {
  setLanguage(language);
  onTestFinished(() => setLanguage('en'));
  const { sell, log, kiosks, crash } = messages.demo;
  const button = new RegExp([sell, log, kiosks, crash].map(({ name }) => name).join('|'));
  for (const site of listSites()) {
    const todos = GUIDE_STEPS.map((step) => ask(step, site).todo).join(' ');
    const wrong = [...todos.matchAll(/(?:at|an) kiosk (\d)[^.]*/gi)].filter(
      ([sentence, kiosk]) => site.missing.includes(Number(kiosk)) || !button.test(sentence),
    );
    expect(wrong.map(([sentence]) => sentence)).toEqual([]);
  }
});

it('never opens Watch in the window that it asks to sell', () => {
  const wrong = [...listSites()].flatMap((site) =>
    [false, true].flatMap((isSplit) =>
      GUIDE_STEPS.map((step) => ask(step, { ...site, isSplit })).filter(
        ({ watches, todo }) => watches && todo.includes(`At kiosk ${site.self}, press Buy`),
      ),
    ),
  );
  expect(wrong).toEqual([]);
});

it.each(LANGUAGES)('names only buttons that exist (%s)', (language) => {
  setLanguage(language);
  onTestFinished(() => setLanguage('en'));
  const { demo, common, guide } = messages;
  const names = Object.values(demo).flatMap((text) => (typeof text === 'object' && 'name' in text ? text.name : []));
  const buttons = [...names, ...Object.values(guide.actions), demo.crashLater, common.print, common.done, common.later];
  const sentences = Object.values(guide.how).map((text) => (typeof text === 'string' ? text : text(1, 2 as never)));
  const mentions = sentences
    .join(' ')
    .split(/press |„/i)
    .slice(1);
  expect(mentions).not.toEqual([]);
  for (const mention of mentions) expect(mention).toMatch(new RegExp(`^(${buttons.join('|')})\\b`));
});

it('has kiosk 1 sell, unless it is the one to crash', () => {
  expect(ask('buy', { leader: 1 }).todo).toBe('At kiosk 1, press Buy.');
  expect(ask('rescue', { leader: 1 }).todo).toMatch(/^At kiosk 1, press Crash.*At kiosk 3, press Buy/);
  expect(ask('rescue', { leader: 2 }).todo).toMatch(/^At kiosk 2, press Crash.*At kiosk 1, press Buy/);
});

it('speaks of an election only while a crash during a sale is being tried', () => {
  expect(ask('rescue', { missing: [3] }).text).toContain('elect');
  expect(ask('rescue', { missing: [1] }, { isSlowMotion: false }).todo).toBe('Press Restart below.');
});

it('has one kiosk after the other crashed, and asks for a sale once the majority is lost', () => {
  expect(ask('majority').todo).toMatch(/^At kiosk 3, press Crash/);
  expect(ask('majority', { missing: [3] }).todo).toMatch(/^At kiosk 1, press Crash/);
  expect(ask('majority', { missing: [1, 3] }).todo).toBe('At kiosk 2, press Buy.');
  expect(ask('majority', { missing: [3, 4, 5], ids: FIVE }).todo).toBe('At kiosk 1, press Buy.');
  expect(ask('majority', { missing: [1, 3] }, { reserve: OFFLINE.reserve }).text).toContain(`reserve for “${MATCH.name}”`);
});

it.each(GUIDE_STEPS.filter((step) => step !== 'majority'))('names a button that helps when %s lacks a majority', (step) => {
  expect(ask(step, { missing: [1, 3] }).todo).toMatch(/press Restart/i);
  expect(ask(step, { missing: [1, 3], canRestart: false }).text).toBe('Kiosk 1 is not connected. If it is unplugged, press Plug in there.');
  expect(ask(step, { missing: [1, 3], canRestart: false }, { isUnplugged: true }).text).toMatch(/^This kiosk is unplugged/);
  expect(ask(step, { missing: [1, 3], isSplit: true }).todo).toMatch(/press Mend/i);
  expect(ask(step).todo).not.toMatch(/Restart|Plug in/);
});

it('leads through the partition', () => {
  const split = { ids: FIVE, missing: [1, 4], isSplit: true };
  const todos = [ask('split', { ids: FIVE }), ask('split', split), ask('outvote', split), ask('mend', split)].map(({ todo }) => todo);
  expect(todos.join(' ')).toMatch(/^Press Split.*At kiosk 1, press Buy.*At kiosk 3, press Buy.*press Mend/);
});

it.each([...GUIDE_STEPS, undefined])('offers to start afresh when %s has nothing left to sell', (step) => {
  expect(ask(step, {}, { events: [{ ...GAME, remaining: 0 }] })).toMatchObject({
    actions: ['afresh'],
    text: expect.stringContaining('is sold'),
  });
  expect(ask(step, {}, { events: [{ ...GAME, salesEnd: '1969-12-31T23:00:00Z' }] })).toMatchObject({
    actions: ['afresh'],
    text: expect.stringContaining('No game'),
  });
});

it('offers to start afresh when five kiosks are out of reach, and the season only once', () => {
  const kiosks = [1, 2, 3].map((id) => ({ id, key: 'known', membership: 'member', isConnected: true }));
  expect(ask('grow', {}, { kiosks }).actions).toEqual(['afresh']);
  expect(ask(undefined).actions).toEqual(['season', 'afresh']);
  expect(ask(undefined, {}, { events: [GAME, GAME] }).actions).toEqual(['afresh']);
});
