import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { Site } from '../../../e2e/harness/site';
import { LOGGED_COMMANDS } from '../../../shared/commands';
import type { BuyResponse } from '../../../shared/commands/buy';
import type { RefundsResponse } from '../../../shared/commands/refunds';
import { PERMISSIONS } from '../../../shared/constants';
import type { AppliedEntry } from '../../log/appliedEntry';
import { commandsIn } from '../../log/values';
import { readArchive } from '../../storage';
import { bundle } from './bundle';
import { encodeTicket, saleSecret } from './codes';
import { keep, type RecordedResponses } from './keptRelease';
import { officeDay } from './officeDay';
import { fieldsIn, fieldsOf } from './schemaFields';

const MEMBERS = [1, 2, 3];
const TEMPORARY_KIOSK = 4;

/** Builds the current sources, runs a workload, and saves the program and its data as the release that upgrade tests start from. */
export async function keepRelease(): Promise<void> {
  const buildsFolder = await mkdtemp(path.join(os.tmpdir(), 'qk-release-'));
  const releaseBuild = path.join(buildsFolder, 'release');
  // A second build that takes snapshots much more often, so that the saved data include one.
  const earlySnapshotBuild = path.join(buildsFolder, 'hasty');
  let site: Site | null = null;
  try {
    await bundle(releaseBuild);
    await bundle(earlySnapshotBuild, [['main/kiosk/timing.ts', 'SNAPSHOT_SLOTS = 4_096', 'SNAPSHOT_SLOTS = 40']]);
    site = await new Site(undefined, releaseBuild).createFiles({
      events: ['match=100000:1200'],
      kiosks: TEMPORARY_KIOSK,
      members: MEMBERS.length,
    });
    await keep(site, path.join(releaseBuild, 'cli.js'), await runWorkload(site, earlySnapshotBuild, releaseBuild));
  } finally {
    await site?.remove();
    await rm(buildsFolder, { recursive: true });
  }
}

/** Runs a workload on the site, and returns the responses that later versions must reproduce. */
async function runWorkload(site: Site, earlySnapshotBuild: string, releaseBuild: string): Promise<RecordedResponses> {
  site.programs = earlySnapshotBuild;
  await startMembers(site);
  const owner = { target: 'owner', name: 'Owner', permissions: [...PERMISSIONS], pin: '2468' };
  await site.askUntilOk(1, { op: 'clerk', action: { kind: 'add', ...owner, first: true }, id: 'owner' });
  await officeDay(site, 1, 'first');
  await officeDay(site, 2, 'second');
  await site.start(TEMPORARY_KIOSK);
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: TEMPORARY_KIOSK, id: 'add' });
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: TEMPORARY_KIOSK, id: 'again' });
  await site.askUntilOk(1, { op: 'change', change: 'remove', kiosk: TEMPORARY_KIOSK, id: 'remove' });
  await site.end(TEMPORARY_KIOSK);
  await stopMembers(site);

  // The remaining commands come after the last snapshot, so they are replayed from the journal.
  site.programs = releaseBuild;
  await startMembers(site);
  await officeDay(site, 3, 'third');
  await site.askUntilOk(1, { op: 'change', change: 'leader', kiosk: 2, id: 'leader' });
  const { sale, requestId, event, tickets } = await site.askUntilOk<BuyResponse>(1, {
    op: 'buy',
    items: [{ n: 1, event: 'match' }],
    id: 'last',
  });
  const [number = 0] = tickets;
  await site.askUntilOk(1, { op: 'print', sale, tickets: [{ event, number }], id: 'print' });
  const code = await encodeTicket(site, { sale, event, number, secret: await saleSecret(site, 1, requestId) });

  const { state, log } = await site.converge(MEMBERS);
  const refunds = await site.askUntilOk<RefundsResponse>(1, { op: 'refunds' });
  await stopMembers(site);
  await checkCommands(site.data(1));
  return { show: { state, log }, refunds, code };
}

/** Prints the schema fields that no logged command uses. @throws if a whole command is unused */
async function checkCommands(dataFolder: string): Promise<void> {
  const usedFields = new Set<string>();
  for await (const { value } of readArchive(dataFolder) as AsyncGenerator<AppliedEntry>)
    for (const command of commandsIn(value)) for (const field of fieldsIn(command, command.op)) usedFields.add(field);
  const fields = new Set(LOGGED_COMMANDS.flatMap(({ op, command }) => fieldsOf(command, op)));
  const unusedFields = [...fields].filter((field) => !usedFields.has(field));
  process.stdout.write(`not in the kept release: ${unusedFields.join(', ')}\n`);
  const unusedCommands = unusedFields.filter((field) => field.includes('.op='));
  if (unusedCommands.length > 0) throw new Error(`use these commands in officeDay.ts: ${unusedCommands.join(', ')}`);
}

async function startMembers(site: Site): Promise<void> {
  await site.startAll(MEMBERS);
}

async function stopMembers(site: Site): Promise<void> {
  await site.endAll(MEMBERS, 'SIGTERM');
}
