import { expect, it, vi } from 'vitest';
import { readSheets } from '../../shared/guestFiles/tables';
import { messages } from '../messages';
import { kiosk, makeRefusal, makeView, render, tap } from '../testing';
import { ListImportDialog } from './ListImportDialog';

it('imports only the codes whose status is ticked', async () => {
  const file = 'Barcode,Status\nA-1000001,Paid\nA-1000002,Refunded\nA-1000003,Paid\nA-1000004,Cancelled\n';
  const result = await readSheets(new TextEncoder().encode(file));
  class FakeWorker {
    onmessage = (_message: object) => {};
    postMessage = () => this.onmessage({ data: { result } });
    terminate() {}
  }
  vi.stubGlobal('Worker', FakeWorker);
  const list = { name: 'Staff', events: ['match'], takesPlaces: false };
  const difference = { isNew: true, count: 3, added: 3, removed: 0, removedUsed: 0, isLargeRemoval: false, overlaps: [] };
  await render(<ListImportDialog list={null} view={makeView()} onClose={() => {}} />, {
    importFiles: [{ path: '/stick/Staff.csv', name: 'Staff.csv', folder: 'stick', modifiedAt: 0 }],
    importFile: btoa(file),
    execute: ({ op }) => (op === 'list-preview' ? { ok: true, op, ...list, ...difference } : makeRefusal(op, 'faulty')),
  });
  await tap(/Staff\.csv/, 'Barcode', 'Continue', 'Match', 'Continue', /^Cancelled/, 'Continue', messages.lists.confirm);
  const fields = { ...list, codes: ['A-1000001', 'A-1000003', 'A-1000004'] };
  expect(kiosk.calls('execute')).toMatchObject([fields, { action: { kind: 'import', ...fields, confirmed: false } }]);
});
