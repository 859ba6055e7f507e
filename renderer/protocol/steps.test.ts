import { expect, it, onTestFinished } from 'vitest';
import { GUIDE_STEPS } from '../../shared/api/guide';
import type { KioskView } from '../../shared/api/service';
import { LANGUAGES } from '../../shared/i18n/languages';
import { messages, setLanguage } from '../messages';
import { MATCH, OFFLINE } from '../sell/testing/fixtures';
import { describeStep } from './steps';

/** Returns a kiosk's view in slow motion. By default it is kiosk 2, in a site of three that kiosk 3 leads. */
function viewWithout(missing: readonly number[], isUnplugged = false, { self = 2, leader = 3, ids = [1, 2, 3] } = {}): KioskView {
  const kiosks = ids.map((id) => {
    const isConnected = !missing.includes(id);
    return { id, membership: 'member', isSelf: id === self, isConnected, isLeader: id === leader && isConnected };
  });
  return { kiosk: { id: self }, kiosks, isUnplugged, isSlowMotion: true } as unknown as KioskView;
}

it.each(LANGUAGES)('sends the visitor only to a running kiosk, and names the button to press there (%s)', (language) => {
  setLanguage(language);
  onTestFinished(() => setLanguage('en'));
  const { sell, protocol, log, kiosks, crash } = messages.demo;
  const button = new RegExp([sell, protocol, log, kiosks, crash].map(({ name }) => name).join('|'));
  const sites = [3, 4, 5].flatMap((count) => {
    const ids = [1, 2, 3, 4, 5].slice(0, count);
    return ids.flatMap((self) => ids.map((leader) => ({ self, leader, ids })));
  });
  for (const site of sites)
    for (let bits = 0; bits < 2 ** site.ids.length; bits += 1) {
      const missing = site.ids.filter((id) => id !== site.self && bits & (1 << (id - 1)));
      const texts = GUIDE_STEPS.map((step) => describeStep(step, viewWithout(missing, false, site), missing.length > 0)).join(' ');
      const wrong = [...texts.matchAll(/(?:at|an|am) \w*kiosk (\d)[^.]*/gi)].filter(
        ([sentence, kiosk]) => missing.includes(Number(kiosk)) || !button.test(sentence),
      );
      expect(wrong.map(([sentence]) => sentence)).toEqual([]);
    }
});

it.each(LANGUAGES)('names only buttons that exist (%s)', (language) => {
  setLanguage(language);
  onTestFinished(() => setLanguage('en'));
  const { demo, common, guide } = messages;
  const names = Object.values(demo).flatMap((text) => (typeof text === 'object' ? text.name : []));
  const sentences = Object.values(guide.how).map((text) => (typeof text === 'string' ? text : text(1 as never, 2)));
  const mentions = sentences
    .join(' ')
    .split(/press |„/i)
    .slice(1);
  expect(mentions).not.toEqual([]);
  for (const mention of mentions)
    expect(mention).toMatch(new RegExp(`^(${[...names, demo.crashLater, common.print, common.done].join('|')})\\b`));
});

it('has a window that opens on Sell sell, unless it is the one to crash', () => {
  expect(describeStep('buy', viewWithout([], false, { leader: 1 }), false)).toMatch(/^At kiosk 1, press Buy/);
  expect(describeStep('rescue', viewWithout([], false, { leader: 1 }), false)).toMatch(/^At kiosk 1, the leader.*At kiosk 3, press Buy/);
  const ids = [1, 2, 3, 4, 5];
  expect(describeStep('rescue', viewWithout([], false, { leader: 1, ids }), false)).toContain('At kiosk 4, press Buy');
  expect(describeStep('rescue', viewWithout([], false, { self: 3, ids }), false)).toContain('At kiosk 2, press Watch');
});

it('asks for a sale once the majority is lost', () => {
  expect(describeStep('majority', viewWithout([1, 3]), true)).toMatch(/^Press Buy.*then press Watch\.$/);
  expect(describeStep('majority', viewWithout([3, 4, 5], false, { ids: [1, 2, 3, 4, 5] }), true)).toMatch(/^At kiosk 1, press Buy/);
  const withReserve = { ...viewWithout([1, 3]), ...OFFLINE, events: [MATCH] };
  expect(describeStep('majority', withReserve, true)).toContain(`“${MATCH.name}” still sells, because`);
});

it.each(['buy', 'show', 'rescue', 'restart', 'grow'] as const)('names a button that helps when %s lacks a majority', (step) => {
  expect(describeStep(step, viewWithout([1, 3]), true)).toMatch(/press Restart/i);
  expect(describeStep(step, viewWithout([1, 3]), false)).toBe('Kiosk 1 is not connected. If it is unplugged, press Plug in there.');
  expect(describeStep(step, viewWithout([1, 3], true), false)).toMatch(/^This kiosk is unplugged/);
  expect(describeStep(step, viewWithout([]), false)).not.toMatch(/Restart|Plug in/);
});

it('has one kiosk after the other crashed', () => {
  expect(describeStep('majority', viewWithout([]), false)).toMatch(/^At kiosk 3, press Crash/);
  expect(describeStep('majority', viewWithout([3]), true)).toMatch(/^At kiosk 1, press Crash/);
});
