import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Site } from '../../../e2e/harness/site';
import { findFreePorts } from '../../../scripts/ports.mjs';
import { LOGGED_COMMANDS } from '../../../shared/commands';
import type { BuyResponse } from '../../../shared/commands/buy';
import type { OpenInvitation } from '../../../shared/commands/invite';
import type { RefundsResponse } from '../../../shared/commands/refunds';
import { PERMISSIONS } from '../../../shared/constants';
import { unwrap } from '../../cli/command';
import type { AppliedEntry } from '../../log/appliedEntry';
import { commandsIn } from '../../log/values';
import { joinSite } from '../../pairing/joiner';
import { readKeys } from '../../site/keyFiles';
import { readArchive } from '../../storage';
import { LEDGER_FILE } from '../../storage/ledgerFile';
import { bundleCli } from './bundle';
import { encodeTicket, readSaleSecret } from './codes';
import { BACKUP_CODE_FILE, BACKUP_FILE, type RecordedResponses, saveRelease } from './keptRelease';
import { runOfficeDay } from './officeDay';
import { schemaFieldPaths, valueFieldPaths } from './schemaFields';

const MEMBERS = [1, 2, 3];
const TEMPORARY_KIOSK = 4;
/** Kiosk 5 stays unused, because the upgrade test needs a kiosk that has never been a member. */
const LOST_KIOSK = 6;
const WAIT_LIMIT_MS = 60_000;
const POLL_INTERVAL_MS = 50;

/** Builds the current sources, runs a workload, and saves the program and its data as a release to upgrade from. */
export async function recordRelease(): Promise<void> {
  const buildsFolder = await mkdtemp(path.join(os.tmpdir(), 'qk-release-'));
  const releaseBuild = path.join(buildsFolder, 'release');
  // A second build that takes snapshots much more often, so that the saved data include one.
  const earlySnapshotBuild = path.join(buildsFolder, 'hasty');
  let site: Site | null = null;
  try {
    await bundleCli(releaseBuild);
    await bundleCli(earlySnapshotBuild, [['main/kiosk/timing.ts', 'SNAPSHOT_INTERVAL_SLOTS = 4_096', 'SNAPSHOT_INTERVAL_SLOTS = 40']]);
    site = await new Site(undefined, releaseBuild).createFiles({
      events: ['match=100000:1200'],
      kiosks: LOST_KIOSK,
      members: MEMBERS.length,
    });
    await saveRelease(site, path.join(releaseBuild, 'cli.js'), await runWorkload(site, earlySnapshotBuild, releaseBuild));
  } finally {
    await site?.remove();
    await rm(buildsFolder, { recursive: true });
  }
}

/** Runs a workload on the site, and returns the responses that later versions must reproduce. */
async function runWorkload(site: Site, earlySnapshotBuild: string, releaseBuild: string): Promise<RecordedResponses> {
  site.programs = earlySnapshotBuild;
  await site.startAll(MEMBERS);
  const owner = { target: 'owner', name: 'Owner', permissions: [...PERMISSIONS], pin: '7294' };
  await site.askUntilOk(1, { op: 'clerk', action: { kind: 'add', ...owner, first: true }, id: 'owner' });
  await runOfficeDay(site, 1, 'first');
  const oldCode = await sellAndPrint(site, 1, 'old');
  await site.askUntilOk(1, { op: 'update', action: { kind: 'finish' }, id: 'finish' });
  await enrolStranger(site);
  await runOfficeDay(site, 2, 'second');
  await site.start(TEMPORARY_KIOSK);
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: TEMPORARY_KIOSK, id: 'add' });
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: TEMPORARY_KIOSK, id: 'again' });
  await site.askUntilOk(1, { op: 'change', change: 'remove', kiosk: TEMPORARY_KIOSK, id: 'remove' });
  await site.kill(TEMPORARY_KIOSK);
  await site.killKiosks(MEMBERS, 'SIGTERM');

  // The remaining commands come after the last snapshot, so they are replayed from the journal.
  site.programs = releaseBuild;
  await site.startAll(MEMBERS);
  await enrolStranger(site);
  await runOfficeDay(site, 3, 'third');
  await sellFromReserves(site);
  await site.askUntilOk(1, { op: 'change', change: 'leader', kiosk: 2, id: 'leader' });
  const code = await sellAndPrint(site, 1, 'last');

  const { state, log } = await site.waitForConvergence(MEMBERS);
  const refunds = await site.askUntilOk<RefundsResponse>(1, { op: 'refunds' });
  await makeBackup(site);
  await site.killKiosks(MEMBERS, 'SIGTERM');
  await checkCommands(site.dataFolder(1));
  return { show: { state, log }, refunds, codes: [oldCode, code] };
}

/** Returns the code of a new ticket. */
async function sellAndPrint(site: Site, kiosk: number, id: string): Promise<string> {
  const { sale, event, tickets } = await site.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n: 1, event: 'match' }], id });
  const [number = 0] = tickets;
  for (const op of ['print', 'confirm'] as const)
    await site.askUntilOk(kiosk, { op, sale, tickets: [{ event, number }], id: `${op}-${id}` });
  return encodeTicket(site, { sale, event, number, secret: await readSaleSecret(site, kiosk, id) }, kiosk);
}

async function makeBackup(site: Site): Promise<void> {
  const [file, codeFile] = [path.join(site.siteFolder, BACKUP_FILE), path.join(site.siteFolder, BACKUP_CODE_FILE)];
  await writeFile(codeFile, unwrap(readKeys(site.siteFolder, 1)).backupCode);
  const options = ['--site', site.siteFile, '--data', site.dataFolder(1), '--code-file', codeFile];
  const { status, stderr } = await site.runProgram('backup', ['1', file, ...options]);
  if (status !== 0) throw new Error(stderr);
}

/** Sells from two reserves. Kiosk 3 also opens a shift, prints and admits, and reports all that. Another kiosk is lost, so its ledger is imported and its reserve written off. */
async function sellFromReserves(site: Site): Promise<void> {
  const event = 'match';
  const keep = (n: number) => site.askUntilOk(1, { op: 'event', action: { kind: 'change', event, keep: n }, id: `keep-${n}` });
  const listReserves = async () => (await site.status(1)).reserves ?? [];
  const sellers = [3, LOST_KIOSK];
  await site.start(LOST_KIOSK);
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: LOST_KIOSK, id: 'add-lost' });
  await keep(10);
  await waitUntil('every kiosk has a reserve', async () => (await listReserves()).length === MEMBERS.length + 1);
  await site.waitForConvergence([...MEMBERS, LOST_KIOSK]);
  const reserve = (await listReserves()).find(({ kiosk }) => kiosk === LOST_KIOSK)!.id;

  const guestCode = await sellAndPrint(site, 3, 'guest');
  await site.askUntilOk(3, { op: 'shift', action: { kind: 'close', counted: 0 }, id: 'close-before-outage' });

  // Two of four kiosks are no majority.
  await site.killKiosks([1, 2]);
  const [ownSale, lostSale] = await Promise.all(
    sellers.map((kiosk) => site.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n: 2, event }], id: `offline-${kiosk}` })),
  );
  await site.askUntilOk(3, { op: 'shift', action: { kind: 'open', float: 5_000 }, id: 'open-offline' });
  const printed = { sale: ownSale!.sale, tickets: ownSale!.tickets.map((number) => ({ event, number })) };
  for (const op of ['print', 'confirm'] as const) await site.askUntilOk(3, { op, ...printed, id: `${op}-offline` });
  await site.askUntilOk(3, { op: 'admit', action: 'in', code: guestCode, gate: event, id: 'admit-offline' });
  await site.kill(LOST_KIOSK);
  await site.startAll([1, 2]);
  await site.askUntilOk(1, { op: 'change', change: 'remove', kiosk: LOST_KIOSK, id: 'remove-lost' });
  await site.askUntilOk(1, { op: 'import', file: path.join(site.dataFolder(LOST_KIOSK), LEDGER_FILE), id: 'import' });
  await site.askUntilOk(1, { op: 'write-off', reserve, soldUpTo: [{ event, upTo: lostSale!.tickets.at(-1)! }], id: 'write-off' });
  // Return the reserves, so that kiosks which start with these data add nothing to the log by themselves.
  await keep(0);
  await waitUntil('all reserves are returned', async () => (await listReserves()).length === 0);
}

/** @throws if `condition` is still false after a minute */
async function waitUntil(what: string, condition: () => Promise<boolean>): Promise<void> {
  for (const deadline = performance.now() + WAIT_LIMIT_MS; !(await condition()); await sleep(POLL_INTERVAL_MS))
    if (performance.now() > deadline) throw new Error(`waited in vain until ${what}`);
}

/** Enrols a machine that never starts, and marks it as stolen. */
async function enrolStranger(site: Site): Promise<void> {
  const { host, port } = (await site.readSite()).kiosks[0]!;
  const { code } = (await site.askUntilOk(1, { op: 'invite' })) as unknown as OpenInvitation;
  const { kiosk } = unwrap(
    await joinSite({ code, address: `${host}:${port}`, name: null, expectedSite: null, ports: await findFreePorts(1) }),
  );
  await site.askUntilOk(1, { op: 'stolen', kiosks: [kiosk], id: `stolen-${kiosk}` });
}

/** Prints the schema fields that no logged command uses. @throws if a whole command is unused */
async function checkCommands(dataFolder: string): Promise<void> {
  const usedFields = new Set<string>();
  for await (const { value } of readArchive(dataFolder) as AsyncGenerator<AppliedEntry>)
    for (const command of commandsIn(value)) for (const field of valueFieldPaths(command, command.op)) usedFields.add(field);
  const fields = new Set(LOGGED_COMMANDS.flatMap(({ op, commandSchema }) => schemaFieldPaths(commandSchema, op)));
  const unusedFields = [...fields].filter((field) => !usedFields.has(field));
  process.stdout.write(`not in the kept release: ${unusedFields.join(', ')}\n`);
  const unusedCommands = unusedFields.filter((field) => field.includes('.op='));
  if (unusedCommands.length > 0) throw new Error(`use these commands in officeDay.ts: ${unusedCommands.join(', ')}`);
}
