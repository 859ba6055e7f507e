import { expect, it, onTestFinished } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { LOG_ID_LENGTH, type Message } from '../../main/core/formats/messages';
import type { Value } from '../../main/core/formats/values';
import { enrol, makeHello, type TestKeys } from '../../main/io/mesh/fixtures';
import { Mesh } from '../../main/io/mesh/mesh';
import { connectTls, LINK_PROTOCOL, type LinkKeys } from '../../main/io/mesh/tls';
import { readKeys } from '../../main/io/site/keyFiles';
import { buildKeyring } from '../../main/io/site/keyring';
import { addManager, FORGED, toBatch } from '../../main/simulator/attacks';
import { listPinnedEnrolments } from '../../shared/domain/site/site';
import { forgeKeys } from '../harness/floods';
import { LiveSite } from '../harness/liveSite';

/** Tests the four promises of docs/security.md with real kiosks and links. The simulator tries each message in `rights.test.ts`. */

/** This member is off while the keys of `STOLEN` and `RETIRED` are revoked. */
const ABSENT = 3;
const STOLEN = 4;
const RETIRED = 5;
/** A kiosk without a vote. */
const KNOWN = 6;

/** Claims a leader on another log, and that the victim's own key is stolen. */
const FALSE_GREETING = `${'f'.repeat(LOG_ID_LENGTH)} 1 stolen`;
const INCARNATION = 'badbadbadbadbad0';

/** Opens a site of three members with reserves, of which kiosks 1 and 2 are running. */
async function openSite(): Promise<LiveSite> {
  const site = await LiveSite.create({ kiosks: KNOWN, events: ['match=1000:1200'] });
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: 20 })) }));
  await site.startSelling();
  await expect.poll(async () => (await site.status(ABSENT)).reserves?.length).toBe(3);
  await site.kill(ABSENT);
  await site.askUntilOk(1, { op: 'retire', kiosk: RETIRED, id: 'retire' });
  await site.askUntilOk(1, { op: 'stolen', kiosks: [STOLEN], id: 'theft' });
  return site;
}

async function readDisk(site: LiveSite, kiosk: number): Promise<TestKeys> {
  const file = await site.readSite();
  const pins = listPinnedEnrolments(file);
  return { ...unwrap(readKeys(site.siteFolder, kiosk)), uid: file.uid, enrolment: pins[kiosk - 1]!, pins };
}

/** Greets a kiosk and then sends an HTTP request, whatever the kiosk says. Returns all that it has sent when it hangs up. */
async function knock(site: LiveSite, victim: number, keys: LinkKeys, greeting = FALSE_GREETING): Promise<string> {
  const { host, port } = (await site.readSite()).kiosks[victim - 1]!;
  const { socket } = await connectTls({ host, port, keys, protocol: LINK_PROTOCOL, signal: new AbortController().signal });
  let received = '';
  socket.setEncoding('latin1').on('data', (text) => (received += text));
  socket.write(greeting, () => socket.write('GET / HTTP/1.1\r\nHost: kiosk\r\n\r\n'));
  await new Promise((resolve) => socket.once('close', resolve));
  return received;
}

/** Links with a kiosk that knows this key. Returns a function that sends it a message. */
async function link(site: LiveSite, victim: number, keys: TestKeys): Promise<(message: Message) => void> {
  const file = await site.readSite();
  const hello = makeHello(keys.enrolment.kiosk, { site: file.site, uid: file.uid, incarnation: INCARNATION, log: null });
  const ignore = () => undefined;
  const mesh = await Mesh.start({
    hello,
    buildDynamicHello: () => hello,
    findLinkRefusal: () => null,
    believes: () => false,
    getLogStatus: () => ({ log: null, hasLeader: false }),
    listen: { host: '127.0.0.1', port: 0 },
    keys,
    keyring: buildKeyring(file),
    peers: [{ ...file.kiosks[victim - 1]!, kiosk: victim }],
    onPairing: (socket) => socket.destroy(),
    onConnected: ignore,
    onDisconnected: ignore,
    onMessage: ignore,
    onGreeting: ignore,
    onRefused: ignore,
    onRefusedBy: ignore,
    onIncident: ignore,
  });
  onTestFinished(() => mesh.close());
  await expect.poll(() => mesh.linkedKiosks()).toEqual([victim]);
  return (message) => void mesh.send(victim, message);
}

async function listForgeries(site: LiveSite): Promise<readonly string[]> {
  const commands = (await site.log(1)).flatMap((entry) => entry.commands);
  return commands.map(({ requestId }) => requestId).filter((id) => id.startsWith(FORGED));
}

it('an unknown or revoked key gets a greeting and nothing else, and stops no sale; a known key can do what a kiosk can', async () => {
  const site = await openSite();
  const attackers = [
    ['unknown', await forgeKeys()],
    // A member's signature does not make a key known.
    ['unknown', await enrol(99, await readDisk(site, 1))],
    ['retired', await readDisk(site, RETIRED)],
    ['stolen', await readDisk(site, STOLEN)],
  ] as const;
  const attack = async (victim: number, hasLeader: boolean) => {
    for (const [state, keys] of attackers) {
      expect(await knock(site, victim, keys)).toMatch(new RegExp(`^[0-9a-f]{${LOG_ID_LENGTH}} ${hasLeader ? '[01]' : 0} ${state}$`));
      if (hasLeader) await site.sellWithRetry(victim);
      else expect(await site.buy(victim), state).toMatchObject({ ok: true, unreported: true });
      expect(await site.status(victim), state).toMatchObject({ problem: null, role: expect.not.stringMatching('removed') });
    }
  };
  await site.waitForConvergence([1, 2]);
  for (const victim of [1, 2]) await attack(victim, true);
  const reasons = (await site.status(1)).incidents!.map((incident) => incident.kind === 'refused-link' && incident.reason);
  expect(reasons).toEqual(expect.arrayContaining(['unknown-key', 'stolen']));
  expect(reasons).not.toContain('retired');

  const known = await readDisk(site, KNOWN);
  expect(await knock(site, 1, known, `${'-'.repeat(LOG_ID_LENGTH)} 0 known`)).toContain('HTTP/1.1');
  const [leader] = await site.orderByRole('leader', [1, 2]);
  const send = await link(site, leader, known);
  // It makes itself a manager, but only in its own name.
  for (const kiosk of [ABSENT, KNOWN]) send({ t: 'forward', commands: [addManager(kiosk)], applied: 0 });
  await expect.poll(() => listForgeries(site)).toEqual([`${FORGED}-${KNOWN}`]);

  // In the morning, the first kiosk has no leader yet.
  await site.killKiosks([1, 2]);
  await site.start(1);
  await attack(1, false);
});

it('a left-behind key gets no link, and stops the sales only until it is retired', async () => {
  const site = await LiveSite.open({ kiosks: 2 });
  await site.kill(2);
  await expect.poll(() => site.runJsonCommand(1, 'recover test match=1')).toMatchObject({ exit: 0 });
  await site.sellWithRetry(1);
  const keys = await readDisk(site, 2);
  expect(await knock(site, 1, keys)).toMatch(/^\w+ 1 left_behind$/);
  await site.expectStatus(1, { problem: expect.stringContaining('kiosk 2 has another log'), remedy: 'start_over' });
  expect(await site.changeMembership(1, 'add', 2)).toMatchObject({ said: { code: 'kiosk_left_behind' } });
  expect(await site.retire(1, 2)).toMatchObject({ ok: true });
  await site.sellWithRetry(1);
  expect(await knock(site, 1, keys)).toMatch(/^\w+ 1 retired$/);
  await site.sell(1, 2);
});

it('a kiosk that has missed a theft can be deceived; it passes nothing on, and hands in only its ledger', async () => {
  const site = await openSite();
  const trueSlot = (await site.status(1)).applied;
  await site.killKiosks([1, 2]);
  await site.start(ABSENT);
  await expect.poll(() => site.buy(ABSENT, 'offline')).toMatchObject({ ok: true });
  const { applied } = await site.status(ABSENT);
  const { sold } = await site.firstEvent(ABSENT);
  const stolen = await readDisk(site, STOLEN);
  const forged = await enrol(99, stolen);
  const send = await link(site, ABSENT, stolen);
  const origin = { kiosk: STOLEN, clerk: 'operator', issued: applied, at: 0 };
  const machine = { enrolment: forged.enrolment, name: 'Mine', host: 'localhost', port: 9, votes: false };
  const lies = toBatch(
    { op: 'enrol', requestId: `${FORGED}-key`, ...origin, ...machine },
    { op: 'buy', requestId: `${FORGED}-sale`, ...origin, items: [{ event: 'match', category: 'adult', n: 5 }] },
    addManager(1),
  );
  // No-ops replace the news, and the lies follow beyond the end of the true log.
  const values = Array.from({ length: trueSlot + 50 - applied }, (): Value => ({ kind: 'no-op' })).concat(lies);
  const ballot = { round: 1, priority: 1, node: STOLEN, incarnation: INCARNATION };
  const entries = values.map((value, index) => ({ slot: applied + 1 + index, ballot, value }));
  send({ t: 'log-page', entries, commitIndex: entries.at(-1)!.slot });
  await site.expectStatus(ABSENT, { applied: entries.at(-1)!.slot });
  expect(await site.firstEvent(ABSENT)).toMatchObject({ sold: sold + 5 });

  // Kiosk 1 would have a majority with it.
  await site.start(1);
  await site.expectStatus(1, { incidents: expect.arrayContaining([expect.objectContaining({ reason: 'not-allowed' })]) });
  for (const kiosk of [STOLEN, ABSENT]) send({ t: 'forward', commands: [addManager(kiosk)], applied });
  await site.start(2);
  await site.expectStatus(ABSENT, { problem: expect.stringContaining('false entries'), remedy: 'start_over' });
  expect(await knock(site, 1, forged)).toMatch(/ unknown$/);

  await site.kill(ABSENT);
  const kiosk = await site.startOver(ABSENT, 1);
  expect(await site.runTextCommand(1, 'invite show')).toContain('its log differs, and was not entered');
  await site.expectStatus(1, { members: [1, 2, kiosk] });
  expect((await site.waitForConvergence([1, 2, kiosk])).state.events).toMatchObject([{ sold: site.sold.size }]);
  expect(await listForgeries(site)).toEqual([]);
});
