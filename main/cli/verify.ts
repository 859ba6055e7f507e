import path from 'node:path';
import { parseArgs } from 'node:util';
import { demoSiteFile, fromCaller } from '../site/folders';
import { loadSite } from '../site/load';
import { ownCommand } from '../site/remedies';
import { loadTicketPublicKeys } from '../site/ticketKeys';
import { verifyCode } from '../signing/code';

const VERIFY_HELP = `${ownCommand('verify')} <code> [--site FILE] [--json]

  Checks the code of a ticket with the site's public keys (tickets.pub, next to the site file). It needs
  no network and no running kiosk, so it does not know whether the ticket was refunded or used. To check
  that, ask a kiosk (admit, verify).
  Exit status: 0 valid, 1 not valid, 2 wrong arguments or no key.
`;

const VALID = 0;
const NOT_VALID = 1;
const USAGE = 2;

export interface Output {
  /** Both write the text as it is, without adding a line end. */
  out(text: string): void;
  error(text: string): void;
}

/** Runs `npm run verify -- ...`. @returns the exit status */
export async function runVerify(args: readonly string[], output: Output): Promise<number> {
  const wrong = (message: string) => {
    output.error(`${message}\n`);
    return USAGE;
  };
  let read: { values: { site?: string; json?: boolean; help?: boolean }; positionals: string[] };
  try {
    const options = { site: { type: 'string' }, json: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } } as const;
    read = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    return wrong(`${(error as Error).message.split(/[.\n]/)[0]}; see ${ownCommand('verify')} --help`);
  }
  const { values, positionals } = read;
  if (values.help) {
    output.out(VERIFY_HELP);
    return VALID;
  }
  const [code, ...more] = positionals;
  if (code === undefined || more.length > 0) return wrong(`give one code, as a scanner reads it; see ${ownCommand('verify')} --help`);
  const file = values.site === undefined ? demoSiteFile() : fromCaller(values.site);
  const site = await loadSite(file);
  if (!site.ok) return wrong(site.message);
  const keys = await loadTicketPublicKeys(path.dirname(file));
  if (!keys.ok) return wrong(keys.message);
  const verified = verifyCode(code, { uid: site.value.uid, publicKeys: keys.value });
  if (values.json) output.out(`${JSON.stringify(verified.ok ? { ok: true, ...verified.ticket } : verified)}\n`);
  else if (verified.ok) output.out(`${goodText(verified.ticket, site.value.events)}\n`);
  else output.out(`NOT VALID: ${verified.message}\n`);
  return verified.ok ? VALID : NOT_VALID;
}

function goodText(
  { event, number, sale }: { readonly event: string; readonly number: number; readonly sale: string },
  events: readonly { readonly id: string; readonly name: string }[],
): string {
  const name = events.find(({ id }) => id === event)?.name;
  return `signed by this site: ticket ${number} of ${event}${name === undefined ? '' : ` (${name})`}, sale ${sale}; only a kiosk knows whether it was refunded or used`;
}
