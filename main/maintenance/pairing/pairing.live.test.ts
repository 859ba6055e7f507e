import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { bundleModule } from '../../../e2e/harness/bundleModule';
import { LiveSite, openHosts } from '../../../e2e/harness/liveSite';
import { execOutput, programCommand, TestProcess } from '../../../e2e/harness/process';
import type { LaunchOptions, SiteOptions } from '../../../e2e/harness/site';
import type { OpenInvitation } from '../../../shared/commands/site/invite';
import { unwrap } from '../../app/cli/command';
import { joinSite } from './joiner';
import { Stranger } from './testing/stranger';

const WRONG_CODE = '0000-0000-0000-0000';
const GUESSERS = 20;
const PAUSE_MS = 50;

/** A site that more kiosks can join with a pairing code. Each kiosk that joins has its own home folder. */
class PairedSite extends LiveSite {
  private readonly joiners = new Set<number>();

  static override create(options?: SiteOptions): Promise<PairedSite> {
    return new PairedSite().createFiles(options);
  }

  home(kiosk: number): string {
    return path.join(this.folder, `home-${kiosk}`);
  }

  override dataFolder(kiosk: number): string {
    return this.joiners.has(kiosk) ? path.join(this.home(kiosk), 'test', `kiosk-${kiosk}`) : super.dataFolder(kiosk);
  }

  override kioskArgs(kiosk: number, data?: string): readonly string[] {
    return this.joiners.has(kiosk) ? [] : super.kioskArgs(kiosk, data);
  }

  override launch(kiosk: number, options?: LaunchOptions): TestProcess {
    return super.launch(kiosk, { ...options, env: { QUORUM_HOME: this.home(kiosk) } });
  }

  async invite(inviter: number, name?: string): Promise<OpenInvitation> {
    return (await this.askUntilOk(inviter, { op: 'invite', ...(name === undefined ? {} : { name }) })) as unknown as OpenInvitation;
  }

  /** Starts a new machine with `--join`, and checks that it gets the number `kiosk`. Returns the arguments with which it joined. */
  async join(kiosk: number, address: string, code: string): Promise<readonly string[]> {
    const codeFile = path.join(this.folder, `code-${kiosk}`);
    await writeFile(codeFile, `${code}\n`);
    this.joiners.add(kiosk);
    const args = ['--join', address, '--code-file', codeFile, '--name', `Gate ${kiosk}`];
    expect((await this.start(kiosk, { args })).stdout).toContain(`"kiosk":${kiosk},`);
    return args;
  }

  async readJoinerAddresses(kiosk: number): Promise<readonly string[]> {
    const { kiosks } = JSON.parse(await readFile(path.join(this.home(kiosk), 'test', 'site.json'), 'utf8'));
    return kiosks.map(({ id, host, port }: Record<string, unknown>) => `${id} ${host}:${port}`);
  }
}

it('paired kiosks sell together after their first inviter has died, lock a thief out, and are found by mDNS', async (context) => {
  const hosts = await openHosts(context, [1, 2, 3, 4, 5]);
  const site = await PairedSite.create({ kiosks: 1 });
  await site.placeOn(hosts);
  // The founder's stored address is out of date. A joiner must use the one at which it has reached the founder.
  await site.editSite((file) => ({ ...file, kiosks: file.kiosks.map((kiosk) => ({ ...kiosk, host: '10.77.0.99', port: 7401 })) }));
  await site.start(1);
  await site.sellWithRetry(1);
  const join = async (kiosk: number, inviter: number) => {
    const { code, addresses } = await site.invite(inviter);
    expect(addresses).toEqual([`${hosts.address(inviter)}:7401`]);
    await site.join(kiosk, hosts.address(inviter), code);
    await site.expectStatus(kiosk, { members: [1, 2, 3, 4].slice(0, kiosk), role: expect.toBeOneOf(['leader', 'follower']) });
    await site.sellWithRetry(kiosk);
  };
  await join(2, 1);
  await join(3, 1);
  expect(await site.readJoinerAddresses(3)).toEqual([1, 2, 3].map((kiosk) => `${kiosk} ${hosts.address(kiosk)}:7401`));
  await join(4, 3);

  // Kiosks 2 and 4 have had different inviters.
  await site.killKiosks([1, 2]);
  await site.start(2);
  for (const kiosk of [2, 3, 4]) await site.sellWithRetry(kiosk);

  const theft = await site.askUntilOk(2, { op: 'stolen', kiosks: [1], id: 'theft' });
  expect(theft).toMatchObject({ enrolled: [3, 4] });
  await site.expectStatus(2, { members: [2, 3, 4] });
  await site.start(1);
  await expect.poll(async () => (await site.buy(1, 'thief')) as object).toMatchObject({ message: expect.stringContaining('stolen') });
  expect(await site.ask(1, { op: 'invite' })).toMatchObject({ ok: false });
  for (const kiosk of [2, 3, 4]) await site.sellWithRetry(kiosk);
  await site.checkLogs([2, 3, 4]);

  const joiner = await bundleModule(path.join(import.meta.dirname, 'joiner.ts'), site.folder);
  const { code } = await site.invite(3);
  const script = `require(process.argv[1]).joinSite({ code: process.argv[2], address: null, name: null, expectedSite: null })
    .then((result) => process.stdout.write(String(result.value?.kiosk ?? result.message)))`;
  await expect.poll(() => execOutput(...hosts.on(5), process.execPath, '-e', script, joiner, code)).toBe('5');
});

it('a site on one machine takes a new kiosk despite crashes and a flood of guesses, and sells meanwhile', async () => {
  const site = await PairedSite.create({ kiosks: 2, members: 1 });
  // The site has a loopback address of its own, so that it shares no port with another test. Kiosk 2 never runs, but keeps its port.
  const host = `127.34.${process.pid % 256}.1`;
  const { kiosks } = await site.editSite((file) => ({
    ...file,
    kiosks: file.kiosks.map((kiosk) => ({ ...kiosk, host, port: kiosk.id === 2 ? 7401 : kiosk.port })),
  }));
  const { port } = kiosks[0]!;
  const address = `${host}:${port}`;
  const joinInMemory = (code: string) => joinSite({ code, address, name: null, expectedSite: null });
  await site.start(1);

  // A crash of the inviter ends its invitation.
  const lostInvitation = await site.invite(1);
  await site.kill(1);
  await site.start(1);
  expect(await joinInMemory(lostInvitation.code)).toMatchObject({ said: { code: 'join_not_invited' } });

  // Two machines use one code, and the winner crashes before it has saved its keys. It never becomes a member.
  const { code: sharedCode } = await site.invite(1, 'Spare');
  const [winner, ...others] = (await Promise.all([joinInMemory(sharedCode), joinInMemory(sharedCode)])).filter(({ ok }) => ok);
  expect(winner).toMatchObject({ value: { kiosk: 3, site: { kiosks: [{ id: 1 }, { id: 2 }, { id: 3, name: 'Spare' }] } } });
  expect(others).toEqual([]);

  const { code } = (await site.runJsonCommand(1, 'invite')) as { code: string };
  const stranger = await Stranger.create();
  let isFlooding = true;
  let guessCount = 0;
  const guessers = Array.from({ length: GUESSERS }, async (_, index) => {
    for (; isFlooding; guessCount += 1) await stranger.prove(WRONG_CODE, port, host, `127.35.0.${index + 1}`).catch(() => undefined);
  });
  const args = await site
    .whileSelling(
      [1],
      async () => {
        await expect.poll(() => guessCount).toBeGreaterThan(10 * GUESSERS);
        await site.sellWithRetry(1);
        return site.join(4, address, code);
      },
      PAUSE_MS,
    )
    .finally(() => {
      isFlooding = false;
      return Promise.all(guessers);
    });
  expect(site.stderr(1).match(/wrong code/g)).toHaveLength(1);
  expect(new Set((await site.readJoinerAddresses(4)).map((entry) => entry.split(' ')[1])).size).toBe(4);

  // The new kiosk crashes at once. The same command line says how to start it, and then it becomes a member by itself.
  await site.kill(4);
  const repeated = site.launch(4, { args });
  expect(await repeated.ended).toBe(1);
  expect(repeated.stderr).toContain('kiosk 4 of site test already; start it without --join and --code-file: npm run kiosk -- 4');
  await site.start(4, { args: ['4'] });
  await site.expectStatus(1, { members: [1, 4] });
  await site.sellWithRetry(4);
  const client = new TestProcess([...programCommand('client'), '4', 'status'], { env: { ...process.env, QUORUM_HOME: site.home(4) } });
  expect(await client.ended).toBe(0);

  const log = JSON.stringify(await site.checkLogs([1, 4]));
  const files = await readdir(site.dataFolder(1), { recursive: true, withFileTypes: true });
  const texts = await Promise.all(files.map((file) => readFile(path.join(file.parentPath, file.name), 'latin1').catch(() => '')));
  for (const text of [log, site.stderr(1), site.stderr(4), ...texts])
    expect(text.replaceAll('-', '')).not.toContain(code.replaceAll('-', ''));

  // Only Replace gives a new kiosk the name of a member.
  const joinAs = async (name: string, inviterName?: string) => {
    const { code } = await site.invite(1, inviterName);
    return unwrap(await joinSite({ code, address, name, expectedSite: null })).site.kiosks.at(-1)!.name;
  };
  expect([await joinAs('Gate 4'), await joinAs('Other', 'Gate 4')]).toEqual(['Gate 4 (2)', 'Gate 4']);

  // A code ends when its kiosk is retired.
  const lastInvitation = await site.invite(1);
  await site.askUntilOk(4, { op: 'retire', kiosk: 1, id: 'retire' });
  await site.expectStatus(1, { role: 'removed' });
  expect(await joinInMemory(lastInvitation.code)).toMatchObject({ said: { code: 'join_code_used' } });
});
