import os from 'node:os';
import { Argument } from 'commander';
import { createProgram } from '../../main/app/cli/command';
import { createIntegerParser, parsePath } from '../../main/app/cli/options';

export interface Options {
  readonly bench: string;
  /** The one part of the bench to run. By default all parts run. */
  readonly only?: string;
  readonly passes: number;
  readonly seconds: number;
  readonly rounds: number;
  /** The number of sales or log entries. */
  readonly count: number;
  readonly baseline?: string;
  readonly data: string;
  readonly out?: string;
}

const BENCHES_HELP = `
Benches and their parts:
  compare     latency   three kiosks next to three nodes of etcd: one client and 64, at the leader and at a follower;
                        the 64 with a connection each, and all on one
              network   the same, with a round trip of 10 ms between the nodes of both; needs root
              follower  a sale after a pause, and 64 clients, at a follower among three and five voters, 10 and 30 ms apart; needs root
              counter   a sale after a pause, and the work between sales, at a site with clerks and shifts: without windows and with them
              outage    both on loopback, after the leader is killed (--rounds times) or paused (half as often)
              evening   the processor time of a kiosk while clerks sell and print one sale per second
  window      start     the start of a kiosk next to an empty window, --rounds times
              click     from a tap to the result and to the printed tickets, for ten sales per round
              render    components rendered and the page's processor time for a tap, a sale and another counter's sale
              preview   the processor time of a sale of 97 tickets with its preview, next to one of three
              gate      from a scanner's first key to the verdict at 5, 10 and 20 ms a key, for --rounds tickets each
              groups    admitting a group of 100 next to one scan, --rounds times, at a new site and after ten seasons
              memory    before and after --count sales
              frames    dropped frames on each screen while others sell
              protocol  a sale's latency at 200 a second, with the leader's Protocol screen open and closed
              scroll    scrolling a log with --count entries
              will-call a name among 2,000 waiting sales, a sale for pick-up and its hand-over, after no and ten seasons
              paper     from a tap to 1, 4 and 20 tickets at a receipt printer, with slow disks and links; needs root
  growth      sales     memory, pauses, restart and search at a tenth of --count sales, and at all of them
              client    one command of the client, as the npm package, cli.js and npm run it, next to a bare node -e 0
              commands  the commands of a terminal at a new site, after --count sales, and after a season for each 100,000 of them
              seasons   the start, memory, a sale and the opening of each screen after ten seasons, next to a new site
              actions   each screen's slowest actions, and adding and retiring a kiosk, after ten seasons and at a new site
              passes    the import of a pass list in the window and with the client after ten seasons, next to a new site
              checks    a sale by check next to one in cash, at a new site and after ten seasons
              workbook  a report's workbook next to its CSV file, and the sales meanwhile, after no, one and ten seasons
              deposit   a safe drop and a day's deposit slip, in the window and the client, after ten seasons and at a new site
  durability  checks that every acknowledged sale survives a simulated power cut; needs root
  flapping    how many of --rounds customers per kiosk get a printed ticket in time while links come and go; needs root
  gate        import    the time, the pauses and the memory of importing 25,000 student numbers
              rush      a sell-out: 17,000 guests with tickets, presale codes and cards at nine gates; needs root
  gray        the slowest sale at a healthy kiosk while others are half broken; needs root
              hung      fsync hangs, next to etcd
              slow      fsync takes 3 s
              sluggish  fsync takes 0.7 s
              loss      30 % of the packets are lost in each direction, next to etcd
              narrow    the link carries 56 kbit/s
              clock     the clock is ten years behind
              behind    the leader dies while a kiosk catches up over a slow link
  flood       p99 of a sale while a stranger sends 200 packets or connections a second, next to the quiet figure; needs root
              mdns      at the port of multicast DNS
              link      at the link port
              pairing   at the link port, as a machine that wants to join
              metrics   at the port of --metrics

The status is 1 if a bound is missed. The figures depend on the machine and its load, so only compare within one run.`;

/** Defines the command line. `run` is called with the parsed options. */
export function defineProgram(benches: readonly string[], run: (options: Options) => Promise<void>) {
  return createProgram('npm run bench --')
    .description(
      'The benches run the Electron app on this machine, each kiosk with its window open on a virtual display; gate, gray and flood have no windows. ' +
        'They need Linux.',
    )
    .addHelpText('after', BENCHES_HELP)
    .addArgument(new Argument('[bench]', 'the bench to run').choices(benches).default('compare'))
    .option('--only <part>', 'run one part of compare, window, growth, gate, gray or flood')
    .option(
      '--passes <n>',
      'how often latency, network, follower, counter, evening, render, protocol, paper, sales, passes, workbook, deposit and flood repeat a measurement',
      createIntegerParser('--passes', 1, 100),
      5,
    )
    .option(
      '--seconds <n>',
      'the length of a pass; the warm-up of latency and network, a pass of the evening and a fault of gray take three times as long',
      createIntegerParser('--seconds', 1, 30),
      3,
    )
    .option('--rounds <n>', 'how often outage, start, click, gate and seasons repeat', createIntegerParser('--rounds', 1, 1_000), 20)
    .option(
      '--count <n>',
      'the number of sales (default: 100000 for window, 1000000 for growth)',
      createIntegerParser('--count', 1, 1_000_000),
    )
    .option(
      '--baseline <dir>',
      "another built checkout to measure in compare, start, click, render, preview, memory, frames, paper, client, commands and gray; the evening's bound is 1.2 times its time",
      parsePath,
    )
    .option('--data <dir>', 'the folder for all data, on the disk to measure', parsePath, os.tmpdir())
    .option('--out <dir>', 'write all samples there as JSON, and the chart of compare', parsePath)
    .action((bench: string, options) => run({ bench, count: bench === 'growth' ? 1_000_000 : 100_000, ...options }));
}
