/** `npm run counter -- <id>`: one node of the counter as a process, with real files and sockets, and commands from standard input. */
import { randomInt } from 'node:crypto';
import { realpath } from 'node:fs/promises';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { type NodeId, TICK_MS } from '../paxos';
import { type Counter, CounterNode, type Io } from '../paxos/example/counter';
import { openDisk } from './disk';
import { HOST, Links } from './links';

const IDS = [1, 2, 3];
const DEFAULT_PORTS = [7701, 7702, 7703];
const DATA_FOLDER = 'counter-data';
const USAGE = `usage: npm run counter -- <1|2|3> [the three nodes' ports, by default ${DEFAULT_PORTS.join(' ')}]`;
const COMMANDS = 'type "add 5" (any whole number of up to 9 digits) or "read"; Ctrl+C crashes the node';
const START_OVER = `To start over, end all nodes and delete ${DATA_FOLDER}.`;

async function startNode(id: NodeId, ports: readonly number[]): Promise<CounterNode> {
  const port = ports[id - 1]!;
  const clusterFolder = path.join(await realpath('.'), DATA_FOLDER, ports.join('-'));
  const folder = path.join(clusterFolder, `node-${id}`);
  const links = new Links(clusterFolder, new Map(IDS.map((node) => [node, ports[node - 1]!])));
  // The folder's path includes the port, and only one process can listen there. So this also locks the disk (rule 3).
  await links.listen(id).catch(({ code }) => {
    exit(`can't listen on port ${port} (${code}). Is node ${id} running already? If not, give all nodes other ports.\n${USAGE}`);
  });
  const member = { node: id, name: `node ${id}`, host: HOST, port, priority: 0 };
  const { disk, stored } = await openDisk(folder, member).catch(({ message }) => exit(`${message}. ${START_OVER}`));
  const io: Io = { ...disk, send: (to, message) => links.send(to, message), now: () => performance.now(), random: Math.random };
  // A lost folder looks like a new one. That is safe only because these members never change: a second bootstrap needs all three lost.
  const node = new CounterNode(io, stored, { initialMembers: IDS, mayBootstrap: true });
  links.start(node);
  setInterval(() => node.tick(), TICK_MS);
  console.log(`* node ${id} listens on ${HOST}:${port}, and keeps its files in ${folder}\n* ${COMMANDS}`);
  return node;
}

function describeStatus({ replica, self }: CounterNode): string {
  const { bootstrap, lostData, leader, reachesMajority } = replica.view();
  if (bootstrap?.kind === 'signing') return 'waiting until all three nodes run, from the same folder and with the same ports';
  if (bootstrap !== null) return `a node has lost its files while the cluster was new. ${START_OVER}`;
  if (lostData) return `this node has lost its files, and so its vote. ${START_OVER}`;
  if (leader !== null) return leader === self.node ? 'this node leads' : `node ${leader} leads`;
  return reachesMajority ? 'electing a leader' : 'no majority: waiting for another node';
}

function printStatusChanges(node: CounterNode): void {
  let previous = '';
  setInterval(() => {
    const status = describeStatus(node);
    if (status !== previous) console.log(`* ${status}`);
    previous = status;
  }, TICK_MS);
}

async function add(node: CounterNode, command: Counter['command']): Promise<string> {
  if (node.replica.leadership === null) return `not added, because only the leader adds (${describeStatus(node)})`;
  while (node.replica.leadership !== null) if (await node.add(command)) return `added ${command.amount}`;
  return 'unknown: this node no longer leads, and the command may or may not take effect';
}

async function read(node: CounterNode): Promise<string> {
  const count = await node.read();
  return count === null ? `not read, because no leader has answered (${describeStatus(node)})` : `count ${count}`;
}

/** Answers each line with one line. The process is one client, with one command in flight. The node goes on if the input ends. */
async function answerCommands(node: CounterNode): Promise<void> {
  const client = randomInt(2 ** 47);
  let sequence = 0;
  for await (const line of createInterface({ input: process.stdin })) {
    const amount = /^add\s+(-?\d{1,9})$/.exec(line.trim())?.[1];
    if (amount !== undefined) {
      sequence += 1;
      console.log(await add(node, { kind: 'add', client, sequence, amount: Number(amount) }));
    } else console.log(line.trim() === 'read' ? await read(node) : COMMANDS);
  }
}

function exit(message: string): never {
  console.error(message);
  process.exit(1);
}

async function main(args: readonly string[]): Promise<void> {
  if (args.includes('--help')) return console.log(`${USAGE}\n${COMMANDS}`);
  const [id = 0, ...givenPorts] = args.map(Number);
  const ports = givenPorts.length === 0 ? DEFAULT_PORTS : givenPorts;
  const arePortsValid = ports.every((port, index) => Number.isInteger(port) && port > 0 && port < 2 ** 16 && ports.indexOf(port) === index);
  if (!IDS.includes(id) || ports.length !== IDS.length || !arePortsValid) exit(USAGE);
  const node = await startNode(id, ports);
  printStatusChanges(node);
  await answerCommands(node);
}

// Rule 4. A failed write ends up here too, as an unhandled rejection.
process.on('uncaughtException', (error) => exit(`the node stops: ${error.message}`));
void main(process.argv.slice(2));
