import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { findEndpoint } from '../../main/io/client/address';
import { Connection } from '../../main/io/client/connection';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite, openHosts } from '../harness/liveSite';

/** Tests the problems of real networks: host names, firewalls, changing addresses, and a network that comes up after the kiosk. */

const FLOOD_SCRIPT = `
  const knock = (to) => require('node:net').connect(to.port, to.host).on('error', () => {}).on('close', () => setTimeout(knock, 20, to));
  for (const to of JSON.parse(process.argv[1])) for (let count = 0; count < 100; count += 1) knock(to);
`;

let site: LiveSite;
beforeEach(async () => {
  site = await LiveSite.create();
});

async function expectSale(kiosk: number, id: string, ticket: number): Promise<void> {
  expect(await site.sellWithRetry(kiosk, id)).toEqual([ticket]);
}

const setHosts = (host: (kiosk: number) => string) =>
  site.editSite((file) => ({ ...file, kiosks: file.kiosks.map((kiosk) => ({ ...kiosk, host: host(kiosk.id) })) }));

it('a site of three machines works despite firewalls, unknown names and old addresses', async (context) => {
  const machines = await openHosts(context, [1, 2, 3, 4]);
  site.wrapper = (kiosk) => machines.on(kiosk);
  await setHosts((kiosk) => `gate-${kiosk}`);
  // At first each hosts file has only Debian's entry for the machine itself, as before the network is up.
  const hostsFile = (kiosk: number) => path.join(site.folder, `hosts-${kiosk}`);
  const writeHostsFile = (kiosk: number, ...lines: readonly string[]) =>
    writeFile(hostsFile(kiosk), ['127.0.0.1 localhost', ...lines, ''].join('\n'));
  for (const kiosk of [1, 2, 3]) {
    await writeHostsFile(kiosk, `127.0.1.1 gate-${kiosk}`);
    await machines.run(kiosk, `mount --bind ${hostsFile(kiosk)} /etc/hosts`);
  }
  await machines.run(3, 'iptables -A INPUT -i cable3 -p tcp --syn -j DROP');
  // Multicast does not work yet either.
  const multicastUnblockers = await Promise.all([1, 2, 3].map((kiosk) => machines.drop(kiosk, 'INPUT -p udp --dport 5353')));
  await site.startAll([1, 2, 3]);
  await site.expectStatus(1, {
    notSelling: expect.stringMatching(/^waiting for the network: the address of gate-[23] \(kiosk [23]\) can't be found/),
  });
  for (const kiosk of [1, 2, 3])
    await writeHostsFile(kiosk, ...[1, 2, 3].map((other) => `${other === kiosk ? '127.0.1.1' : machines.address(other)} gate-${other}`));
  await expectSale(3, 'first', 1);
  // Without kiosk 2, a majority needs kiosk 3, whose firewall blocks incoming connections.
  await site.kill(2);
  await expectSale(1, 'with-3', 2);

  // The log has the old addresses, and only the site file has the new ones.
  await site.killKiosks([1, 3]);
  await machines.renumber('10.77.1');
  const { kiosks } = await setHosts((kiosk) => `10.77.1.${kiosk}`);
  // An attacker opens a hundred idle connections to each kiosk before the kiosks can link.
  const [program = '', ...args] = [...machines.on(4), process.execPath, '-e', FLOOD_SCRIPT, JSON.stringify(kiosks.slice(0, 3))];
  const attacker = spawn(program, args, { stdio: 'ignore' });
  try {
    await site.startAll([1, 2, 3]);
    await expectSale(2, 'moved', 3);
    await site.killKiosks([1, 3]);
    await site.startAll([1, 3]);
    await expectSale(2, 'besieged', 4);
    expect(site.stderr(2)).toContain('turned away connections from 10.77.1.4');
  } finally {
    attacker.kill('SIGKILL');
  }

  // The router assigns new addresses while the kiosks are running. No file lists them, so only mDNS can find them. Multicast
  // stays blocked until the test has seen the outage, because mDNS could otherwise end it between two polls.
  await machines.renumber('10.77.2');
  for (const kiosk of [1, 2, 3]) await site.expectStatus(kiosk, { majority: false });
  for (const unblock of multicastUnblockers) await unblock();
  await expectSale(3, 'found', 5);
});

nightlyIt('two members that swap addresses find each other through the third, and a missing link is a warning', async (context) => {
  const machines = await openHosts(context, [1, 2, 3]);
  await site.placeOn(machines);
  for (const kiosk of [1, 2, 3]) await machines.drop(kiosk, 'INPUT -p udp');
  await site.startSelling();
  await site.killKiosks([2, 3]);
  site.wrapper = (kiosk) => machines.on(5 - kiosk);
  const unblock = await machines.drop(2, `INPUT -s ${machines.address(3)}`);
  await site.startAll([2, 3]);
  await site.expectStatus(2, { warnings: [expect.stringMatching(/^kiosk 3 is running, but has no link/)] });
  await unblock();
  await site.expectStatus(2, { connected: [1, 3], warnings: [] });
});

nightlyIt('the members find a kiosk that was away while the members changed', async () => {
  await site.startAll([1, 2, 3]);
  await expectSale(1, 'first', 1);
  await site.kill(1);
  await site.startAll([4, 5]);
  for (const kiosk of [4, 5]) expect(await site.ask(2, { op: 'add_kiosk', kiosk })).toMatchObject({ ok: true });
  for (const kiosk of [2, 3]) expect(await site.changeMembership(4, 'remove', kiosk)).toMatchObject({ ok: true });
  await site.killKiosks([2, 3]);
  // Kiosk 1 has an old site file.
  await site.editSite((file) => ({ ...file, kiosks: file.kiosks.filter(({ id }) => id <= 3) }));
  await site.start(1);
  await expectSale(1, 'back', 2);
});

it('a kiosk waits for its port and for its previous process, and a machine with its files does not take its links', async () => {
  await site.editSite((file) => ({ ...file, members: [1, 2] }));
  const { port } = (await site.readSite()).kiosks[0]!;
  const portBlocker = net.createServer().listen(port, '127.0.0.1');
  await once(portBlocker, 'listening');
  await site.startSelling();
  expect(site.stderr(1)).toContain(`waiting for port ${port}, which another process is using`);
  portBlocker.close();

  const dataFolder = `${site.dataFolder(2)}-wrong`;
  const original = site.process(2);
  const impostor = await site.start(2, { args: ['--data', dataFolder] });
  expect(await impostor.waitForLine(/it refused: kiosk 2 runs twice/)).not.toBeNull();
  const connection = await Connection.open(await findEndpoint(dataFolder));
  await expect
    .poll(() => connection.execute({ op: 'status' }))
    .toMatchObject({ notSelling: expect.stringMatching(/^kiosk 2 runs twice.*let both start over/), remedy: 'start_over' });
  connection.close();
  // Each of these sales needs the link between the two kiosks.
  await site.sellWithRetry(2);
  await site.sell(2, 10);
  expect(await site.status(2)).toMatchObject({ connected: [1] });
  await impostor.end();

  original.signal('SIGSTOP');
  const successor = site.launch(2);
  expect(await successor.waitForLine(/waiting for another process to leave the data folder/)).not.toBeNull();
  await original.end();
  expect((await successor.waitUntilReady()).stdout).toMatch(/^ready \{.*"kiosk":2\b/m);
});
