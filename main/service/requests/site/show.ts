import type { LogEntryView } from '../../../../shared/api/log';
import type { Response } from '../../../../shared/api/responses';
import type { Caller } from '../../../../shared/api/service';
import { SHOW_ENTRIES_MAX, type ShowRequest } from '../../../../shared/commands/site/show';
import { sortByDate } from '../../../../shared/domain/events/eventTimes';
import { toEnglish } from '../../../../shared/i18n/messages';
import { createClientRefusal } from '../../../io/client/connection';
import { listFrozen, listReserveAlarms, listReserves } from '../../status/reserveViews';
import type { HandlerDeps } from '../handler';

/** A page of `show` ends once it has this many commands, because a larger page would block the kiosk for too long. */
const SHOW_COMMANDS_MAX = 5_000;
const SLOTS_PER_READ = 64;

/** Returns the state and one page of the log. If `caller` leaves, the request is dropped, or its page ends early. */
export async function handleShow(request: ShowRequest, deps: HandlerDeps, caller?: Caller): Promise<Response> {
  const { history, engine, driver } = deps;
  // An up-to-date log shows what has become of any lost actions. Without `from`, a program only asks for the state.
  if (request.from !== undefined && engine.isOnline) void deps.outbox.endLostWarning();
  const confirmed = request.confirm !== false && engine.problem === null && (await driver.confirm());
  // The turn begins only now, or each client would also wait for the others' confirmations.
  await caller?.waitForTurn();
  if (caller?.hasLeft()) return createClientRefusal(request, 'unreachable', 'the client has left');
  const replica = driver.view();
  const shop = engine.shop;
  const limit = Math.min(request.last ?? SHOW_ENTRIES_MAX, SHOW_ENTRIES_MAX);
  const { lastSlot } = history;
  const from = Math.max(1, history.firstSlot, request.from ?? lastSlot - limit + 1);
  const events = sortByDate(shop.events(), engine.siteTime).filter((event) => request.event === undefined || event.id === request.event);
  const reserves = listReserves(driver);
  const heldBack = listFrozen(shop);
  const alarms = listReserveAlarms(shop, reserves).map(toEnglish);
  const state = {
    events,
    ...(shop.packages.size === 0 ? {} : { packages: [...shop.packages.values()] }),
    members: replica.members.map(({ node }) => node),
    leader: replica.leader,
    applied: shop.applied,
    hash: shop.hash,
    timeZone: shop.venueSettings?.timeZone ?? 'UTC',
    ...(reserves.length === 0 ? {} : { reserves }),
    ...(heldBack.length === 0 ? {} : { heldBack }),
    ...(alarms.length === 0 ? {} : { alarms }),
  };
  // Stop at `lastSlot`, so that the page matches `state` even if more entries are applied while it is being read.
  const end = Math.min(from + limit - 1, lastSlot);
  const log: LogEntryView[] = [];
  let chunkStart = from;
  for (let commandCount = 0; chunkStart <= end && commandCount < SHOW_COMMANDS_MAX; chunkStart += SLOTS_PER_READ) {
    if (caller?.hasLeft()) break;
    const chunkEnd = Math.min(end, chunkStart + SLOTS_PER_READ - 1);
    const entries = await (request.event === undefined
      ? history.range(chunkStart, chunkEnd)
      : history.rangeForEvent(request.event, chunkStart, chunkEnd));
    for (const entry of entries) {
      log.push(entry);
      commandCount += entry.commands.length;
    }
    // Yield to the event loop, because 10,000 slots can hold hundreds of thousands of sales.
    if (chunkEnd < end) await new Promise(setImmediate);
  }
  const nextSlot = Math.min(chunkStart, end + 1);
  return {
    ok: true,
    op: 'show',
    confirmed,
    ...(confirmed ? {} : engine.dataAge),
    state,
    log,
    firstSlot: history.firstSlot,
    ...(nextSlot <= lastSlot ? { nextSlot } : {}),
  };
}
