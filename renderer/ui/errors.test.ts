import { expect, it } from 'vitest';
import { categorySchema, describeIssue } from '../../shared/domain/site/site';
import { appError, messageFields } from '../../shared/i18n/messages';
import { messages } from '../messages';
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
