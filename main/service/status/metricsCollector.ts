import type { Response } from '../../../shared/api/responses';
import type { KioskView } from '../../../shared/api/service';
import { SECOND_MS } from '../../../shared/constants';

/** The upper bounds of the histogram buckets for sale latency, in seconds. */
const LATENCY_BUCKETS_SECONDS = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5] as const;

/** One line of a metric. `labels` is a text such as `peer="2"`. `suffix`, such as `_sum`, is appended to the name of a histogram. */
type Sample = readonly [labels: string, value: number, suffix?: string];

/** Counts requests, and renders the counts and the kiosk's state in the Prometheus text format. */
export class MetricsCollector {
  /** The number of responses, keyed by operation and then by outcome. */
  private readonly responseCounts = new Map<string, Map<string, number>>();
  private readonly saleLatency = { buckets: LATENCY_BUCKETS_SECONDS.map(() => 0), sum: 0, count: 0 };

  /** @param startedAt when the process started, in ms since 1970 */
  constructor(private readonly startedAt: number) {}

  /** Counts a response that took `ms` milliseconds. */
  record(response: Response, ms: number): void {
    // Operations and outcomes are few, so the maps stay small.
    const outcomes = this.responseCounts.get(response.op) ?? new Map<string, number>();
    this.responseCounts.set(response.op, outcomes);
    const outcome = response.ok ? 'ok' : response.reason;
    outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
    if (response.op !== 'buy' || !response.ok) return;
    const seconds = ms / SECOND_MS;
    for (let index = LATENCY_BUCKETS_SECONDS.length - 1; index >= 0 && seconds <= LATENCY_BUCKETS_SECONDS[index]!; index -= 1)
      this.saleLatency.buckets[index]! += 1;
    this.saleLatency.sum += seconds;
    this.saleLatency.count += 1;
  }

  render(view: KioskView, memoryBytes: number): string {
    const { kiosk, site, kiosks, events } = view;
    const peers = kiosks.filter(({ isSelf }) => !isSelf);
    const info = `kiosk="${kiosk.id}",site="${escapeLabel(site.id)}",version="${escapeLabel(view.appVersion)}",runtime="${escapeLabel(view.runtime)}"`;
    const byEvent = (field: 'sold' | 'remaining') => events.map((event): Sample => [`event="${escapeLabel(event.id)}"`, event[field]]);
    const links = peers.map(({ id, isConnected }): Sample => [`peer="${id}"`, Number(isConnected)]);
    const lags = peers.flatMap(({ id, lag }): Sample[] => (lag === null ? [] : [[`peer="${id}"`, lag]]));
    const responses = [...this.responseCounts].flatMap(([op, outcomes]) =>
      [...outcomes].map(([outcome, count]): Sample => [`op="${escapeLabel(op)}",outcome="${outcome}"`, count]),
    );
    const { buckets, sum, count } = this.saleLatency;
    return [
      gauge('info', 'Which kiosk this is.', [[info, 1]]),
      gauge('role', 'Role of this kiosk.', [[`role="${view.role}"`, 1]]),
      gauge('selling', '1 while it can sell.', Number(view.notSellingCause === null)),
      gauge('faulty', '1 if a problem keeps it from selling.', Number(view.problem !== null)),
      gauge('members', 'Members of the site.', view.memberCount),
      gauge('members_reached', 'Members that it reaches, itself included.', view.reachableMemberCount),
      gauge('generation', 'Generation of the site.', view.generation),
      gauge('applied_slot', 'Newest applied slot.', view.applied),
      gauge('pending_requests', 'Its requests with an unknown outcome.', view.pending.length),
      gauge('tickets_sold', 'Tickets sold of an event.', byEvent('sold')),
      gauge('tickets_remaining', 'Tickets left of an event.', byEvent('remaining')),
      gauge('peer_linked', '1 while another kiosk is linked.', links),
      gauge('peer_lag_slots', 'Slots that another kiosk is behind.', lags),
      formatMetric('counter', 'requests_total', 'Answered requests of clerks and clients.', responses),
      formatMetric('histogram', 'sale_seconds', 'Time to answer a buy request that sold tickets.', [
        ...LATENCY_BUCKETS_SECONDS.map((bound, index): Sample => [`le="${bound}"`, buckets[index]!, '_bucket']),
        ['le="+Inf"', count, '_bucket'],
        ['', sum, '_sum'],
        ['', count, '_count'],
      ]),
      gauge('resident_memory_bytes', 'Memory that the process holds.', memoryBytes),
      gauge('start_time_seconds', 'Start time of the process since 1970.', this.startedAt / SECOND_MS),
    ].join('');
  }
}

/** Formats a gauge that has either one value without labels, or a list of samples. */
function gauge(name: string, help: string, value: number | readonly Sample[]): string {
  return formatMetric('gauge', name, help, typeof value === 'number' ? [['', value]] : value);
}

function formatMetric(type: 'gauge' | 'counter' | 'histogram', name: string, help: string, samples: readonly Sample[]): string {
  const fullName = `quorum_kiosk_${name}`;
  const lines = samples.map(([labels, value, suffix = '']) => `${fullName}${suffix}${labels === '' ? '' : `{${labels}}`} ${value}\n`);
  return `# HELP ${fullName} ${help}\n# TYPE ${fullName} ${type}\n${lines.join('')}`;
}

function escapeLabel(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}
