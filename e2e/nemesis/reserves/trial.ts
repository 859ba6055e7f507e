import type { Random } from '../../../main/simulator/random';
import type { KioskId } from '../../../shared/ballot';
import { MAX_TICKETS_PER_BUY } from '../../../shared/constants';
import { aftermathOf } from '../aftermath';
import { formatViolations } from '../findings';
import type { ShowAttempt } from '../history';
import { drawPlan, type Means, type PlannedFault, plannedWords } from '../plan';
import { now } from '../requester';
import { type Stage, type Trial, until } from '../trial';
import { check, soldOffline } from './checker';
import { Client, RESERVED } from './clients';

const CLIENTS_PER_KIOSK = 2;
/** Sales that a kiosk must make in each cut, and again after a restart. With more than 25, a report takes two entries. */
const SALES = [3, 20] as const;
const KILLED = 0.5;
const DRAINED = 0.3;
const DRAIN_MS = 300;
const DISTURBED = 0.5;
/** Other faults begin within this time after a cut. It includes the report, which is due after two seconds. */
const DISTURBED_MS = 3_000;
/** Few enough for one buy, and enough for a reserve at every kiosk. */
const LAST_TICKETS = 90;
/** More slots than it takes to sell all reserves. */
const LAST_SLOTS = 100;

interface Round {
  /** Each of these is cut off from all others. */
  readonly cut: readonly KioskId[];
  /** These are killed and restarted while they are cut off. */
  readonly killed: readonly KioskId[];
  readonly sales: number;
  /** The cut lasts until the reserves are empty. */
  readonly drained: boolean;
  readonly afterwards: readonly PlannedFault[];
}

/** Cuts off every kiosk in turn, then all at once, and sells the event out. Each step waits for a condition, so load only delays it. */
export function reservesTrial(random: Random, kiosks: readonly KioskId[], means: Means): Trial {
  const first = random.int(0, kiosks.length - 1);
  const inTurn = [...kiosks.slice(first), ...kiosks.slice(0, first)].map((kiosk) => [kiosk]);
  // Every isolation must have a sale, and a drawn one may be too short for that. A split of three kiosks makes such short cuts.
  const otherFaults = () => drawPlan(random, kiosks, means, DISTURBED_MS).filter(({ fault }) => fault.kind !== 'isolate');
  const rounds = [...inTurn, kiosks].map((cut) => ({
    cut,
    killed: cut.filter(() => random.chance(KILLED)),
    sales: random.int(...SALES),
    drained: random.chance(DRAINED),
    afterwards: random.chance(DISTURBED) ? otherFaults() : [],
  }));
  return {
    plan: rounds.flatMap(({ cut, killed, sales, drained, afterwards }) => [
      `cut off ${cut.join('+')} for ${sales} sales, kill ${killed.join('+') || 'none'}${drained ? ', drain' : ''}`,
      ...afterwards.map((planned) => `  ${plannedWords(planned)}`),
    ]),
    async run(stage) {
      const clients = kiosks.flatMap((home) =>
        Array.from({ length: CLIENTS_PER_KIOSK }, (_, index) => new Client(`c${home}-${index + 1}`, home, kiosks, stage.requester, random)),
      );
      try {
        await rush(stage, clients, rounds);
        await sellOut(stage, clients);
      } catch (error) {
        return { problems: [(error as Error).message], figures: null };
      }
      const aftermath = await aftermathOf(stage);
      if (!aftermath.ok) return { problems: [aftermath.why], figures: null };
      await showAll(stage);
      const { violations, figures } = check(stage.history, aftermath.dumps, (await stage.kiosks.site.readSite()).events);
      return { problems: formatViolations(violations), figures };
    },
  };
}

async function rush(stage: Stage, clients: readonly Client[], rounds: readonly Round[]): Promise<void> {
  const stop = new AbortController();
  const shopping = Promise.all(clients.map((client) => client.shop(stop.signal)));
  try {
    for (const round of rounds) {
      await stocked(stage, round.cut, RESERVED.keep);
      await whileCutOff(stage, round.cut, () => Promise.all(round.cut.map((kiosk) => sellOffline(stage, kiosk, round))));
      await stage.nemesis.run(round.afterwards);
    }
  } finally {
    stop.abort();
    await shopping;
  }
}

function whileCutOff(stage: Stage, [kiosk, ...others]: readonly KioskId[], action: () => Promise<unknown>): Promise<unknown> {
  if (kiosk === undefined) return action();
  return stage.nemesis.during({ kind: 'isolate', target: kiosk }, () => whileCutOff(stage, others, action));
}

async function sellOffline(stage: Stage, kiosk: KioskId, { killed, sales, drained }: Round): Promise<void> {
  const sells = (when: string) => {
    const since = now();
    return until(stage, `kiosk ${kiosk} sells alone ${when}`, () => soldOffline(stage.history, kiosk, since).length >= sales);
  };
  await sells('after the cut');
  if (killed.includes(kiosk)) {
    await stage.nemesis.during({ kind: 'kill', target: kiosk }, async () => {});
    await sells('after its restart');
  }
  if (drained) await drain(stage, kiosk);
}

/** Buys the rest of a reserve, and then asks for one more ticket. */
function drain(stage: Stage, kiosk: KioskId): Promise<void> {
  return until(stage, `kiosk ${kiosk} has sold its whole reserve`, async () => {
    const left = (await stage.operator.status(kiosk))?.reserve?.left[0]?.n;
    const items = [{ event: RESERVED.event, category: RESERVED.category, n: Math.min(left || 1, MAX_TICKETS_PER_BUY) }];
    await stage.requester.ask(`group-${kiosk}`, kiosk, { op: 'buy', requestId: `group-${kiosk}:${now()}`, items }, DRAIN_MS);
    return left === 0;
  });
}

async function sellOut(stage: Stage, clients: readonly Client[]): Promise<void> {
  await stocked(stage, stage.kiosks.all, RESERVED.keep);
  let surplus = (await showAll(stage)) - LAST_TICKETS;
  await Promise.all(
    clients.map(async (client) => {
      while (surplus > 0) {
        const n = Math.min(surplus, MAX_TICKETS_PER_BUY);
        surplus -= n;
        await client.buy(n);
      }
    }),
  );
  // After a recall the event lends nothing more.
  if (!(await wasRecalled(stage))) await stocked(stage, stage.kiosks.all, 1);
  // Every client asks for more than is free. Smaller buys could shrink the reserves to nothing without a recall.
  const nearlyAll = (await showAll(stage)) - (stage.kiosks.all.length - 1);
  await Promise.all(
    clients.map(async (client) => {
      await client.buy(nearlyAll);
      while (await client.buy(1));
    }),
  );
}

async function wasRecalled({ kiosks, connections }: Stage): Promise<boolean> {
  const answer = await connections.ask(kiosks.all[0]!, { op: 'show', last: LAST_SLOTS });
  return (
    answer.ok &&
    answer.op === 'show' &&
    answer.log.some(({ commands }) => commands.some(({ result }) => !result.ok && result.reason === 'lent'))
  );
}

/** Waits until these kiosks are connected, have reported all their sales, and hold at least n tickets each. */
function stocked(stage: Stage, kiosks: readonly KioskId[], n: number): Promise<void> {
  return until(stage, `kiosks ${kiosks.join(', ')} have reported and hold ${n} tickets`, async () => {
    const statuses = await Promise.all(kiosks.map((kiosk) => stage.operator.status(kiosk)));
    return statuses.every((status) => status?.majority && status.reserve?.unreported.length === 0 && (status.reserve.left[0]?.n ?? 0) >= n);
  });
}

/** Records the state of all kiosks at the same slot. @returns how many tickets are left */
async function showAll(stage: Stage): Promise<number> {
  let left = 0;
  await until(stage, 'all kiosks show the same slot', async () => {
    const asked = stage.kiosks.all.map((kiosk) => stage.requester.ask(`site-${kiosk}`, kiosk, { op: 'show' }, 0));
    const shown = ((await Promise.all(asked)) as ShowAttempt[]).map(({ outcome }) => (outcome.kind === 'ok' ? outcome.answer : null));
    left = shown[0]?.events.find(({ id }) => id === RESERVED.event)?.remaining ?? 0;
    return shown.every((state) => state?.confirmed && state.applied === shown[0]?.applied);
  });
  return left;
}
