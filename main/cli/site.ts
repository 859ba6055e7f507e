import path from 'node:path';
import type { KioskId } from '../../shared/ballot';
import { plainMoney } from '../../shared/domain/money';
import type { SiteFile } from '../../shared/domain/site';
import { parseEvent, readSiteArguments, SITE_HELP, type SiteCommand } from '../site/arguments';
import { checkSite } from '../site/check';
import { addKiosk, BASE_PORT, changeTicketKeys, createSite, LOCAL_HOST } from '../site/create';
import { fromCaller } from '../site/folders';
import { loadSite, type Result, refused, siteFileIn } from '../site/load';
import { writeProvisioning } from '../site/provisioning';
import { ownCommand } from '../site/remedies';
import { fenceStolen, renewSite, revokeKiosk } from '../site/renew';

const KIOSKS = 5;
const MEMBERS = 3;
const DEFAULT_EVENT = 'demo=100:1200';
const PORT_MAX = 65_535;

const OK = 0;
const REFUSED = 1;
const USAGE_ERROR = 2;

export interface Output {
  /** Both write the text as it is, without adding a line end. */
  out(text: string): void;
  error(text: string): void;
}

/** Runs `npm run site -- ...`. @returns the exit status: 0 ok, 1 refused, 2 wrong arguments */
export async function runSite(args: readonly string[], output: Output): Promise<number> {
  const command = readSiteArguments(args);
  if (!command.ok) {
    output.error(`${command.message}; see ${ownCommand('site')} --help\n`);
    return USAGE_ERROR;
  }
  const done = await execute(command.value).catch((error: NodeJS.ErrnoException): Done => {
    if (error.code === undefined || error.path === undefined) throw error;
    return refused(`${error.path} can't be used (${error.code}): choose a folder that you can write to`);
  });
  if (done.ok) output.out(done.value);
  else output.error(`${done.message}\n`);
  if (done.ok) return OK;
  return 'usageError' in done ? USAGE_ERROR : REFUSED;
}

/** The text to print, or why it failed. */
type Done = Result<string> | { readonly ok: false; readonly message: string; readonly usageError: true };

function usageError(message: string): Done {
  return { ok: false, message: `${message}; see ${ownCommand('site')} --help`, usageError: true };
}

function execute(command: SiteCommand): Promise<Done> {
  switch (command.command) {
    case 'help':
      return Promise.resolve({ ok: true, value: SITE_HELP });
    case 'create':
      return create(command);
    case 'add':
      return add(command);
    case 'renew':
      return renew(command);
    case 'stolen':
      return stolen(fromCaller(command.folder), command.kiosk);
    case 'revoke':
      return revoke(fromCaller(command.folder), command.kiosk);
    case 'rotate':
      return rotate(fromCaller(command.folder));
    case 'drop-old-keys':
      return dropOldKeys(fromCaller(command.folder));
    case 'provision':
      return provision(command);
    case 'check':
      return check(fromCaller(command.folder));
    case 'list':
      return list(fromCaller(command.folder));
  }
}

async function create(command: Extract<SiteCommand, { command: 'create' }>): Promise<Done> {
  const folder = fromCaller(command.folder);
  const from = command.from === null ? null : await loadSite(fromCaller(command.from));
  if (from?.ok === false) return from;
  const like = from?.value ?? null;
  const site = command.site ?? like?.site;
  if (site === undefined) return usageError('give the site a name: --site ID');
  const kiosks = command.kiosks ?? like?.kiosks.length ?? KIOSKS;
  const members = command.members ?? Math.min(like?.members.length ?? MEMBERS, kiosks);
  if (members > kiosks) return usageError(`--members ${members} is more than the ${kiosks} kiosks`);
  const basePort = command.basePort ?? BASE_PORT;
  if (basePort + kiosks - 1 > PORT_MAX)
    return usageError(`--base-port ${basePort} is too high for ${kiosks} kiosks: the last port is ${PORT_MAX}`);
  const events = command.events.length > 0 ? command.events : (like?.events ?? [parseEvent(DEFAULT_EVENT)]);
  const { currency, timeZone } = command;
  const host = command.host ?? LOCAL_HOST;
  const made = await createSite({ folder, site, kiosks, members, host, basePort, currency, timeZone, events, from: like });
  return made.ok ? { ok: true, value: madeText(folder, made.value.site) } : made;
}

function madeText(folder: string, site: SiteFile): string {
  return `made site ${site.site} in ${folder}: ${site.kiosks.length} kiosks, members ${site.members.join(' ')}, events ${site.events.map(({ id }) => id).join(' ')}
start its kiosks with: ${ownCommand('kiosk')} 1 --site ${siteFileIn(folder)}
`;
}

async function add(command: Extract<SiteCommand, { command: 'add' }>): Promise<Done> {
  const added = await addKiosk({ ...command, folder: fromCaller(command.folder) });
  if (!added.ok) return added;
  const { id, host, port } = added.value;
  const place = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  return { ok: true, value: `kiosk ${id} added at ${place}; start it, then add it to the running site with add_kiosk ${id} ${place}\n` };
}

async function renew(command: Extract<SiteCommand, { command: 'renew' }>): Promise<Done> {
  const renewed = await renewSite({ ...command, folder: fromCaller(command.folder) });
  if (!renewed.ok) return renewed;
  const { kiosks, until } = renewed.value;
  return {
    ok: true,
    value: `made new certificates for ${kiosks.length === 1 ? 'kiosk' : 'kiosks'} ${kiosks.join(' ')}, valid until ${until.toISOString().slice(0, 10)}; copy each new bundle (certificates/kiosk-N) to its kiosk\n`,
  };
}

async function stolen(folder: string, kiosk: KioskId): Promise<Done> {
  const fence = await fenceStolen(folder, kiosk);
  if (!fence.ok) return fence;
  const { certificates, others } = fence.value;
  return {
    ok: true,
    value: `site.json revokes every certificate that kiosk ${kiosk} ever had (${certificates}), and there is a new key for signing tickets
now do this, in this order:
1. at a running kiosk: change remove ${kiosk}
2. copy site.json and tickets.pub to the kiosks ${others.join(' ')}
3. copy certificates/kiosk-N to each kiosk N
   for installed kiosks, make provisioning files instead of steps 2 and 3: ${ownCommand('site')} provision ${folder}
4. after the last event with tickets that are already sold: ${ownCommand('site')} drop-old-keys ${folder}
`,
  };
}

async function revoke(folder: string, kiosk: KioskId): Promise<Done> {
  const revoked = await revokeKiosk(folder, kiosk);
  if (!revoked.ok) return revoked;
  return {
    ok: true,
    value: `every certificate that kiosk ${kiosk} ever had (${revoked.value.certificates}) is revoked; copy site.json to every kiosk, and remove kiosk ${kiosk} with change remove ${kiosk}
`,
  };
}

async function rotate(folder: string): Promise<Done> {
  const good = await changeTicketKeys(folder, false);
  if (!good.ok) return good;
  return {
    ok: true,
    value: `made a new key for signing tickets; ${good.value} keys are valid now
copy tickets.pub to every kiosk first, then each new bundle (certificates/kiosk-N) to its kiosk
when no tickets signed with the old keys are needed any more: ${ownCommand('site')} drop-old-keys ${folder}
`,
  };
}

async function dropOldKeys(folder: string): Promise<Done> {
  const good = await changeTicketKeys(folder, true);
  if (!good.ok) return good;
  return {
    ok: true,
    value: `only tickets signed with the newest key are valid now; copy tickets.pub to every kiosk. The old keys are in tickets.old.pub, for checking old backups
`,
  };
}

async function provision(command: Extract<SiteCommand, { command: 'provision' }>): Promise<Done> {
  const folder = fromCaller(command.folder);
  const target = command.to === null ? path.join(folder, 'provisioning') : fromCaller(command.to);
  const made = await writeProvisioning(folder, target, command.kiosk);
  if (!made.ok) return made;
  const lines = made.value.map(({ kiosk, name, file, code }) => `kiosk ${kiosk}  ${name}  ${file}  code ${code}`);
  return {
    ok: true,
    value: `${lines.join('\n')}
bring each file to its kiosk, and send the code separately: whoever has both can act as that kiosk
`,
  };
}

async function check(folder: string): Promise<Done> {
  const checked = await checkSite(folder);
  if (!checked.ok) return checked;
  const { problems, bundles } = checked.value;
  if (problems.length > 0) return refused(problems.join('\n'));
  return { ok: true, value: `site in ${folder}: no problems found (site.json and ${bundles} ${bundles === 1 ? 'bundle' : 'bundles'})\n` };
}

async function list(folder: string): Promise<Done> {
  const loaded = await loadSite(siteFileIn(folder));
  return loaded.ok ? { ok: true, value: listText(loaded.value) } : loaded;
}

function listText(site: SiteFile): string {
  const lines = [`site ${site.site} (uid ${site.uid}), ${site.place || 'no place given'}, ${site.currency}, ${site.timeZone}`];
  for (const { id, name, host, port } of site.kiosks) {
    lines.push(`kiosk ${id}  ${name}  ${host}:${port}${site.members.includes(id) ? '  founding member' : ''}`);
  }
  for (const { id, name, starts, capacity, categories } of site.events) {
    const prices = categories.map((category) => `${category.id} ${plainMoney(category.price, site.currency)}`).join(', ');
    lines.push(`event ${id}  ${name}${starts === undefined ? '' : `  ${starts}`}  ${capacity} tickets: ${prices}`);
  }
  return `${lines.join('\n')}\n`;
}
