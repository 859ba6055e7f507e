import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { ResponseVerdict } from './Verdict';

const VIEW = { events: [{ id: 'match', name: 'Match' }], site: { timeZone: 'UTC' } } as unknown as KioskView;
const render = (response: object, hasEvents = true) =>
  renderToStaticMarkup(<ResponseVerdict response={response as Response} view={VIEW} hasEvents={hasEvents} isEntry />);

it('does not claim that the seller of an unknown ticket was cut off, because the gate may be the one that is', () => {
  const html = render({ ok: true, op: 'admit', action: 'in', event: 'match', number: 1, sale: '4.1', check: null, unreported: true });
  expect(html).toContain('its sale is not confirmed here yet');
  expect(html).not.toContain('cut off');
});

it('tells the clerk to choose an event if the gate accepts none', () => {
  const refusal = { ok: false, op: 'admit', reason: 'wrong_event', event: 'match' };
  expect(render(refusal, false)).toContain('choose its event under “Entry for”');
  expect(render(refusal)).toContain('Do not admit');
});

it('says which ticket it refuses, and shows a code only for an error', () => {
  const ticket = { sale: '4.1', event: 'match', number: 791 };
  const html = render({ ok: false, op: 'admit', reason: 'cancelled', ticket, said: { code: 'ticket_undone', values: ['4.1'] } });
  expect(html).toContain('No. 791');
  expect(html).not.toContain('ticket_undone');
  expect(render({ ok: false, op: 'admit', reason: 'faulty', said: { code: 'still_checking', values: [] } })).toContain('still_checking');
});

it('refuses plainly what must wait for an update', () => {
  const refusal = { ok: false, op: 'admit', reason: 'no_majority', message: '' };
  expect(render(refusal)).toContain('Not confirmed');
  expect(render({ ...refusal, said: { code: 'not_yet', values: [] } })).toMatch(/data-tone="bad".*Entry refused/);
});

it.each(['loading', 'clock_jumped'])('does not turn a guest away for the reason %s', (reason) => {
  const html = render({ ok: false, op: 'admit', reason, said: { code: 'gate_loading', values: [] } });
  expect(html).toMatch(/data-tone="warn".*Ticket not checked/);
  expect(html).not.toMatch(/Do not admit|gate_loading/);
});

it('offers to give a ticket back only if an entry has used it up, and needs an ID', () => {
  const admission = { ok: true, op: 'admit', action: 'in', event: 'match', number: 1, sale: '4.1', check: 'Student' };
  const responses = [admission, { ...admission, op: 'verify' }, { ...admission, check: null }, { ...admission, action: 'undo' }];
  expect(responses.map((response) => render(response).includes('give the ticket back'))).toEqual([true, false, false, false]);
});

it('makes the ID check the headline, but not for a guest who leaves', () => {
  const admission = { ok: true, op: 'admit', action: 'in', event: 'match', number: 1, sale: '4.1', check: 'Student' };
  expect(render(admission)).toMatch(/verdict-warn.*<h2>Student: check ID/);
  expect(render({ ...admission, action: 'out' })).not.toContain('check ID');
});

it('is green only if the guest has been checked in', () => {
  const entry = { ok: true, op: 'admit', action: 'in', event: 'match', number: 1, sale: '4.1', check: null };
  const responses = [entry, { ...entry, action: 'out' }, { ...entry, op: 'verify' }];
  expect(responses.map((response) => /verdict verdict-(\w+)/.exec(render(response))?.[1])).toEqual(['good', 'info', 'info']);
});

it('names the list of a code, and never the number that the log has given it', () => {
  const code = { list: '0123456789abcdef', listName: 'Students', event: 'match', number: 791 };
  const said = { code: 'code_removed', values: ['Students'] };
  const exit = render({ ok: true, op: 'admit', action: 'out', check: null, unmatched: true, ...code });
  const refusal = render({ ok: false, op: 'admit', reason: 'unlisted', ticket: code, said });
  expect(exit).toMatch(/data-tone="warn".*Checked out.*Students.*No entry is known/);
  expect(refusal).toMatch(/data-tone="bad".*No longer on the list.*Do not admit.*Students/);
  expect(exit + refusal).not.toContain('791');
});

it('does not refuse a guest whose list it can’t check', () => {
  const html = render({ ok: false, op: 'admit', reason: 'cannot_check', said: { code: 'list_not_here', values: ['Students'] } });
  expect(html).toMatch(/data-tone="warn".*Can’t check here.*another gate/);
  expect(html).not.toContain('list_not_here');
});
