import { copyFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { MANY_CLIENTS, sell, sellOrThrow } from './load';
import { type Row, sum } from './report';
import { Site } from './site';
import { ensureInstalled, run, waitFor } from './system';

const SINGLE_SALES = 300;
const SALES_BEFORE_CUT = 3_000;
const STRACE = 'strace -D -f --seccomp-bpf -qq -y -e trace=fdatasync -e status=successful -o'.split(' ');

/**
 * Checks in two ways that a sale is on the disks of a majority before it is acknowledged. First, one client sells, and the kernel must see
 * two syncs for each sale. Then 64 clients sell during a simulated power cut, and no acknowledged sale may be lost. The power cut is
 * simulated by copying the disk image, because the copy lacks whatever was not synced.
 */
export async function checkDurability(folder: string): Promise<Row[]> {
  if (process.getuid?.() !== 0) throw new Error('the check of durability needs root: it mounts disks of its own and traces the kiosks');
  ensureInstalled('strace', 'strace');
  const [image, imageCopy] = [path.join(folder, 'disk.img'), path.join(folder, 'cut.img')];
  run('truncate', '-s', '512M', image);
  run('mkfs.ext4', '-q', '-F', image);
  const site = await Site.create(mount(image), 3);
  run('sync', '-f', site.files.siteFile);
  const traceFile = (kiosk: number) => path.join(folder, `trace-${kiosk}`);
  await Promise.all(site.nodes.map((kiosk) => site.start(kiosk, { wrapper: [...STRACE, traceFile(kiosk)] })));
  const leader = await site.waitForLeader();

  const countSyncs = () => site.nodes.map((kiosk) => readFileSync(traceFile(kiosk), 'utf8').split(/journal-\d+\.db>/).length);
  const syncsBefore = countSyncs();
  await sell(site, leader, 1, { sales: SINGLE_SALES });
  // Count the syncs of all kiosks, because any majority may store a sale, and a lagging kiosk syncs several sales at once. Cap each kiosk's
  // count at the number of sales, so that one kiosk can't stand in for two.
  const syncs = countSyncs().map((after, index) => Math.min(after - syncsBefore[index]!, SINGLE_SALES));

  const acknowledgedIds = await sellUntilCut(site, leader, () => copyFileSync(image, imageCopy));
  const restartedSite = new Site(mount(imageCopy), site.nodes);
  const journals = site.nodes.map((kiosk) => readRequestIds(restartedSite.files.dataFolder(kiosk)));
  const durableCount = acknowledgedIds.filter((id) => journals.filter((ids) => ids.has(id)).length >= 2).length;
  await Promise.all(site.nodes.map((kiosk) => restartedSite.start(kiosk)));
  const soldCount = await restartedSite.countSoldTickets();
  await restartedSite.kill();
  return [
    {
      what: `syncs for ${SINGLE_SALES} single sales`,
      unit: 'syncs',
      samples: [sum(syncs)],
      atLeast: 2 * SINGLE_SALES,
    },
    { what: 'power cut: acknowledged sales at a majority', unit: 'sales', samples: [durableCount], atLeast: acknowledgedIds.length },
    { what: 'power cut: sold after the restart', unit: 'sales', samples: [soldCount], atLeast: SINGLE_SALES + acknowledgedIds.length },
  ];
}

/** Mounts a disk image until the bench exits, and returns its folder. */
function mount(image: string): string {
  const folder = image.replace(/\.img$/, '');
  mkdirSync(folder);
  run('mount', '-o', 'loop', image, folder);
  process.prependListener('exit', () => run('umount', '--lazy', folder));
  return folder;
}

/**
 * Simulates a power cut under load: pauses all kiosks, copies the disk and kills the kiosks. Returns the ids of the sales that were
 * acknowledged before the pause.
 */
async function sellUntilCut(site: Site, leader: number, copyDisk: () => void): Promise<string[]> {
  const clients = await Promise.all(Array.from({ length: MANY_CLIENTS }, () => site.openClient(leader)));
  const ids: string[] = [];
  // The loops end when the kiosks are killed.
  const sellers = clients.map(async (client) => {
    for (;;) ids.push(await sellOrThrow(client));
  });
  await Promise.race([...sellers, waitFor('enough sales', () => ids.length >= SALES_BEFORE_CUT)]);
  for (const kiosk of site.nodes) process.kill(site.program(kiosk).pid, 'SIGSTOP');
  const acknowledgedIds = [...ids];
  copyDisk();
  await site.kill();
  return acknowledgedIds;
}

/** Returns the request ids of all commands in a kiosk's journal. */
function readRequestIds(dataFolder: string): ReadonlySet<string> {
  const journals = readdirSync(dataFolder).filter((name) => /^journal-\d+\.db$/.test(name));
  const text = journals.map((name) => readFileSync(path.join(dataFolder, name), 'latin1')).join('');
  return new Set([...text.matchAll(/"requestId":"([^"]+)"/g)].map(([, id]) => id!));
}
