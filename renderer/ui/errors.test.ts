import { expect, it, onTestFinished } from 'vitest';
import { categorySchema, describeIssue } from '../../shared/domain/site/site';
import { appError, localized, messageFields } from '../../shared/i18n/messages';
import { NO_NAMES } from '../../shared/i18n/names';
import { messages, setSiteNames } from '../messages';
import { refusalError, toDisplayError } from './errors';

it.each([
  [{ price: 1e9 }, 'price: must be at most 10000000'],
  [{ price: 1.5 }, 'price: is missing, or is no whole number'],
  [{ name: '' }, 'name: its length must be at least 1'],
  [{ prize: 1 }, 'unknown field "prize"'],
])('shows no text of a schema for %j', (fields, inConsole) => {
  const error = categorySchema.safeParse({ id: 'adult', name: 'Adult', price: 0, ...fields }).error!;
  expect(error.issues.map(describeIssue)).toEqual([inConsole]);
  for (const failure of [error, appError('misunderstood', inConsole)])
    expect(toDisplayError(failure).format()).toBe(messages.common.invalidEntry);
});

it('shows names where the client shows ids', () => {
  setSiteNames({ ...NO_NAMES, clerks: [{ id: 'maria-boss', name: 'Maria' }], events: [{ id: 'rain', name: 'UCSB v UCLA' }] });
  onTestFinished(() => setSiteNames(NO_NAMES));
  const refusal = messageFields('last_manager', 'maria-boss');
  expect([refusalError(refusal).format(), refusal.message].map((text) => text.split(' ')[0])).toEqual(['Maria', 'maria-boss']);
  const cancelled = localized('note_event_cancelled', '4.1', 'rain');
  for (const message of [cancelled, localized('lost_perhaps', cancelled)])
    expect(messages.formatMessage(message)).toContain('UCSB v UCLA was cancelled');
  expect(messages.formatMessage(localized('game_exists', 'UCSB v UCLA', 'rain'))).not.toContain('rain');
});

it('shows a code only for a fault of the program or the machine', () => {
  const everyday = [
    refusalError({ reason: 'no_majority', ...messageFields('only_selling', 'undone') }),
    refusalError({ reason: 'bad_request', ...messageFields('list_duplicates', 2) }),
    toDisplayError(appError('stick_missing')),
    toDisplayError(appError('needs_pin')),
  ];
  const faults = [
    refusalError({ reason: 'faulty', ...messageFields('stopped') }),
    refusalError({ reason: 'bad_request', ...messageFields('misunderstood', 'n') }),
    toDisplayError(appError('action_unsaved', 'EIO')),
    toDisplayError(new TypeError('a bug')),
  ];
  expect([...everyday, ...faults].filter(({ isEveryday }) => !isEveryday)).toEqual(faults);
});
