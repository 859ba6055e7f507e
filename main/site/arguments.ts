import { type ParseArgsConfig, parseArgs } from 'node:util';
import { type KioskId, kioskIdSchema } from '../../shared/ballot';
import { MAX_CAPACITY, MAX_PRICE_CENTS } from '../../shared/constants';
import { describeIssue, type EventSpec, eventSchema, hostSchema, siteIdSchema, siteSchema } from '../../shared/domain/site';
import { AUTHORITY_DAYS } from './authority';
import { ownCommand } from './remedies';

export const SITE_HELP = `${ownCommand('site')} <command> <folder> [options]

  create <folder> --site ID [--kiosks 5] [--members 3] [--host 127.0.0.1] [--base-port 7401]
         [--currency USD] [--time-zone America/Los_Angeles]
         [--event ID=CAPACITY[:PRICE_CENTS]] ... [--from SITE_FILE]
                    make a site: site.json, a certificate authority, a key for signing tickets,
                    and a bundle of keys for each kiosk. The default event is demo=100:1200:
                    100 tickets at 12.00 (at 1200 in a currency without cents).
                    --from copies the settings of another site file; other options override them
  add <folder> --kiosk ID [--host H] [--port P]
                    add a kiosk to site.json and make its bundle
  renew <folder> [--kiosk ID] [--days 800]
                    make new certificates for all kiosks or one. Copy each new bundle to its
                    kiosk; no restart is needed
  stolen <folder> <kiosk>
                    shut out a stolen kiosk: revoke its certificates, make a new key for signing
                    tickets, and list the remaining steps
  revoke <folder> --kiosk ID
                    revoke all certificates of a kiosk. Copy site.json to every kiosk
  rotate <folder>   make a new key for signing tickets. Old tickets stay valid. Copy tickets.pub to
                    every kiosk first, then each new bundle; no restart is needed
  drop-old-keys <folder>
                    make tickets signed with old keys invalid. Copy tickets.pub to every kiosk
  provision <folder> [--kiosk ID] [--to DIR]
                    make an encrypted provisioning file for each kiosk or one, in
                    <folder>/provisioning or DIR. The codes that open them are only printed here
  check <folder>    check site.json and the bundles
  list <folder>     list kiosks and events

Copy only site.json and the kiosk's own bundle (certificates/kiosk-N) to a kiosk. Keep the folder
"authority" to yourself: whoever has its key can make a kiosk of this site.
`;

const KIOSKS_MAX = 255;
const MEMBERS_MAX = 9;
const PORT_MAX = 65_535;

export type SiteCommand =
  | { readonly command: 'help' }
  | {
      readonly command: 'create';
      readonly folder: string;
      /** Null if it was not given. */
      readonly site: string | null;
      readonly kiosks: number | null;
      readonly members: number | null;
      readonly host: string | null;
      readonly basePort: number | null;
      readonly currency: string | null;
      readonly timeZone: string | null;
      readonly events: readonly EventSpec[];
      readonly from: string | null;
    }
  | {
      readonly command: 'add';
      readonly folder: string;
      readonly kiosk: KioskId;
      readonly host: string | null;
      readonly port: number | null;
    }
  | {
      readonly command: 'renew';
      readonly folder: string;
      /** Null for all. */
      readonly kiosk: KioskId | null;
      readonly days: number | null;
    }
  | { readonly command: 'stolen' | 'revoke'; readonly folder: string; readonly kiosk: KioskId }
  | {
      readonly command: 'provision';
      readonly folder: string;
      /** Null for all. */
      readonly kiosk: KioskId | null;
      readonly to: string | null;
    }
  | { readonly command: 'rotate' | 'drop-old-keys' | 'check' | 'list'; readonly folder: string };

export type SiteArguments = { readonly ok: true; readonly value: SiteCommand } | { readonly ok: false; readonly message: string };

const OPTIONS = {
  create: ['site', 'kiosks', 'members', 'host', 'base-port', 'currency', 'time-zone', 'event', 'from'],
  add: ['kiosk', 'host', 'port'],
  renew: ['kiosk', 'days'],
  stolen: ['kiosk'],
  revoke: ['kiosk'],
  rotate: [],
  'drop-old-keys': [],
  provision: ['kiosk', 'to'],
  check: [],
  list: [],
} as const;

class UsageError extends Error {}

/** Reads the arguments after `npm run site --`. A refusal names the wrong one. */
export function readSiteArguments(args: readonly string[]): SiteArguments {
  try {
    return { ok: true, value: read(args) };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ERR_PARSE_ARGS_INVALID_OPTION_VALUE') return { ok: false, message: `${/--[a-z-]+/.exec(message)?.[0]} needs a value` };
    // Drop the advice that parseArgs adds.
    if (code?.startsWith('ERR_PARSE_ARGS')) return { ok: false, message: message.split(/[.\n]/)[0] ?? message };
    if (error instanceof UsageError) return { ok: false, message: message };
    throw error;
  }
}

function read(args: readonly string[]): SiteCommand {
  const [command, ...rest] = args;
  if (command === undefined || command === 'help' || args.includes('--help') || args.includes('-h')) return { command: 'help' };
  if (!isCommand(command))
    throw new UsageError(
      `there is no command "${command}": say create, add, renew, stolen, revoke, rotate, drop-old-keys, provision, check or list`,
    );
  const { folder, second, text, texts } = options(command, rest);
  switch (command) {
    case 'create': {
      const kiosks = whole(text('kiosks'), '--kiosks', KIOSKS_MAX);
      return {
        command,
        folder,
        site: siteId(text('site')),
        kiosks,
        members: whole(text('members'), '--members', Math.min(MEMBERS_MAX, kiosks ?? MEMBERS_MAX)),
        host: host(text('host')),
        basePort: whole(text('base-port'), '--base-port', PORT_MAX),
        currency: currency(text('currency')),
        timeZone: timeZone(text('time-zone')),
        events: distinct(texts('event').map(parseEvent)),
        from: text('from'),
      };
    }
    case 'add': {
      return {
        command,
        folder,
        kiosk: kioskId(text('kiosk')),
        host: host(text('host')),
        port: whole(text('port'), '--port', PORT_MAX),
      };
    }
    case 'renew': {
      const one = text('kiosk');
      return { command, folder, kiosk: one === null ? null : kioskId(one), days: whole(text('days'), '--days', AUTHORITY_DAYS) };
    }
    case 'stolen':
      return { command, folder, kiosk: kioskId(second ?? text('kiosk')) };
    case 'revoke':
      return { command, folder, kiosk: kioskId(text('kiosk')) };
    case 'provision': {
      const one = text('kiosk');
      return { command, folder, kiosk: one === null ? null : kioskId(one), to: text('to') };
    }
    case 'rotate':
    case 'drop-old-keys':
    case 'check':
    case 'list':
      return { command, folder };
  }
}

function isCommand(word: string): word is keyof typeof OPTIONS {
  return Object.hasOwn(OPTIONS, word);
}

interface Options {
  readonly folder: string;
  /** The argument after the folder; null for none. */
  readonly second: string | null;
  /** The last value of an option; null if it was not given. */
  readonly text: (name: string) => string | null;
  readonly texts: (name: string) => readonly string[];
}

function options(command: keyof typeof OPTIONS, args: readonly string[]): Options {
  const known: NonNullable<ParseArgsConfig['options']> = {};
  for (const name of OPTIONS[command]) known[name] = { type: 'string', multiple: true };
  const { values, positionals } = parseArgs({ args: [...args], options: known, allowPositionals: true });
  const [folder, ...rest] = positionals;
  const [second = null, ...more] = command === 'stolen' ? rest : [null, ...rest];
  if (folder === undefined || folder === '') throw new UsageError(`name the site's folder: ${ownCommand('site')} ${command} <folder>`);
  if (more.length > 0) throw new UsageError(`${command} takes one folder; what is "${more.join(' ')}"?`);
  const texts = (name: string) => (Array.isArray(values[name]) ? values[name].map(String) : []);
  return { folder, second, texts, text: (name) => texts(name).at(-1) ?? null };
}

/** Accepts only digits, not "1e3", "1.5" or "". */
function numeral(text: string): number {
  return /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
}

function whole(text: string | null, option: string, max: number): number | null {
  if (text === null) return null;
  const value = numeral(text);
  if (Number.isNaN(value) || value < 1 || value > max) throw new UsageError(`${option} is a whole number from 1 to ${max}, not "${text}"`);
  return value;
}

function kioskId(text: string | null): KioskId {
  const kiosk = kioskIdSchema.safeParse(numeral(text ?? ''));
  if (!kiosk.success) throw new UsageError(`say which kiosk: --kiosk ID, a whole number from 1 to ${KIOSKS_MAX}`);
  return kiosk.data;
}

function host(text: string | null): string | null {
  if (text !== null && !hostSchema.safeParse(text).success) throw new UsageError(`--host is a host name or an IP address, not "${text}"`);
  return text;
}

function siteId(text: string | null): string | null {
  if (text !== null && !siteIdSchema.safeParse(text).success)
    throw new UsageError(`--site is 1 to 64 of A-Z a-z 0-9 . _ - and begins with a letter or digit; "${text}" does not`);
  return text;
}

function currency(text: string | null): string | null {
  if (text !== null && !Intl.supportedValuesOf('currency').includes(text))
    throw new UsageError(`--currency is a code of three capital letters, for example EUR, not "${text}"`);
  return text;
}

function timeZone(text: string | null): string | null {
  if (text !== null && !siteSchema.shape.timeZone.safeParse(text).success)
    throw new UsageError(`--time-zone is a name such as Europe/Berlin, not "${text}"`);
  return text;
}

/** Reads ID=CAPACITY[:PRICE_CENTS] as an event with one category. */
export function parseEvent(text: string): EventSpec {
  const [, id = '', capacity = '', price = '0'] = /^([^=]*)=(\d{1,9})(?::(\d{1,9}))?$/.exec(text) ?? [];
  const event = eventSchema.safeParse({
    id,
    name: id,
    capacity: Number(capacity),
    categories: [{ id: 'adult', name: 'Adult', price: Number(price) }],
  });
  if (event.success) return event.data;
  if (capacity === '') throw new UsageError(`--event is ID=CAPACITY or ID=CAPACITY:PRICE_CENTS, for example match=100:1200, not "${text}"`);
  const [issue] = event.error.issues;
  const place = issue?.path[0];
  if (place === 'capacity') throw new UsageError(`--event ${text}: the capacity is a whole number from 1 to ${MAX_CAPACITY}`);
  if (place === 'categories') throw new UsageError(`--event ${text}: the price is a whole number of cents from 0 to ${MAX_PRICE_CENTS}`);
  throw new UsageError(`--event ${text}: ${issue === undefined ? 'is not right' : describeIssue(issue)}`);
}

function distinct(events: readonly EventSpec[]): readonly EventSpec[] {
  const ids = events.map(({ id }) => id);
  const twice = ids.find((id, index) => ids.indexOf(id) !== index);
  if (twice !== undefined) throw new UsageError(`--event ${twice} stands there twice`);
  return events;
}
