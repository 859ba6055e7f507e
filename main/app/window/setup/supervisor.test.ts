import { expect, it, vi } from 'vitest';
import { isInstalled } from '../../../io/site/remedies';
import { describeIgnoredFlags, listRestartArguments } from './supervisor';

vi.mock('../../../io/site/remedies');

it.each([
  ['an installed app', true, ['--lang=de']],
  ['a checkout', false, ['--metrics', '9100', '--lang=de']],
])('%s restarts with only the arguments that it has not saved', (_where, installed, expected) => {
  vi.mocked(isInstalled).mockReturnValue(installed);
  const argv = ['electron', '--join', '10.0.0.1', '--code-file=code', '--metrics', '9100', '--kiosk-mode', '--lang=de'];
  const spy = vi.spyOn(process, 'argv', 'get').mockReturnValue(argv);
  const args = listRestartArguments();
  spy.mockRestore();
  expect(args).toEqual(expected);
});

it.each(['--kiosk-mode', '--start-at-login', '--print-at-once'])('%s is never ignored without a word', (flag) => {
  const ignored = [expect.stringContaining(`${flag} is ignored`)];
  vi.mocked(isInstalled).mockReturnValue(true);
  expect(describeIgnoredFlags(['--join=a', flag])).toEqual([]);
  for (const others of [[], ['3'], ['--join', 'a', '--start-over']]) expect(describeIgnoredFlags([...others, flag])).toEqual(ignored);
  vi.mocked(isInstalled).mockReturnValue(false);
  expect(describeIgnoredFlags(['--join=a', flag])).toEqual(ignored);
});
