import { parseLine } from '../../../../shared/api/commandLine';
import { type Request, requestSchema } from '../../../../shared/api/requests';
import type { Response } from '../../../../shared/api/responses';
import type { Command } from '../../../../shared/commands';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import type { ShopState } from '../../../core/tickets';
import { batch } from '../../../core/tickets/fixtures';
import { DepositReports } from '../../../reports/money/deposits';
import { createSession } from '../../signIn/testing/session';
import type { HandlerDeps } from '../handler';
import { Requests } from '../requests';
import { Reprinter } from '../sales/reprint';
import { Submitter } from '../submitter';

/** The real parser and requests of kiosk 1, for its operator. The log is `shop`, and answers at once. `now` is in ms since 1970. */
export function createTypedKiosk(shop: ShopState, now = 0) {
  const commands: Command[] = [];
  const entries = new Map<number, Pick<AppliedEntry, 'value'>>();
  const engine = {
    shop,
    findSale: (id: string) => shop.sale(id),
    siteTime: now,
    isOnline: true,
    problem: null,
    ...fakeLookUps(shop),
    ledger: { unreportedSales: () => [] },
  };
  const request = async (command: Command) => {
    commands.push(command);
    entries.set(shop.applied + 1, { value: batch(command) });
    return { kind: 'applied', own: true, result: shop.apply(shop.applied + 1, batch(command))[0] };
  };
  const parts = {
    self: { id: 1 },
    engine,
    driver: { request },
    history: { readEntries: async (slot: number) => [entries.get(slot) ?? []].flat() },
    files: { site: { site: 'campus' } },
    links: { listKeys: { ids: [] } },
    outbox: { on() {} },
    window: null,
    reports: { deposits: new DepositReports(() => shop) },
    cards: {
      mark: (command: Command) => command,
      enter: () => null,
      find: () => undefined,
      findObstacle: () => null,
      findPaid: () => null,
    },
  } as unknown as HandlerDeps;
  const requests = new Requests({ ...parts, submitter: new Submitter(parts), reprinter: new Reprinter(parts) }, createSession(shop));

  /** Sends a request as a program would. What the schema rejects is refused. */
  const send = async (input: unknown): Promise<Response | { ok: false; message: string }> => {
    const { data, error } = requestSchema.safeParse(input);
    return error ? { ok: false, message: error.message } : requests.handle(data as Request, { kind: 'operator' });
  };
  const type = async (line: string) => {
    const parsed = parseLine(line, shop.venueSettings!)!;
    return parsed.ok ? send(parsed.request) : parsed;
  };
  return { send, type, commands };
}
