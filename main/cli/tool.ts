import { installedSiteFile } from '../site/folders';
import { findUnattended, installUnattended, readInstallation } from '../site/installation';
import type { Output } from './site';

const OUTPUT: Output = {
  out: (text) => process.stdout.write(text),
  error: (text) => process.stderr.write(text),
};

/** One of the operator's programs, for an installed machine, which has no npm. */
interface Tool {
  readonly what: string;
  /** Works on a site: the installed one, unless another is given. */
  readonly ofSite: boolean;
  readonly run: (args: readonly string[], home?: string) => Promise<number>;
}

const TOOLS: Readonly<Record<string, Tool>> = {
  client: {
    what: 'commands for a running kiosk: show, status, buy, add_kiosk ...',
    ofSite: true,
    run: async (args) => (await import('./client')).runClient(args),
  },
  doctor: {
    what: 'checks ports, clocks, certificates, disk, printer and peers, and says what to do',
    ofSite: true,
    run: async (args) => (await import('../operator/doctor/doctor')).runDoctor(args, OUTPUT),
  },
  backup: {
    what: 'saves everything that was sold in one signed file',
    ofSite: true,
    run: async (args) => (await import('../operator/backup')).runBackup(args, OUTPUT),
  },
  restore: {
    what: 'restores a lost site from a backup',
    ofSite: true,
    run: async (args) => (await import('../operator/restore')).runRestore(args, OUTPUT),
  },
  audit: {
    what: 'checks a backup or a data folder, entry by entry',
    ofSite: true,
    run: async (args) => (await import('../operator/audit')).runAudit(args, OUTPUT),
  },
  verify: {
    what: "checks whether a ticket's code was signed by the site",
    ofSite: true,
    run: async (args) => (await import('./verify')).runVerify(args, OUTPUT),
  },
  provision: {
    what: 'sets up this machine from a provisioning file, or installs renewed certificates',
    ofSite: false,
    run: provision,
  },
  site: {
    what: 'makes a site, its certificates, keys and provisioning files',
    ofSite: false,
    run: async (args) => (await import('./site')).runSite(args, OUTPUT),
  },
};
const DONE = 0;
const NOT_DONE = 1;
const USAGE_ERROR = 2;

export const TOOLS_HELP = `quorum-kiosk-tool <program> [arguments]     runs one of the operator's programs

${Object.entries(TOOLS)
  .map(([name, { what }]) => `  ${name.padEnd(11)}${what}\n`)
  .join('')}
Each tells more with --help. Without --site it is the site that this user's machine was set up for.
Run it as the user who sells: the data are that user's alone.
`;

/** Runs one of the operator's programs. @returns the exit status */
export async function runTool(words: readonly string[], home?: string): Promise<number> {
  const [name = '', ...args] = words;
  const tool = Object.hasOwn(TOOLS, name) ? TOOLS[name] : undefined;
  if (tool === undefined) {
    const asked = name === '' || name === 'help' || name === '--help' || name === '-h';
    if (asked) OUTPUT.out(TOOLS_HELP);
    else OUTPUT.error(`there is no program "${name}" here: ${Object.keys(TOOLS).join(', ')}\n`);
    return asked && name !== '' ? 0 : USAGE_ERROR;
  }
  return tool.run(tool.ofSite ? await withSite(args, home) : args, home);
}

const PROVISION_HELP = `quorum-kiosk-tool provision <file> --code-file FILE [--kiosk-mode] [--start-at-login] [--print-at-once]

  Sets this user's machine up as the kiosk of a provisioning file, without a window: the next start of Quorum Kiosk sells.
  A kiosk that runs already takes the certificates and keys of a newer file within seconds, without a restart.

  Exit status: 0 done, 1 not done, 2 wrong arguments.
`;

async function provision(args: readonly string[], home?: string): Promise<number> {
  if (args.includes('--help')) {
    OUTPUT.out(PROVISION_HELP);
    return DONE;
  }
  const [file, ...choices] = args;
  const order = file === undefined || file.startsWith('-') ? null : await findUnattended(['--provision', file, ...choices]);
  if (order === null || !order.ok || order.value === null) {
    OUTPUT.error(`${order?.ok === false ? order.message : PROVISION_HELP}\n`);
    return USAGE_ERROR;
  }
  const installed = await installUnattended(order.value, home);
  if (installed.ok) OUTPUT.out(`this machine is kiosk ${installed.value.kiosk} of site ${installed.value.site}\n`);
  else OUTPUT.error(`${installed.message}\n`);
  return installed.ok ? DONE : NOT_DONE;
}

/** Adds the installed site if none is given. It goes first, because everything after a client's command belongs to that command. */
async function withSite(args: readonly string[], home?: string): Promise<readonly string[]> {
  if (args.some((word) => word === '--site' || word.startsWith('--site='))) return args;
  const installed = await readInstallation(home);
  return installed.ok && installed.value !== null ? ['--site', installedSiteFile(installed.value.site, home), ...args] : args;
}
