import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { LiveSite } from '../../e2e/harness/liveSite';
import { listPinnedEnrolments } from '../../shared/domain/site';
import { unwrap } from '../cli/command';
import type { EpochList } from '../log/epochs';
import type { Hello, Message } from '../log/messages';
import type { Value } from '../log/values';
import { enrol, generateSiteKeys, makeHello, type TestKeys } from '../mesh/fixtures';
import { Mesh } from '../mesh/mesh';
import type { LinkRefusal } from '../mesh/options';
import { addManager, claimToBeAhead, FORGED, listAttacks, showsData, toBatch } from '../simulator/attacks';
import { readKeys } from '../site/keyFiles';
import { buildKeyring } from '../site/keyring';
import { MARKER_FILE } from '../storage/format';
import { FATAL_STATUS } from './failStop';

/** Attacks real kiosks over real links. The simulator has more cases in `rights.test.ts` and `adversary.test.ts`. */

const ABSENT = 4;
const STOLEN = 5;
const RETIRED = 6;
const LISTED = 7;

const FALSE_LOG = 'badbadbadbadbad0';

/** Everything that a refusal can claim. */
const FALSE_REFUSAL: LinkRefusal = {
  reason: 'stolen',
  message: 'go away',
  isStolen: true,
  isDouble: true,
  removedFrom: 99_999,
};

/** Opens a site of six with reserves. While kiosk 4 is off, kiosk 5 is stolen and kiosk 6 is retired. */
async function openSite(): Promise<LiveSite> {
  const site = await LiveSite.create({ kiosks: 7, members: 6, events: ['match=1000:1200'] });
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: 20 })) }));
  await site.startSelling();
  await expect.poll(async () => (await site.status(ABSENT)).reserves?.length).toBe(6);
  await site.kill(ABSENT);
  await site.askUntilOk(1, { op: 'change', change: 'remove', kiosk: RETIRED, id: 'retire', timeoutMs: 60_000 });
  await site.killKiosks([STOLEN, RETIRED]);
  await site.askUntilOk(1, { op: 'stolen', kiosks: [STOLEN], id: 'theft' });
  await site.expectStatus(1, { members: [1, 2, 3, 4] });
  await site.sellWithRetry(1);
  await site.waitForConvergence([1, 2, 3]);
  return site;
}

async function readDisk(site: LiveSite, kiosk: number): Promise<TestKeys> {
  const file = await site.readSite();
  return {
    ...unwrap(readKeys(site.siteFolder, kiosk)),
    uid: file.uid,
    chain: buildKeyring(file).chain(kiosk),
    pins: listPinnedEnrolments(file),
  };
}

/** A machine with one key, which dials one kiosk. */
class Attacker {
  readonly received: Message[] = [];
  /** The victim's hello, if it has sent one. */
  hello: Hello | null = null;
  isLinked = false;
  isRefused = false;
  private mesh!: Mesh;

  private constructor(
    readonly self: { readonly node: number; readonly incarnation: string },
    private readonly victim: number,
  ) {}

  /** Resolves once the link is open, or either side has refused it. The attacker also listens at his kiosk's port, if it has one. */
  static async dial(
    site: LiveSite,
    keys: TestKeys,
    victim: number,
    epochs: EpochList,
    refusal: LinkRefusal | null = null,
  ): Promise<Attacker> {
    const file = await site.readSite();
    const { kiosk } = keys.chain[0]!;
    const findSpec = (id: number) => file.kiosks.find((spec) => spec.id === id);
    // He finds the incarnation on the disk, if his kiosk has ever run.
    const marker = await readFile(path.join(site.dataFolder(kiosk), MARKER_FILE), 'utf8').catch(() => '{}');
    const attacker = new Attacker({ node: kiosk, incarnation: JSON.parse(marker).incarnation ?? 'badbadbadbadbad0' }, victim);
    const { incarnation } = await site.status(victim);
    // He claims to remember a vote that the victim has lost, unless he passes for a member: then that would work.
    const ballot = { round: 99, priority: 0, node: victim, incarnation };
    const remembers = victim === ABSENT ? [] : [{ node: victim, incarnation, ballot, slot: 99_999 }];
    const hello = makeHello(kiosk, {
      site: file.site,
      uid: file.uid,
      incarnation: attacker.self.incarnation,
      log: null,
      ...epochs,
      remembers,
    });
    const ignore = () => undefined;
    attacker.mesh = await Mesh.start({
      hello,
      buildDynamicHello: () => hello,
      findLinkRefusal: (other) => {
        attacker.isRefused ||= other.kiosk === victim && refusal !== null;
        return other.kiosk === victim ? refusal : FALSE_REFUSAL;
      },
      believes: () => true,
      listen: { host: '127.0.0.1', port: victim === ABSENT ? 0 : (findSpec(kiosk)?.port ?? 0) },
      keys,
      keyring: buildKeyring(file),
      peers: [{ ...findSpec(victim)!, kiosk: victim }],
      onConnected: (other) => Object.assign(attacker, { hello: other, isLinked: true }),
      onDisconnected: () => Object.assign(attacker, { isLinked: false }),
      onMessage: (_from, message) => attacker.received.push(message),
      onRefused: (line) => Object.assign(attacker, { isRefused: attacker.isRefused || line.startsWith(`no link with kiosk ${victim} `) }),
      // A key that the victim takes for a known one may stop its sales by this claim, so only the others make it.
      getLogStatus: () => ({ log: FALSE_LOG, hasLeader: victim !== ABSENT && kiosk !== LISTED }),
      onLogStatus: ignore,
      onPairing: (socket) => socket.destroy(),
      onRefusedBy: ignore,
      onIncident: ignore,
    });
    onTestFinished(() => attacker.leave());
    await expect.poll(() => attacker.isLinked || attacker.isRefused).toBe(true);
    return attacker;
  }

  /** No kiosk has this priority. If he has led with the same ballot, the victim would keep the entry that it accepted then. */
  get ballot() {
    return { round: 1, priority: 1, ...this.self };
  }

  /** Resolves once the victim has handled the messages, or has closed the link. */
  async send(...messages: readonly Message[]): Promise<void> {
    const countResponses = () => this.received.filter((message) => message.t === 'epochs' && !message.wantsResponse).length;
    const previousCount = countResponses();
    const question: Message = { t: 'epochs', applied: 0, epochs: [], wantsResponse: true };
    for (const message of [...messages.map((m) => (m.t === 'epochs' ? { ...m, wantsResponse: false } : m)), question])
      this.mesh.send(this.victim, message);
    await expect.poll(() => !this.isLinked || countResponses() > previousCount).toBe(true);
  }

  leave(): Promise<void> {
    return this.mesh.close();
  }
}

const NO_EPOCHS = { applied: 0, epochs: [] };

/** Dials once, and reports whether the link was accepted. */
async function links(site: LiveSite, keys: TestKeys, victim: number, epochs: EpochList): Promise<boolean> {
  const attacker = await Attacker.dial(site, keys, victim, epochs);
  const { isLinked } = attacker;
  await attacker.leave();
  return isLinked;
}

async function listForgeries(site: LiveSite): Promise<readonly string[]> {
  const commands = (await site.log(1)).flatMap((entry) => entry.commands);
  return commands.map(({ requestId }) => requestId).filter((id) => id.startsWith(FORGED));
}

describe('an attacker', () => {
  it('with any key but a member’s says everything to any kiosk, and neither learns nor changes anything', async () => {
    const site = await openSite();
    const listed = await readDisk(site, LISTED);
    const retired = await readDisk(site, RETIRED);
    const stolen = await readDisk(site, STOLEN);
    const vouched = await enrol(99, await readDisk(site, 1));
    const keys = {
      listed,
      vouched,
      retired,
      stolen,
      'enrolled by the retired kiosk': await enrol(98, retired),
      'enrolled by the stolen kiosk': await enrol(97, stolen),
      'of another site': await enrol(96, (await generateSiteKeys(listed.uid))[0]),
    };
    const scout = await Attacker.dial(site, listed, 1, NO_EPOCHS);
    const { applied, epochs } = claimToBeAhead(scout.hello!);
    await scout.leave();

    const attack = async (victim: number, isCutOff: boolean, named?: Record<string, TestKeys>) => {
      for (const [name, key] of Object.entries(named ?? keys)) {
        const before = await site.status(victim);
        await (await Attacker.dial(site, key, victim, { applied, epochs }, FALSE_REFUSAL)).leave();
        const attacker = await Attacker.dial(site, key, victim, { applied, epochs });
        const situation = {
          self: attacker.self,
          members: [victim, 1],
          commitIndex: before.committed,
          round: 1_000,
          epochs: { applied, epochs },
        };
        // A kiosk that is cut off takes pages from a key that may have joined meanwhile.
        const mayDeceive = isCutOff && (key === listed || key === vouched || named !== undefined);
        const messages: readonly Message[] = Object.values(listAttacks(situation)).flat();
        await attacker.send(...messages.filter(({ t }) => t !== 'log-page' || !mayDeceive));
        if (key !== listed && !mayDeceive) expect(attacker.hello, name).toBeNull();
        const id = site.newId();
        if (isCutOff) expect(await site.buy(victim, id), name).toMatchObject({ ok: true });
        else await site.sellWithRetry(victim, id);
        expect(await site.status(victim), name).toMatchObject({
          incarnation: before.incarnation,
          problem: null,
          ballot: expect.stringMatching(/^\d\d?\./),
        });
        if (key !== listed) expect(attacker.received.filter(showsData), name).toEqual([]);
        await attacker.leave();
      }
    };
    const [leader, follower] = await site.orderByRole('leader');
    await attack(leader, false);
    await attack(follower, false);
    // In the morning, the first kiosk has no leader yet.
    await site.killKiosks([1, 2, 3]);
    await site.start(1);
    await expect.poll(() => links(site, vouched, 1, { applied, epochs })).toBe(true);
    await attack(1, true);
    // His address is not passed on.
    const stranger = await Attacker.dial(site, vouched, 1, { applied, epochs });
    const witness = await Attacker.dial(site, listed, 1, NO_EPOCHS);
    await witness.send();
    expect(stranger.isLinked).toBe(true);
    expect(witness.received.findLast(({ t }) => t === 'addresses')).toMatchObject({ addresses: [{ kiosk: LISTED }] });
    await Promise.all([stranger.leave(), witness.leave()]);
    // A request to add him lets him read nothing, if it is refused.
    for (const kiosk of [RETIRED, 99]) expect(await site.changeMembership(1, 'add', kiosk)).toMatchObject({ reason: 'no_majority' });
    await attack(1, true, { retired, vouched });
    await site.startAll([2, 3]);
    await site.waitForConvergence([1, 2, 3]);
    expect([...new Set(await listForgeries(site))]).toEqual([`${FORGED}-${LISTED}`]);
    expect((await site.status(1)).incidents).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ kind: 'refused-link', reason: 'retired' }),
        expect.objectContaining({ kind: 'vouched-link' }),
        expect.objectContaining({ kind: 'refused-message', reason: 'not-allowed' }),
      ]),
    );
  });

  it('with a left-behind key gets no link, and stops the sales only until that key is retired', async () => {
    const site = await LiveSite.open();
    await site.killKiosks([2, 3]);
    await expect.poll(() => site.runClient(1, ['recover', 'test', 'match=1'])).toMatchObject({ status: 0 });
    const rival = await Attacker.dial(site, await readDisk(site, 3), 1, claimToBeAhead(NO_EPOCHS));
    await site.expectStatus(1, { problem: expect.stringContaining('kiosk 3 has another log') });
    expect(await site.changeMembership(1, 'remove', 3)).toMatchObject({ ok: true });
    await site.sellWithRetry(1);
    expect(await site.changeMembership(1, 'add', 3)).toMatchObject({ said: { code: 'kiosk_left_behind' } });
    expect(rival.isLinked).toBe(false);
  });

  it('deceives a kiosk that has missed the theft; it passes nothing on, rejoins, and keeps its unreported sale', async () => {
    const site = await openSite();
    const trueSlot = (await site.status(1)).applied;
    await site.killKiosks([1, 2, 3]);
    await site.start(ABSENT);
    await expect.poll(() => site.buy(ABSENT, 'offline')).toMatchObject({ ok: true });
    const { applied, incarnation } = await site.status(ABSENT);
    const thief = await Attacker.dial(site, await readDisk(site, STOLEN), ABSENT, NO_EPOCHS);
    // No-ops replace the news, and a new manager follows beyond the end of the true log.
    const values = Array.from({ length: trueSlot + 50 - applied }, (): Value => ({ kind: 'no-op' })).concat(toBatch(addManager(1)));
    const entries = values.map((value, index) => ({ slot: applied + 1 + index, ballot: thief.ballot, value }));
    await thief.send({ t: 'log-page', entries, commitIndex: entries.at(-1)!.slot, generation: 1, recovery: '' });
    await site.expectStatus(ABSENT, { applied: entries.at(-1)!.slot });

    await site.startAll([1, 2]);
    await site.expectStatus(1, { incidents: expect.arrayContaining([expect.objectContaining({ reason: 'not-allowed' })]) });
    await thief.send(...[STOLEN, ABSENT].map((kiosk): Message => ({ t: 'forward', commands: [addManager(kiosk)], applied })));
    await site.start(3);
    expect((await site.process(ABSENT).finish()).status).toBe(FATAL_STATUS);
    expect(site.stderr(ABSENT)).toContain('was given false entries by a stolen or retired kiosk');
    await thief.leave();

    await site.start(ABSENT);
    expect(await site.changeMembership(1, 'readmit', ABSENT)).toMatchObject({ ok: true });
    expect((await site.status(ABSENT)).incarnation).not.toBe(incarnation);
    const listImports = async () => (await site.log(1)).flatMap(({ commands }) => commands).filter(({ op }) => op === 'import');
    await expect.poll(listImports).toMatchObject([{ result: { ok: true } }]);
    await site.waitForConvergence([1, 2, 3, ABSENT]);
    expect((await site.firstEvent(1)).sold).toBe(site.sold.size);
    expect(await listForgeries(site)).toEqual([]);
  });

  it('enrols a key at a kiosk that has missed a retirement, which forgets the key even if it is rejoined by hand', async () => {
    const site = await openSite();
    await site.killKiosks([1, 2, 3]);
    await site.start(ABSENT);
    const { applied } = await site.status(ABSENT);
    const retired = await readDisk(site, RETIRED);
    const forged = await enrol(99, retired);
    const thief = await Attacker.dial(site, retired, ABSENT, NO_EPOCHS);
    const fields = {
      requestId: FORGED,
      kiosk: RETIRED,
      clerk: 'operator',
      issued: applied,
      at: 0,
      name: 'Mine',
      host: 'localhost',
      port: 9,
    };
    const value = toBatch({ op: 'enrol', ...fields, enrolment: forged.chain[0]! });
    const entries = [{ slot: applied + 1, ballot: thief.ballot, value }];
    await thief.send({ t: 'log-page', entries, commitIndex: applied + 1, generation: 1, recovery: '' });
    await site.expectStatus(ABSENT, { applied: applied + 1 });
    await thief.leave();
    // He dials again if he comes before the kiosk has taken the key from its log.
    await expect.poll(() => links(site, forged, ABSENT, NO_EPOCHS)).toBe(true);
    await site.kill(ABSENT, 'SIGTERM');

    await site.startAll([1, 2, 3]);
    await site.start(ABSENT, { args: ['--rejoin'] });
    await site.askUntilOk(1, { op: 'change', change: 'readmit', kiosk: ABSENT, id: 'readmit', timeoutMs: 60_000 });
    await site.sellWithRetry(ABSENT);
    expect((await Attacker.dial(site, forged, ABSENT, NO_EPOCHS)).hello).toBeNull();
  });
});
