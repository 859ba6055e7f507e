import { encodeTicket, readSaleSecret } from '../../../main/app/kiosk/testing/codes';
import type { KioskId } from '../../../shared/ballot';
import { formatId } from '../../../shared/i18n/ticketText';
import type { BuyAttempt } from '../history';
import { type TestSite, waitUntil } from '../scenario';
import { makeBuyCall, RESERVE_EVENT } from './clients';

const TIMEOUT_MS = 30_000;
/** The reasons for a refusal that have nothing to do with the ticket. A scan that is refused for one of them is repeated. */
const TRANSIENT_REASONS = ['no_majority', 'loading', 'timeout', 'unreachable', 'faulty'];

/** Checks offline admission: two tickets are scanned at a gate that is cut off, and the second is also scanned at another gate. */
export class GateCheck {
  private scanCount = 0;

  private constructor(
    private readonly site: TestSite,
    private readonly gate: KioskId,
    private readonly other: KioskId,
    private readonly sale: string,
    private readonly codes: readonly string[],
  ) {}

  /** Buys the tickets at the gate, which must be connected. */
  static async prepare(site: TestSite, gate: KioskId, requestId: string): Promise<GateCheck> {
    const { sale, tickets } = await waitUntil(site, `kiosk ${gate} sells ${requestId}`, async () => {
      const { outcome } = (await site.requester.ask(requestId, gate, makeBuyCall(requestId, 2), TIMEOUT_MS)) as BuyAttempt;
      return outcome.kind === 'ok' && outcome.answer;
    });
    const secret = await readSaleSecret(site.kiosks.site, gate, requestId);
    const codes = await Promise.all(
      tickets.map((number) => encodeTicket(site.kiosks.site, { event: RESERVE_EVENT.event, number, sale, secret }, gate)),
    );
    return new GateCheck(site, gate, site.kiosks.all.find((kiosk) => kiosk !== gate)!, sale, codes);
  }

  /** Admits both tickets offline, and the second one at the other gate too. */
  async admit(): Promise<void> {
    for (const code of this.codes) await this.expect(this.gate, code, 'admitted');
    await this.expect(this.other, this.codes[1]!, 'admitted');
  }

  /** Checks that the gate refuses a second scan of the first ticket while it is still cut off, even after a restart. */
  checkRescanRefused(): Promise<void> {
    return this.expect(this.gate, this.codes[0]!, 'already_used');
  }

  /** Checks that, once the network is back, the other gate also refuses the first ticket and lists the second as admitted twice. */
  async checkReported(): Promise<void> {
    const { site, gate, other, sale } = this;
    await waitUntil(site, `the scans of sale ${sale} are reported, with one conflict`, async () => {
      const [gateStatus, otherStatus] = await Promise.all([gate, other].map((kiosk) => site.operator.status(kiosk)));
      const conflicts = otherStatus?.warnings.filter((warning) => warning.includes(`(sale ${formatId(sale)}) was admitted twice`));
      return gateStatus?.reserve?.scans === 0 && otherStatus?.applied === gateStatus.applied && conflicts?.length === 1;
    });
    await this.expect(other, this.codes[0]!, 'already_used');
  }

  /** Scans a ticket until the kiosk decides. Throws if the verdict is not the expected one. */
  private async expect(kiosk: KioskId, code: string, verdict: string): Promise<void> {
    this.scanCount += 1;
    const request = { op: 'admit', code, gate: RESERVE_EVENT.event, id: `scan-${this.sale}-${this.scanCount}` } as const;
    await waitUntil(this.site, `kiosk ${kiosk} decides ${request.id}`, async () => {
      const response = await this.site.connections.ask(kiosk, request);
      const actual = response.ok ? 'admitted' : response.reason;
      // A cut-off gate whose clock has jumped asks which time is right. The clerk answers, and scans again.
      if (actual === 'clock_jumped') await this.site.connections.ask(kiosk, { op: 'clock', right: 'site' });
      else if (actual !== verdict && !TRANSIENT_REASONS.includes(actual))
        throw new Error(`kiosk ${kiosk}: ${request.id} is ${actual}, not ${verdict}`);
      return actual === verdict;
    });
  }
}
