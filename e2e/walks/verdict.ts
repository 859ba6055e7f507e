/** Checks the end of a walk against what customers were told. */
import { expect } from 'vitest';
import type { AuditResult } from '../../main/maintenance/operator/audit';
import { SalesTotals } from '../../main/reports/sales/salesTotals';
import type { Request } from '../../shared/api/requests';
import { isFinal, type Response, type ShowResponse } from '../../shared/api/responses';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { SHOW_ENTRIES_MAX } from '../../shared/commands/site/show';
import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { programCommand, programEnvironment, TestProcess } from '../harness/process';
import { listSales } from './customers';
import { answerQuestion, readShop } from './question';
import { listRecorded, type Receipt, type Sale, type Ticket } from './receipts';
import { demand, EVENT, type Kiosk, type Log, PRICE, type Venue } from './venue';

/** A sale that the site has. Its id in the log differs from the one on its tickets if a request that timed out has taken that. */
interface Entry {
  readonly sale: Sale;
  readonly loggedId: string;
}

/** What tells a sale from all others. A request that is sent, and then served from the reserve, has two sets of numbers. */
const identify = (requestId: string, numbers: readonly number[]) => `${requestId} ${numbers}`;

export class Verdict {
  private requestCount = 0;
  /** The number of tickets in each sale that the verdict has made itself. */
  private readonly ownSales = new Map<string, number>();

  constructor(
    private readonly venue: Venue,
    private readonly log: Log,
  ) {}

  async check(): Promise<void> {
    const { venue, log } = this;
    venue.note('== the verdict');
    for (const { data } of venue.running) for (const receipt of await listRecorded(venue.receipts, data)) log.owed.add(receipt);
    const newNumbers = await this.sellEverywhere();
    const entries = await this.findSales();
    const valid = await this.admitAll(entries);
    const numbers = valid.map(({ number }) => number);
    await this.checkAlarms(numbers.filter((number, index) => numbers.indexOf(number) !== index));
    newNumbers.push(...(await this.sellOut()), ...(await this.answerAfterLoss(entries)));
    // The rest is written off blindly, which must still free no number that the log has.
    for (const { id } of await this.listWriteOffs()) await this.writeOff(id);
    newNumbers.push(...(await this.sellOut()));
    expect(
      newNumbers.filter((number, index) => numbers.includes(number) || newNumbers.indexOf(number) !== index),
      'the numbers that the site sells again',
    ).toEqual([]);
    for (const { sale, loggedId } of entries.filter((entry) => valid.includes(entry.sale.tickets[0]!))) {
      const tickets = sale.tickets.map(({ number }) => ({ number }));
      const response = await this.ask({ op: 'void', sale: loggedId, tickets, manager: true, id: this.newId() });
      expect(response, `the refund of ${sale.id}`).toMatchObject({ ok: true, tickets: sale.tickets.map(({ number }) => number) });
    }
    const refunded = [...entries.map(({ sale }) => sale.tickets.length), ...(await this.refundUntold())];
    await this.checkBooks([...refunded, ...this.ownSales.values()], refunded);
  }

  /** Sells a ticket at each running kiosk, and checks that all have one log. Returns the numbers. */
  private async sellEverywhere(): Promise<number[]> {
    const { running } = this.venue;
    const numbers: number[] = [];
    for (const kiosk of running) {
      const response = await this.buy(1, kiosk);
      expect(response, `a sale at ${kiosk}`).toMatchObject({ ok: true });
      numbers.push(...(response as BuyResponse).tickets);
    }
    await this.awaitSameLog();
    return numbers;
  }

  private async buy(n: number, at?: Kiosk): Promise<Response> {
    const id = this.newId();
    const response = await this.ask({ op: 'buy', items: [{ n }], id }, at);
    if (response.ok) this.ownSales.set(identify(id, (response as BuyResponse).tickets), n);
    return response;
  }

  private async awaitSameLog(): Promise<void> {
    await demand('all kiosks have the same log', async () => {
      const responses = await Promise.all(this.venue.running.map((kiosk) => this.ask({ op: 'show', last: 1 }, kiosk)));
      return new Set(responses.map((response) => (response as ShowResponse).state.hash)).size === 1;
    });
  }

  private async listLoggedSales() {
    const { log } = (await this.ask({ op: 'show', from: 1, last: SHOW_ENTRIES_MAX })) as ShowResponse;
    return log
      .flatMap(({ commands }) => commands)
      .flatMap(({ op, requestId, result }) => {
        if (!result.ok || result.duplicate) return [];
        if (op === 'buy') return { requestId, sale: result.sale, items: result.items };
        return op === 'import' || op === 'settle' ? result.sales : [];
      });
  }

  /** Checks that the log has no sale twice, and each that it owes. Returns those that it has. */
  private async findSales(): Promise<Entry[]> {
    const logged = await this.listLoggedSales();
    return listSales(this.venue).flatMap((sale) => {
      const numbers = String(sale.tickets.map(({ number }) => number));
      const matches = logged.filter(({ requestId, items }) => requestId === sale.requestId && String(items[0]!.tickets) === numbers);
      expect(this.log.owed.has(sale) ? [1] : [0, 1], `how often the log has sale ${sale.id}`).toContain(matches.length);
      return matches.map((match) => ({ sale, loggedId: match.sale }));
    });
  }

  /** Brings every ticket to a gate, which must admit it unless it was refunded or used. Returns those that are not refunded. */
  private async admitAll(entries: readonly Entry[]): Promise<Ticket[]> {
    const { receipts } = this.venue;
    const valid: Ticket[] = [];
    const admitted = new Set<number>();
    for (const { sale } of entries)
      for (const ticket of sale.tickets) {
        const refunds = receipts.filter((receipt) => receipt.kind === 'refund' && receipt.sale === sale);
        const scans = receipts.filter((receipt) => receipt.kind === 'admission').filter((scan) => scan.ticket.number === ticket.number);
        const isOwed = (some: readonly Receipt[]) => some.some((receipt) => this.log.owed.has(receipt));
        const wasUsed = isOwed(scans.filter((scan) => scan.ticket === ticket));
        const mayBeValid = !isOwed(refunds);
        const allowed = [
          ...(refunds.length > 0 ? ['already_void'] : []),
          // A number admits one person, even if it was sold twice.
          ...(mayBeValid && (scans.length > 0 || admitted.has(ticket.number)) ? ['already_used'] : []),
          ...(mayBeValid && !wasUsed && !admitted.has(ticket.number) ? ['admitted'] : []),
        ];
        const response = await this.ask({ op: 'admit', code: ticket.code, gate: EVENT, id: this.newId() });
        const outcome = response.ok ? 'admitted' : response.reason;
        expect(allowed, `ticket ${ticket.number} of sale ${sale.id} (${response.ok ? outcome : response.message})`).toContain(outcome);
        if (response.ok) admitted.add(ticket.number);
        if (outcome !== 'already_void') valid.push(ticket);
      }
    this.venue.note(`the site has ${entries.length} of ${listSales(this.venue).length} sales, and has admitted ${admitted.size} tickets`);
    return valid;
  }

  private async checkAlarms(doubled: readonly number[]): Promise<void> {
    if (doubled.length > 0) this.venue.note(`sold twice: ${doubled.join(' ')}`);
    for (const [kiosk, { warnings }] of await this.venue.survey())
      for (const number of doubled)
        expect(warnings.join('\n'), `the warnings of ${kiosk}`).toContain(`ticket ${number} of ${EVENT} was sold twice`);
  }

  /**
   * Answers the question after a loss, and sells what comes free. No customer may have such a number, even if the log lacks the sale. Call
   * it once all else is sold out. Returns the numbers.
   */
  private async answerAfterLoss(entries: readonly Entry[]): Promise<number[]> {
    const { venue, log } = this;
    const isRefunded = (sale: Sale) => venue.receipts.some((receipt) => receipt.kind === 'refund' && receipt.sale === sale);
    const missing = listSales(venue).filter((sale) => !isRefunded(sale) && !entries.some((entry) => entry.sale === sale));
    const numbers: number[] = [];
    for (const { id } of await this.listWriteOffs()) {
      const state = await this.show();
      const shop = await readShop(venue.running[0]!, state.applied);
      if (shop.reserves.get(id)?.state === 'written_off') continue;
      const answer = answerQuestion(shop, state, id, log, missing);
      if (answer.requests.length === 0) continue;
      venue.note(
        `from ${id}, the manager answers "${answer.answer}"${answer.isProposed ? ', as proposed' : ''}, which frees ${answer.freed}`,
      );
      for (const request of answer.requests)
        expect(await this.ask({ ...request, id: this.newId() }), `the write-off of ${request.reserve}`).toMatchObject({ ok: true });
      const freed = await this.sellOut();
      expect(
        answer.promised.filter((number) => freed.includes(number)),
        'the seats of lost sales that are sold again',
      ).toEqual([]);
      expect(freed.length, 'the tickets that have gone back on sale').toBe(answer.freed);
      numbers.push(...freed);
    }
    return numbers;
  }

  /** Returns the reserves that a write-off can free, and then what is frozen, to which their numbers may pass. */
  private async listWriteOffs() {
    const { reserves = [], heldBack = [] } = await this.show();
    return [...reserves.filter(({ state }) => state === 'lost' || state === 'written_off'), ...heldBack];
  }

  private async show(): Promise<ShowResponse['state']> {
    return ((await this.ask({ op: 'show', last: 1 })) as ShowResponse).state;
  }

  private async writeOff(reserve: string): Promise<void> {
    const response = await this.ask({ op: 'write-off', reserve, soldUpTo: [{ event: EVENT, upTo: 0 }], id: this.newId() });
    expect(response, `the write-off of ${reserve}`).toMatchObject({ ok: true });
  }

  /** Sells all that is on sale. Returns the numbers. */
  private async sellOut(): Promise<number[]> {
    const numbers: number[] = [];
    await demand('the event is sold out', async () => {
      const { events, reserves = [] } = await this.show();
      const lost = reserves.flatMap(({ state, items }) => (state === 'lost' ? items[0]!.tickets : []));
      const n = Math.min(MAX_TICKETS_PER_BUY, events[0]!.remaining - lost.length);
      if (n === 0) return true;
      const response = await this.buy(n);
      if (response.ok) numbers.push(...(response as BuyResponse).tickets);
      return false;
    });
    return numbers;
  }

  /**
   * Refunds the sales that no customer was told of, because their requests timed out. Those that the log has cancelled are refused, and are no
   * sales. Returns the number of tickets in each of the others.
   */
  private async refundUntold(): Promise<number[]> {
    const told = listSales(this.venue).map(({ requestId, tickets }) =>
      identify(
        requestId,
        tickets.map(({ number }) => number),
      ),
    );
    const sizes: number[] = [];
    for (const { requestId, sale, items } of await this.listLoggedSales()) {
      const { tickets } = items[0]!;
      const key = identify(requestId, tickets);
      if (told.includes(key) || this.ownSales.has(key)) continue;
      const refund = await this.ask({ op: 'void', sale, tickets: tickets.map((number) => ({ number })), manager: true, id: this.newId() });
      if (refund.ok) sizes.push(tickets.length);
    }
    return sizes;
  }

  /** Compares the audit and Reports of every kiosk with the walk's own record, which lists the number of tickets in each sale and refund. */
  private async checkBooks(sales: readonly number[], refunds: readonly number[]): Promise<void> {
    const { running } = this.venue;
    const [sold, returned] = [sales, refunds].map((sizes) => sizes.reduce((sum, size) => sum + size, 0)) as [number, number];
    const record = { sales: sales.length, taken: PRICE * sold, returned, givenBack: PRICE * returned };
    this.venue.note(`the books must say ${JSON.stringify(record)}`);
    await this.awaitSameLog();
    await Promise.all(running.map((kiosk) => this.venue.switchOff(kiosk, 'SIGTERM')));
    const command = [...programCommand('audit'), ...running.map(({ data }) => data), '--site', running[0]!.siteFile, '--json'];
    const { status, stdout, stderr } = await new TestProcess(command, { env: programEnvironment() }).finish();
    expect(status, `the audit: ${stdout}${stderr}`).toBe(0);
    const audits = stdout
      .trim()
      .split('\n')
      .map((line) => (JSON.parse(line) as AuditResult).totals);
    expect(audits, 'the totals of the audit').toMatchObject(running.map(() => record));
    for (const kiosk of running) {
      const { sales: count, cents, refundedTickets, refundedCents, cash, card } = await readReport(kiosk);
      expect({ sales: count, taken: cents, returned: refundedTickets, givenBack: refundedCents }, `Reports at ${kiosk}`).toEqual(record);
      expect(cash + card, `the takings in Reports at ${kiosk}`).toBe(record.taken - record.givenBack);
    }
  }

  /** Repeats a request until its response is final. By default, the running kiosks take turns. */
  private ask(request: Request, at?: Kiosk): Promise<Response> {
    const { running } = this.venue;
    const kiosk = at ?? running[this.requestCount % running.length]!;
    return demand(`${kiosk} has answered ${JSON.stringify(request)}`, async () => {
      const response = await this.venue.ask(kiosk, request);
      return (
        isFinal(response) &&
        (response.ok ? !('confirmed' in response) || response.confirmed : response.reason !== 'unreachable') &&
        response
      );
    });
  }

  private newId(): string {
    this.requestCount += 1;
    return `verdict-${this.requestCount}`;
  }
}

/** Returns the totals that Reports shows for a kiosk's log. */
async function readReport(kiosk: Kiosk) {
  const shop = await readShop(kiosk);
  const salesTotals = new SalesTotals({ shop: () => shop, venueSettings: () => shop.venueSettings!, kioskName: String });
  return (await salesTotals.report({})).totals;
}
