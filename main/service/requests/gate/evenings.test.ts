import { expect, it } from 'vitest';
import { byDepth } from '../../../../shared/testing/depth';
import { Random } from '../../../simulator/random';
import { runEvening } from '../testing/evening';
import { Gate, Site } from '../testing/gates';

const SEED_COUNT = byDepth({ quick: 30, all: 60, nightly: 500 });

it('refuses nobody with a valid ticket, and refuses a second entry or raises an alarm', async () => {
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= SEED_COUNT; seed += 1) {
    const seen = await runEvening(new Random(seed)).catch((cause: Error) => {
      throw new Error(`seed ${seed}: ${cause.message}`, { cause });
    });
    for (const outcome of seen) outcomes.add(outcome);
  }
  expect([...outcomes].sort()).toEqual([
    'alarm for a code',
    'alarm for a sale',
    'erased',
    'intruder refused',
    'list_at_missing_gate',
    'list_in_use',
    'replaced',
    'returned',
  ]);
});

it('raises the alarm, and counts an exit, at a gate that was cut off before the presale was imported', async () => {
  const site = new Site();
  const [gate, cutOff] = [new Gate(site, 1), new Gate(site, 2)];
  const [ann, bob] = ['912340001', '912340002'];
  const fields = { kind: 'import' as const, codes: [ann, bob], events: ['match'], keepsBoth: true };
  site.changeEvent({ reentry: true, starts: new Date(0).toISOString() });
  await gate.changeList({ ...fields, name: 'Students' });
  cutOff.cutOff();
  await gate.changeList({ ...fields, name: 'Presale', takesPlaces: true });
  expect(await gate.changeList({ kind: 'erase', name: 'Students' })).toMatchObject({ said: { code: 'list_at_missing_gate' } });
  for (const code of [ann, bob]) expect(await gate.admit(code)).toMatchObject({ listName: 'Students' });
  for (const line of [ann, `${bob} --out`]) await cutOff.admit(line);
  cutOff.reconnect();
  expect([site.inside, site.alarms]).toEqual([2, ['admitted_twice']]);
  expect(await gate.admit(bob)).toMatchObject({ ok: true });
});
