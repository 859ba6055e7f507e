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
const GUEST = 4;

/** Builds the current sources, runs a workload, and saves the program and its data as the release that upgrade tests start from. */
export async function keepRelease(): Promise<void> {
  const builds = await mkdtemp(path.join(os.tmpdir(), 'qk-release-'));
  const release = path.join(builds, 'release');
  // A second build that takes snapshots much more often, so that the saved data include one.
  const earlySnapshotBuild = path.join(builds, 'hasty');
  let site: Site | null = null;
  try {
    await bundle(release);
    await bundle(earlySnapshotBuild, [['main/kiosk/timing.ts', 'SNAPSHOT_SLOTS = 4_096', 'SNAPSHOT_SLOTS = 40']]);
    site = await new Site(undefined, release).createFiles({ events: ['match=100000:1200'], kiosks: GUEST, members: MEMBERS.length });
    await keep(site, path.join(release, 'cli.js'), await runWorkload(site, earlySnapshotBuild, release));
  } finally {
    await site?.remove();
    await rm(builds, { recursive: true });
  }
}

/** Runs a workload on the site, and returns the responses that later versions must reproduce. */
async function runWorkload(site: Site, earlySnapshotBuild: string, release: string): Promise<RecordedResponses> {
  site.programs = earlySnapshotBuild;
  await open(site);
  const owner = { target: 'owner', name: 'Owner', permissions: [...PERMISSIONS], pin: '2468' };
  await site.askUntilOk(1, { op: 'clerk', action: { kind: 'add', ...owner, first: true }, id: 'owner' });
  await officeDay(site, 1, 'first');
  await officeDay(site, 2, 'second');
  await site.start(GUEST);
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: GUEST, id: 'add' });
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: GUEST, id: 'again' });
  await site.askUntilOk(1, { op: 'change', change: 'remove', kiosk: GUEST, id: 'remove' });
  await site.end(GUEST);
  await close(site);

  // The remaining commands come after the last snapshot, so they are replayed from the journal.
  site.programs = release;
  await open(site);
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
  await close(site);
  await checkCommands(site.data(1));
  return { show: { state, log }, refunds, code };
}

/** Prints the schema fields that no logged command uses. @throws if a whole command is unused */
async function checkCommands(data: string): Promise<void> {
  const usedFields = new Set<string>();
  for await (const { value } of readArchive(data) as AsyncGenerator<AppliedEntry>)
    for (const command of commandsIn(value)) for (const field of fieldsIn(command, command.op)) usedFields.add(field);
  const fields = new Set(LOGGED_COMMANDS.flatMap(({ op, command }) => fieldsOf(command, op)));
  const unused = [...fields].filter((field) => !usedFields.has(field));
  process.stdout.write(`not in the kept release: ${unused.join(', ')}\n`);
  const missing = unused.filter((field) => field.includes('.op='));
  if (missing.length > 0) throw new Error(`use these commands in officeDay.ts: ${missing.join(', ')}`);
}

async function open(site: Site): Promise<void> {
  await site.startAll(MEMBERS);
}

async function close(site: Site): Promise<void> {
  await site.endAll(MEMBERS, 'SIGTERM');
}
