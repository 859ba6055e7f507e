// @slow: it runs for seconds.

import { expect, it } from 'vitest';
import { refusalFactory } from '../../../shared/api/responses';
import type { Command } from '../../../shared/commands';
import { messageFields } from '../../../shared/i18n/messages';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrap, event, fakeKey, recovery } from '../../core/tickets/fixtures';
import { generateResetCode, hashResetCode } from '../../io/site/backupCode';
import { resultToResponse } from '../requests/submitter';
import { PinReset } from './pinReset';
import { createSession, hashTestPin } from './testing/session';

const [OLD_PIN, NEW_PIN] = ['4711', '7294'];
const WRONG_CODE = { said: { code: 'reset_code_wrong' } };

/** Returns a kiosk of a site with the manager Mia, the seller Ann and a reset code. */
function createKiosk() {
  const code = generateResetCode();
  const shop = new ShopState();
  const pin = hashTestPin(OLD_PIN);
  shop.apply(1, { ...bootstrap(event('match', 10)), manager: { id: 'mia', name: 'Mia', pin, resetCodeHash: hashResetCode(code) } });
  applyOne(shop, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', permissions: ['sell'], pin } });
  const fake = { hasMajority: true, submitted: [] as Command[], onSubmit: () => {} };
  const pinReset = new PinReset({
    engine: { shop },
    driver: { confirm: async () => fake.hasMajority },
    log: () => undefined,
    submitter: {
      buildBaseFields: ({ clerk = '' }) => ({ requestId: `reset${fake.submitted.length}`, kiosk: 1, clerk, issued: 0, at: 0 }),
      async submit(command) {
        fake.submitted.push(command);
        fake.onSubmit();
        if (fake.hasMajority) return resultToResponse('clerk', command.requestId, applyOne(shop, command));
        return refusalFactory('clerk', command.requestId)('no_majority', messageFields('stopped'));
      },
    },
  });
  const session = createSession(shop, { pinReset });
  const reset = (fields = {}) => pinReset.run({ code, clerk: 'mia', pin: NEW_PIN, ...fields });
  const acceptsPin = async (digits: string) => (await session.signIn('mia', digits)).ok;
  return { code, shop, fake, session, reset, acceptsPin };
}

it('sets a PIN once, however the code is typed, and the log never has the code', async () => {
  const { code, fake, session, reset, acceptsPin } = createKiosk();
  expect(session.view().hasResetCode).toBe(true);
  expect(await reset({ code: code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o') })).toBe('everywhere');
  expect([await acceptsPin(OLD_PIN), await acceptsPin(NEW_PIN)]).toEqual([false, true]);
  expect(session.view().hasResetCode).toBe(false);
  expect(fake.submitted).toMatchObject([{ clerk: 'mia' }]);
  await expect(reset({ pin: '8316' })).rejects.toMatchObject(WRONG_CODE);
  expect(JSON.stringify(fake.submitted).replaceAll('-', '')).not.toContain(code.replaceAll('-', ''));
});

it.each([true, false])('a mistake neither sets a PIN nor uses the code up (majority: %s)', async (hasMajority) => {
  const { shop, fake, reset, acceptsPin } = createKiosk();
  fake.hasMajority = hasMajority;
  for (const code of ['', generateResetCode(), shop.resetCodeHash]) await expect(reset({ code })).rejects.toMatchObject(WRONG_CODE);
  for (const clerk of ['ann', 'nobody']) await expect(reset({ clerk })).rejects.toMatchObject({ said: { code: 'reset_needs_manager' } });
  await expect(reset({ pin: '1234' })).rejects.toMatchObject({ said: { code: 'trivial_pin' } });
  expect(fake.submitted).toEqual([]);
  expect(await acceptsPin(OLD_PIN)).toBe(true);
});

it('only the newest code works, also after a snapshot', async () => {
  const { shop, reset } = createKiosk();
  const code = generateResetCode();
  applyOne(shop, { op: 'reset-code', hash: hashResetCode(code) });
  expect(new ShopState(shop.snapshot()).resetCodeHash).toBe(hashResetCode(code));
  await expect(reset()).rejects.toMatchObject(WRONG_CODE);
  expect(await reset({ code })).toBe('everywhere');
});

it('without a majority the new PIN allows a recovery, and then enters the log without signing the manager out', async () => {
  const { shop, fake, session, reset, acceptsPin } = createKiosk();
  fake.hasMajority = false;
  expect(await reset()).toBe('here');
  expect([await acceptsPin(OLD_PIN), await acceptsPin(NEW_PIN)]).toEqual([false, true]);
  const approved = await session.authorize({ op: 'recover', site: 'x', nothingSince: true }, { clerk: 'mia', pin: NEW_PIN });
  expect(approved).toMatchObject({ approver: 'mia' });
  shop.apply(shop.applied + 1, { ...recovery(), keys: [fakeKey(2, 'stolen')] });
  fake.hasMajority = true;
  await expect.poll(() => shop.resetCodeHash).toBeNull();
  expect(session.view().state).toBe('signed_in');
});

it('a PIN that waits for the log ends when the kiosk learns that the code was used elsewhere', async () => {
  const { code, shop, fake, session, reset, acceptsPin } = createKiosk();
  fake.hasMajority = false;
  await reset();
  expect(await acceptsPin(NEW_PIN)).toBe(true);
  const action = { kind: 'change', target: 'mia', pin: hashTestPin('8316') } as const;
  applyOne(shop, { op: 'clerk', kiosk: 2, action, resetCodeHash: hashResetCode(code) });
  expect(session.view().state).toBe('signed_out');
  expect(await acceptsPin(NEW_PIN)).toBe(false);
  expect(applyOne(shop, fake.submitted[0]!)).toMatchObject({ ok: false, ...WRONG_CODE });
});

it('says so if the code is replaced just before the log gets the new PIN', async () => {
  const { shop, fake, reset, acceptsPin } = createKiosk();
  fake.onSubmit = () => void applyOne(shop, { op: 'reset-code', hash: hashResetCode(generateResetCode()) });
  await expect(reset()).rejects.toMatchObject(WRONG_CODE);
  expect([await acceptsPin(OLD_PIN), await acceptsPin(NEW_PIN)]).toEqual([true, false]);
});

it('of two PINs that wait for the log, the later one is sent until it gets there, and stays valid meanwhile', async () => {
  const { shop, fake, reset, acceptsPin } = createKiosk();
  fake.hasMajority = false;
  await reset({ pin: '8316' });
  await reset();
  fake.submitted.length = 0;
  await expect.poll(() => fake.submitted.length).toBeGreaterThan(0);
  expect(await acceptsPin(NEW_PIN)).toBe(true);
  fake.hasMajority = true;
  await expect.poll(() => shop.resetCodeHash).toBeNull();
  expect(await acceptsPin(NEW_PIN)).toBe(true);
});
