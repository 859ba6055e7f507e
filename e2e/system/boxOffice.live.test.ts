import { beforeEach, describe, expect, it } from 'vitest';
import { encodeTicket as codeAt, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { formatClockTime } from '../../shared/i18n/formatters';
import { LiveSite } from '../harness/liveSite';

let site: LiveSite;
beforeEach(async () => {
  site = await LiveSite.create({ events: ['match=100:1200', 'gala=5:3000'], kiosks: 1 });
  await site.start(1);
  await site.expectStatus(1, { notSelling: null });
});

const run = (line: string) => site.runJsonCommand(1, line);

/** Checks that both `admit` and `verify` reject a ticket code with the given refusal. */
async function expectRefused(code: string, refusal: object): Promise<void> {
  const responses = await Promise.all(['admit', 'verify'].map((command) => run(`${command} ${code}`)));
  for (const response of responses) expect(response).toMatchObject({ ok: false, exit: 1, ...refusal });
}

function encodeTicket(event: string, number: number, sale: string, secret = 1): Promise<string> {
  return codeAt(site, { event, number, sale, secret });
}

describe('with the command-line client', () => {
  it('a shift can be opened and closed, and the Z report has the cash of its sales', async () => {
    expect(await run('shift close 0')).toMatchObject({ ok: false, reason: 'no_shift', exit: 1 });
    expect(await run('shift open 100 --clerk ann')).toMatchObject({ ok: true, shift: 1, expected: 10_000, requestId: expect.any(String) });
    const purchase = await run('buy 2 --given 50 --clerk ann');
    expect(purchase).toMatchObject({ ok: true, shift: 1, payment: { kind: 'cash', given: 5_000, change: 2_600 } });
    expect(await run('buy 1 --pay card --clerk ann')).toMatchObject({ ok: true, shift: 1, payment: { kind: 'card' } });
    expect(await run('buy 1')).toMatchObject({ ok: true, shift: null });
    expect(await run('shift out 20 --clerk ann --reason bank')).toMatchObject({ ok: true, expected: 10_400 });
    // The refund comes from the open drawer of the kiosk that voids the sale.
    expect(await run(`void ${String(purchase.sale)} --clerk ann --reason rain`)).toMatchObject({
      ok: true,
      total: 2_400,
      refund: { cash: 2_400 },
    });
    expect(await run('shift close 80 --clerk ann')).toMatchObject({
      ok: true,
      shift: 1,
      closed: { z: 1, expected: 8_000, counted: 8_000, difference: 0 },
    });
  });

  it('events and clerks can be changed, and the log shows it without PINs', async () => {
    expect(await run('event create opera --capacity 10 --price adult=40')).toMatchObject({ ok: true, event: 'opera' });
    expect(await run('buy 1 opera')).toMatchObject({ ok: true, total: 4_000 });
    expect(await run('event change opera --price adult=45 --capacity 1')).toMatchObject({ ok: true });
    expect(await run('buy 1 opera --expects 40')).toMatchObject({ ok: false, reason: 'sold_out' });
    expect(await run('event close match')).toMatchObject({ ok: true });
    expect(await run('buy 1 match')).toMatchObject({ ok: false, reason: 'closed', exit: 1 });
    expect(await run('buy 1')).toMatchObject({ ok: true, event: 'gala' });
    expect(await run('clerk add mia --pin 1234 --may all')).toMatchObject({
      ok: false,
      message: expect.stringMatching(/too easy to guess/),
    });
    expect(await run('clerk add mia --pin 4711 --may all')).toMatchObject({ ok: true, clerk: 'mia' });
    const stdout = await site.runTextCommand(1, 'show');
    expect(stdout).toMatch(/Event opera changed: 1 ticket; adult \$45\.00/i);
    expect(stdout).toContain('Clerk mia added: name Mia');
    expect(stdout).not.toMatch(/4711|salt/);
  });

  it('a ticket admits one person, and verify says when that was', async () => {
    // The request id is deliberately easy to guess: knowing it must not be enough to forge a ticket.
    const purchase = await run('buy 2 gala --id 1');
    const secret = await readSaleSecret(site, 1, '1');
    const [firstCode = '', secondCode = ''] = await Promise.all(
      [1, 2].map((number) => encodeTicket('gala', number, String(purchase.sale), secret)),
    );
    // This code has a valid signature and names a real sale, but lacks the sale's secret, as if made on a stolen kiosk.
    const forgedCode = await encodeTicket('gala', 1, String(purchase.sale));
    await expectRefused(forgedCode, {
      reason: 'bad_code',
      message: expect.stringMatching(/^this code is signed, but is not one of sale .*Don't admit anybody/),
    });
    await expectRefused(`${firstCode} --event match`, { reason: 'wrong_event', event: 'gala' });
    expect(await run(`verify ${firstCode}`)).toMatchObject({ ok: true, op: 'verify', event: 'gala', number: 1, checked: 'log', exit: 0 });
    expect(await run(`admit ${firstCode}`)).toMatchObject({ ok: true, event: 'gala', number: 1 });
    await expectRefused(firstCode, {
      reason: 'already_used',
      first: { kiosk: 1, clerk: 'operator' },
      message: expect.stringMatching(/at kiosk 1 on .*\d{4}.*; let nobody else in/),
    });
    // This code is validly signed, but its ticket number does not belong to the sale.
    const mismatchedCode = await encodeTicket('gala', 4, String(purchase.sale), secret);
    await expectRefused(mismatchedCode, {
      reason: 'unknown_sale',
      message: expect.stringContaining('has no ticket 4'),
    });
    await run(`void ${String(purchase.sale)} --manager`);
    await expectRefused(secondCode, {
      reason: 'already_void',
      undone: { kiosk: 1, clerk: 'operator', at: expect.any(Number) },
      message: expect.stringMatching(/^this ticket of sale .* was refunded, at kiosk 1 on .*\d{4}.*; let nobody in/),
    });
    // This code is validly signed, as with a stolen key, but the log has no such sale.
    await expectRefused(await encodeTicket('gala', 1, '1.1'), { reason: 'unknown_sale' });
    // This code is validly signed, but names a slot that this kiosk has not reached, so only its signature can be checked.
    expect(await run(`verify ${await encodeTicket('gala', 1, '900.1')}`)).toMatchObject({ ok: true, checked: 'signature' });
    expect(await run(`admit ${await encodeTicket('gala', 1, '900.1')}`)).toMatchObject({ ok: false, reason: 'unknown_sale' });
    expect(await run('verify QK3NONSENSE')).toMatchObject({ ok: false, reason: 'bad_code', exit: 1 });
    expect(await run(`admit ${firstCode}x`)).toMatchObject({ ok: false, reason: 'bad_code', requestId: expect.any(String) });
    expect(await run(`reprint ${String(purchase.sale)}`)).toMatchObject({ ok: false, reason: 'already_void' });
    expect(await run('reprint 900.1')).toMatchObject({ ok: false, reason: 'unknown_sale' });
  });

  it('a replaced code is refused with the time of its replacement, also after a restart', async () => {
    const sale = String((await run('buy 2 gala --id 1')).sale);
    const secret = await readSaleSecret(site, 1, '1');
    const [lostCode = '', keptCode = ''] = await Promise.all([1, 2].map((number) => encodeTicket('gala', number, sale, secret)));
    const response = await run(`replace ${sale} --ticket 1 --id lost`);
    expect(response).toMatchObject({ ok: true, tickets: [1], notQueued: true });
    await site.kill(1);
    await site.start(1);
    await expect.poll(() => run(`replace ${sale} --ticket 1 --id lost`)).toEqual(response);
    await expectRefused(lostCode, { reason: 'replaced', message: expect.stringMatching(/was replaced, at kiosk 1 on .*\d{4}/) });
    expect(await run(`admit ${keptCode}`)).toMatchObject({ ok: true });
  });

  it('currency, time zone, region and place are those of the log, whatever the site file says', async () => {
    const purchase = await run('buy 1 gala --id 1');
    const code = await encodeTicket('gala', 1, String(purchase.sale), await readSaleSecret(site, 1, '1'));
    await site.kill(1);
    await site.editSite((file) => ({ ...file, currency: 'JPY', timeZone: 'Asia/Tokyo', region: 'JP' }));
    await site.start(1);
    await expect.poll(() => run(`admit ${code}`)).toMatchObject({ ok: true });
    const secondScan = await run(`admit ${code}`);
    const { at } = secondScan.first as { readonly at: number };
    const siteTime = formatClockTime(at, { timeZone: 'America/Los_Angeles', region: 'US' });
    expect(secondScan.message).toContain(siteTime);
    const warning = "this kiosk's site file says JPY, but the site uses USD";
    expect(await run('status')).toMatchObject({ warnings: expect.arrayContaining([expect.stringContaining(warning)]) });
    expect(site.stderr(1)).toContain(`warning: ${warning}`);
  });
});
