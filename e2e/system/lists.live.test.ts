import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { SNAPSHOT_INTERVAL_COMMANDS } from '../../main/app/kiosk/timing';
import { readListKeys } from '../../main/io/site/keyFiles';
import type { ListRequest } from '../../shared/commands/gate/list.format';
import { DEPTH } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite, THREE_KIOSKS } from '../harness/liveSite';

const STUDENTS = Array.from({ length: 2_500 }, (_, index) => String(912_340_000 + index));
const PRESALE = Array.from({ length: 20 }, (_, index) => `n7qk3xw9d2hj4tv8bc5m6prs3f${index}zz`);
/** A test number that no bank has issued. */
const BANK_CARD = '4111111111111111';
const swipe = (number: string) => `%B6397${number}012^CARDHOLDER/UNIVERSITY^2806120?;6397${number}012=28061208303?`;

async function openSite() {
  const site = await LiveSite.open({ kiosks: 3, events: ['match=100000:1200', 'gala=30:1200'] });
  return {
    site,
    change: (kiosk: number, action: ListRequest['action'], id?: string) => site.ask(kiosk, { op: 'list', action, ...(id && { id }) }),
    admit: (kiosk: number, code: string, id?: string) => site.ask(kiosk, { op: 'admit', code, gate: 'match', ...(id && { id }) }),
    waitForKeys: (kiosk: number, count: number) =>
      expect.poll(() => site.ask(kiosk, { op: 'lists' })).toMatchObject({ lists: Array(count).fill({ hasKey: true }) }),
  };
}

/** Returns the files below a folder that hold one of the secrets. A file that is renamed meanwhile counts as empty. */
async function findFilesWith(folder: string, secrets: readonly Buffer[]): Promise<string[]> {
  const entries = (await readdir(folder, { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
  const files = entries.map(({ parentPath, name }) => path.join(parentPath, name));
  const contents = await Promise.all(files.map((file) => readFile(file).catch(() => Buffer.alloc(0))));
  return files.filter((_, index) => secrets.some((secret) => contents[index]!.includes(secret))).map((file) => path.relative(folder, file));
}

const PASS_LIST = path.resolve(import.meta.dirname, '../../scripts/start/pass-list.csv');
const countSold = async (site: LiveSite, kiosk: number) => (await site.show(kiosk)).state.events.find(({ id }) => id === 'derby')!.sold;

/** The clients of two kiosks import the demo's pass list, which has 13 tickets. */
async function importPassesTwiceAtOnce(site: LiveSite): Promise<void> {
  await site.runJsonCommand(1, 'event create derby --capacity 13 --price adult=5,guest=0 --comp guest');
  const responses = await Promise.all([1, 2].map((kiosk) => site.runJsonCommand(kiosk, `pass-list import ${PASS_LIST} --event derby`)));
  expect(responses).toMatchObject([{ exit: 0 }, { exit: 0 }]);
  expect([Number(responses[0]!.added) + Number(responses[1]!.added), await countSold(site, 3)]).toEqual([13, 13]);
}

nightlyIt('a pass list whose kiosk is killed halfway is finished at another, with the seats of the reserves', async () => {
  const { site } = await openSite();
  const passes = Array.from({ length: 2_000 }, (_, index) => ({ guest: `Guest ${index}`, host: 'Mateo', n: 2 }));
  await site.runJsonCommand(1, 'event create derby --capacity 4000 --price guest=0 --comp guest --keep 20');
  await expect.poll(async () => (await site.status(1)).reserves?.length).toBe(3);
  const request = { op: 'pass-list', event: 'derby', passes } as const;
  const first = site.ask(1, request);
  while ((await countSold(site, 2)) === 0);
  await site.kill(1);
  expect(await first).toMatchObject({ reason: 'unreachable' });
  // The dead kiosk has some of the seats.
  await expect.poll(() => site.ask(2, { ...request, op: 'pass-list-preview' })).toMatchObject({ said: { code: 'passes_no_seats' } });
  await site.startAll([1]);
  await expect.poll(() => site.ask(2, { ...request, op: 'pass-list-preview' })).toMatchObject({ ok: true });
  expect(await site.ask(2, request)).toMatchObject({ ok: true });
  expect(await site.askUntilOk(1, request)).toMatchObject({ added: 0 });
  expect(await countSold(site, 3)).toBe(4_000);
});

it("no file ever has a student's number or a bank card, and after Erase none has the key, also at a kiosk that was off", async () => {
  const { site, change, admit, waitForKeys } = await openSite();
  const name = 'Students';
  const students = { kind: 'import' as const, name, events: ['match', 'gala'], codes: STUDENTS };
  expect(await site.askUntilOk(1, { op: 'list', action: students })).toMatchObject({ count: STUDENTS.length });
  const stranger = { kind: 'card' as const, name, number: '123456789', readings: [swipe('123456789')] };
  expect(await change(1, stranger)).toMatchObject({ ok: false, said: { code: 'card_not_listed' } });
  expect(await site.ask(1, { op: 'lists' })).toMatchObject({ lists: [{ cards: [] }] });
  await site.askUntilOk(1, { op: 'list', action: { kind: 'card', name, number: STUDENTS[0]!, readings: [swipe(STUDENTS[0]!)] } });
  for (const kiosk of THREE_KIOSKS) {
    await waitForKeys(kiosk, 1);
    await site.waitForConvergence([1, kiosk]);
    expect(await admit(kiosk, swipe(STUDENTS[kiosk]!))).toMatchObject({ ok: true, listName: name });
    // On a busy machine the gate admits offline, and hands the scan in later.
    await expect.poll(async () => (await site.firstEvent(1)).inside).toBe(kiosk);
    expect(await admit(kiosk, STUDENTS[1]!)).toMatchObject({ reason: 'already_used' });
    const refusal = await admit(kiosk, `;${BANK_CARD}=30121010000?`);
    expect(refusal).toMatchObject({ reason: 'bad_code' });
    expect(JSON.stringify(refusal)).not.toContain(BANK_CARD);
  }
  // A snapshot has only what the log has had, and takes thousands of sales.
  if (DEPTH === 'nightly') await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + 10);
  await site.waitForConvergence(THREE_KIOSKS);
  await site.killKiosks([1, 2]);
  await expect.poll(() => admit(3, swipe(STUDENTS[4]!), 'offline')).toMatchObject({ ok: true, offline: true });
  await site.startAll([1, 2]);
  await expect.poll(async () => (await site.firstEvent(1).catch(() => null))?.inside).toBe(4);
  await site.sellWithRetry(1);
  await site.waitUntilArchived(1);
  const backup = path.join(site.folder, 'plain.backup');
  expect(await site.runProgram('backup', [...site.kioskArgs(1), backup])).toMatchObject({ status: 0 });

  const key = Buffer.from(readListKeys(site.siteFolder, 1)[0]!, 'hex');
  const keyForms = [key, ...(['hex', 'base64', 'base64url'] as const).map((form) => Buffer.from(key.toString(form).slice(0, 40)))];
  const numbers = [...STUDENTS.slice(0, 10), BANK_CARD, 'CARDHOLDER'].map((text) => Buffer.from(text));
  const keyFile = (kiosk: number) => path.join('site', 'keys', `kiosk-${kiosk}`, 'list-keys.json');
  const search = async () => (await findFilesWith(site.folder, [...keyForms, ...numbers])).sort();
  expect(await search()).toEqual(THREE_KIOSKS.map(keyFile));
  const answers = await Promise.all([site.ask(2, { op: 'trace' }), site.ask(2, { op: 'status' }), site.show(2, { from: 1 })]);
  const output = Buffer.from(JSON.stringify(answers) + THREE_KIOSKS.map((kiosk) => site.stderr(kiosk)).join());
  expect([...keyForms, ...numbers].filter((secret) => output.includes(secret))).toEqual([]);

  await site.kill(3);
  // A folder in place of the file makes the write fail, and the answer must wait for it.
  const keyPath = path.join(site.folder, keyFile(2));
  await rm(keyPath);
  await mkdir(keyPath);
  const erase = () => site.ask(2, { op: 'list', action: { kind: 'erase', name }, id: 'erase' });
  await expect.poll(erase).toMatchObject({ said: { code: 'list_key_not_deleted' } });
  await rm(keyPath, { recursive: true });
  await site.askUntilOk(2, { op: 'list', action: { kind: 'erase', name }, id: 'erase' });
  expect(readListKeys(site.siteFolder, 2)).toEqual([]);
  expect(await change(2, { kind: 'erase', name }, 'erase')).toMatchObject({ ok: true });
  await expect.poll(search).toEqual([keyFile(3)]);
  await site.start(3);
  await expect.poll(search).toEqual([]);
  expect(await admit(3, STUDENTS[9]!)).toMatchObject({ reason: 'bad_code' });
  expect(await site.firstEvent(3)).toMatchObject({ inside: 4, lists: [{ name, count: STUDENTS.length }] });
});

it('a cut-off gate says how old its lists are, the others say that it is missing, and a hexadecimal code admits once', async () => {
  const { site, change, admit, waitForKeys } = await openSite();
  const badges = { kind: 'import', name: 'Badges' } as const;
  const codes = ['04a224b2c35e81', '04B224B2C35E81', '04c224b2c35e81'];
  await site.askUntilOk(1, { op: 'list', action: { ...badges, events: ['match'], codes } });
  const importedAt = Date.now();
  for (const code of codes) {
    const [small, capitals] = [code.toLowerCase(), code.toUpperCase()];
    const response = await admit(1, code === small ? capitals : small);
    expect(response).toMatchObject({ ok: true });
    expect(response).not.toHaveProperty('missingGates');
    for (const again of [small, capitals]) expect(await admit(1, again)).toMatchObject({ reason: 'already_used' });
  }
  const inCapitals = await change(1, { ...badges, codes: codes.map((code) => code.toUpperCase()) });
  expect(inCapitals).toMatchObject({ added: 0, removed: 0 });
  expect(await admit(1, codes[0]!)).toMatchObject({ reason: 'already_used' });
  expect(await admit(1, STUDENTS[0]!)).not.toHaveProperty('listsAsOf');
  await waitForKeys(3, 1);
  await site.waitForConvergence([1, 3]);

  await site.kill(3);
  const killedAt = Date.now();
  await site.askUntilOk(1, { op: 'list', action: { ...badges, events: ['match'], codes: [...codes, STUDENTS[0]!] } });
  await expect.poll(() => site.ask(1, { op: 'attendance' })).toMatchObject({ missingGates: [3] });
  for (const line of ['attendance', 'show', `admit ${STUDENTS[0]} --event match`])
    expect(await site.runTextCommand(1, line)).toMatch(/\d inside.*a gate is missing from the count: kiosk 3/s);

  // Its start must not pass for the time of its lists.
  await site.killKiosks([1, 2]);
  await site.start(3);
  await expect
    .poll(() => admit(3, STUDENTS[0]!))
    .toMatchObject({
      reason: 'bad_code',
      message: expect.stringContaining('its guest lists are as of'),
      listsAsOf: expect.toSatisfy((at: number) => at > importedAt - 1_000 && at <= killedAt),
    });

  // A kiosk deletes its keys once its own log retires it. Kiosk 3 is only told so by a peer.
  await site.kill(3);
  await site.startAll([1, 2]);
  await expect.poll(() => site.retire(1, 3)).toMatchObject({ ok: true });
  await site.start(3);
  await expect.poll(async () => (await site.status(3)).notSelling).toMatch(/was retired/);
  await expect.poll(() => site.retire(1, 2)).toMatchObject({ ok: true });
  await expect.poll(() => THREE_KIOSKS.map((kiosk) => readListKeys(site.siteFolder, kiosk).length)).toEqual([1, 0, 1]);
});

it('an import shows its difference, refuses a wrong file, and after a restore a new list replaces the old one', async () => {
  const { site, change, admit, waitForKeys } = await openSite();
  const name = 'Presale';
  const presale = { name, events: ['match'], takesPlaces: true };
  await importPassesTwiceAtOnce(site);
  const importCodes = (codes: string[], fields = {}) => change(2, { kind: 'import', ...presale, codes, ...fields });
  const expectRefusal = async (code: string, ...args: Parameters<typeof importCodes>) =>
    expect(await importCodes(...args)).toMatchObject({ said: { code } });
  await expectRefusal('list_places_short', STUDENTS, { events: ['gala'] });
  await expectRefusal('list_duplicates', ['12345', '012345']);
  expect(await site.ask(2, { op: 'lists' })).toMatchObject({ lists: [] });
  expect(await importCodes(PRESALE)).toMatchObject({ ok: true, added: 20 });
  await expectRefusal('list_unrelated', STUDENTS);
  await expectRefusal('list_of_other_game', PRESALE, { name: 'Gala', events: ['gala'] });
  expect(await admit(2, `\\000026${PRESALE[0]}`)).toMatchObject({ ok: true });
  expect(await admit(2, PRESALE[1]!.toUpperCase())).toMatchObject({ reason: 'bad_code' });

  const next = [...PRESALE.slice(5), 'A-1234567'];
  const difference = { added: 1, removed: 5 };
  expect(await site.ask(2, { op: 'list-preview', name, codes: next })).toMatchObject({
    ...difference,
    removedUsed: 1,
    isLargeRemoval: true,
  });
  await expectRefusal('list_large_removal', next);
  expect(await importCodes(next, { confirmed: true })).toMatchObject(difference);
  expect(await site.firstEvent(2)).toMatchObject({ lists: [{ count: 16, places: 17 }] });
  expect(await admit(2, PRESALE[1]!)).toMatchObject({ reason: 'unlisted' });

  // A code on two lists admits once.
  const passes = { name: 'Passes', events: ['match'], codes: ['A-1234567'] };
  expect(await site.ask(2, { op: 'list-preview', ...passes })).toMatchObject({ isNew: true, overlaps: [{ name, count: 1 }] });
  for (const _ of [1, 2]) expect(await change(2, { kind: 'import', ...passes }, 'passes')).toMatchObject({ added: 1 });
  expect(await change(2, { kind: 'import', ...passes, codes: ['A-7654321'] }, 'passes')).toMatchObject({ reason: 'id_reused' });
  const responses = [];
  for (const id of ['a', 'a', 'b']) responses.push(await admit(2, 'A-1234567', id));
  expect(responses).toMatchObject([{ listName: name }, { listName: name }, { reason: 'already_used' }]);

  // A cut-off gate may have missed the entry, which was booked on the first list. The exit must go there too.
  await site.askUntilOk(2, { op: 'event', action: { kind: 'change', event: 'match', reentry: true } });
  await change(2, { kind: 'import', ...passes, codes: ['A-1234567', next[1]!] });
  const exit = await site.ask(2, { op: 'admit', action: 'out', code: next[1]!, gate: 'match' });
  expect(exit).toMatchObject({ listName: name, unmatched: true });

  await waitForKeys(1, 2);
  await site.sellWithRetry(1);
  await site.waitUntilArchived(1);
  await site.killKiosks([2, 3]);
  expect(await change(1, { kind: 'import', name, codes: PRESALE })).toMatchObject({ said: { code: 'list_needs_majority' } });
  await site.kill(1);
  const restored = await site.restore(site.dataFolder(1), 1);
  await site.sellWithRetry(restored);
  expect(await admit(restored, next[0]!)).toMatchObject({ reason: 'cannot_check' });
  // A match on another game's list must not hide that tonight's can't be checked.
  expect(await change(restored, { kind: 'import', name: 'Gala', events: ['gala'], codes: [next[0]!] })).toMatchObject({ ok: true });
  expect(await admit(restored, next[0]!)).toMatchObject({ reason: 'cannot_check' });
  expect((await site.status(restored)).warnings).toContainEqual(expect.stringContaining('lacks the key of Presale, Passes'));
  const again = { kind: 'import', name, codes: next } as const;
  expect(await change(restored, again)).toMatchObject({ said: { code: 'list_admits_again', values: [name, 2] } });
  for (const _ of [1, 2]) expect(await change(restored, { ...again, confirmed: true }, 'again')).toMatchObject({ added: 16 });
  expect(await site.firstEvent(restored)).toMatchObject({ lists: [{ places: 1 }, { name: 'Passes' }, { name, count: 16, places: 16 }] });
  expect((await site.status(restored)).warnings).toContainEqual(expect.stringContaining('lacks the key of Passes,'));
  expect(await admit(restored, 'A-1234567')).toMatchObject({ ok: true });
});
