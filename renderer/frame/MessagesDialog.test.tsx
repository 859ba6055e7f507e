import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { routeQuery } from '../api/queries';
import { MessagesDialog } from './MessagesDialog';
import type { Notice } from './notices';

const run = () => {};
const NOTICES: readonly Notice[] = [
  { id: 'offline', kind: 'problem', title: '[recover]', action: { label: 'Recover', run, needsManager: true } },
  { id: 'disk', kind: 'problem', title: '[stopped]' },
  { id: 'update', kind: 'waiting', title: '[news]' },
  { id: 'printer-fault', kind: 'note', title: '[paper]', action: { label: 'Printers', run } },
];
const SALES = ['ben', 'ann'].map((clerk, index) => ({
  sale: `${index + 1}.1`,
  clerk,
  kiosk: 1,
  at: 0,
  total: 0,
  payment: { kind: 'free' },
  reversals: [],
  items: [{ event: 'match', eventName: `[sale of ${clerk}]`, categoryName: 'Adult', tickets: [1], states: ['valid'], printed: [0] }],
}));

it.each([
  [['sell'], ['[stopped]', '[paper]', '[sale of ann]', '[recover]', '[news]', '[sale of ben]']],
  [
    ['sell', 'kiosks'],
    ['[stopped]', '[recover]', '[paper]', '[sale of ann]', '[news]', '[sale of ben]'],
  ],
])('lists first what Ann can act on if she has the permissions %j', (permissions, order) => {
  const client = new QueryClient();
  client.setQueryData<unknown>(routeQuery('openSaleDetails').queryKey, SALES);
  const view = {
    site: { currency: 'USD', timeZone: 'UTC' },
    session: { state: 'signed_in', clerk: { id: 'ann', permissions }, clerks: [] },
  };
  const items = { actions: [], unprinted: SALES, remoteSales: [] };
  const html = renderToStaticMarkup(
    <QueryClientProvider client={client}>
      <MessagesDialog notices={NOTICES} unfinishedItems={items as never} view={view as never} onPrint={run} onClose={run} />
    </QueryClientProvider>,
  );
  expect(html.match(/\[[a-z ]+\]/g)).toEqual(order);
});
