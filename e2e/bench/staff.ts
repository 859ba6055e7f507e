/** Gives a site what a real one has: a clerk and an open shift at each kiosk. */
import type { Request } from '../../shared/api/requests';
import { PERMISSIONS } from '../../shared/constants';
import { type Page, PRICE_SELECTOR } from './page';
import type { Site } from './site';
import { waitFor } from './system';

const PIN = '4711';
const toClerk = (kiosk: number) => `clerk-${kiosk}`;

/** @param pages the window of each kiosk, in their order, if they have any. Its clerk is signed in there */
export async function staffSite(site: Site, pages: readonly Page[] = []): Promise<void> {
  const ask = async (kiosk: number, request: Request) => {
    const response = await site.files.ask(kiosk, request);
    if (!response.ok) throw new Error(`${request.op} was refused: ${JSON.stringify(response)}`);
  };
  await site.waitForLeader();
  for (const kiosk of site.nodes) {
    const clerk = toClerk(kiosk);
    await ask(kiosk, {
      op: 'clerk',
      action: { kind: 'add', target: clerk, name: `Clerk ${kiosk}`, pin: PIN, permissions: [...PERMISSIONS] },
    });
    await ask(kiosk, { op: 'shift', clerk, action: { kind: 'open', float: 20_000 } });
  }
  for (const [index, page] of pages.entries()) {
    await waitFor('the sign-in screen', async () => (await page.call('view')).session.state === 'signed_out');
    await page.call('signIn', { clerk: toClerk(site.nodes[index]!), pin: PIN });
    await page.waitFor(PRICE_SELECTOR);
  }
}
