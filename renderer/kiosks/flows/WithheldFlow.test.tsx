import type { ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import type { WithheldView } from '../../../shared/domain/reserves/withheld';
import type { IncidentView } from '../../../shared/domain/site/incidents';
import { useWholeView } from '../../api/queries';
import { useAction } from '../../features/actions/useAction';
import { IncidentsDialog } from '../../incidents/IncidentsDialog';
import { messages } from '../../messages';
import { kiosk, makeEvent, makeView, render, tap, textOf } from '../../testing';
import { EnterFolderFlow } from './EnterFolderFlow';
import { FlowContext } from './FlowDialog';
import { WithheldFlow } from './WithheldFlow';

const ignore = () => {};
const texts = messages.withheld;
const doubt = { kind: 'outvoted', kiosk: 2, log: '0'.repeat(16) } as const;
const RECORD: WithheldView = { id: '7.1', since: 0, doubt, numbers: [[8, 4]], proposed: [[12, 2]] };

function Host({ children }: { children: ReactNode }) {
  const flow = { view: useWholeView(), title: '', approval: undefined, action: useAction(), onFlowChange: ignore, onNavigate: ignore };
  return <FlowContext.Provider value={flow}>{children}</FlowContext.Provider>;
}

function open(kind: 'confirm' | 'release', rest: number) {
  const numbers = [{ event: 'match', ranges: [[12, 2] as const] }];
  return render(
    <Host>
      <WithheldFlow id="7.1" />
    </Host>,
    {
      view: makeView({ events: [makeEvent({ withheld: [RECORD] })] }),
      execute: { ok: true, op: 'withhold', requestId: 'a', kind, withheld: '7.1', doubt, numbers, rest, slot: 9 },
    },
  );
}

it('a release says why the numbers are withheld, and waits for the manager’s word', async () => {
  await open('release', 1);
  expect(textOf()).toMatch(/Why: the data that kiosk 2 has set aside.*Match.*8-11.*until you confirm: Match.*12-13/);
  await tap(texts.release);
  expect(kiosk.calls('execute')).toEqual([]);
  await tap(texts.nobodyHas);
  await tap(texts.release);
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'withhold', action: { kind: 'release', withheld: '7.1' } }]);
  expect(textOf()).toContain('2 tickets back on sale. Sold, lent or out of sale for another reason: 1.');
});

it('one tap withholds the rest', async () => {
  await open('confirm', 0);
  await tap(texts.confirm);
  expect(kiosk.calls('execute')).toMatchObject([{ action: { kind: 'confirm', withheld: '7.1' } }]);
});

it('only the kiosk that has a folder offers to enter it', async () => {
  const fields = { kind: 'lost-data', logsDiffer: true, count: 1, unseen: 1, firstAt: 0, lastAt: 0, needsAttention: true } as const;
  const own = makeView().kiosk.id;
  const incidents = [own, own + 1].map((at): IncidentView => ({ ...fields, kiosk: at, at: [at], marks: [], folder: `/data/${at}` }));
  const onEnterFolder = vi.fn();
  await render(<IncidentsDialog onClose={ignore} onEnterFolder={onEnterFolder} />, { view: makeView({ incidents }) });
  expect(textOf()).not.toContain('/data');
  await tap(texts.folder.open);
  expect(onEnterFolder.mock.calls).toEqual([[`/data/${own}`]]);
});

it('the folder is entered without typing its path', async () => {
  const report = { sales: [], notes: [], refunded: 0, used: 0, differences: null };
  await render(
    <Host>
      <EnterFolderFlow folder="/data/aside/1" />
    </Host>,
    { execute: { ok: true, op: 'import', requestId: 'a', slot: 9, ...report } },
  );
  await tap(texts.folder.open);
  expect(kiosk.calls('execute')).toMatchObject([{ op: 'import', file: '/data/aside/1' }]);
  expect(textOf()).toContain(messages.flows.writeOff.imported(0));
});
