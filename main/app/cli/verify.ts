import path from 'node:path';
import type { Command } from 'commander';
import type { KeyRecord } from '../../../shared/domain/site/keys';
import { messageFields } from '../../../shared/i18n/messages';
import { demoSiteFile } from '../../io/site/folders';
import { buildKeyring } from '../../io/site/keyring';
import { loadSite } from '../../io/site/load';
import { readLocalKiosks } from '../../io/site/localKiosks';
import { verifyCode } from '../../io/site/ticketCode';
import { FAILURE_STATUS, print, USAGE_STATUS, unwrap } from './command';
import { createSiteOption } from './options';

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      "Checks the code of a ticket with the kiosks' public keys in the site's folder. It needs no network and no running kiosk, so it " +
        'does not know whether the ticket was refunded or used. To check that, ask a kiosk (admit, verify).',
    )
    .argument('<code>', 'the code, as a scanner reads it')
    .addOption(createSiteOption(installedSite))
    .option('--json', 'print the result as JSON')
    .addHelpText('after', "\nExit status: 0 valid, 1 not valid or can't be checked here, 2 wrong arguments or unreadable files.")
    .action(verify);
}

async function verify(code: string, options: { readonly site?: string; readonly json?: true }): Promise<void> {
  const siteFile = options.site ?? demoSiteFile();
  const site = unwrap(await loadSite(siteFile), USAGE_STATUS);
  const { keyring: saved, failure } = readLocalKiosks(path.dirname(siteFile));
  if (failure !== null) unwrap(failure, USAGE_STATUS);
  const keyring = buildKeyring(site, saved);
  const verification = verifyCode(code, keyring);
  const result = (verification.ok && findSignerRefusal(verification.key)) || verification;
  if (!result.ok) {
    const verdict = result.reason.endsWith('_signer') ? 'NOT CHECKED' : 'NOT VALID';
    print(options.json ? JSON.stringify(result) : `${verdict}: ${result.message}`);
    process.exitCode = FAILURE_STATUS;
    return;
  }
  const { event, number, sale } = result.ticket;
  const name = site.events.find(({ id }) => id === event)?.name;
  const ticketText = `ticket ${number} of ${event}${name === undefined ? '' : ` (${name})`}, sale ${sale}`;
  if (options.json) print(JSON.stringify({ ok: true, ...result.ticket, signer: result.signer }));
  else print(`signed by this site: ${ticketText}; only a kiosk knows whether it was refunded or used`);
}

/** Only the log can tell whether a stolen or retired kiosk has issued a ticket, so its signature alone proves nothing. */
function findSignerRefusal({ state, enrolment: { kiosk: signer } }: KeyRecord) {
  if (state === 'known') return null;
  return state === 'stolen'
    ? ({ ok: false, reason: 'stolen_signer', ...messageFields('signer_stolen', signer) } as const)
    : ({ ok: false, reason: 'retired_signer', ...messageFields('signer_retired', signer) } as const);
}
