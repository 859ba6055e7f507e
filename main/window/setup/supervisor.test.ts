import { expect, it, vi } from 'vitest';
import { isInstalled } from '../../site/remedies';
import { listRestartArguments } from './supervisor';

vi.mock('../../site/remedies');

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
