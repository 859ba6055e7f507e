import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import { COMMANDS_VERSION, PROTOCOL_VERSION } from '../../shared/constants';
import type { KioskSpec, SiteFile } from '../../shared/domain/site';
import { type LocalizedMessage, localized } from '../../shared/i18n/messages';
import { APP_VERSION } from '../../shared/version';
import type { Engine, Event } from '../engine';
import type { Fences } from '../kiosk/fences';
import type { SplitBrainGuard } from '../kiosk/splitBrainGuard';
import { ALIVE_MS, NEARBY_AFTER_MS } from '../kiosk/timing';
import type { Hello, Message } from '../log/messages';
import type { Value } from '../log/values';
import { type Bundle, readSerial } from '../site/load';
import type { SiteFiles } from '../site/siteFiles';
import { ChosenPrinters } from '../status/chosenPrinters';
import { Addresses, listenHost } from './addresses';
import type { Discovery } from './discovery';
import { type LinkRefusal, Mesh, type MeshOptions } from './index';
import { linkRefusal } from './linkRefusal';

export interface LinksDeps {
  readonly self: KioskSpec;
  readonly incarnation: string;
  readonly files: SiteFiles;
  readonly engine: Engine;
  readonly splitBrainGuard: SplitBrainGuard;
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
  private nearby: Discovery | null = null;
  private finder: NodeJS.Timeout | null = null;
  private closing: Promise<void> | null = null;
  /** Kiosks that are being added. They are linked even if they were removed before. */
  private readonly joining = new Set<KioskId>();
  /** When formerly linked kiosks were last heard, by the monotonic clock. */
  private readonly heardAt = new Map<KioskId, number>();
  private isDouble = false;

  constructor(private readonly deps: LinksDeps) {
    const { self, files, onChange } = deps;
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
    const { self, files, engine, splitBrainGuard, fences, input, onChange, log } = this.deps;
    const host = listenHost(files.site, self);
    this.mesh = await Mesh.start({
      hello: this.hello(),
      news: (to) => ({ ...splitBrainGuard.logStatus, remembers: [...engine.remembers(to)] }),
      linkRefusal: (hello) => {
        const removedFrom = this.joining.has(hello.kiosk) ? null : engine.fencedFrom(hello);
        splitBrainGuard.onStatus(hello, hello);
        return linkRefusal(hello, self.id, splitBrainGuard.logStatus, removedFrom) ?? this.duplicate(hello);
      },
      isRevoked: (serial) => files.isRevoked(serial),
      onRemoved: (removedFrom) => fences.raise('removed', { removedFrom }),
      onRevoked: () => this.onRevoked(),
      onDouble: () => {
        this.isDouble = true;
        onChange();
      },
      onOtherLog: (kiosk, status) => splitBrainGuard.onStatus({ kiosk, incarnation: '' }, status),
      listen: { port: self.port, ...(host === undefined ? {} : { host }) },
      tls: files.credentials.bundle,
      peers: this.addresses.peers(),
      onConnected: (hello) => this.connected(hello),
      onDisconnected: (kiosk) => this.disconnected(kiosk),
      onMessage: (from, message) => {
        // A forwarded addition has the address of the new kiosk, and the leader has to reach it.
        if (message.t === 'forward') for (const command of message.commands) this.learnAddress(command);
        if (this.printers.onMessage(from.kiosk, message) || this.deps.takes(from.kiosk, message)) return;
        input({ type: 'message', from, message });
      },
      // The message may mention a fence, so it is logged only when that fence is durable.
      onRefused: (message) => void fences.flush().then(() => log(message)),
    });
    // If the kiosk failed meanwhile, it stays up without links.
    if (this.closing !== null) await this.mesh.close();
    else this.finder = setTimeout(() => void this.findNearby(), NEARBY_AFTER_MS);
  }

  /** The port that it listens on. */
  get port(): number {
    return this.mesh?.port || this.deps.self.port;
  }

  /** Why this kiosk can't reach the others, if known. */
  get linkError(): LocalizedMessage | null {
    const { files, fences, self } = this.deps;
    return (
      files.credentials.linkError ??
      fences.reason ??
      (this.isDouble ? localized('runs_twice', self.id) : null) ??
      this.mesh?.linkError ??
      null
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
  tick(): void {
    const { files } = this.deps;
    if (this.closing === null && files.isRevoked(readSerial(files.credentials.bundle.cert))) this.onRevoked();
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
    const { memberships } = this.deps.engine.tickets;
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
    const { fences, self } = this.deps;
    fences.raise('revoked', { reason: localized('own_certificate_revoked', self.id) });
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
    const { engine } = this.deps;
    const members = engine.tickets.memberships.at(-1)?.members ?? [];
    if (members.some((member) => member.kiosk === kiosk && member.incarnation === incarnation)) return null;
    const linked = engine.view(performance.now()).peers.find((peer) => peer.kiosk === kiosk);
    if (linked === undefined || linked.incarnation === incarnation || linked.heardMs > ALIVE_MS) return null;
    return { message: `kiosk ${kiosk} runs twice, with two data folders: end the one that says so`, isDouble: true };
  }

  /** @param changed whether there is a new address */
  private dial(changed: boolean): void {
    if (changed) this.mesh?.setPeers(this.addresses.peers());
  }

  private connected(hello: Hello): void {
    const { self, incarnation, splitBrainGuard, input } = this.deps;
    this.isDouble = false;
    this.dial(this.addresses.fromHello(hello));
    splitBrainGuard.onLinked(hello);
    const remembers = hello.remembers.find((of) => of.kiosk === self.id && of.incarnation === incarnation) ?? null;
    input({ type: 'connected', peer: { ...hello, remembers } });
    this.printers.connected(hello.kiosk);
  }

  private disconnected(kiosk: KioskId): void {
    const now = performance.now();
    const peer = this.deps.engine.view(now).peers.find((other) => other.kiosk === kiosk);
    if (peer !== undefined && Number.isFinite(peer.heardMs)) this.heardAt.set(kiosk, now - peer.heardMs);
    this.printers.disconnected(kiosk);
    this.deps.input({ type: 'disconnected', kiosk });
  }

  /** Loaded later: this is a lot of code, and selling comes first. */
  private async findNearby(): Promise<void> {
    const { Discovery } = await import('./discovery');
    if (this.closing !== null) return;
    const { self, files, log } = this.deps;
    this.nearby = new Discovery({ uid: files.site.uid, self, onFound: (address) => this.dial(this.addresses.fromNetwork(address)), log });
  }

  private hello(): MeshOptions['hello'] {
    const { self, incarnation, files } = this.deps;
    const { id: kiosk, name, host, port, priority } = self;
    const { site, uid } = files.site;
    const version = { protocol: PROTOCOL_VERSION, version: APP_VERSION, supports: COMMANDS_VERSION };
    return { site, uid, kiosk, incarnation, name, host, port, priority, ...version };
  }
}
