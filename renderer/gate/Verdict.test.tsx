import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { ResponseVerdict } from './Verdict';

const VIEW = { events: [{ id: 'match', name: 'Match' }], site: { timeZone: 'UTC' } } as unknown as KioskView;
const render = (response: object, hasEvents = true) =>
  renderToStaticMarkup(<ResponseVerdict response={response as Response} view={VIEW} hasEvents={hasEvents} />);

it('does not claim that the seller of an unknown ticket was cut off, because the gate may be the one that is', () => {
  const html = render({ ok: true, op: 'admit', action: 'in', event: 'match', number: 1, sale: '4.1', check: null, unreported: true });
  expect(html).toContain('this gate has no record of its sale yet');
  expect(html).not.toContain('cut off');
});

it('tells the clerk to choose an event if the gate accepts none', () => {
  const refusal = { ok: false, op: 'admit', reason: 'wrong_event', event: 'match' };
  expect(render(refusal, false)).toContain('choose its event under “Entry for”');
  expect(render(refusal)).toContain('Do not admit here');
});
