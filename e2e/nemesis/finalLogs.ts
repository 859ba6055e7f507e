import { setTimeout as sleep } from 'node:timers/promises';
import type { KioskId } from '../../shared/ballot';
import type { StatusResponse } from '../../shared/commands/site/status';
import { LARGE_EVENT, makeItem } from './clients';
import type { LogDump, LogEntryView } from './logs';
import { now } from './requester';
import { type TestSite, waitUntil } from './scenario';

/** How long the site may take to agree and sell after the faults, including a restart of all kiosks. */
const AGREE_TIMEOUT_MS = 90_000;
/** How long a kiosk may take to fetch the log entries that precede a snapshot it has installed. */
const HISTORY_TIMEOUT_MS = 60_000;
const POLL_MS = 150;
/** The time limit for a status response. It is generous, because no kiosk is paused by now and only a busy machine causes delays. */
const STATUS_TIMEOUT_MS = 3_000;
const BUY_TIMEOUT_MS = 5_000;

/** An event next week, whose sales end while the site's clocks are a year ahead. No client buys its tickets. */
export const DATED_EVENT = { id: 'next-week', startsInMs: 7 * 24 * 3_600_000 };

/**
 * Reads all logs, restarts all kiosks at once, waits until they agree and sell, and reads all logs again. Call it after all faults are undone.
 * @throws Error if the site does not recover in time
 */
export async function collectFinalLogs(site: TestSite): Promise<readonly LogDump[]> {
  const dumpsBeforeRestart = await readLogs(site, 1, []);
  await site.kiosks.killAll();
  await site.kiosks.startAll();
  const members = await waitUntilSelling(site);
  await waitUntil(site, "next week's event is on sale", () => isDatedEventOnSale(site, members[0]!));
  return [...dumpsBeforeRestart, ...(await readLogs(site, 2, members))];
}

/** Reports whether wrong clocks have done no lasting harm. */
async function isDatedEventOnSale({ connections }: TestSite, kiosk: KioskId): Promise<boolean> {
  const response = await connections.ask(kiosk, { op: 'show', last: 1, event: DATED_EVENT.id });
  return response.ok && response.op === 'show' && response.confirmed && response.state.events[0]!.open;
}

/**
 * Waits until every member can sell and all have applied the same slots. Returns the members.
 * @throws Error if that takes too long
 */
export async function waitUntilSelling(site: TestSite): Promise<readonly KioskId[]> {
  let sellers: readonly KioskId[] = [];
  const isSelling = async () => {
    const statuses = await site.operator.statuses(STATUS_TIMEOUT_MS);
    const members = findAgreedMembers(statuses);
    if (members.length === 0) return false;
    if (members.join() === sellers.join())
      return new Set(statuses.filter(({ kiosk }) => members.includes(kiosk)).map(({ applied }) => applied)).size === 1;
    // Sell only once, because followers learn of a sale with a delay. If every poll sold, they would rarely be seen at the same slot.
    if (await sellEverywhere(site, members)) sellers = members;
    return false;
  };
  await waitUntil(site, 'the kiosks agree and sell', isSelling, AGREE_TIMEOUT_MS);
  return sellers;
}

/** Returns the leader's list of members if all of them are healthy and have the same list, and otherwise an empty list. */
function findAgreedMembers(statuses: readonly StatusResponse[]): readonly KioskId[] {
  const members = [...(statuses.find(({ role }) => role === 'leader')?.members ?? [])].sort();
  const agrees = (status: StatusResponse) =>
    status.majority && status.problem === null && [...status.members].sort().join() === members.join();
  return members.every((member) => statuses.some((status) => status.kiosk === member && agrees(status))) ? members : [];
}

async function sellEverywhere({ requester }: TestSite, members: readonly KioskId[]): Promise<boolean> {
  const items = [makeItem(LARGE_EVENT, 1)];
  const attempts = await Promise.all(
    members.map((kiosk) =>
      requester.ask(`site-${kiosk}`, kiosk, { op: 'buy', requestId: `site-${kiosk}:${now()}`, items }, BUY_TIMEOUT_MS),
    ),
  );
  return attempts.every(({ outcome }) => outcome.kind === 'ok');
}

/** Reads the log of every kiosk that can show it from slot 1 on. The kiosks in `required` must do so within a time limit. */
async function readLogs(site: TestSite, sequence: number, required: readonly KioskId[]): Promise<readonly LogDump[]> {
  const deadline = now() + HISTORY_TIMEOUT_MS;
  const read = async (kiosk: KioskId): Promise<LogDump[]> => {
    const complete = required.includes(kiosk);
    const entries: LogEntryView[] = [];
    for (let from: number | undefined = 1; from !== undefined;) {
      const response = await site.connections.ask(kiosk, { op: 'show', from });
      if (response.ok && response.op === 'show' && response.firstSlot <= 1) {
        entries.push(...response.log);
        from = response.nextSlot;
      } else if (!complete) return [];
      else if (now() < deadline) return sleep(POLL_MS).then(() => read(kiosk));
      else throw new Error(`kiosk ${kiosk} did not show its whole log within ${HISTORY_TIMEOUT_MS} ms`);
    }
    return [{ kiosk, sequence, complete, entries }];
  };
  return (await Promise.all(site.kiosks.all.map(read))).flat();
}
