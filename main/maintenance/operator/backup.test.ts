import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import { DATA_FORMAT } from '../../../shared/constants';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode } from '../../../shared/testing/platform';
import { unwrap } from '../../app/cli/command';
import { OPERATOR_COMMANDS, runCli } from '../../app/cli/program';
import { capture, cli, failure } from '../../app/cli/testing/run';
import { Ledger, ShopState } from '../../core/tickets';
import { highWaterMarkFolder } from '../../io/site/folders';
import { keysFile, readKeys } from '../../io/site/keyFiles';
import { Store } from '../../io/storage';
import { checkLedger } from './doctor/localChecks';
import { decryptFile, isEncryptedFile } from './encryptedFile';
import {
  applyCommands,
  createTestSite,
  makeHistory,
  openStore,
  UID,
  useCheapKeyDerivation,
  writeDataFolder,
  writeOfflineFolder,
} from './testing/sold';

const LAST_SLOT = 60;

let siteFile: string;
beforeEach(async () => {
  useCheapKeyDerivation();
  siteFile = await createTestSite(tempPath('site'));
});

const backup = (data = 'data', ...extraArgs: string[]) =>
  cli('backup', '1', tempPath('backup'), '--site', siteFile, '--data', tempPath(data), ...extraArgs);
/** Returns the backup without encryption, as sites still have them on their drives. */
const decryptBackup = () => buffer(decryptFile(tempPath('backup'), unwrap(readKeys(tempPath('site'), 1)).backupCode));
/** Restores as kiosk 7, on a machine that is set up for the site. */
function restore(source: string, ...extraArgs: string[]) {
  const args = ['restore', tempPath(source), '7', '--site', tempPath('new/site.json'), '--data', tempPath('restored'), ...extraArgs];
  return capture(() => runCli(OPERATOR_COMMANDS, args, siteFile));
}
const openRestored = () => Store.open({ folder: tempPath('restored'), marksFolder: highWaterMarkFolder(), kiosk: 7, uid: UID });

describe('a backup', () => {
  const { entries, shop } = makeHistory(LAST_SLOT);

  it('that is given a folder goes into it, under a name of its own', async () => {
    await writeDataFolder(tempPath('data'), entries);
    await mkdir(tempPath('backup'));
    for (const _ of [1, 2]) expect(await backup()).toMatchObject({ status: 0 });
    expect(await readdir(tempPath('backup'))).toEqual([1, 2].map(() => expect.stringMatching(/^\w+-\d{4}-.*-kiosk-1\.\w+$/)));
  });

  it('of a data folder is complete, encrypted, signed, verified, and readable only by its owner', async () => {
    await writeDataFolder(tempPath('data'), entries, shop);
    expect(await backup()).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(`slots 1 to ${LAST_SLOT}, hash ${shop.hash}`),
      stderr: '',
    });
    expect(await isEncryptedFile(tempPath('backup'))).toBe(true);
    expectMode(await stat(tempPath('backup')), 0o600);
    expect(await cli('audit', tempPath('backup'), '--site', siteFile)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('signed by the site'),
    });
  });

  it('is restored on another machine with what --show-code prints, and not without it', async () => {
    await writeDataFolder(tempPath('data'), entries, shop);
    await backup();
    const { stdout } = await cli('backup', '1', '--show-code', '--site', siteFile);
    await writeFile(tempPath('code'), stdout);
    const args = ['restore', tempPath('backup'), '7', '--site', tempPath('new/site.json'), '--data', tempPath('restored')];
    args.push('--nothing-since', '--fingerprint', /fingerprint is (\S+)/.exec(stdout)![1]!);
    expect(await cli(...args)).toMatchObject(failure('is encrypted: add --code-file'));
    expect(await cli(...args, '--code-file', tempPath('code'))).toMatchObject({ status: 0 });
  });

  it('has the code and the fingerprint that `site create` has printed, at each kiosk', async () => {
    const { stdout } = await cli('site', 'create', tempPath('other'), '--site', 'other', '--kiosks', '2');
    const [, fingerprint, code] = /fingerprint (\S+), backup code (\S+)/.exec(stdout)!;
    for (const kiosk of ['1', '2'])
      expect((await cli('backup', kiosk, '--show-code', '--site', tempPath('other/site.json'))).stdout).toMatch(
        new RegExp(`^${code}\n.* ${fingerprint}\\s*$`),
      );
  });

  it('needs --code-file if the keys are unreadable, and that code to be restored', async () => {
    await writeDataFolder(tempPath('data'), entries, shop);
    await cli('backup', '--new-code', tempPath('code'));
    const keys = await readFile(keysFile(tempPath('site'), 1));
    await writeFile(keysFile(tempPath('site'), 1), 'damaged');
    expect(await backup()).toMatchObject(failure('add --code-file FILE'));
    expect(await readdir(tempPath())).not.toContain('backup');
    expect(await backup('data', '--code-file', tempPath('code'))).toMatchObject({ status: 0 });
    expect(await isEncryptedFile(tempPath('backup'))).toBe(true);
    await writeFile(keysFile(tempPath('site'), 1), keys);
    expect(await restore('backup', '--nothing-since')).toMatchObject(failure('is encrypted: add --code-file'));
  });

  it('that is not encrypted is still audited and restored', async () => {
    await writeDataFolder(tempPath('data'), entries, shop);
    await backup();
    await writeFile(tempPath('backup'), await decryptBackup());
    expect(await cli('audit', tempPath('backup'), '--site', siteFile)).toMatchObject({ status: 0 });
    expect(await restore('backup', '--nothing-since')).toMatchObject({ status: 0 });
  });

  it.each([
    [DATA_FORMAT - 1, 'older version'],
    [DATA_FORMAT + 1, 'newer version'],
  ])('of format %i is neither audited nor restored', async (format, message) => {
    await writeFile(tempPath('backup'), gzipSync(`${JSON.stringify({ export: 'quorum-kiosk', format })}\n`));
    expect((await cli('audit', tempPath('backup'), '--site', siteFile)).stderr).toContain(message);
    expect(await restore('backup', '--nothing-since')).toMatchObject(failure(message));
    expect((await readdir(tempPath())).sort()).toEqual(['backup', 'site']);
  });

  it('is refused for another site’s folder and for one that is no kiosk’s, and never restored into a folder with data', async () => {
    await writeDataFolder(tempPath('data'), entries);
    expect(await restore('data', '--data', tempPath('data'), '--nothing-since')).toMatchObject(failure('already has data'));
    expect(await restore('data', '--site', siteFile, '--nothing-since')).toMatchObject(failure('does not exist yet'));
    expect(await backup('nowhere')).toMatchObject(failure("is not a kiosk's data folder"));
    await writeFile(siteFile, JSON.stringify({ ...JSON.parse(await readFile(siteFile, 'utf8')), uid: `${UID}x` }));
    expect(await backup()).toMatchObject(failure('belongs to kiosk 1 of the site with uid'));
    expect((await readdir(tempPath())).sort()).toEqual(['data', 'site']);
  });

  it.each([
    ['is higher than all in the log', 41, 42],
    ['the others still accept, even if a forger has used up the rounds', 2 ** 50, 2 ** 31 + 1],
  ])('restores a kiosk whose next ballot %s', async (_, round, nextRound) => {
    const laterBallot = { round, priority: 9, node: 9, incarnation: 'ffffffffffffffff' };
    await writeDataFolder(
      tempPath('data'),
      entries.map((entry) => (entry.slot === 30 ? { ...entry, ballot: laterBallot } : entry)),
    );
    expect(await restore('data', '--nothing-since')).toMatchObject({ status: 0 });
    const store = await openRestored();
    const { snapshot, promised, records } = store.takeState();
    await store.close();
    // If the restore was killed half-way, this kiosk must not bootstrap a new site together with kiosks that have empty folders.
    expect(store.mayBootstrap).toBe(false);
    expect(promised).toEqual(ZERO_BALLOT);
    expect(records).toMatchObject([{ t: 'promise', ballot: { round: nextRound, node: 7, incarnation: store.incarnation } }]);
    expect(snapshot).toMatchObject({ slot: LAST_SLOT + 1 });
  });

  it('keeps a replacement, a manual admission and a recount through the audit and a restore', async () => {
    const [sale, lostTicket] = ['2.1', { event: 'match', number: 1 }];
    const scan = { op: 'admit', action: 'in', sale, event: 'match', secret: 7, gate: 'match' } as const;
    const history = applyCommands([
      { op: 'buy', items: [{ event: 'match', category: 'adult', n: 2 }], secret: 7 },
      { op: 'replace', sale, tickets: [lostTicket], seed: '0'.repeat(32) },
      { op: 'print', sale, tickets: [lostTicket] },
      { ...scan, number: 1 },
      { ...scan, number: 2, manual: true },
      { op: 'shift', action: { kind: 'open', float: 17_000 } },
      { op: 'shift', action: { kind: 'close', shift: 1, counted: 170_000 } },
      { op: 'recount', shift: 1, counted: 17_000, reason: 'Mistyped' },
    ]);
    await writeDataFolder(tempPath('data'), history.entries, history.shop);
    expect([await backup(), await restore('backup', '--nothing-since')]).toMatchObject([{ status: 0 }, { status: 0 }]);
    const sources = ['data', 'backup', 'restored'].map((name) => tempPath(name));
    expect(await cli('audit', ...sources, '--site', siteFile)).toMatchObject({ status: 0 });
    const store = await openRestored();
    await store.close();
    const restored = new ShopState(store.takeState().snapshot);
    expect(restored.shifts.view(1)?.closed).toMatchObject({ counted: 170_000, recounts: [{ counted: 17_000, reason: 'Mistyped' }] });
    const ledger = new Ledger(() => restored, []);
    const check = (number: number, secret: number) => ledger.checkScan({ ...scan, number, secret, clerk: 'ann', at: 0 });
    expect([check(1, 7), check(1, history.shop.ticketSecrets({ sale, ...lostTicket })[1]!), check(2, 7)]).toMatchObject([
      { reason: 'replaced' },
      { ok: true },
      { reason: 'already_used', first: { manual: true } },
    ]);
  });

  it('is not restored before the operator has said, for each event with tickets left, what was sold since', async () => {
    await writeDataFolder(tempPath('data'), entries);
    const refusal = await restore('data');
    expect(refusal).toMatchObject(failure('would be sold AGAIN'));
    const events = [...refusal.stderr.matchAll(/--unseen (\S+?)=/g)].map(([, event]) => event!);
    expect(events.length).toBeGreaterThan(0);
    expect(await restore('data', '--unseen', 'nothing=1')).toMatchObject(failure('there is no event "nothing"'));
    expect((await readdir(tempPath())).sort()).toEqual(['data', 'site']);
    const unseenArgs = events.flatMap((event) => ['--unseen', `${event}=1`]);
    expect(await restore('data', ...unseenArgs)).toMatchObject({ status: 0 });
  });

  it.each([
    ['has lost its end', (slot: number) => slot <= 50, /ends at slot 50, but there is a snapshot of slot 60/],
    ['has lost its beginning', (slot: number) => slot > 10, /history up to slot 10 is not complete yet/],
  ])('of a history that %s is not written', async (_what, keepSlot, pattern) => {
    await writeDataFolder(
      tempPath('data'),
      entries.filter(({ slot }) => keepSlot(slot)),
      shop,
    );
    expect(await backup()).toMatchObject(failure(pattern));
    // The incomplete data folder can't be restored either.
    const restoreRun = await restore('data', '--nothing-since');
    expect(restoreRun).toMatchObject(failure('not'));
    expect((await readdir(tempPath())).sort()).toEqual(['data', 'site']);
  });
});

describe('offline sales', () => {
  const runAudit = async (source: string) => JSON.parse((await cli('audit', source, '--site', siteFile, '--json')).stdout);
  const FULL_AUDIT = { problems: [], finding: null, totals: { sales: 30, taken: 36_000, events: [{ sold: 30 }] } };

  it.each([0, 2, 30])('count once in the audit of a folder and of its backup, when %i of 30 are reported', async (reportedCount) => {
    await writeOfflineFolder(tempPath('data'), 30, reportedCount);
    expect(await backup()).toMatchObject({ status: 0 });
    for (const source of ['data', 'backup'])
      expect(await runAudit(tempPath(source))).toMatchObject({ ...FULL_AUDIT, offline: 30 - reportedCount });
  });

  it.each([
    ['backup', '--nothing-since'],
    ['backup', '--unseen=match=35'],
    ['data', '--nothing-since'],
  ])('are restored with their prints from %s, %s', async (source, option) => {
    await writeOfflineFolder(tempPath('data'), 30, 2);
    await backup();
    expect(await restore(source, option)).toMatchObject({ status: 0 });
    expect(await runAudit(tempPath('restored'))).toMatchObject({ ...FULL_AUDIT, offline: 0 });
    const store = await openRestored();
    await store.close();
    expect(new ShopState(store.takeState().snapshot).sales.find('2.1030')).toMatchObject({ claims: [1], confirmed: [true] });
  });

  it('are found in a ledger that was set aside', async () => {
    const entries = await writeOfflineFolder(tempPath('data'), 30, 2);
    const store = await openStore(tempPath('data'), true);
    await store.archive.append(entries);
    await store.close();
    expect(await runAudit(tempPath('data'))).toMatchObject(FULL_AUDIT);
  });

  it.each([
    ['its first record', (text: string) => text.replace('begun', 'began'), 5],
    ['its last record', (text: string) => `${text.replace('offline-5', 'offline-7')}damage\n`, 4],
    ['all', () => '', 0],
  ])('are not missed silently if a ledger that was set aside has lost %s, and a backup says so too', async (_, damage, count) => {
    await writeOfflineFolder(tempPath('data'), 5, 0);
    await mkdir(tempPath('data/aside/1'), { recursive: true });
    await writeFile(tempPath('data/aside/1/ledger.db'), damage(await readFile(tempPath('data/ledger.db'), 'utf8')));
    await rm(tempPath('data/ledger.db'));
    expect(await backup()).toMatchObject({ status: 0 });
    const warning = expect.stringContaining('the last sales may be missing');
    for (const source of ['data', 'backup'])
      expect(await runAudit(tempPath(source))).toMatchObject({ offline: count, notes: expect.arrayContaining([warning]) });
    expect(await restore('backup', '--nothing-since')).toMatchObject(failure('Give --unseen'));
  });

  it('cannot be changed in a backup', async () => {
    await writeOfflineFolder(tempPath('data'), 5, 0);
    await backup();
    await writeFile(tempPath('backup'), gzipSync(String(gunzipSync(await decryptBackup())).replace('offline-5', 'offline-6')));
    expect(await runAudit(tempPath('backup'))).toMatchObject({ problems: ['the file was changed after it was written'] });
  });

  it('in a damaged ledger fail the audit, the backup and the doctor', async () => {
    await writeOfflineFolder(tempPath('data'), 5, 0);
    expect(await checkLedger(tempPath('data'), UID)).toMatchObject({ state: 'good' });
    await writeFile(tempPath('data/ledger.db'), (await readFile(tempPath('data/ledger.db'), 'utf8')).replace('offline-2', 'offline-7'));
    const damageMessage = expect.stringContaining('ledger.db is damaged');
    expect(await runAudit(tempPath('data'))).toMatchObject({ problems: [damageMessage] });
    expect(await backup()).toMatchObject({ status: 1, stderr: damageMessage });
    expect(await checkLedger(tempPath('data'), UID)).toMatchObject({ state: 'bad', what: damageMessage });
  });
});
