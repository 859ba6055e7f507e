import type { KioskId } from '../../shared/ballot';
import { COMMANDS_VERSION, PROTOCOL_VERSION } from '../../shared/constants';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import { type Said, said } from '../../shared/i18n/messages';
import type { Hello, Message } from '../../shared/log/messages';
import type { Command, Value } from '../../shared/log/values';
import { APP_VERSION } from '../../shared/version';
import type { Engine, Event } from '../engine';
import type { Fences } from '../kiosk/fences';
import type { SalesGuard } from '../kiosk/splitBrainGuard';
import { ALIVE_MS, NEARBY_AFTER_MS } from '../kiosk/timing';
import { type Bundle, serialOf } from '../site/load';
import type { SiteFiles } from '../site/siteFiles';
import { ChosenPrinters } from '../status/chosenPrinters';
import { Addresses, listenHost } from './addresses';
import type { Nearby } from './discovery';
import { type LinkRefusal, Mesh, type MeshOptions } from './index';
import { linkRefusal } from './linkRefusal';

export interface LinksPorts {
  readonly self: KioskSpec;
  readonly incarnation: string;
  readonly files: SiteFiles;
  readonly engine: Engine;
  readonly salesGuard: SalesGuard;
  readonly fences: Fences;
  /** Gives an event to the engine. */
  readonly input: (event: Event) => void;
  /** Handles a message that is not for the engine; returns false if it is. */
  readonly takes: (from: KioskId, message: Message) => boolean;
  /** The view has changed. */
  readonly onChange: () => void;
  readonly log: (line: string) => void;
}

/** The links with the other kiosks: their addresses, connections and printers. */
export class Links {
  readonly addresses: Addresses;
  readonly printers: ChosenPrinters;
  private mesh: Mesh | null = null;
  private nearby: Nearby | null = null;
  private finder: NodeJS.Timeout | null = null;
  private closing: Promise<void> | null = null;
  /** Kiosks that are being added. They are linked even if they were removed before. */
  private readonly joining = new Set<KioskId>();
  /** When formerly linked kiosks were last heard, by the monotonic clock. */
  private readonly heardAt = new Map<KioskId, number>();
  private isDouble = false;

  constructor(private readonly ports: LinksPorts) {
    const { self, files, onChange } = ports;
    this.addresses = new Addresses(files.site, self.id);
    this.printers = new ChosenPrinters({
      self: self.id,
      linked: () => this.mesh?.linked() ?? [],
      send: (to, message) => this.send(to, message),
      onChange,
    });
    this.learnMembers();
  }

  /** Listens and dials the other kiosks; a little later also searches the local network. @throws MeshError if it can never listen */
  async open(): Promise<void> {
    const { self, files, engine, salesGuard, fences, input, onChange, log } = this.ports;
    const host = listenHost(files.site, self);
    this.mesh = await Mesh.start({
      hello: this.hello(),
      news: (to) => ({ ...salesGuard.logStatus, remembers: [...engine.remembers(to)] }),
      linkRefusal: (hello) => {
        const removedFrom = this.joining.has(hello.kiosk) ? null : engine.shutOutFrom(hello);
        salesGuard.onStatus(hello, hello);
        return linkRefusal(hello, self.id, salesGuard.logStatus, removedFrom) ?? this.duplicate(hello);
      },
      isRevoked: (serial) => files.isRevoked(serial),
      onRemoved: (removedFrom) => fences.raise('removed', { removedFrom }),
      onRevoked: () => this.onRevoked(),
      onDouble: () => {
        this.isDouble = true;
        onChange();
      },
      onOtherLog: (kiosk, status) => salesGuard.onStatus({ kiosk, incarnation: '' }, status),
      listen: { port: self.port, ...(host === undefined ? {} : { host }) },
      tls: files.credentials.bundle,
      peers: this.addresses.peers(),
      onConnected: (hello) => this.connected(hello),
      onDisconnected: (kiosk) => this.disconnected(kiosk),
      onMessage: (from, message) => {
        // A forwarded addition has the address of the new kiosk, and the leader has to reach it.
        if (message.t === 'forward') for (const command of message.commands) this.learnAddress(command);
        if (this.printers.onMessage(from.kiosk, message) || this.ports.takes(from.kiosk, message)) return;
        input({ type: 'message', from, message });
      },
      // The message may mention a fence, so it is logged only when that fence is durable.
      onRefused: (sentence) => void fences.flush().then(() => log(sentence)),
    });
    // If the kiosk failed meanwhile, it stays up without links.
    if (this.closing !== null) await this.mesh.close();
    else this.finder = setTimeout(() => void this.findNearby(), NEARBY_AFTER_MS);
  }

  /** The port that it listens on. */
  get port(): number {
    return this.mesh?.port || this.ports.self.port;
  }

  /** Why this kiosk can't reach the others, if known. */
  get hindrance(): Said | null {
    const { files, fences, self } = this.ports;
    return (
      files.credentials.hindrance ?? fences.reason ?? (this.isDouble ? said('runs_twice', self.id) : null) ?? this.mesh?.hindrance ?? null
    );
  }

  /** Time since an unlinked kiosk was last heard; null for never. */
  awayMs(kiosk: KioskId): number | null {
    const at = this.heardAt.get(kiosk);
    return at === undefined ? null : performance.now() - at;
  }

  send(to: KioskId, message: Message): void {
    this.mesh?.send(to, message);
  }

  /** Renews all links, because the contents of the handshake have changed. */
  relink(): void {
    this.mesh?.relink();
  }

  /** New links show this certificate. */
  renew(bundle: Bundle): void {
    this.mesh?.renew(bundle);
  }

  /** Closes links with kiosks that were removed, and checks that this kiosk's certificate is not revoked. Called regularly. */
  review(): void {
    const { files } = this.ports;
    if (this.closing === null && files.isRevoked(serialOf(files.credentials.bundle.cert))) this.onRevoked();
    this.mesh?.reconsider();
  }

  learnSite(site: SiteFile): void {
    this.dial(this.addresses.fromSite(site));
  }

  /** An entry of the log was applied. */
  onApplied(value: Value): void {
    this.dial(this.addresses.fromLog(value));
    if (value.kind === 'configuration') for (const { kiosk } of value.members) this.joining.delete(kiosk);
  }

  /** The members in a snapshot: their entries will not be applied again. */
  learnMembers(): void {
    const { memberships } = this.ports.engine.tickets;
    this.dial(memberships.reduce((changed, { members }) => this.addresses.fromMembers(members) || changed, false));
  }

  /** Learns an address from a command that adds or moves a kiosk, before it is in the log. */
  learnAddress(command: Command): void {
    if (command.op !== 'change') return;
    const { kind, kiosk } = command.change;
    if (kind === 'add' || kind === 'readmit') this.joining.add(kiosk);
    // The site may lack a majority until it reaches the moved kiosk, so its new address counts at once. An existing link stays.
    if (kind === 'address' && this.mesh?.linked().includes(kiosk)) return;
    this.dial(this.addresses.fromCommand(command));
  }

  close(): Promise<void> {
    this.closing ??= this.end();
    return this.closing;
  }

  private onRevoked(): void {
    const { fences, self } = this.ports;
    fences.raise('revoked', { reason: said('own_certificate_revoked', self.id) });
  }

  private async end(): Promise<void> {
    if (this.finder !== null) clearTimeout(this.finder);
    await Promise.all([this.mesh?.close(), this.nearby?.close()]);
  }

  /**
   * Two machines may have the files of one kiosk. Only one of them is linked: the member, or else the first. Otherwise they would take
   * the link from each other again and again.
   */
  private duplicate({ kiosk, incarnation }: Hello): LinkRefusal | null {
    const { engine } = this.ports;
    const members = engine.tickets.memberships.at(-1)?.members ?? [];
    if (members.some((member) => member.kiosk === kiosk && member.incarnation === incarnation)) return null;
    const linked = engine.view(performance.now()).peers.find((peer) => peer.kiosk === kiosk);
    if (linked === undefined || linked.incarnation === incarnation || linked.heardMs > ALIVE_MS) return null;
    return { sentence: `kiosk ${kiosk} runs twice, with two data folders: end the one that says so`, isDouble: true };
  }

  /** @param changed whether there is a new address */
  private dial(changed: boolean): void {
    if (changed) this.mesh?.setPeers(this.addresses.peers());
  }

  private connected(hello: Hello): void {
    const { self, incarnation, salesGuard, input } = this.ports;
    this.isDouble = false;
    this.dial(this.addresses.fromHello(hello));
    salesGuard.onLinked(hello);
    const remembers = hello.remembers.find((of) => of.kiosk === self.id && of.incarnation === incarnation) ?? null;
    input({ type: 'connected', peer: { ...hello, remembers } });
    this.printers.connected(hello.kiosk);
  }

  private disconnected(kiosk: KioskId): void {
    const now = performance.now();
    const peer = this.ports.engine.view(now).peers.find((other) => other.kiosk === kiosk);
    if (peer !== undefined && Number.isFinite(peer.heardMs)) this.heardAt.set(kiosk, now - peer.heardMs);
    this.printers.disconnected(kiosk);
    this.ports.input({ type: 'disconnected', kiosk });
  }

  /** Loaded later: this is a lot of code, and selling comes first. */
  private async findNearby(): Promise<void> {
    const { Nearby } = await import('./discovery');
    if (this.closing !== null) return;
    const { self, files, log } = this.ports;
    this.nearby = new Nearby({ uid: files.site.uid, self, onFound: (address) => this.dial(this.addresses.fromNetwork(address)), log });
  }

  private hello(): MeshOptions['hello'] {
    const { self, incarnation, files } = this.ports;
    const { id: kiosk, name, host, port, priority } = self;
    const { site, uid } = files.site;
    const version = { protocol: PROTOCOL_VERSION, version: APP_VERSION, supports: COMMANDS_VERSION };
    return { site, uid, kiosk, incarnation, name, host, port, priority, ...version };
  }
}
