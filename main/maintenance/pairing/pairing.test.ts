import { once } from 'node:events';
import { promises } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import net, { type AddressInfo } from 'node:net';
import path from 'node:path';
import tls, { type TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { COMMANDS_VERSION, PROTOCOL_VERSION } from '../../../shared/constants';
import { toKnownKey } from '../../../shared/domain/site/keys';
import type { SiteFile } from '../../../shared/domain/site/site';
import { moreAtNight } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { EMPTY_SUMMARY } from '../../../shared/testing/handIn';
import { slowDescribe } from '../../../shared/testing/slow';
import { unwrap } from '../../app/cli/command';
import { PAIRING_PROTOCOL, tlsOptions } from '../../io/mesh/tls';
import { pinKeys, writeSite } from '../../io/site/create';
import { dataFolder, installedSiteFile, readJoinedKiosk } from '../../io/site/folders';
import { install, readInstallation } from '../../io/site/installation';
import { EMPTY_KEYRING } from '../../io/site/keyring';
import { derivePublicKeys, enrolRoot, generateKeys, hashLinkKey, signEnrolment } from '../../io/site/keys';
import { readSiteFiles } from '../../io/site/siteFiles';
import { APP_VERSION } from '../../lib/version';
import { type EnrolHandler, INVITATION_TTL_MS, Inviter, type Joiner } from './inviter';
import { findFreePorts, type JoinOptions, joinSite } from './joiner';
import { Channel, joinRequestSchema, MESSAGE_BYTES_MAX, parseCode, proofSchema, type Welcome } from './protocol';
import { startInstalledKioskOver } from './startOver';
import { Stranger } from './testing/stranger';
import { joinFromCheckout, joinFromInstalledApp, joinFromUnattendedFile } from './unattended';

const WRONG_CODE = '0000-0000-0000-0000';
const UID = 'abcdef123456';
const rootKeys = generateKeys();
const ROOT = enrolRoot(UID, 1, rootKeys);
const SITE: SiteFile = pinKeys(
  {
    site: 'stadium',
    uid: UID,
    currency: 'EUR',
    timeZone: 'UTC',
    region: 'DE',
    place: '',
    kiosks: [{ id: 1, name: 'Office', host: '10.0.0.1', port: 7401, priority: 0 }],
    members: [1],
    events: [{ id: 'match', name: 'Match', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 100 }] }],
  },
  ROOT,
);

const stranger = await Stranger.create();

function welcome({ link, signing, name, ports }: Joiner, kiosk = 2): Welcome {
  const enrolment = signEnrolment(UID, { kiosk, link, signing, by: 1 }, rootKeys.signing);
  const spec = { id: kiosk, name: name ?? `Kiosk ${kiosk}`, host: '10.0.0.2', port: ports[0]!, priority: 0 };
  const site = pinKeys({ ...SITE, kiosks: [...SITE.kiosks, spec] }, enrolment);
  return { kiosk, site, keyring: { keys: [ROOT, enrolment].map(toKnownKey), log: null }, backupCode: 'BACKUP' };
}

/** Starts a server that closes when the test ends, and returns its port. */
async function listen(server: net.Server): Promise<number> {
  const sockets: net.Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket)).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

function listenForPairing(onSocket: (socket: TLSSocket) => unknown): Promise<number> {
  const options = { ...tlsOptions(stranger.keys), requestCert: true, ALPNProtocols: [PAIRING_PROTOCOL] };
  return listen(tls.createServer(options, (socket) => void onSocket(socket.on('error', () => undefined))));
}

/** Starts an inviter with an open invitation. Its `enrol` welcomes every joiner as kiosk 2, unless a test changes that. */
async function openInvitation(remoteAddress = '127.0.0.1') {
  const lines: string[] = [];
  const served: Promise<void>[] = [];
  const sockets: TLSSocket[] = [];
  const onWrongCode = vi.fn();
  const inviter = new Inviter({ site: SITE.site, commandsVersion: () => COMMANDS_VERSION, log: (line) => lines.push(line), onWrongCode });
  const enrol = vi.fn<EnrolHandler>(async (joiner) => welcome(joiner));
  const onAuthenticated = vi.fn();
  const port = await listenForPairing((socket) => {
    sockets.push(Object.defineProperty(socket, 'remoteAddress', { value: remoteAddress }));
    const link = hashLinkKey(socket.getPeerX509Certificate()!.publicKey);
    served.push(inviter.serve(socket, link, onAuthenticated));
  });
  const { code } = inviter.open([], enrol);
  const address = `127.0.0.1:${port}`;
  const join = (options?: Partial<JoinOptions>) => joinSite({ code, address, name: null, expectedSite: null, ...options });
  return { inviter, enrol, onAuthenticated, onWrongCode, port, address, code, join, lines, served, sockets };
}

function failure(code: string) {
  return { ok: false, said: { code } };
}

describe('a machine with the code', () => {
  it('gets the files of a kiosk, however the code is typed', async () => {
    const { join, code, inviter, enrol, lines } = await openInvitation();
    expect(code).toMatch(/^[0-9A-Z]{4}(-[0-9A-Z]{4}){3}$/);
    const typedCode = ` ${code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o')}\r`;
    const files = unwrap(await join({ code: typedCode, name: ' North gate ', expectedSite: 'stadium' }));
    expect(enrol).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ ...derivePublicKeys(files.keys), address: '127.0.0.1' }));
    expect(files).toMatchObject({ kiosk: 2, keys: { backupCode: 'BACKUP' } });
    // The inviter was reached over loopback, which other machines can't use.
    expect(files.site.kiosks.map(({ host }) => host)).toEqual(['10.0.0.1', '10.0.0.2']);
    expect(inviter.view()).toEqual({ state: 'used', kiosk: 2, name: 'North gate' });
    expect(lines).toEqual(['the machine at 127.0.0.1 has joined as kiosk 2']);
  });

  it('offers no port that is in use', async () => {
    const [port] = await findFreePorts(1);
    // If this fails, another process has just taken the port, which is just as good for this test.
    const server = net.createServer().on('error', () => undefined);
    onTestFinished(() => void server.close());
    await new Promise((resolve) => server.listen(port).once('listening', resolve).once('error', resolve));
    if (server.listening) expect(await findFreePorts(3)).not.toContain(port);
  });

  it.each([
    ['its installer is for another site', { site: 'opera' }, 'other_site'],
    ['it speaks another protocol', { protocol: PROTOCOL_VERSION + 1, more: true }, 'other_version'],
    ["it does not know the site's commands", { supports: COMMANDS_VERSION - 1 }, 'other_version'],
    ['it starts over, and names no version', { old: { uid: UID, kiosk: 1, key: null, log: null } }, 'other_version'],
    ['it starts over with another version', { version: '99.0.0', old: { shape: 'new' } }, 'other_version'],
  ])('is refused if %s, and the code stays valid', async (_what, fields, refusal) => {
    const { join, code, port, enrol } = await openInvitation();
    const channel = await stranger.prove(code, port);
    channel.send({ ...stranger.request, ...fields });
    expect(await channel.read(z.unknown())).toMatchObject({ refusal });
    expect(enrol).not.toHaveBeenCalled();
    expect(await join()).toMatchObject({ ok: true });
  });

  it('is told which site the code is for', async () => {
    const { join } = await openInvitation();
    expect(await join({ expectedSite: 'opera' })).toMatchObject({ said: { code: 'join_other_site', values: ['stadium', 'opera'] } });
  });

  it.each([
    ['no_majority', 'join_no_majority', 'open'],
    ['full', 'site_full', 'open'],
    ['unconfirmed', 'join_interrupted', 'failed'],
  ] as const)('is told if the enrolment ends with %s', async (outcome, error, state) => {
    const { join, enrol, inviter } = await openInvitation();
    enrol.mockResolvedValueOnce(outcome);
    expect(await join()).toMatchObject(failure(error));
    expect(inviter.view().state).toBe(state);
    expect((await join()).ok).toBe(state === 'open');
  });

  it('is told if the enrolment throws, and the invitation ends', async () => {
    const { join, enrol, inviter, lines } = await openInvitation();
    enrol.mockRejectedValueOnce(new Error('no such kiosk'));
    expect(await join()).toMatchObject(failure('join_interrupted'));
    expect(inviter.view()).toEqual({ state: 'failed' });
    expect(lines[0]).toContain('no such kiosk');
  });

  it('is refused while another machine is being enrolled with the same code', async () => {
    const { join, enrol } = await openInvitation();
    let second: unknown;
    enrol.mockImplementationOnce(async (joiner) => {
      second = await join();
      return welcome(joiner);
    });
    expect(await join()).toMatchObject({ ok: true });
    expect(second).toMatchObject(failure('join_code_used'));
    expect(enrol).toHaveBeenCalledOnce();
  });

  it.each(['used', 'cancelled', 'replaced'])('is refused if the code is %s between its proof and its request', async (how) => {
    const { join, code, port, inviter, enrol } = await openInvitation();
    const channel = await stranger.prove(code, port);
    if (how === 'used') await join();
    else if (how === 'cancelled') inviter.cancel();
    else inviter.open([], enrol);
    channel.send(stranger.request);
    expect(await channel.read(z.unknown())).toMatchObject({ refusal: 'used' });
    expect(enrol).toHaveBeenCalledTimes(how === 'used' ? 1 : 0);
  });
});

describe('a code', () => {
  it('survives wrong guesses, of which only the first is logged', async () => {
    const { join, port, lines, onAuthenticated, onWrongCode } = await openInvitation();
    expect(await join({ code: WRONG_CODE })).toMatchObject(failure('join_code_wrong'));
    await Promise.all(Array.from({ length: 10 }, () => stranger.prove(WRONG_CODE, port)));
    expect(lines).toEqual(['the machine at 127.0.0.1 tried to join with a wrong code']);
    expect(onWrongCode).toHaveBeenCalledTimes(11);
    expect(onAuthenticated).not.toHaveBeenCalled();
    expect(await join()).toMatchObject({ ok: true });
  });

  it('works once', async () => {
    const { join } = await openInvitation();
    await join();
    expect(await join()).toMatchObject(failure('join_not_invited'));
  });

  it.each([
    ['while the machine sleeps', Date],
    ['although the clock is set back', performance],
  ])('expires after ten minutes, %s', async (_what, clock) => {
    const { join, inviter } = await openInvitation();
    const now = clock.now.bind(clock);
    const spy = vi.spyOn(clock, 'now').mockImplementation(() => now() + INVITATION_TTL_MS - 60_000);
    expect(inviter.view().state).toBe('open');
    spy.mockImplementation(() => now() + INVITATION_TTL_MS);
    expect(await join()).toMatchObject(failure('join_not_invited'));
    spy.mockRestore();
    expect(inviter.view()).toEqual({ state: 'expired' });
  });

  it('ends when there is a new one', async () => {
    const { join, inviter, enrol } = await openInvitation();
    const { code } = inviter.open([], enrol);
    expect(await join()).toMatchObject(failure('join_code_wrong'));
    expect(await join({ code })).toMatchObject({ ok: true });
  });

  it('survives the cancellation of an earlier one', async () => {
    const { join, inviter, enrol } = await openInvitation();
    const [earlier, { code }] = [inviter.open([], enrol), inviter.open([], enrol)];
    inviter.cancel(earlier.code);
    expect(await join({ code })).toMatchObject({ ok: true });
  });

  it('is needed for anything to be read or answered', async () => {
    const { join, inviter, sockets } = await openInvitation();
    inviter.cancel();
    expect(await join()).toMatchObject(failure('join_not_invited'));
    expect(sockets).toMatchObject([{ destroyed: true, readableDidRead: false, bytesWritten: 0 }]);
  });
});

describe('an attacker', () => {
  it('who relays between two TLS connections sees one useless proof, and nobody gets in', async () => {
    const { join, port, enrol, inviter } = await openInvitation();
    let seen = '';
    const relayPort = await listenForPairing(async (victim) => {
      const options = { host: '127.0.0.1', port, ALPNProtocols: [PAIRING_PROTOCOL], ...tlsOptions(stranger.keys) };
      const upstream = tls.connect(options).on('error', () => undefined);
      for (const socket of [victim, upstream]) socket.on('data', (bytes) => (seen += bytes));
      victim.pipe(upstream).pipe(victim);
    });
    expect(await join({ address: `127.0.0.1:${relayPort}` })).toMatchObject(failure('join_code_wrong'));
    expect(seen).toMatch(/^\{"proof":"[\w-]{43}"\}\n\{"refusal":"wrong_code"\}\n$/);
    expect(enrol).not.toHaveBeenCalled();
    expect(inviter.view().state).toBe('open');
  });

  it.each([
    ["returns the joiner's proof", (proof: string) => ({ proof }), 'join_impostor'],
    ['guesses a proof', () => ({ proof: 'A'.repeat(43) }), 'join_impostor'],
    ['skips the proof', () => ({ refusal: 'other_site', site: 'call-this-number', version: '1' }), 'join_not_invited'],
  ])('who poses as the inviter and %s is sent nothing more', async (_what, answer, error) => {
    let next: Promise<unknown> | undefined;
    const port = await listenForPairing(async (socket) => {
      const channel = new Channel(socket);
      channel.send(answer((await channel.read(proofSchema))!.proof));
      next = channel.read(z.object({}));
    });
    const result = await joinSite({ code: WRONG_CODE, address: `127.0.0.1:${port}`, name: 'Secret', expectedSite: null });
    expect(result).toMatchObject(failure(error));
    expect(await next).toBeNull();
  });

  it('who skips the proof, or sends too much, is disconnected without an answer', async () => {
    const { port, enrol, sockets } = await openInvitation();
    for (const text of [`${JSON.stringify(stranger.request)}\n`, ' '.repeat(MESSAGE_BYTES_MAX + 1)]) {
      const { socket } = await stranger.connect(port);
      socket.resume().write(text);
      await once(socket, 'close');
    }
    expect(sockets).toMatchObject([{ bytesWritten: 0 }, { bytesWritten: 0 }]);
    expect(enrol).not.toHaveBeenCalled();
  });
});

it('a joiner whose address the log could not hold is not served', async () => {
  const { join, enrol } = await openInvitation('fe80::1%eth0');
  expect(await join()).toMatchObject(failure('join_not_invited'));
  expect(enrol).not.toHaveBeenCalled();
});

describe('a crash', () => {
  it('of the joiner before its request is complete leaves the code valid', async () => {
    const { join, code, port, served } = await openInvitation();
    const halfProof = await stranger.connect(port);
    halfProof.socket.end('{"proof":"');
    (await stranger.connect(port)).socket.destroy();
    (await stranger.prove(code, port)).socket.destroy();
    (await stranger.prove(code, port)).socket.end(JSON.stringify(stranger.request));
    await Promise.all(served);
    expect(await join()).toMatchObject({ ok: true });
  });

  it('of the joiner during its enrolment uses the code up', async () => {
    const { join, code, port, served, enrol, inviter } = await openInvitation();
    const channel = await stranger.prove(code, port);
    enrol.mockImplementationOnce(async (joiner) => {
      await once(channel.socket.destroy(), 'close');
      return welcome(joiner);
    });
    channel.send(stranger.request);
    await Promise.all(served);
    expect(inviter.view().state).toBe('used');
    expect(await join()).toMatchObject(failure('join_not_invited'));
  });

  it.each([
    [0, 'join_not_invited'],
    [1, 'join_not_invited'],
    [2, 'join_interrupted'],
    [3, 'join_interrupted'],
    [4, 'join_interrupted'],
  ])('of the inviter after step %i is reported', async (stepCount, error) => {
    const port = await listenForPairing(async (socket) => {
      const channel = new Channel(socket);
      const steps = [
        () => channel.read(proofSchema),
        () => channel.send({ proof: channel.prove('inviter', parseCode(WRONG_CODE)!) }),
        () => channel.read(joinRequestSchema),
        () => socket.write('{"kiosk":2,"site":{'),
      ];
      for (const step of steps.slice(0, stepCount)) await step();
      socket.end();
    });
    expect(await joinSite({ code: WRONG_CODE, address: `127.0.0.1:${port}`, name: null, expectedSite: null })).toMatchObject(
      failure(error),
    );
  });

  it('is assumed if the welcome is for other keys', async () => {
    const { join, enrol } = await openInvitation();
    enrol.mockImplementationOnce(async (joiner) => welcome({ ...joiner, ...derivePublicKeys(generateKeys()) }));
    expect(await join()).toMatchObject(failure('join_interrupted'));
  });
});

describe('what is typed', () => {
  it.each([
    [{ code: '0000-0000-0000' }, 'join_code_malformed'],
    [{ code: 'UUUU-0000-0000-0000' }, 'join_code_malformed'],
    [{ name: 'a\nb' }, 'join_name_invalid'],
    [{ name: 'x'.repeat(81) }, 'join_name_invalid'],
    [{ address: '' }, 'join_address_malformed'],
    [{ address: 'http://10.0.0.1' }, 'join_address_malformed'],
    [{ address: '10.0.0.1:70000' }, 'join_address_malformed'],
    [{ address: '127.0.0.1:1' }, 'join_unreachable'],
    [{ address: '[::1]:1' }, 'join_unreachable'],
  ])('%j is refused with %s', async (fields, error) => {
    expect(await joinSite({ code: WRONG_CODE, address: null, name: null, expectedSite: null, ...fields })).toMatchObject(failure(error));
  });

  it('may be the address of something that is not a kiosk', async () => {
    const webServer = net.createServer((socket) => socket.on('error', () => undefined).end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    for (const server of [webServer, tls.createServer(tlsOptions(stranger.keys))]) {
      const address = `127.0.0.1:${await listen(server)}`;
      expect(await joinSite({ code: WRONG_CODE, address, name: null, expectedSite: null })).toMatchObject(failure('join_unreachable'));
    }
  });
});

slowDescribe('a machine that starts over', () => {
  const CHOICES = { kioskMode: true, startAtLogin: false, printsAtOnce: false, language: 'de' } as const;
  const SUMMARY = { ...EMPTY_SUMMARY, sales: 1, cents: 100 };

  it('is told that it needs the same version, even by an inviter that compares only protocols', async () => {
    const { code, address, enrol } = await openInvitation();
    const home = tempPath('home');
    const files = { site: SITE, kiosk: 1, keys: { ...rootKeys, backupCode: 'BACKUP' }, keyring: EMPTY_KEYRING };
    const before = await install(files, CHOICES, { home });
    const { send } = Channel.prototype;
    // Such an inviter does not see these fields.
    vi.spyOn(Channel.prototype, 'send').mockImplementation(function (this: Channel, message) {
      send.call(this, 'old' in message ? { ...message, old: undefined, version: undefined } : message);
    });
    const options = { code, address, name: null, expectedSite: null, data: null };
    expect(await startInstalledKioskOver(options, CHOICES, home)).toMatchObject(failure('start_over_other_version'));
    expect(await readInstallation(home)).toEqual({ ok: true, value: before });
    expect(enrol).not.toHaveBeenCalled();
  });

  it('can name only an old key that it has, and not with the proof from another connection', async () => {
    const { code, port, enrol } = await openInvitation();
    const earlier = await stranger.prove(code, port);
    const channel = await stranger.prove(code, port);
    const key = { ...derivePublicKeys(rootKeys), proof: earlier.proveKey(rootKeys.signing) };
    channel.send({ ...stranger.request, version: APP_VERSION, old: { uid: UID, kiosk: 1, key, log: null } });
    await channel.waitForHangUp();
    expect(enrol).not.toHaveBeenCalled();
  });

  it('stays as it is if the dialog is closed, and otherwise keeps its name and its settings', async () => {
    const { code, address, enrol, inviter } = await openInvitation();
    const home = tempPath('home');
    const keys = { ...rootKeys, backupCode: 'BACKUP' };
    const before = await install({ site: SITE, kiosk: 1, keys, keyring: EMPTY_KEYRING }, CHOICES, { home });
    const printers = (kiosk: number) => path.join(home, 'stadium', `kiosk-${kiosk}`, 'printing', 'printers.db');
    await mkdir(path.dirname(printers(1)), { recursive: true });
    await writeFile(printers(1), 'printers');
    enrol.mockImplementation(async (joiner) => {
      expect(await joiner.old!.fetchHandIn('all')).toMatchObject({ keys: [toKnownKey(ROOT)] });
      return (await joiner.old!.ask(SUMMARY)) === null ? 'not_handed_in' : welcome(joiner);
    });
    const startOver = (typedCode: string, onAsking: () => void) => {
      const options = { code: typedCode, address, name: null, expectedSite: null, data: null, onAsking };
      return startInstalledKioskOver(options, { ...CHOICES, kioskMode: false }, home);
    };
    expect(await startOver(code, () => inviter.cancel())).toMatchObject(failure('start_over_not_handed_in'));
    expect(await readInstallation(home)).toEqual({ ok: true, value: before });
    expect(await startOver(inviter.open([], enrol).code, () => inviter.answer({ without: [] }))).toEqual({
      ok: true,
      value: { ...before, kiosk: 2 },
    });
    expect(await readSiteFiles(path.join(home, 'stadium', 'site.json'), 2)).toMatchObject({ value: { self: { name: 'Office' } } });
    expect(await readFile(printers(2), 'utf8')).toBe('printers');
  });
});

slowDescribe('without a screen', () => {
  const CHOICES = { kioskMode: false, startAtLogin: false, printsAtOnce: false, language: null };

  async function prepare() {
    const invitation = await openInvitation();
    const args = { address: invitation.address, codeFile: tempPath('code'), name: null };
    await writeFile(args.codeFile, `${invitation.code}\r\nmore\r\n`);
    const home = tempPath('home');
    return { ...invitation, args, home, sitePath: path.join(home, 'stadium', 'site.json') };
  }

  it('an installed app joins once, and then says how to start it', async () => {
    const { args, home, sitePath } = await prepare();
    expect(await joinFromInstalledApp(args, CHOICES, null, home)).toMatchObject({ ok: true, value: { site: 'stadium', kiosk: 2 } });
    expect(await readSiteFiles(sitePath, 2)).toMatchObject({ ok: true });
    const message = expect.stringContaining('kiosk 2 of site stadium already; start it without --join');
    expect(await joinFromInstalledApp(args, CHOICES, null, home)).toMatchObject({ ok: false, message });
  });

  it('an installed app does not start over without its kiosk, because it would hand in nothing', async () => {
    const { args, home, enrol } = await prepare();
    const startOver = { kiosk: null, sitePath: null, data: null };
    const message = expect.stringContaining('no kiosk is installed on this machine');
    expect(await joinFromInstalledApp({ ...args, startOver }, CHOICES, null, home)).toMatchObject({ ok: false, message });
    expect(enrol).not.toHaveBeenCalled();
  });

  it('an installed app does not start over with a data folder that does not exist', async () => {
    const { args, home, enrol } = await prepare();
    await install({ site: SITE, kiosk: 1, keys: { ...rootKeys, backupCode: 'BACKUP' }, keyring: EMPTY_KEYRING }, CHOICES, { home });
    const startOver = { kiosk: null, sitePath: null, data: tempPath('typo') };
    expect(await joinFromInstalledApp({ ...args, startOver }, CHOICES, null, home)).toMatchObject(failure('start_over_data_missing'));
    expect(enrol).not.toHaveBeenCalled();
  });

  /** Runs `step` with a power cut at its nth renaming of a file, which is how each write ends. Returns false if it has fewer. */
  async function cutPower(nth: number, step: () => Promise<unknown>): Promise<boolean> {
    const { rename } = promises;
    let count = 0;
    promises.rename = (from, to) => (++count < nth ? rename(from, to) : Promise.reject(new Error('power cut')));
    syncBuiltinESMExports();
    try {
      await step().catch((error: Error) => expect(error.message).toBe('power cut'));
    } finally {
      promises.rename = rename;
      syncBuiltinESMExports();
    }
    return count >= nth;
  }

  const startOverAs = (kiosk: number | null) => ({ kiosk, sitePath: null, data: null });
  it.each(
    moreAtNight<[string, ReturnType<typeof startOverAs> | undefined]>(
      [
        ['--join', undefined],
        ['--join --start-over', startOverAs(null)],
      ],
      [['2 --join --start-over', startOverAs(2)]],
    ),
  )('a checkout can repeat %s after a power cut at any write, and says so', async (_, startOver) => {
    const { args, inviter, enrol } = await prepare();
    let kiosk = 1;
    enrol.mockImplementation(async (joiner) => welcome({ ...joiner, ports: [7402] }, ++kiosk));
    for (let nth = 1; ; nth++) {
      const home = tempPath(`home-${nth}`);
      vi.stubEnv('QUORUM_HOME', home);
      const join = async (fields = {}) => {
        await writeFile(args.codeFile, inviter.open([], enrol).code);
        return joinFromCheckout({ ...args, ...fields }, home);
      };
      kiosk = 1;
      if (startOver !== undefined) {
        await join();
        await mkdir(dataFolder('stadium', 2, home));
        await writeFile(path.join(dataFolder('stadium', 2, home), 'notes'), '');
      }
      if (!(await cutPower(nth, () => join({ startOver })))) return expect(nth).toBeGreaterThan(3);
      const joined = readJoinedKiosk(home)?.kiosk;
      const start = joined === undefined ? null : await readSiteFiles(installedSiteFile('stadium', home), joined);
      if (joined === kiosk && start?.ok) {
        const old = await readSiteFiles(installedSiteFile('stadium', home), 2);
        expect(old).toMatchObject({ message: expect.stringContaining(`start it with: npm run kiosk -- ${kiosk}`) });
        continue;
      }
      if (start?.ok === false) expect(start.message, `write ${nth}`).toContain('repeat it with a new code');
      expect(await join({ startOver }), `write ${nth}`).toEqual({ ok: true, value: kiosk });
      expect(await readSiteFiles(installedSiteFile('stadium', home), kiosk)).toMatchObject({ ok: true });
    }
  });

  it('unattended.json sets a new machine up', async () => {
    const { address, home } = await prepare();
    const file = tempPath('unattended.json');
    expect(await joinFromUnattendedFile(null, file, home)).toEqual({ ok: true, value: null });
    await writeFile(file, JSON.stringify({ provisioning: 'kiosk-3.provision', codeFile: 'code' }));
    expect(await joinFromUnattendedFile(null, file, home)).toMatchObject({ message: expect.stringContaining('is invalid') });
    await writeFile(file, JSON.stringify({ join: address, codeFile: 'code', language: 'de', startAtLogin: false }));
    expect(await joinFromUnattendedFile('opera', file, home)).toMatchObject(failure('join_other_site'));
    await joinFromUnattendedFile('stadium', file, home);
    expect(unwrap(await readInstallation(home))).toMatchObject({ kiosk: 2, language: 'de', kioskMode: true, startAtLogin: false });
  });

  it('a checkout leaves the files of kiosks that share its folder where they are', async () => {
    const { args, home, sitePath } = await prepare();
    const journal = path.join(home, 'stadium', 'kiosk-1', 'journal');
    await mkdir(path.dirname(journal), { recursive: true });
    await writeFile(journal, 'sales');
    await writeSite(sitePath, { ...SITE, place: 'As it was' });
    expect(await joinFromCheckout(args, home)).toEqual({ ok: true, value: 2 });
    expect(await readFile(journal, 'utf8')).toBe('sales');
    expect(await readSiteFiles(sitePath, 2)).toMatchObject({ value: { site: { place: 'As it was', kiosks: [{ id: 1 }, { id: 2 }] } } });
    expect(readJoinedKiosk(home)).toEqual({ site: 'stadium', kiosk: 2 });
  });

  it('a checkout does not overwrite another site of the same name', async () => {
    const { args, home, sitePath } = await prepare();
    await mkdir(path.dirname(sitePath), { recursive: true });
    await writeSite(sitePath, { ...SITE, uid: 'anotheruid' });
    expect(await joinFromCheckout(args, home)).toMatchObject({ message: expect.stringContaining('another site of the same name') });
    expect(await readFile(sitePath, 'utf8')).toContain('anotheruid');
    expect(readJoinedKiosk(home)).toBeNull();
  });

  it('a missing code file or a folder that cannot be made does not use the code up', async () => {
    const { args, home, inviter } = await prepare();
    expect(await joinFromCheckout({ ...args, codeFile: home }, home)).toMatchObject({ message: expect.stringContaining("can't be read") });
    expect(await joinFromCheckout(args, path.join(args.codeFile, 'x'))).toMatchObject({
      message: expect.stringContaining("can't be written"),
    });
    expect(inviter.view().state).toBe('open');
  });
});
