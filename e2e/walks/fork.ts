/** A disk that lies, and a manager who knows of that only what the kiosks say. */
import { expect } from 'vitest';
import type { Random } from '../../main/simulator/random';
import type { StatusResponse } from '../../shared/commands/site/status';
import { FORK_PATTERN, startLying } from '../harness/lyingDisk';
import { listSales, sellEverywhere } from './customers';
import { listRecorded, type Sale } from './receipts';
import { hasLeader } from './steps';
import { demand, type Kiosk, type Venue, waitFor } from './venue';

/** How long a manager watches kiosks that don't sell, before doing something about it. */
const WATCH_MS = 5_000;

/**
 * Half of the other voters sell with a liar, which then forgets that, and sells with the other half. The first half returns, and the manager
 * obeys the messages. The log must then have every sale of both halves.
 * @param isLiarOn whether the liar runs, so that the second half has a majority. Otherwise it stays off until the manager has chosen a side
 */
export async function forkLog(venue: Venue, random: Random, isLiarOn: boolean): Promise<void> {
  venue.note('== a disk lies');
  const liar = random.pick(venue.running);
  const others = venue.running.filter((kiosk) => kiosk !== liar);
  const [first, second] = [others.slice(0, others.length / 2), others.slice(others.length / 2)];
  for (const kiosk of [liar, ...second]) await venue.switchOff(kiosk, 'SIGKILL');
  const forget = await startLying(liar.data);
  await sellWith(venue, random, [liar], 'first');
  await forget();
  venue.note(`the disk of ${liar} loses all that it has written meanwhile`);
  await sellWith(venue, random, [liar, ...second], 'second');
  const sales = listSales(venue);
  await Promise.all([...first, ...second, ...(isLiarOn ? [liar] : [])].map((kiosk) => venue.switchOn(kiosk)));
  await demand('the fork is named', async () =>
    [...(await venue.survey()).values()].some(({ notSelling, incidents }) => FORK_PATTERN.test(JSON.stringify([notSelling, incidents]))),
  );
  const office = await obey(venue, random, isLiarOn);
  for (const sale of sales) office.log.owed.add(sale);
}

/** Switches kiosks on, sells at all that run, and then cuts their power. */
async function sellWith(venue: Venue, random: Random, kiosks: readonly Kiosk[], side: string): Promise<void> {
  await Promise.all(kiosks.map((kiosk) => venue.switchOn(kiosk)));
  await demand('they sell', async () => [...(await venue.survey()).values()].every(({ notSelling }) => notSelling === null));
  const sales: Sale[] = [];
  for (let round = random.int(1, 3); round > 0; round -= 1) sales.push(...(await sellEverywhere(venue, random, `${side}-${round}`, true)));
  for (const kiosk of venue.running)
    await demand(`${kiosk} has all sales`, async () => (await listRecorded(sales, kiosk.data)).length === sales.length);
  await Promise.all(venue.running.map((kiosk) => venue.switchOff(kiosk, 'SIGKILL')));
}

/** Does what the messages say, until all machines sell. Returns one of them. */
async function obey(venue: Venue, random: Random, hasMajority: boolean): Promise<Kiosk> {
  const sells = (status: StatusResponse) => hasLeader(status) && status.notSelling === null;
  const findSeller = async () => [...(await venue.survey())].find(([, status]) => sells(status))?.[0];
  const office = hasMajority ? await demand('the majority sells by itself', findSeller) : await keepOneSide(venue, random, findSeller);
  await waitFor(async () => [...(await venue.survey()).values()].every(sells), WATCH_MS);
  for (const [kiosk, status] of await venue.survey()) if (!sells(status)) await venue.switchOff(kiosk, 'SIGTERM');
  for (const kiosk of venue.off) await venue.startOver(kiosk, office, true);
  expect(venue.off, 'the machines that have not started over').toEqual([]);
  for (const [kiosk, { incidents = [] }] of await venue.survey())
    for (const { text } of incidents.filter((incident) => incident.folder !== undefined && incident.kiosk === kiosk.id)) {
      const file = /: import (.*)$/.exec(text)![1]!;
      const request = { op: 'import', file, answer: 'accept' } as const;
      await demand(`${kiosk} has imported its folder`, async () => (await venue.command(kiosk, request)).ok);
    }
  return office;
}

/** "If none sells, keep either side [...]. To keep this one, switch off kiosk 1, and follow the next message here." */
async function keepOneSide(venue: Venue, random: Random, findSeller: () => Promise<Kiosk | undefined>): Promise<Kiosk> {
  expect(await waitFor(findSeller, WATCH_MS), 'a kiosk that sells without a majority').toBeUndefined();
  const statuses = [...(await venue.survey())];
  for (const [kiosk, { notSelling }] of statuses) {
    venue.note(`${kiosk} says: ${notSelling}`);
    expect(notSelling, `the message of ${kiosk}`).toMatch(FORK_PATTERN);
  }
  const listDissenters = ({ notSelling }: StatusResponse) =>
    /(?<=switch off kiosk )[\d and]+(?=,)/.exec(notSelling!)?.[0].split(' and ').map(Number);
  const [keeper, status] = random.pick(statuses.filter(([, its]) => listDissenters(its) !== undefined));
  for (const kiosk of venue.running) if (listDissenters(status)!.includes(kiosk.id)) await venue.switchOff(kiosk, 'SIGTERM');
  const seller = await waitFor(findSeller, WATCH_MS);
  if (seller !== undefined) return seller;
  expect(await venue.status(keeper)).toMatchObject({ remedy: 'recover', notSelling: expect.stringMatching(/recover at one kiosk/) });
  await venue.recover(keeper);
  return demand('the recovered kiosk sells', findSeller);
}
