import path from 'node:path';
import type { Command } from 'commander';
import { verifyCode } from '../signing/code';
import { demoSiteFile } from '../site/folders';
import { loadSite } from '../site/load';
import { loadTicketPublicKeys } from '../site/ticketKeys';
import { FAILURE_STATUS, print, USAGE_STATUS, unwrap } from './command';
import { siteOption } from './options';

export function define(command: Command, installedSite?: string): void {
  command
    .description(
      "Checks the code of a ticket with the site's public keys (tickets.pub, next to the site file). It needs no network and no " +
        'running kiosk, so it does not know whether the ticket was refunded or used. To check that, ask a kiosk (admit, verify).',
    )
    .argument('<code>', 'the code, as a scanner reads it')
    .addOption(siteOption(installedSite))
    .option('--json', 'print the result as JSON')
    .addHelpText('after', '\nExit status: 0 valid, 1 not valid, 2 wrong arguments or no key.')
    .action(verify);
}

async function verify(code: string, options: { readonly site?: string; readonly json?: true }): Promise<void> {
  const siteFile = options.site ?? demoSiteFile();
  const site = unwrap(await loadSite(siteFile), USAGE_STATUS);
  const publicKeys = unwrap(await loadTicketPublicKeys(path.dirname(siteFile)), USAGE_STATUS);
  const result = verifyCode(code, { uid: site.uid, publicKeys });
  if (!result.ok) {
    print(options.json ? JSON.stringify(result) : `NOT VALID: ${result.message}`);
    process.exitCode = FAILURE_STATUS;
    return;
  }
  const { event, number, sale } = result.ticket;
  const name = site.events.find(({ id }) => id === event)?.name;
  const ticketText = `ticket ${number} of ${event}${name === undefined ? '' : ` (${name})`}, sale ${sale}`;
  if (options.json) print(JSON.stringify({ ok: true, ...result.ticket }));
  else print(`signed by this site: ${ticketText}; only a kiosk knows whether it was refunded or used`);
}
