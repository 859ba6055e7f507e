import { act } from '@testing-library/react/pure';
import { expect, it, vi } from 'vitest';
import type { Response } from '../../shared/api/responses';
import { readSheets } from '../../shared/guestFiles/tables';
import { localized } from '../../shared/i18n/messages';
import { messages } from '../messages';
import { type Answers, kiosk, makeRefusal, makeView, render, tap, textOf, texts } from '../testing';
import { ListImportDialog } from './ListImportDialog';

const list = { name: 'Staff', events: ['match'], takesPlaces: false };
const difference = { isNew: true, count: 3, added: 3, removed: 0, removedUsed: 0, isLargeRemoval: false, overlaps: [] };
const PREVIEW = { ok: true, op: 'list-preview', ...list, ...difference } as const;

/** Takes a new list through the steps up to its preview. */
async function preview(execute: NonNullable<Answers['execute']>, view = makeView()) {
  const file = 'Barcode,Status\nA-1000001,Paid\nA-1000002,Refunded\nA-1000003,Paid\nA-1000004,Cancelled\n';
  const result = await readSheets(new TextEncoder().encode(file));
  class FakeWorker {
    onmessage = (_message: object) => {};
    postMessage = () => this.onmessage({ data: { result } });
    terminate() {}
  }
  vi.stubGlobal('Worker', FakeWorker);
  await render(<ListImportDialog list={null} view={view} onClose={() => {}} />, {
    importFiles: [{ path: '/stick/Staff.csv', name: 'Staff.csv', folder: 'stick', modifiedAt: 0 }],
    importFile: btoa(file),
    execute,
  });
  await tap(/Staff\.csv/, 'Barcode', 'Continue', 'Match', 'Continue', /^Cancelled/, 'Continue');
}

it('imports only the codes whose status is ticked', async () => {
  await preview(({ op }) => (op === 'list-preview' ? PREVIEW : makeRefusal(op, 'faulty')));
  await tap(messages.lists.confirm);
  const fields = { ...list, codes: ['A-1000001', 'A-1000003', 'A-1000004'] };
  expect(kiosk.calls('execute')).toMatchObject([fields, { action: { kind: 'import', ...fields, confirmed: false } }]);
});

it('says how many used codes will admit again before it replaces a list whose key is lost', async () => {
  await preview(({ op }) => (op === 'list-preview' ? { ...PREVIEW, replaces: { count: 3, used: 2 } } : makeRefusal(op, 'faulty')));
  expect(textOf()).toContain('2 used codes will admit again.');
  await tap(messages.lists.confirm);
  expect(kiosk.calls('execute').at(-1)).toMatchObject({ action: { confirmed: true } });
});

it('offers no way out of a running import, which might fail unseen', async () => {
  let end = (_response: Response) => {};
  await preview(({ op }) =>
    op === 'list-preview'
      ? PREVIEW
      : new Promise<Response>((resolve) => {
          end = resolve;
        }),
  );
  await tap(messages.lists.confirm);
  expect(texts('dialog button')).toEqual([]);
  await act(async () => end(makeRefusal('list', 'no_majority', { said: localized('list_needs_majority') })));
  expect(textOf()).toMatch(/no code was changed.*Cancel/s);
});

it.each([
  [['Import again', 'Continue', 'Continue'], { name: 'Monday', events: ['cup', 'match'], takesPlaces: true, keepsBoth: false }],
  [['Keep both'], { ...list, keepsBoth: true }],
])('leads a newer file of a list to that list: %j', async (taps, sent) => {
  const events = ['cup', 'match'].map((event) => ({ event, count: 3, places: 3 }));
  const monday = { id: 'a', name: 'Monday', events, takesPlaces: true, count: 3, cards: [], hasKey: true, isExpired: false };
  const refusal = makeRefusal('list-preview', 'not_allowed', { said: localized('list_newer_export', 'Monday') });
  await preview(
    (request) =>
      request.op !== 'list-preview' ? makeRefusal('list', 'faulty') : request.name === 'Monday' || request.keepsBoth ? PREVIEW : refusal,
    makeView({ lists: [monday] }),
  );
  expect(textOf()).toContain('Is this a newer file of Monday?');
  await tap(...taps, messages.lists.confirm);
  expect(kiosk.calls('execute').at(-1)).toMatchObject({ action: { kind: 'import', ...sent } });
});
