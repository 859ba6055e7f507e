/** All that a manager and fate can do to a site. */
import type { Random } from '../../main/simulator/random';
import type { StatusResponse } from '../../shared/commands/site/status';
import { refund, sellEverywhere, serveCustomers } from './customers';
import { demand, EVENT, KEEP, type Kiosk, MACHINES, type Venue, waitFor } from './venue';

/** How long a manager waits for something that need not happen. The walk then goes on without it. */
const IMPATIENCE_MS = 5_000;
/** So many rounds of sales take more numbers than a recovery's margin has. */
const BUSY_ROUNDS = 16;

/** What a step can choose from. */
interface Scene {
  readonly venue: Venue;
  readonly random: Random;
  readonly statuses: ReadonlyMap<Kiosk, StatusResponse>;
  /** The kiosks at which a manager can change something, because they have a leader. */
  readonly offices: readonly Kiosk[];
  /** The kiosks that are running or off. */
  readonly kiosks: readonly Kiosk[];
}

interface Step {
  readonly weight: number;
  /** Returns the ways in which the step can be taken now. */
  readonly list: (scene: Scene) => readonly (() => Promise<unknown>)[];
}

/** A manager may guess too few. The lost tickets are then refused until they are handed in, and their numbers may be sold again. */
export function guessUnseen(random: Random): number {
  return random.pick([0, 30]);
}

export function hasLeader({ leader, majority }: StatusResponse): boolean {
  return leader !== null && majority;
}

/** Lists a way for each of `places`, and each of `targets` that has the same log and is not revoked. */
function listPairs(places: readonly Kiosk[], targets: readonly Kiosk[], act: (at: Kiosk, target: Kiosk) => Promise<unknown>) {
  return places.flatMap((at) =>
    targets.filter(({ log, revoked }) => log === at.log && revoked === null).map((target) => () => act(at, target)),
  );
}

const STEPS: Readonly<Record<string, Step>> = {
  pair: {
    weight: 4,
    list: ({ venue, random, offices }) =>
      offices.flatMap((inviter) =>
        venue.freeMachines
          .filter((machine) => venue.reaches(machine, inviter.machine))
          .map((machine) => () => venue.pair(machine, inviter, random.chance(0.5))),
      ),
  },
  'give or take a vote': {
    weight: 3,
    list: ({ venue, statuses, offices, kiosks }) =>
      listPairs(offices, kiosks, (at, { id }) => {
        const change = statuses.get(at)!.members.includes(id) ? 'remove' : 'add';
        return venue.command(at, { op: 'change', change, kiosk: id, timeoutMs: IMPATIENCE_MS });
      }),
  },
  retire: {
    weight: 2,
    list: ({ venue, offices }) =>
      listPairs(offices, venue.kiosks, async (at, target) => {
        const response = await venue.command(at, { op: 'retire', kiosk: target.id, timeoutMs: IMPATIENCE_MS });
        if (response.ok || response.reason === 'timeout') target.revoked = 'retired';
      }),
  },
  steal: {
    weight: 1,
    list: ({ venue, kiosks }) =>
      listPairs(venue.running, kiosks, async (at, target) => {
        await venue.switchOff(target, 'SIGKILL');
        target.revoked = 'stolen';
        // Otherwise the theft is never reported.
        if (at !== target) await venue.command(at, { op: 'stolen', kiosks: [target.id] });
      }),
  },
  wipe: {
    weight: 2,
    list: ({ venue, kiosks }) =>
      kiosks.map((kiosk) => async () => {
        await venue.wipe(kiosk);
        await venue.switchOn(kiosk);
      }),
  },
  'switch off': {
    weight: 3,
    list: ({ venue, random }) => venue.running.map((kiosk) => () => venue.switchOff(kiosk, random.pick(['SIGKILL', 'SIGTERM']))),
  },
  'switch on': { weight: 3, list: ({ venue }) => venue.off.map((kiosk) => () => venue.switchOn(kiosk)) },
  cut: {
    weight: 2,
    list: ({ venue, random }) => venue.running.map((kiosk) => () => venue.cut([...new Set([kiosk.machine, random.pick(MACHINES)])])),
  },
  mend: { weight: 3, list: ({ venue }) => (venue.hasCuts ? [() => venue.mend()] : []) },
  'recover by mistake': {
    weight: 3,
    list: ({ venue, random, statuses }) =>
      venue.running
        .filter((kiosk) => statuses.get(kiosk)!.members.some((member) => member !== kiosk.id))
        .map((kiosk) => async () => {
          // A free machine stays within reach, so that the new log can grow.
          await venue.cut([kiosk.machine, ...venue.freeMachines.slice(0, 1)]);
          await waitFor(async () => (await venue.status(kiosk)).remedy !== null, IMPATIENCE_MS);
          await venue.recover(kiosk, guessUnseen(random));
        }),
  },
  'back up': {
    weight: 1,
    list: ({ venue, statuses }) =>
      venue.running.filter((kiosk) => statuses.get(kiosk)!.applied > 0).map((kiosk) => () => venue.backUp(kiosk)),
  },
  restore: {
    weight: 2,
    list: ({ venue, random }) =>
      [...venue.freeMachines, ...venue.off.map(({ machine }) => machine)].map(
        (machine) => () => venue.restore(random.pick(venue.backups), machine, guessUnseen(random)),
      ),
  },
  'start over': {
    weight: 2,
    list: ({ venue, random, offices, kiosks }) =>
      offices.flatMap((inviter) =>
        kiosks
          .filter((old) => old !== inviter && venue.reaches(old.machine, inviter.machine))
          .map((old) => () => venue.startOver(old, inviter, random.chance(0.5))),
      ),
  },
};

/** Founds a site, and pairs further voters. Resolves once each has a reserve. */
export async function openSite(venue: Venue, voterCount: number): Promise<void> {
  const founder = await venue.found();
  for (const machine of MACHINES.slice(1, voterCount))
    await demand(`machine ${machine} has joined`, async () => (await venue.pair(machine, founder, true)) ?? false);
  await demand('each kiosk has a reserve', async () => [...(await venue.survey()).values()].every(({ reserve }) => reserve?.left.length));
}

/** Three of five voters sell on alone, and are then stolen. One of the others recovers, and the last one starts over. */
export async function stealMajority(venue: Venue, random: Random): Promise<void> {
  venue.note('== steal a majority');
  const survivor = random.pick(venue.running);
  const other = random.pick(venue.running.filter((kiosk) => kiosk !== survivor));
  for (const kiosk of [survivor, other]) await venue.switchOff(kiosk, 'SIGTERM');
  const stolen = venue.running;
  await demand('the three sell', async () => [...(await venue.survey()).values()].every(({ notSelling }) => notSelling === null));
  await serveCustomers(venue, random, 'theft');
  for (const kiosk of stolen) {
    await venue.giveUp(kiosk);
    kiosk.revoked = 'stolen';
    kiosk.end = 'with_thief';
  }
  await venue.switchOn(survivor);
  await venue.command(survivor, { op: 'stolen', kiosks: stolen.map(({ id }) => id) });
  await demand(`${survivor} offers to recover`, async () => (await venue.status(survivor)).remedy === 'recover');
  await venue.recover(survivor, 30);
  await demand(`${survivor} leads`, async () => hasLeader(await venue.status(survivor)));
  await venue.startOver(other, survivor, true);
}

/**
 * Two of three voters work on alone, and are then lost with their disks. They refund sales, and perhaps borrow far more than the survivor
 * knows of, so the numbers that they sell last lie beyond any count that the cash can show. The survivor recovers.
 */
export async function loseBusyLog(venue: Venue, random: Random, lendsMore: boolean): Promise<void> {
  venue.note('== lose a log that refunds and lends');
  const survivor = random.pick(venue.running);
  await venue.switchOff(survivor, 'SIGTERM');
  const lost = venue.running;
  const awaitAll = (what: string, holds: (status: StatusResponse) => boolean) =>
    demand(what, async () => [...(await venue.survey()).values()].every(holds));
  await awaitAll('the two sell', ({ notSelling }) => notSelling === null);
  const refunded = [];
  for (let round = 1; round <= BUSY_ROUNDS; round += 1) refunded.push(...(await sellEverywhere(venue, random, `refunded-${round}`)));
  if (lendsMore) {
    await venue.command(lost[0]!, { op: 'event', action: { kind: 'change', event: EVENT, keep: 5 * KEEP } });
    await awaitAll('the reserves have grown', ({ reserve }) => (reserve?.left[0]?.n ?? 0) > KEEP);
  }
  // The first sales take up the numbers that the reserves have returned.
  for (const round of lendsMore ? [1, 2, 3, 4, 5, 6] : [1]) await sellEverywhere(venue, random, `kept-${round}`);
  for (const sale of refunded) await refund(venue, random.pick(lost), `undo-${sale.requestId}`, sale);
  for (const kiosk of lost) {
    await venue.giveUp(kiosk);
    kiosk.end = 'destroyed';
  }
  await venue.switchOn(survivor);
  await demand(`${survivor} offers to recover`, async () => (await venue.status(survivor)).remedy === 'recover');
  await venue.recover(survivor, 200);
  await demand(`${survivor} leads`, async () => hasLeader(await venue.status(survivor)));
}

/** Takes one of the steps that are possible now, and gives the kiosks time to find each other. */
export async function takeStep(venue: Venue, random: Random): Promise<void> {
  const statuses = await venue.survey();
  const offices = venue.running.filter((kiosk) => hasLeader(statuses.get(kiosk)!));
  const scene = { venue, random, statuses, offices, kiosks: [...venue.running, ...venue.off] };
  const choices = Object.entries(STEPS).flatMap(([name, { weight, list }]) => {
    const ways = list(scene);
    return ways.length === 0 ? [] : Array.from({ length: weight }, () => ({ name, ways }));
  });
  const { name, ways } = random.pick(choices);
  venue.note(`== ${name}`);
  await random.pick(ways)();
  await waitFor(() => isSettled(venue), IMPATIENCE_MS);
}

/** Reports whether each kiosk has a leader that can expect one. */
async function isSettled(venue: Venue): Promise<boolean> {
  const statuses = [...(await venue.survey())];
  return statuses.every(
    ([kiosk, status]) =>
      hasLeader(status) ||
      status.remedy === 'start_over' ||
      !statuses.some(
        ([other, its]) => other.log === kiosk.log && venue.reaches(other.machine, kiosk.machine) && venue.hasVoters(other, its),
      ),
  );
}
