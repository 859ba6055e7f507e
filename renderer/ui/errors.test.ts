import { expect, it } from 'vitest';
import { categorySchema, describeIssue } from '../../shared/domain/site';
import { appError } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { toDisplayError } from './errors';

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
