import { expect, it } from 'vitest';
import { bootstrapSite, event } from '../../core/tickets/fixtures';
import { createTypedKiosk } from './testing/typedKiosk';

const OK = { ok: true };
const REUSED = { ok: false, reason: 'id_reused' };

async function open() {
  const kiosk = createTypedKiosk(bootstrapSite(event('match', 50)), Date.parse('2027-01-09T12:00:00Z'));
  const setUp = [
    'buy 2',
    'hold 2 --until 18:30 --for Band',
    'hold 2 --until 18:30 --for Choir',
    'clerk add ann --pin 4711 --may all',
    'event create gala --capacity 5 --price guest=0 --comp guest',
  ];
  for (const line of setUp) expect(await kiosk.type(line)).toMatchObject(OK);
  return kiosk;
}

it.each([
  ['clerk change ann --pin 8203', 'clerk change ann --pin 9471'],
  ['clerk add ben --pin 8203', 'clerk add ben --pin 9471'],
  ['hold 1 --until 18:30 --for Lee', 'hold 1 --until 19:00 --for Lee'],
  ['hold 1 --until 2027-01-10T18:30 --for Lee', 'hold 1 --until 2027-01-11T18:30 --for Lee'],
  ['buy 1 match --pick-up Lee', 'buy 1 match --pick-up Kim'],
  ['buy 1 match', 'buy 1 match --pick-up Kim'],
  ['buy 1 gala --guest Lee', 'buy 1 gala --guest Kim'],
  ['buy 1 --hold 3-1', 'buy 1 match --hold 4-1'],
  ['void 2-1 --reason rain', 'void 2-1 --reason illness'],
])('with the id of "%s", "%s" is refused, and the first is still repeated', async (first, other) => {
  const { type } = await open();
  const responses = [];
  for (const line of [first, other, first]) responses.push(await type(`${line} --id x`));
  expect(responses).toMatchObject([OK, REUSED, OK]);
});

it('of two attempts with one id and two PINs that are on their way together, one is refused', async () => {
  const { type } = await open();
  const responses = await Promise.all(['8203', '9471'].map((pin) => type(`clerk change ann --pin ${pin} --id x`)));
  expect(responses.map(({ ok }) => ok).sort()).toEqual([false, true]);
});

it('a repeat is compared with the first attempt’s PIN, and can’t be used to guess it', async () => {
  const { type } = await open();
  const repeat = (pin: string) => type(`clerk change ann --pin ${pin} --id x`);
  await repeat('8203');
  await type('clerk change ann --pin 9471');
  expect([await repeat('9471'), await repeat('8203')]).toMatchObject([REUSED, OK]);
  expect(await Promise.all(['8201', '8202'].map(repeat))).toMatchObject([REUSED, REUSED]);
  expect(await repeat('8203')).toMatchObject(REUSED);
});

it('a package is not repeated with another name for its price', async () => {
  const { send } = await open();
  const create = (name: string) =>
    send({
      op: 'package',
      id: 'x',
      action: { kind: 'create', id: 'duo', name: 'Duo', price: 1, tickets: [{ category: 'adult', n: 2, name }] },
    });
  expect([await create('Adult'), await create('Child'), await create('Adult')]).toMatchObject([OK, REUSED, OK]);
});
