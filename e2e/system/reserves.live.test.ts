import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { encodeTicket, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { buy } from '../../main/core/tickets/fixtures';
import { readKeys } from '../../main/io/site/keyFiles';
import { forgeBackup } from '../../main/maintenance/operator/testing/forge';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { CODE_HEAD_LENGTH } from '../../shared/domain/gate/codes';
import { formatId } from '../../shared/i18n/ticketText';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite } from '../harness/liveSite';

/** Tests how an operator manages offline reserves. Each test starts with only kiosk 3 running, after one sale from its reserve. */

let site: LiveSite;
let offlineSale: BuyResponse;
let reserveId: string;
let codes: string[];

const start = (...kiosks: number[]) => site.startAll(kiosks);
const admit = (code: string, kiosk = 1) => site.ask(kiosk, { op: 'admit', code, gate: 'match' });

async function continueWithoutThird(): Promise<void> {
  await site.kill(3);
  await start(1, 2);
  await expect.poll(async () => (await site.status(1)).notSelling).toBeNull();
}

/** Checks that kiosk 3 remembers its `reason` for not selling when all kiosks are killed and it is restarted alone. */
async function expectToRemember(reason: RegExp): Promise<void> {
  await start(3);
  await expect.poll(async () => (await site.status(3)).notSelling, { interval: 5 }).toMatch(reason);
  await site.killKiosks([3, 1, 2]);
  await start(3);
  expect(await site.buy(3, 'twice')).toMatchObject({ ok: false });
  await expect.poll(async () => (await site.status(3)).notSelling).toMatch(reason);
}

beforeEach(async () => {
  site = await LiveSite.create({ events: ['match=200:1200'], kiosks: 3 });
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: 10 })) }));
  await start(1, 2, 3);
  await expect.poll(async () => (await site.status(3)).reserves?.length).toBe(3);
  await site.waitForConvergence([1, 2, 3]);
  await Promise.all([site.kill(1), site.kill(2)]);
  offlineSale = await site.askUntilOk<BuyResponse>(3, { op: 'buy', items: [{ n: 2 }], id: 'first' });
  reserveId = (await site.status(3)).reserves!.find(({ kiosk }) => kiosk === 3)!.id;
  const secret = await readSaleSecret(site, 3, 'first');
  codes = [];
  for (const number of offlineSale.tickets)
    codes.push(await encodeTicket(site, { event: 'match', number, sale: offlineSale.sale, secret }, 3));
});

describe('a reserve', () => {
  it('remembers sales and claims over a kill, is known to the gates, the audit and show, and is returned by an orderly stop', async () => {
    const claim = { op: 'print' as const, sale: offlineSale.sale, tickets: [{ event: 'match', number: offlineSale.tickets[0]! }] };
    expect(await site.ask(3, claim)).toMatchObject({ copies: [0] });
    await site.kill(3);
    await start(3);
    const retries = await Promise.all([2, 2, 1].map((n) => site.buy(3, 'first', { n })));
    expect(retries).toMatchObject([offlineSale, offlineSale, { reason: 'id_reused' }]);
    expect(await site.ask(3, { op: 'buy', items: [{ n: 2 }], id: 'first', isRepeat: true })).toMatchObject(offlineSale);
    const head = codes[0]!.slice(0, CODE_HEAD_LENGTH);
    expect(await site.runTextCommand(3, `verify ${head} --event match`)).toMatch(/^good/);
    expect(await site.ask(3, claim)).toMatchObject({ copies: [1] });
    expect(await site.buy(3, 'many', { n: 9 })).toMatchObject({ reason: 'no_majority', remaining: 8 });
    // An id that the client has made was tried before, perhaps at another kiosk.
    const { requestId: printedId } = await site.runJsonCommand(3, 'buy 9');
    expect(await site.runJsonCommand(3, `buy 1 --id ${printedId} --timeout 2000`)).toMatchObject({ reason: 'timeout', exit: 4 });
    expect(await site.runTextCommand(3, 'status')).toContain('cut off: 8 of match left here');

    await continueWithoutThird();
    expect(await site.runTextCommand(1, `verify ${codes[0]} --event match`)).toMatch(/^good.*not yet reported/);
    expect(await admit(codes[0]!)).toMatchObject({ ok: true, unreported: true });
    expect(await site.runTextCommand(1, 'show --all')).toContain(`reserve ${formatId(reserveId)}: kiosk 3 holds 10 of match`);

    await start(3);
    await expect.poll(async () => (await site.status(3)).reserve?.reported?.sales).toBe(1);
    expect(await admit(codes[0]!)).toMatchObject({ reason: 'already_used' });
    // The two claims are reported after the sale.
    const listClaims = async () => (await site.log(2)).flatMap(({ commands }) => commands.filter(({ op }) => op === 'print'));
    await expect.poll(listClaims).toHaveLength(2);
    await expect.poll(() => admit(head)).toMatchObject({ reason: 'already_used' });
    expect(await site.ask(2, claim)).toMatchObject({ copies: [2] });
    expect(await site.runTextCommand(1, `write-off ${(await site.status(1)).reserves![0]!.id} match=0`)).toContain('is running');

    // A stop has a time limit for the return, which a very busy machine can exceed. The kiosk must then return it at its next stop.
    const stopAndListHolders = async () => {
      if (site.process(3).hasEnded) await start(3);
      await site.expectStatus(3, { notSelling: null, reserve: { unreported: [], left: [{ n: 10 }] } });
      await site.waitForConvergence([1, 2, 3]);
      await site.kill(3, 'SIGTERM');
      await site.waitForConvergence([1, 2]);
      return (await site.status(1)).reserves!.map(({ kiosk }) => kiosk);
    };
    await expect.poll(stopAndListHolders).not.toContain(3);
    expect((await site.runProgram('audit', [site.dataFolder(3)])).stdout).toMatch(/1 sale: \$24.00 taken.*\n.*IS VERIFIED/);
    for (const id of ['first-half', 'second-half']) expect(await site.sellWithRetry(1, id, 99)).toHaveLength(99);
  });

  it('sells nothing from a ledger that was put back; it is reported and written off', async () => {
    const ledgerFile = path.join(site.dataFolder(3), 'ledger.db');
    const oldLedger = await readFile(ledgerFile);
    const lostSale = (await site.buy(3, 'forgotten')) as BuyResponse;
    await site.kill(3);
    await writeFile(ledgerFile, oldLedger);
    await start(3);
    expect(await site.buy(3, 'again')).toMatchObject({ reason: 'no_majority' });

    await start(1, 2);
    await expect.poll(async () => (await site.status(1)).warnings.join()).toContain(`write-off ${formatId(reserveId)}`);
    await site.regainVote(1, 3);
    expect(await site.runTextCommand(1, `import ${site.siteFile}`)).toContain('is not a readable data folder, backup or ledger');
    const importCommand = `import ${path.join(site.dataFolder(3), 'aside/1/ledger.db')}`;
    await expect.poll(() => site.firstEvent(1)).toMatchObject({ sold: 2 });
    expect(await site.runTextCommand(1, importCommand)).toContain('no new sales');
    expect(await site.runTextCommand(1, `write-off ${reserveId} match=${lostSale.tickets[0]}`)).toMatch(
      /7 of match .* back, 1 of match .* out of sale/,
    );
    expect((await site.waitForConvergence([1, 2, 3])).state.events).toMatchObject([{ sold: 2, heldBack: 1, remaining: 197 }]);
    await site.expectStatus(1, { warnings: [] });
  });

  nightlyIt('is reported once after its data were set aside several times', async () => {
    expect(await site.ask(3, { op: 'admit', code: codes[0]!, gate: 'match' })).toMatchObject({ ok: true, offline: true });
    const loseData = async () => {
      await site.kill(3);
      await site.damageData(3);
      await site.start(3);
    };
    await loseData();
    await writeFile(path.join(site.dataFolder(3), 'aside/1/ledger.db'), 'damage\n'.repeat(2), { flag: 'a' });
    await loseData();
    await site.expectStatus(3, { reserve: { unreported: [offlineSale.sale] } });

    await start(1, 2);
    await site.expectStatus(3, { reserve: { unreported: [], reported: { sales: 1, notes: [] } } });
    expect((await site.status(3)).warnings.join()).toContain('ledger.db is damaged');
    expect(await admit(codes[0]!)).toMatchObject({ reason: 'already_used', first: { kiosk: 3 } });
    const admission = await admit(codes[1]!);
    expect(admission).toMatchObject({ ok: true, inside: 2 });
    expect(admission).not.toHaveProperty('unreported');

    // With its vote, the kiosk gets a new reserve, which it then loses too.
    await site.expectStatus(3, { reserve: { left: [{ n: 10 }] } });
    const unusedReserve = (await site.status(3)).reserves!.find(({ id, kiosk }) => kiosk === 3 && id !== reserveId)!;
    await loseData();
    await expect.poll(async () => (await site.status(3)).warnings.join()).toContain('ledger.db is damaged');
    await site.regainVote(1, 3);
    expect(await site.runTextCommand(1, `write-off ${unusedReserve.id} match=0`)).toMatch(/10 of match .* back/);
    expect(await site.runTextCommand(1, `write-off ${reserveId} match=${offlineSale.tickets[1]}`)).toMatch(/8 of match .* back/);
    await site.expectStatus(3, { warnings: [] });
    expect((await site.waitForConvergence([1, 2, 3])).state.events).toMatchObject([{ sold: 2, remaining: 198 }]);
    // A kiosk that is still catching up may send the sale again, which has no effect.
    const imports = (await site.log(1)).flatMap(({ commands }) => commands.filter(({ op }) => op === 'import'));
    expect(imports).toMatchObject(imports.map((_, index) => ({ kiosk: 3, result: { sales: { length: index === 0 ? 1 : 0 }, notes: [] } })));
    expect(imports).not.toEqual([]);
    await site.kill(2, 'SIGTERM');
    expect((await site.runProgram('audit', [site.dataFolder(2)])).stdout).toMatch(/1 sale: \$24.00 taken.*\n.*IS VERIFIED/);
  });

  it("has its sales and scans in a dead kiosk's ledger as far as that is intact, in its data folder, and in its backup", async () => {
    const laterSales = [await site.buy(3), await site.buy(3)] as BuyResponse[];
    const missingSale = formatId(laterSales[0]!.sale);
    const bytes = await readFile(path.join(site.dataFolder(3), 'ledger.db'));
    expect(await admit(codes[0]!, 3)).toMatchObject({ ok: true, offline: true });
    const backup = path.join(site.folder, 'backup');
    expect((await site.runProgram('backup', [...site.kioskArgs(3), backup])).stdout).toContain('3 offline sales');
    await continueWithoutThird();

    // Corrupt the first record, the second offline sale, and the newline that follows that sale.
    for (const offset of [40, bytes.lastIndexOf('\n', bytes.length - 2), bytes.indexOf(`"${laterSales[0]!.sale}"`)]) bytes[offset]! ^= 1;
    const damagedLedger = path.join(site.folder, 'ledger.db');
    await writeFile(damagedLedger, bytes);
    expect(await site.runTextCommand(1, `import ${damagedLedger}`)).toMatch(
      `record 1, 3 can't be read, and sale ${missingSale} is missing; check the tickets before you put any back on sale. New sales: 2`,
    );
    expect(await site.firstEvent(1)).toMatchObject({ sold: 3 });

    const importCommand = `import ${site.dataFolder(3)}`;
    expect(await site.runTextCommand(2, importCommand)).toMatch(`imported: sale ${missingSale} match`);
    expect(await site.runTextCommand(2, importCommand)).toMatch(/^imported: no new sales\s*$/);
    await site.waitForConvergence([1, 2]);
    expect([await admit(codes[0]!), await admit(codes[1]!)]).toMatchObject([{ reason: 'already_used' }, { ok: true }]);

    await site.killKiosks([1, 2]);
    const restored = await site.restore(backup, 3, 0, unwrap(readKeys(site.siteFolder, 3)).backupCode);
    await site.sellWithRetry(restored);
    expect(await site.buy(restored, 'first', { n: 2 })).toMatchObject({ sale: offlineSale.sale, tickets: offlineSale.tickets });
    expect([await admit(codes[0]!, restored), await admit(codes[1]!, restored)]).toMatchObject([{ reason: 'already_used' }, { ok: true }]);
    expect(await site.firstEvent(restored)).toMatchObject({ sold: 5 });
  });

  nightlyIt('is all that the key of a retired kiosk is still good for, at a gate that is cut off and in `audit`', async () => {
    const earlierBackup = path.join(site.folder, 'earlier');
    await site.runProgram('backup', ['3', earlierBackup, '--site', site.siteFile, '--data', site.dataFolder(3)]);
    await continueWithoutThird();
    await site.askUntilOk(1, { op: 'retire', kiosk: 3 });
    const sale = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 1 }], id: 'later' });
    const later = { event: 'match', number: sale.tickets[0]!, sale: sale.sale, secret: await readSaleSecret(site, 1, 'later') };
    await site.kill(2);

    const refusal = { ok: false, said: { code: 'ticket_of_retired' } };
    for (const ticket of [later, { ...later, secret: 1 }, { ...later, sale: '9000.1' }])
      expect(await admit(await encodeTicket(site, ticket, 3))).toMatchObject(refusal);
    expect(await admit(await encodeTicket(site, later, 1))).toMatchObject({ ok: true, offline: true });
    expect(await admit(codes[0]!)).toMatchObject({ ok: true, offline: true });
    const again = { event: 'match', number: offlineSale.tickets[0]!, sale: `${reserveId}002`, secret: 1 };
    expect(await admit(await encodeTicket(site, again, 3))).toMatchObject({ reason: 'already_used' });
    expect((await site.runProgram('verify', [codes[1]!, '--site', site.siteFile])).stdout).toMatch(/^NOT CHECKED: kiosk 3.* is retired/);

    const forgedBackup = path.join(site.folder, 'forged');
    const { signing, backupCode } = unwrap(readKeys(site.siteFolder, 3));
    const invented = { kind: 'batch' as const, at: 0, commands: [buy('invented', '5 match')] };
    await forgeBackup(earlierBackup, forgedBackup, signing, ({ values }) => values.push(invented), backupCode);
    const audit = (file: string) => site.runProgram('audit', [file, '--site', site.siteFile]);
    expect(await audit(earlierBackup)).toMatchObject({ status: 0, stdout: expect.stringContaining('1 of these sales were made offline') });
    expect(await audit(forgedBackup)).toMatchObject({ status: 1, stdout: expect.stringContaining('kiosk 3 is RETIRED') });
  });

  it('admits nobody after `stolen`, stays out of sale, and is not sold by the stolen kiosk after a restart', async () => {
    await continueWithoutThird();
    expect(await admit(codes[0]!)).toMatchObject({ ok: true });
    const { id, items } = (await site.status(1)).reserves![0]!;
    const forgedCode = await encodeTicket(site, { event: 'match', number: items[0]!.tickets[0]!, sale: `${id}001`, secret: 1 }, 3);
    const verifyForged = () => site.ask(1, { op: 'verify', code: forgedCode, gate: 'match' });
    expect(await verifyForged()).toMatchObject({ said: { code: 'not_reported_by' } });
    await expect
      .poll(() => site.runTextCommand(1, 'stolen 3 --id theft'))
      .toContain(`kiosk 3: locked out, reserve ${formatId(reserveId)} written off`);
    expect(await site.runTextCommand(1, 'status')).toContain(', stolen');
    expect(await site.runTextCommand(1, 'add_kiosk 3')).toContain('is marked as stolen');
    expect(await admit(codes[1]!)).toMatchObject({ said: { code: 'ticket_of_thief' } });
    expect(await verifyForged()).toMatchObject({ said: { code: 'ticket_of_thief' } });
    await expect.poll(async () => (await site.status(1)).members).toEqual([1, 2]);
    expect((await site.waitForConvergence([1, 2])).state.events).toMatchObject([{ heldBack: 10, remaining: 190 }]);
    await expectToRemember(/marked as stolen/);
    expect(await site.status(3)).toMatchObject({ role: 'removed', warnings: [] });
    expect(await site.ask(3, { op: 'recover', site: 'test', nothingSince: true })).toMatchObject({ said: { code: 'recover_removed' } });
  });
});

nightlyIt('a kiosk that has lost its vote and returned its reserve sells nothing without a network, until it votes again', async () => {
  const restartAlone = async () => {
    await site.killKiosks([1, 2]);
    // A kiosk that stops while it still counts on the others closes its reserve, in order to return it.
    await site.expectStatus(3, { connected: [], majority: false });
    await site.kill(3, 'SIGTERM');
    await start(3);
  };
  await continueWithoutThird();
  await site.askUntilOk(1, { op: 'change', change: 'remove', kiosk: 3 });
  await start(3);
  await expect.poll(async () => (await site.status(3)).reserves!.map(({ kiosk }) => kiosk)).not.toContain(3);
  expect(await site.firstEvent(1)).toMatchObject({ sold: 2, remaining: 198 });
  await restartAlone();
  expect(await site.buy(3, 'alone')).toMatchObject({ reason: 'no_majority' });

  await start(1, 2);
  await site.askUntilOk(1, { op: 'add_kiosk', kiosk: 3 });
  await expect.poll(async () => (await site.status(3)).reserve).toMatchObject({ unreported: [], left: [{ n: 10 }] });
  await site.askUntilOk(3, { op: 'buy', items: [{ n: 1 }], id: 'online' });
  await restartAlone();
  expect(await site.askUntilOk(3, { op: 'buy', items: [{ n: 1 }], id: 'offline' })).toMatchObject({ unreported: true });
});
