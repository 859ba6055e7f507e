import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import type { KioskSummary } from '../../../shared/api/service';
import { messageFields } from '../../../shared/i18n/messages';
import { RetireFlow } from './RetireFlow';

const refusal = messageFields('id_reused', 'request');

vi.mock('../useMembershipChange', () => ({ useMembershipChange: () => ({ state: { kind: 'refused', refusal } }) }));
vi.mock('../../features/LeftOpenShifts', () => ({ LeftOpenShifts: () => null }));
vi.mock('./FlowDialog', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  useFlow: () => ({ view: { reserves: [] } }),
  FlowDialog: ({ children }: { children: ReactNode }) => children,
}));

it('does not call a kiosk retired if the request was refused after the kiosk had left the members', () => {
  const html = renderToStaticMarkup(<RetireFlow kiosk={{ id: 3, name: 'Kiosk 3', membership: 'none' } as KioskSummary} />);
  expect(html).toContain('data-state="refused"');
  expect(html).not.toContain('is retired');
});
