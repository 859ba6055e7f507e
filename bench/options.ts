import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';

export const HELP = `npm run bench -- [compare|window|growth|durability] [options]

Every bench runs the Electron app on this machine, each kiosk with its window open on a virtual display. They need Linux.

  compare     latency   three kiosks next to three nodes of etcd: one client, and 64 clients
              outage    the same after the leader is killed (--rounds times) or paused (half as often)
              evening   the processor time of a kiosk while clerks sell and print one sale per second
  window      start     the start of a kiosk next to an empty window, --rounds times
              click     from a tap to the result and to the printed tickets, for ten sales per round
              memory    before and after --count sales
              frames    dropped frames on each screen while others sell
              scroll    scrolling a log with --count entries
  growth      memory, pauses, restart and search at a tenth of --count sales, and at all of them
  durability  checks that every acknowledged sale survives a simulated power cut; needs root

  --only PART     run one part of compare or window
  --passes 5      how often latency, evening and growth repeat a measurement
  --seconds 3     the length of a pass; a warm-up and a pass of the evening take three times as long
  --rounds 20
  --count N       default: 100000 for window, 1000000 for growth
  --baseline DIR  another built checkout to measure in evening, start and click; the evening's bound is a third of its time
  --data DIR      the folder for all data, on the disk to measure; default: ${os.tmpdir()}
  --out DIR       write all samples there as JSON, and the chart of compare

The status is 1 if a bound is missed. The figures depend on the machine and its load, so only compare within one run.
`;

export type Options = ReturnType<typeof parseOptions>;

/** Reads the command line. @throws Error if an option is unknown or out of range */
export function parseOptions() {
  const text = { type: 'string' } as const;
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      only: text,
      passes: text,
      seconds: text,
      rounds: text,
      count: text,
      baseline: text,
      data: text,
      out: text,
      help: { type: 'boolean' },
    },
  });
  const number = (name: keyof typeof values, fallback: number, most: number) => {
    const value = Number(values[name] ?? fallback);
    if (Number.isInteger(value) && value >= 1 && value <= most) return value;
    throw new Error(`--${name} must be a whole number from 1 to ${most}, not ${values[name]}`);
  };
  const folder = (given?: string) => given && path.resolve(process.env.INIT_CWD ?? '', given);
  const bench = positionals.join(' ') || 'compare';
  return {
    bench,
    help: values.help,
    only: values.only,
    passes: number('passes', 5, 100),
    seconds: number('seconds', 3, 30),
    rounds: number('rounds', 20, 1_000),
    count: number('count', bench === 'growth' ? 1_000_000 : 100_000, 1_000_000),
    baseline: folder(values.baseline),
    data: folder(values.data) ?? os.tmpdir(),
    out: folder(values.out),
  };
}
