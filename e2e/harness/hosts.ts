import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:net';
import { Namespace } from './namespace';
import type { Command } from './process';

/** The id under which the network switch is stored among the hosts. No kiosk has this id. */
const SWITCH = 0;

/** Where the nodes of a cluster run. */
export type Placement = Pick<Hosts, 'address' | 'on'>;

/**
 * A simulated machine for each kiosk, with its own address, firewall and mounts. The network device of host N is called `cableN`. It is
 * plugged into a switch that has no connection to the real network.
 */
export class Hosts {
  private subnet = '10.77.0';

  private constructor(private readonly namespaces: ReadonlyMap<number, Namespace>) {}

  /** Returns a host for each of these ids, or the reason why this machine can't create them. */
  static async open(ids: readonly number[]): Promise<Hosts | string> {
    const namespaces = new Map<number, Namespace>();
    const hosts = new Hosts(namespaces);
    try {
      for (const id of [SWITCH, ...ids]) {
        const namespace = await Namespace.open({ network: true });
        if (typeof namespace === 'string') throw new Error(namespace);
        namespaces.set(id, namespace);
      }
      await hosts.run(SWITCH, 'ip link add br0 type bridge; ip link set br0 up');
      for (const id of ids) {
        const addCable = `ip link add port${id} type veth peer name cable${id} netns ${namespaces.get(id)!.pid}`;
        await hosts.run(SWITCH, `${addCable}; ip link set port${id} master br0 up`);
        await hosts.run(id, `ip link set lo up; ip link set cable${id} up`);
      }
      await hosts.renumber(hosts.subnet);
      return hosts;
    } catch (error) {
      await hosts.close();
      return `can't create hosts: ${(error as Error).message}`;
    }
  }

  address(id: number): string {
    return `${this.subnet}.${id}`;
  }

  /** Returns the command prefix that runs a program on a host. */
  on(id: number): Command {
    return this.namespaces.get(id)!.commandPrefix;
  }

  /** Runs a shell script on a host. Throws if one of its commands fails. */
  run(id: number, script: string): Promise<void> {
    return this.namespaces.get(id)!.run(script);
  }

  async renumber(subnet: string): Promise<void> {
    this.subnet = subnet;
    for (const id of [...this.namespaces.keys()].filter((other) => other !== SWITCH)) {
      const device = `dev cable${id}`;
      await this.run(id, `ip addr flush ${device}; ip addr add ${this.address(id)}/24 ${device}; ip route add default ${device}`);
    }
  }

  unplug(id: number): Promise<void> {
    return this.run(SWITCH, `ip link set port${id} down`);
  }

  plugIn(id: number): Promise<void> {
    return this.run(SWITCH, `ip link set port${id} up`);
  }

  /**
   * Makes a host's firewall drop packets, and returns a function that undoes this.
   * @param rule a chain and a match of iptables, for example `INPUT -p udp`
   */
  async drop(id: number, rule: string): Promise<() => Promise<void>> {
    await this.run(id, `iptables -w -A ${rule} -j DROP`);
    return () => this.run(id, `iptables -w -D ${rule} -j DROP`);
  }

  /**
   * Opens a socket or a server on a host, and hands it to this process.
   * @param script code for Node that opens it and passes it to `process.send` as the handle
   */
  async openSocket<Handle>(id: number, script: string): Promise<Handle> {
    const [program = '', ...args] = [...this.on(id), process.execPath, '-e', script];
    const helper = spawn(program, args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    const [, handle] = await once(helper, 'message');
    // Kill the helper, because it shares the socket and would receive some of the traffic.
    helper.kill('SIGKILL');
    await once(helper, 'exit');
    return handle;
  }

  /** Returns a TCP server of this process that listens on a host's 127.0.0.1. */
  listen(id: number, port: number): Promise<Server> {
    const script = `const server = require('node:net').createServer().listen(${port}, '127.0.0.1', () => process.send('server', server));`;
    return this.openSocket(id, script);
  }

  async close(): Promise<void> {
    await Promise.all([...this.namespaces.values()].map((namespace) => namespace.close()));
  }
}
