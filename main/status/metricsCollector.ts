import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';

/** The upper bounds of the histogram buckets for sale latency, in seconds. */
const BUCKETS_S = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5] as const;
const MS_PER_SECOND = 1_000;

interface Histogram {
  readonly buckets: number[];
  sum: number;
  count: number;
}

/** Counts requests, and renders the counts and the kiosk's state in the Prometheus text format. */
export class MetricsCollector {
  /** The number of responses, keyed by operation and then by outcome. */
  private readonly responseCounts = new Map<string, Map<string, number>>();
  private readonly saleLatency: Histogram = { buckets: BUCKETS_S.map(() => 0), sum: 0, count: 0 };

  constructor(private readonly startedAt: number) {}

  record(response: Response, ms: number): void {
    // Operations and outcomes are few, so the maps stay small.
    const outcomes = this.responseCounts.get(response.op) ?? new Map<string, number>();
    this.responseCounts.set(response.op, outcomes);
    const outcome = response.ok ? 'ok' : response.reason;
    outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
    if (response.op !== 'buy' || !response.ok) return;
    const seconds = ms / MS_PER_SECOND;
    for (let index = BUCKETS_S.length - 1; index >= 0 && seconds <= BUCKETS_S[index]!; index -= 1) this.saleLatency.buckets[index]! += 1;
    this.saleLatency.sum += seconds;
    this.saleLatency.count += 1;
  }

  render(view: KioskView, memoryBytes: number): string {
    const { kiosk, site, kiosks, events } = view;
    const peers = kiosks.filter(({ self }) => !self);
    const families: readonly Family[] = [
      gauge('info', 'Which kiosk this is.', [
        [
          `kiosk="${kiosk.id}",site="${escapeLabel(site.id)}",version="${escapeLabel(view.appVersion)}",runtime="${escapeLabel(view.runtime)}"`,
          1,
        ],
      ]),
      gauge('role', 'Role of this kiosk.', [[`role="${view.role}"`, 1]]),
      gauge('selling', '1 while it can sell.', [['', view.connection === 'selling' ? 1 : 0]]),
      gauge('faulty', '1 if a problem keeps it from selling.', [['', view.problem === null ? 0 : 1]]),
      gauge('members', 'Members of the site.', [['', view.memberCount]]),
      gauge('members_reached', 'Members that it reaches, itself included.', [['', view.reached]]),
      gauge('generation', 'Generation of the site.', [['', view.generation]]),
      gauge('applied_slot', 'Newest applied slot.', [['', view.applied]]),
      gauge('pending_requests', 'Its requests with an unknown outcome.', [['', view.pending.length]]),
      gauge(
        'tickets_sold',
        'Tickets sold of an event.',
        events.map(({ id, sold }) => [`event="${escapeLabel(id)}"`, sold]),
      ),
      gauge(
        'tickets_remaining',
        'Tickets left of an event.',
        events.map(({ id, remaining }) => [`event="${escapeLabel(id)}"`, remaining]),
      ),
      gauge(
        'peer_linked',
        '1 while another kiosk is linked.',
        peers.map(({ id, linked }) => [`peer="${id}"`, linked ? 1 : 0]),
      ),
      gauge(
        'peer_lag_slots',
        'Slots that another kiosk is behind.',
        peers.flatMap(({ id, lag }) => (lag === null ? [] : [[`peer="${id}"`, lag] as const])),
      ),
      counter(
        'requests_total',
        'Answered requests of clerks and clients.',
        [...this.responseCounts].flatMap(([op, outcomes]) =>
          [...outcomes].map(([outcome, count]) => [`op="${escapeLabel(op)}",outcome="${outcome}"`, count] as const),
        ),
      ),
      {
        name: 'sale_seconds',
        help: 'Time to answer a buy request that sold tickets.',
        type: 'histogram',
        samples: [
          ...BUCKETS_S.map((bound, index) => ['_bucket', `le="${bound}"`, this.saleLatency.buckets[index]!] as const),
          ['_bucket', 'le="+Inf"', this.saleLatency.count],
          ['_sum', '', this.saleLatency.sum],
          ['_count', '', this.saleLatency.count],
        ],
      },
      gauge('resident_memory_bytes', 'Memory that the process holds.', [['', memoryBytes]]),
      gauge('start_time_seconds', 'Start time of the process since 1970.', [['', this.startedAt / MS_PER_SECOND]]),
    ];
    return families.map(formatFamily).join('');
  }
}

interface Family {
  readonly name: string;
  readonly help: string;
  readonly type: 'gauge' | 'counter' | 'histogram';
  readonly samples: readonly (readonly [suffix: string, labels: string, value: number])[];
}

function gauge(name: string, help: string, samples: readonly (readonly [string, number])[]): Family {
  return { name, help, type: 'gauge', samples: samples.map(([labels, value]) => ['', labels, value]) };
}

function counter(name: string, help: string, samples: readonly (readonly [string, number])[]): Family {
  return { ...gauge(name, help, samples), type: 'counter' };
}

function formatFamily({ name, help, type, samples }: Family): string {
  const fullName = `quorum_kiosk_${name}`;
  const lines = samples.map(([suffix, labels, value]) => `${fullName}${suffix}${labels === '' ? '' : `{${labels}}`} ${value}\n`);
  return `# HELP ${fullName} ${help}\n# TYPE ${fullName} ${type}\n${lines.join('')}`;
}

function escapeLabel(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}
