import type { Command } from 'commander';
import { MAX_CAPACITY, MAX_PRICE_CENTS, MEMBERS_MAX } from '../../../shared/constants';
import { KNOWN_KEYS_MAX } from '../../../shared/domain/site/keys';
import { isRegion, listKnown } from '../../../shared/domain/site/region';
import { describeIssue, type EventSpec, eventSchema, hostSchema, siteIdSchema, siteSchema } from '../../../shared/domain/site/site';
import { formatClockTime, formatMoney, parseCount } from '../../../shared/i18n/formatters';
import { pluralize } from '../../../shared/i18n/pluralize';
import { formatAddress } from '../../io/mesh/addresses';
import { checkSite } from '../../io/site/check';
import { BASE_PORT, createSite, LOCAL_HOST } from '../../io/site/create';
import { readEmergencySheet } from '../../io/site/emergencySheet';
import { loadSite, type Result, siteFilePath } from '../../io/site/load';
import { quotePath, toolCommand } from '../../io/site/remedies';
import { loadTemplate, withLocalTimes } from '../../io/site/template';
import { CommandError, print, UsageError, unwrap } from './command';
import { createIntegerParser, parsePath } from './options';

const DEFAULT_KIOSKS = 5;
const DEFAULT_MEMBERS = 3;
const DEFAULT_EVENT = 'demo=100:1200';
const PORT_MAX = 65_535;

export function defineSubcommand(site: Command): void {
  const subcommand = (name: string, description: string) =>
    site.command(name).description(description).argument('<folder>', "the site's folder", parsePath);

  subcommand('create', 'make a site: site.json, and the keys of each kiosk')
    .option('--site <id>', "the site's name", parseSiteId)
    .option('--kiosks <n>', `the number of kiosks (default: ${DEFAULT_KIOSKS})`, createIntegerParser('--kiosks', 1, KNOWN_KEYS_MAX))
    .option(
      '--members <n>',
      `how many of them vote from the start (default: ${DEFAULT_MEMBERS})`,
      createIntegerParser('--members', 1, MEMBERS_MAX),
    )
    .option('--host <host>', 'the address of all kiosks', parseHost, LOCAL_HOST)
    .option('--base-port <port>', 'the port of kiosk 1; the others count up', createIntegerParser('--base-port', 1, PORT_MAX), BASE_PORT)
    .option('--currency <code>', 'for example USD', parseCurrency)
    .option('--time-zone <name>', 'for example America/Los_Angeles', parseTimeZone)
    .option('--region <code>', "the country whose formats are used, for example CA (default: the time zone's)", parseRegion)
    .option(
      '--event <id=capacity[:cents]>',
      `an event, and its price; repeat it for more (default: ${DEFAULT_EVENT}, 100 tickets at 12.00, or at 1200 in a currency without cents)`,
      addEvent,
    )
    .option('--from <file>', 'copy the settings of another site file; the other options override them', parsePath)
    .action(create);
  subcommand(
    'template',
    'print what an installer for this site fills in. A site file or a template may be given instead of the folder',
  ).action(async (source: string) => print(JSON.stringify(unwrap(await loadTemplate(source)), null, 2)));
  subcommand('check', 'check site.json and the keys').action(runCheck);
  subcommand('list', 'list kiosks and events').action(runList);

  site
    .usage('<command> <folder> [options]')
    .description(
      "Makes and checks a site from the command line. Copy only site.json and the kiosk's own keys (keys/kiosk-N) to a kiosk: " +
        'whoever has them can act as that kiosk.',
    )
    .helpCommand(true)
    // Without a subcommand, `site` shows its help and succeeds. `allowExcessArguments` is called after the subcommands are defined, so that
    // they don't inherit it.
    .allowExcessArguments()
    .action(() => {
      if (site.args.length > 0) throw new UsageError(`there is no command "${site.args[0]}"`);
      site.help();
    });
}

/** Like `unwrap`, but also turns a file system error into a CommandError. */
async function unwrapFileResult<T>(work: Promise<Result<T>>): Promise<T> {
  try {
    return unwrap(await work);
  } catch (error) {
    const { code, path: file } = error as NodeJS.ErrnoException;
    if (code === undefined || file === undefined) throw error;
    throw new CommandError(`${file} can't be used (${code}): choose a folder that you can write to`);
  }
}

interface CreateOptions {
  readonly site?: string;
  readonly kiosks?: number;
  readonly members?: number;
  readonly host: string;
  readonly basePort: number;
  readonly currency?: string;
  readonly timeZone?: string;
  readonly region?: string;
  readonly event?: readonly EventSpec[];
  readonly from?: string;
}

async function create(folder: string, options: CreateOptions): Promise<void> {
  const { host, basePort, currency, timeZone, region } = options;
  const template = options.from === undefined ? null : await unwrapFileResult(loadSite(options.from, withLocalTimes(siteSchema)));
  const site = options.site ?? template?.site;
  if (site === undefined) throw new UsageError('give the site a name: --site ID');
  const kiosks = options.kiosks ?? template?.kiosks.length ?? DEFAULT_KIOSKS;
  const members = options.members ?? Math.min(template?.members.length ?? DEFAULT_MEMBERS, kiosks);
  if (members > kiosks) throw new UsageError(`--members ${members} is more than the ${pluralize(kiosks, 'kiosk')}`);
  if (basePort + kiosks - 1 > PORT_MAX)
    throw new UsageError(`--base-port ${basePort} is too high for ${pluralize(kiosks, 'kiosk')}: the last port is ${PORT_MAX}`);
  const events = options.event ?? template?.events ?? [parseEvent(DEFAULT_EVENT)];
  const newSite = await unwrapFileResult(
    createSite({ folder, site, kiosks, members, host, basePort, currency, timeZone, region, events, templateSite: template }),
  );
  const eventIds = newSite.events.map(({ id }) => id).join(' ');
  print(
    `made site ${newSite.site} in ${folder}: ${pluralize(newSite.kiosks.length, 'kiosk')}, members ${newSite.members.join(' ')}, events ${eventIds}`,
  );
  print(`a ticket or a package can cost at most ${formatMoney(MAX_PRICE_CENTS, newSite, true)}; the currency can't be changed later`);
  const { fingerprint, backupCode } = unwrap(readEmergencySheet(folder, newSite, newSite.kiosks[0]!.id));
  print(`write these down, for the backups: fingerprint ${fingerprint}, backup code ${backupCode}`);
  print(`start its kiosks with: ${toolCommand('kiosk')} 1 --site ${quotePath(siteFilePath(folder))}`);
}

async function runCheck(folder: string): Promise<void> {
  const { problems, kiosks } = await unwrapFileResult(checkSite(folder));
  if (problems.length > 0) throw new CommandError(problems.join('\n'));
  print(`site in ${folder}: no problems found (site.json and the keys of ${kiosks} ${kiosks === 1 ? 'kiosk' : 'kiosks'})`);
}

async function runList(folder: string): Promise<void> {
  const site = await unwrapFileResult(loadSite(siteFilePath(folder)));
  print(
    `site ${site.site} (uid ${site.uid}), ${site.place || 'no place given'}, ${site.currency}, ${site.timeZone}, region ${site.region}`,
  );
  for (const { id, name, host, port } of site.kiosks)
    print(`kiosk ${id}  ${name}  ${formatAddress({ host, port })}${site.members.includes(id) ? '  founding member' : ''}`);
  for (const { id, name, starts, capacity, categories } of site.events) {
    const prices = categories.map((category) => `${category.id} ${formatMoney(category.price, site)}`).join(', ');
    print(
      `event ${id}  ${name}${starts === undefined ? '' : `  ${formatClockTime(starts, site)}`}  ${pluralize(capacity, 'ticket')}: ${prices}`,
    );
  }
}

function parseHost(text: string): string {
  if (hostSchema.safeParse(text).success) return text;
  throw new UsageError(`--host is a host name or an IP address, not "${text}"`);
}

function parseSiteId(text: string): string {
  if (siteIdSchema.safeParse(text).success) return text;
  throw new UsageError(`--site is 1 to 64 of A-Z a-z 0-9 . _ - and begins with a letter or digit; "${text}" does not`);
}

function parseCurrency(text: string): string {
  if (listKnown('currency').includes(text)) return text;
  throw new UsageError(`--currency is a code of three capital letters, for example EUR, not "${text}"`);
}

function parseRegion(text: string): string {
  if (isRegion(text.toUpperCase())) return text.toUpperCase();
  throw new UsageError(`--region is a country's code of two letters, for example GB, not "${text}"`);
}

function parseTimeZone(text: string): string {
  if (siteSchema.shape.timeZone.safeParse(text).success) return text;
  throw new UsageError(`--time-zone is a name such as Europe/Berlin, not "${text}"`);
}

function addEvent(text: string, previous: readonly EventSpec[] = []): readonly EventSpec[] {
  const event = parseEvent(text);
  if (previous.some(({ id }) => id === event.id)) throw new UsageError(`--event ${event.id} is given twice`);
  return [...previous, event];
}

/** Reads ID=CAPACITY[:PRICE_CENTS] as an event with one category. */
function parseEvent(text: string): EventSpec {
  const [, id = '', capacity = '', price = '0'] = /^([^=]*)=(\d[\d.,']{0,11})(?::(\d{1,9}))?$/.exec(text) ?? [];
  const event = eventSchema.safeParse({
    id,
    name: id,
    capacity: parseCount(capacity),
    categories: [{ id: 'adult', name: 'Adult', price: Number(price) }],
  });
  if (event.success) return event.data;
  if (capacity === '') throw new UsageError(`--event is ID=CAPACITY or ID=CAPACITY:PRICE_CENTS, for example match=100:1200, not "${text}"`);
  const [issue] = event.error.issues;
  const field = issue?.path[0];
  if (field === 'capacity') throw new UsageError(`--event ${text}: the capacity is a whole number from 1 to ${MAX_CAPACITY}`);
  if (field === 'categories') throw new UsageError(`--event ${text}: the price is a whole number of cents from 0 to ${MAX_PRICE_CENTS}`);
  throw new UsageError(`--event ${text}: ${issue === undefined ? 'is not right' : describeIssue(issue)}`);
}
