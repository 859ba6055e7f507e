import { isFinal } from '../../../../shared/api/responses';
import { SYSTEM_CLERK } from '../../../../shared/constants';
import type { ReserveSale, TicketNumbers } from '../../../../shared/domain/reserves/reserves';
import type { Doubt } from '../../../../shared/domain/reserves/withheld';
import { AUTO_ID_PREFIX } from '../../../core/engine';
import { findTicketIndex, planWithholding, type ShopReader } from '../../../core/tickets';
import { sha256 } from '../../../lib/hash';
import { withTimeout } from '../../../lib/timeout';
import { visitAll } from '../../../lib/visitAll';
import { type HandIn, readHandIn } from '../../../maintenance/handIn';
import type { StatusDeps } from '../../status/status';
import type { SaleBarrier, Submitter } from '../submitter';

type HandedInLog = NonNullable<HandIn['log']>;

const DIGEST_LENGTH = 16;

interface Deps extends Pick<StatusDeps, 'self' | 'engine' | 'log'> {
  readonly driver: Pick<StatusDeps['driver'], 'confirm'>;
  readonly incidents: Pick<StatusDeps['incidents'], 'listFoldersToImport'>;
  readonly getSubmitter: () => Pick<Submitter, 'newRequestId' | 'buildBaseFields' | 'submit'>;
}

/**
 * Withholds the numbers that were sold in the logs that this kiosk has set aside, before it sells. Nobody has looked at those logs, so their
 * sales are not entered, and the log bounds how many numbers go off sale. Every start compares them with the log until they are imported.
 * An import waits for this too, because numbers that are withheld after their sale has arrived would stay so.
 */
export class SetAsideSales implements SaleBarrier {
  /** The command version of the log for which all is done. An older one can't withhold, so the work follows when the update is finished. */
  private doneVersion: number | null = null;
  private attempt: Promise<void> | null = null;
  private readonly hasFolders: boolean;

  constructor(
    private readonly deps: Deps,
    private readonly read: (folder: string) => Promise<Pick<HandIn, 'log'>> = readHandIn,
  ) {
    this.hasFolders = deps.incidents.listFoldersToImport().length > 0;
  }

  get isOpen(): boolean {
    return !this.hasFolders || this.doneVersion === this.deps.engine.shop.commandsVersion;
  }

  /** Call it regularly, so that the numbers also go off sale if nobody buys at this kiosk. */
  tick(): void {
    if (!this.isOpen && this.deps.engine.isOnline) void this.start();
  }

  async wait(timeoutMs: number): Promise<void> {
    await withTimeout(this.start(), timeoutMs, 'withholding').catch(() => {});
  }

  private start(): Promise<void> {
    this.attempt ??= this.withholdAll().finally(() => {
      this.attempt = null;
    });
    return this.attempt;
  }

  private async withholdAll(): Promise<void> {
    const { engine, driver, incidents } = this.deps;
    // A log in which this incarnation votes has passed the fork. So a member that restarts without a network can still sell its reserve.
    if (!engine.shop.isMember(engine.config.self.incarnation) && !(await driver.confirm())) return;
    const { commandsVersion } = engine.shop;
    for (const folder of incidents.listFoldersToImport()) if (!(await this.withhold(folder))) return;
    this.doneVersion = commandsVersion;
  }

  /** Returns false if it has to be tried again. */
  private async withhold(folder: string): Promise<boolean> {
    const { self, engine, log, getSubmitter } = this.deps;
    const data = await this.read(folder).catch(({ message }: Error) => log(`${folder} can't be read: ${message}`));
    if (!data?.log) return true;
    const digest = sha256(data.log.sales.map(({ sale }) => sale.secret).join()).slice(0, DIGEST_LENGTH);
    const doubt: Doubt = { kind: 'outvoted', kiosk: self.id, log: digest };
    const numbers = await listMissingNumbers(engine.shop, data.log);
    const submitter = getSubmitter();
    for (const action of planWithholding(engine.shop, doubt, numbers)) {
      const base = submitter.buildBaseFields({ id: `${AUTO_ID_PREFIX}${submitter.newRequestId()}`, clerk: SYSTEM_CLERK });
      const response = await submitter.submit({ op: 'withhold', ...base, action });
      if (!response.ok && !isFinal(response)) return false;
    }
    return true;
  }
}

/** Returns the numbers of the tickets that are valid or used in another log, and that `shop` lacks. */
async function listMissingNumbers({ sales }: ShopReader, log: HandedInLog): Promise<TicketNumbers[]> {
  const isKnown = (sale: ReserveSale, event: string, number: number) => {
    const own = sales.findReported(sale);
    return own !== null && findTicketIndex(own, event, number) !== -1;
  };
  // A request that was undecided there may have been served here.
  const uncertain = log.uncertain?.sales.filter(({ sale }) => sales.findByRequest(sale.requestId) === null) ?? [];
  const missing: TicketNumbers[] = [];
  await visitAll([...log.sales, ...uncertain], ({ sale, history: { reversals, admissions } }) => {
    const isTaken = (index: number) =>
      !reversals.some(({ ticketIndexes }) => ticketIndexes.includes(index)) || admissions.some(({ ticketIndex }) => ticketIndex === index);
    const tickets = sale.items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => ({ event, number })));
    for (const [index, { event, number }] of tickets.entries())
      if (isTaken(index) && !isKnown(sale, event, number)) missing.push({ event, tickets: [number] });
  });
  return missing;
}
