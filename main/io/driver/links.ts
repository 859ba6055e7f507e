import type { KioskId } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { Unplugged } from '../../../shared/commands/site/cable';
import { PROTOCOL_VERSION } from '../../../shared/constants';
import type { MeshIncident } from '../../../shared/domain/site/incidents';
import { listKiosksIn } from '../../../shared/domain/site/keys';
import type { KioskSpec } from '../../../shared/domain/site/site';
import { type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import type { EngineReader } from '../../core/engine';
import { areOtherLogs, type Hello, INCARNATIONS_MAX, type Message } from '../../core/formats/messages';
import { commandsIn, type Member, type Value } from '../../core/formats/values';
import { APP_VERSION } from '../../lib/version';
import type { Identity } from '../../paxos';
import type { History } from '../history/history';
import { AddressBook, chooseListenHost } from '../mesh/addresses';
import type { Discovery } from '../mesh/discovery';
import { Mesh } from '../mesh/mesh';
import type { DynamicHello, LinkRefusal, MeshOptions, PairingHandler, PeerAddress, RefusalNotice } from '../mesh/options';
import type { SiteFiles } from '../site/siteFiles';
import type { Driver } from './driver';
import { HistoryExchange } from './historyExchange';
import { KioskReports } from './kioskReports';
import { ListKeys } from './listKeys';
import { SLOW_MOTION_FACTOR, type SlowMotion } from './slowMotion';
import { Trace } from './trace';

/** mDNS discovery starts after this delay, so that it does not slow down the kiosk's start. */
const DISCOVERY_DELAY_MS = 500;
/** A linked kiosk counts as running if it was heard from within this time. That is long enough for the slow heartbeats of an idle site. */
const PEER_SILENCE_TIMEOUT_MS = 3_000;

/** A kiosk that has failed keeps its links open for this long, because a message that arrives together with the close is dropped. */
const LAST_REPORT_MS = 2_000;

export interface LinksDeps {
  readonly self: KioskSpec;
  readonly siteFolder: string;
  readonly files: SiteFiles;
  readonly history: History;
  readonly engine: EngineReader;
  readonly driver: Driver;
  readonly slowMotion: SlowMotion;
  /** Called when a kiosk's report has changed, or this kiosk is told that it runs twice. */
  readonly onChange: () => void;
  /** Called when the guest lists whose keys this kiosk has may have changed. */
  readonly onListsChange: () => void;
  readonly onIncident: (incident: MeshIncident) => void;
  readonly log: (line: string) => void;
}

/** The links with the other kiosks. They carry the engine's messages, pages of the history, the keys of lists, and the kiosks' reports. */
export class Links {
  readonly addresses: AddressBook;
  readonly reports: KioskReports;
  readonly historyExchange: HistoryExchange;
  readonly listKeys: ListKeys;
  readonly trace: Trace;
  private mesh: Mesh | null = null;
  private discovery: Discovery | null = null;
  private discoveryTimer: NodeJS.Timeout | undefined;
  private closePromise: Promise<void> | null = null;
  /** When each disconnected kiosk was last heard from, by the site's time, which also passes while this machine sleeps. */
  private readonly heardAt = new Map<KioskId, number>();
  /** The hello and the IP address of each linked kiosk. */
  private readonly linkedPeers = new Map<KioskId, { readonly hello: Hello; readonly address: string }>();
  private hasDuplicateId = false;
  private hasFailed = false;
  /** The links that the demo has cut. */
  unplugged: Unplugged = [];
  /** Serializes unplugging and plugging in, because the port must be released before it can be bound again. */
  private plugQueue: Promise<void> = Promise.resolve();
  /** Handles the connections of machines that want to join. */
  onPairing: PairingHandler = (socket) => socket.destroy();

  constructor(private readonly deps: LinksDeps) {
    const { self, files, history, driver, onChange, log } = deps;
    this.addresses = new AddressBook(files.site, self.id, () => this.mesh?.setPeers(this.addresses.peers(files.keyring)));
    this.reports = new KioskReports({
      self: self.id,
      linkedKiosks: () => this.mesh?.linkedKiosks() ?? [],
      send: (to, message) => this.send(to, message),
      onChange,
    });
    this.historyExchange = new HistoryExchange(history, driver, this, log);
    this.listKeys = new ListKeys({
      siteFolder: deps.siteFolder,
      self: self.id,
      lists: () => deps.engine.shop.lists,
      isRetired: () => deps.engine.shop.roster.findRevocationSlot(self.id) !== null,
      listHolders: (list) => [...this.linkedPeers.keys()].filter((kiosk) => this.reports.get(kiosk)?.lists.includes(list)),
      doOthersLack: (list) =>
        listKiosksIn(deps.engine.shop.roster.keys, 'known').every(
          (kiosk) => kiosk === self.id || this.reports.get(kiosk)?.lists.includes(list) === false,
        ),
      send: (to, message) => this.send(to, message),
      onChange: deps.onListsChange,
      log,
    });
    this.trace = new Trace(self.id, deps.engine.paxos);
    this.learnMemberAddresses();
  }

  /** Starts listening and dialling. mDNS discovery starts shortly afterwards. @throws Error if listening fails permanently */
  async open(): Promise<void> {
    await this.startMesh();
    // A site on loopback has nobody to find, and the port of mDNS would be open on all addresses.
    if (this.closePromise !== null || chooseListenHost(this.deps.files.site, this.deps.self) !== undefined) return;
    this.discoveryTimer = setTimeout(() => void this.startDiscovery(), DISCOVERY_DELAY_MS);
  }

  isUnpluggedFrom(kiosk: KioskId): boolean {
    return this.unplugged === 'all' || this.unplugged.includes(kiosk);
  }

  /** Cuts these links, and restores the others. `all` closes the port too, as if the cable were pulled. This is for the demo. */
  setUnplugged(unplugged: Unplugged): Promise<void> {
    const wasPulled = this.unplugged === 'all';
    this.unplugged = unplugged;
    this.plugQueue = this.plugQueue.then(async () => {
      if (this.closePromise !== null) return;
      if (unplugged !== 'all') return wasPulled ? this.startMesh() : this.tick();
      const closed = this.mesh?.close();
      this.deps.slowMotion.dropAll();
      for (const kiosk of this.linkedPeers.keys()) this.onDisconnected(kiosk);
      await closed;
    });
    return this.plugQueue;
  }

  /** Redials the peers that have fallen silent, and updates the trace. Call it after each step of the engine. */
  onStep(): void {
    if (this.isSlowMotion) this.deps.slowMotion.setHasMajority(this.isLinkedToMajority());
    this.mesh?.redialSilentPeers((kiosk) => this.deps.engine.isSilent(kiosk));
    this.trace.onStep();
  }

  private async startMesh(): Promise<void> {
    const { self, files, engine, driver, slowMotion, log } = this.deps;
    this.mesh = await Mesh.start({
      hello: this.buildHello(),
      buildDynamicHello: (to) => this.buildDynamicHello(to),
      findLinkRefusal: (hello) => this.findLinkRefusal(hello),
      isUnpluggedFrom: (kiosk) => this.isUnpluggedFrom(kiosk),
      believes: (kiosk, type) => engine.trust.believes(kiosk, type),
      getLogStatus: () => engine.logStatus,
      // The call is deferred, because the mesh is in the middle of a handshake.
      onGreeting: (link, greeting, address) => void setImmediate(() => driver.dispatch({ type: 'greeting', link, greeting, address })),
      onPairing: (socket, peer, onAuthenticated) => this.onPairing(socket, peer, onAuthenticated),
      onRefusedBy: (kiosk, notice) => this.onRefusedBy(kiosk, notice),
      listen: { port: self.port, host: chooseListenHost(files.site, self) },
      keys: files.keys,
      keyring: files.keyring,
      peers: this.addresses.peers(files.keyring),
      onConnected: (hello, address) => this.onConnected(hello, address),
      onDisconnected: (kiosk) => {
        slowMotion.dropVotes(kiosk);
        slowMotion.receive(kiosk, () => this.onDisconnected(kiosk));
      },
      onMessage: (from, message) => {
        const isLeadersVote = message.t === 'accepted' && message.ballot.node === from.kiosk;
        slowMotion.receive(from.kiosk, () => this.onMessage(toIdentity(from), message), isLeadersVote);
      },
      // The message might say that this kiosk has stopped selling, so log it only after that state is saved in the fence file.
      onRefused: (message) => void driver.flushFences().then(() => log(message)),
      // A kiosk that was left behind is expected, unless its log is still selling.
      onIncident: (incident) =>
        this.deps.onIncident(
          incident.reason === 'left_behind' && engine.otherLog !== null ? { ...incident, reason: 'other-log' } : incident,
        ),
    });
    // If `close` was called while the mesh was starting, for example because the kiosk failed, close the new mesh too.
    if (this.closePromise !== null) await this.mesh.close();
  }

  /** Whether the demo's slow motion is on. */
  get isSlowMotion(): boolean {
    return this.deps.slowMotion.isOn;
  }

  /** How many times slower the engine's clock may run. */
  get slowdown(): number {
    return this.isSlowMotion ? SLOW_MOTION_FACTOR : 1;
  }

  get port(): number {
    return this.mesh?.port || this.deps.self.port;
  }

  get linkError(): LocalizedMessage | null {
    const { engine, self } = this.deps;
    const doubled = this.hasDuplicateId ? localized('runs_twice', self.id) : null;
    const shutOut = engine.isShutOut ? localized('shut_out') : null;
    return engine.findFenceReason() ?? doubled ?? shutOut ?? this.describeUnplugged() ?? this.mesh?.linkError ?? null;
  }

  private describeUnplugged(): LocalizedMessage | null {
    if (this.unplugged === 'all') return localized('unplugged');
    return this.unplugged.length === 0 ? null : localized('unplugged_from', this.unplugged.join(' '));
  }

  /** Returns the milliseconds since a disconnected kiosk was last heard from, or null if it has not been heard from since startup. */
  msSinceHeard(kiosk: KioskId): number | null {
    const lastHeardAt = this.heardAt.get(kiosk);
    return lastHeardAt === undefined ? null : Math.max(0, this.deps.engine.siteTime - lastHeardAt);
  }

  send(to: KioskId, message: Message): void {
    if (this.deps.engine.trust.mayTell(to, message.t) && this.mesh?.send(to, message)) this.trace.onSent(to, message);
  }

  relink(): void {
    this.mesh?.relink();
  }

  /** Ends the links and the dialling that are no longer allowed. Called regularly, and whenever the keyring changes. */
  tick(): void {
    const { files } = this.deps;
    this.mesh?.closeDisallowedLinks();
    this.mesh?.setPeers(this.addresses.peers(files.keyring));
  }

  onRefusedMessage(kiosk: KioskId): void {
    this.mesh?.logRefusal(`ignored commands from kiosk ${kiosk}: they name another kiosk`);
    this.deps.onIncident({ kind: 'refused-message', reason: 'not-allowed', kiosk });
  }

  onWrongCode(address: string): void {
    this.deps.onIncident({ kind: 'refused-link', reason: 'wrong-code', address });
  }

  /** Learns the membership, the addresses and the guest lists from a log entry that was just applied. */
  onApplied(value: Value): void {
    if (value.kind === 'bootstrap' || value.kind === 'configuration') this.addresses.learn('log', value.members.map(toAddress));
    if (value.kind === 'configuration' || commandsIn(value).some(({ op }) => op === 'list')) this.listKeys.tick();
  }

  /** Learns the members' addresses from the application's state. This is needed because `onApplied` never sees entries in a snapshot. */
  learnMemberAddresses(): void {
    this.addresses.learn(
      'log',
      this.deps.engine.shop.memberships.flatMap(({ members }) => members.map(toAddress)),
    );
  }

  learnEnrolledAddresses(): void {
    const addresses = this.deps.engine.shop.roster.enrolledKiosks.map((record) => ({ ...record, kiosk: record.enrolment.kiosk }));
    this.addresses.learn('enrolment', addresses);
  }

  /**
   * Dials the address in a command that was entered at this kiosk, without waiting for the command to be committed.
   * @returns a function that takes the address back, or null if the command has none to dial
   */
  tryAddress(command: Command): (() => void) | null {
    const address = this.findAddress(command);
    return address && this.addresses.learnFromOperator(address);
  }

  /** Returns the address to dial for a command that adds a kiosk or changes its address, or null. */
  private findAddress(command: Command): PeerAddress | null {
    if (command.op !== 'change') return null;
    const { change } = command;
    const { kind, kiosk } = change;
    // A new address is used at once only for a member that is not linked, because the site may need that kiosk for a majority.
    const isMember = this.deps.engine.shop.members.some(({ node }) => node === kiosk);
    if (kind === 'address' && (!isMember || this.mesh?.linkedKiosks().includes(kiosk))) return null;
    if ((kind !== 'add' && kind !== 'address') || change.host === undefined || change.port === undefined) return null;
    return { kiosk, host: change.host, port: change.port };
  }

  /** Stops listening to the peers, and closes the links once this kiosk's last report has had time to arrive. */
  onFault(): void {
    this.hasFailed = true;
    if (this.mesh === null) void this.close();
    else setTimeout(() => void this.close(), LAST_REPORT_MS).unref();
  }

  close(): Promise<void> {
    this.closePromise ??= this.shutDown();
    return this.closePromise;
  }

  private isLinkedToMajority(): boolean {
    const { self, files, engine } = this.deps;
    const members = engine.shop.memberships.at(-1)?.members.map(({ node }) => node) ?? files.site.members;
    return 2 * members.filter((kiosk) => kiosk === self.id || this.linkedPeers.has(kiosk)).length > members.length;
  }

  private onMessage(from: Identity, message: Message): void {
    const { engine, driver } = this.deps;
    if (this.hasFailed) return;
    this.trace.onReceived(from.node, message);
    // A forwarded `add` command carries the address of the new kiosk, which the leader needs to dial it.
    for (const command of message.t === 'forward' ? engine.trust.listProvedCommands(from.node, message) : []) {
      const address = this.findAddress(command);
      if (address !== null) this.addresses.addUnverified(address);
    }
    if (message.t === 'addresses') this.addresses.learnFromPeer(message.addresses);
    else if (![this.reports, this.historyExchange, this.listKeys].some((part) => part.onMessage(from.node, message)))
      driver.dispatch({ type: 'message', from, message });
    if (message.t === 'report') this.listKeys.tick();
    // The link closes a moment later, but an election must not wait for that.
    if (message.t === 'report' && message.report.failure !== null) this.onDisconnected(from.node);
    // Once both have a new epoch, the peer may begin to believe this kiosk's report, or to be told it.
    if (message.t === 'epochs' && message.epochs.length === engine.shop.epochs.length) this.reports.onConnected(from.node);
  }

  /** A kiosk that dials sends its hello before it knows whether the peer may link, so each part is left out unless the peer may be told. */
  private buildDynamicHello(to: KioskId): DynamicHello {
    const { trust: peers, logStatus } = this.deps.engine;
    return {
      log: logStatus.log,
      ...(peers.mayTell(to, 'epochs') ? peers.epochs : { applied: 0, epochs: [] }),
      remembers: peers.mayTell(to, 'remembered-votes') ? this.deps.engine.observedVotes(to).slice(-INCARNATIONS_MAX) : [],
    };
  }

  private findLinkRefusal(hello: Hello): LinkRefusal | null {
    const { self, engine } = this.deps;
    const { kiosk } = hello;
    if (areOtherLogs(hello, engine.logStatus))
      return { reason: 'other-log', message: `since a recovery, kiosks ${kiosk} and ${self.id} have different logs of the site` };
    // The mesh has checked the peer's key, so it is this kiosk's own that is revoked.
    if (!engine.trust.believes(kiosk, 'hello', hello))
      return { reason: 'retired', message: `kiosk ${self.id} no longer belongs to the site` };
    if (!engine.trust.isReplaced(toIdentity(hello))) return this.refuseDuplicate(hello);
    const message = `the site has gone on with another copy of kiosk ${kiosk}: start over on that machine`;
    return { reason: 'replaced', message, ...(engine.trust.mayTell(kiosk, 'refusal', hello) && { isReplaced: true }) };
  }

  private onRefusedBy(kiosk: KioskId, { isReplaced, isDouble }: RefusalNotice): void {
    const { engine, driver, onChange } = this.deps;
    if (!engine.trust.believes(kiosk, 'refusal')) return;
    if (isReplaced) driver.dispatch({ type: 'replaced', by: kiosk });
    if (isDouble) {
      this.hasDuplicateId = true;
      onChange();
    }
  }

  private async shutDown(): Promise<void> {
    clearTimeout(this.discoveryTimer);
    this.deps.slowMotion.close();
    await Promise.all([this.mesh?.close(), this.discovery?.close()]);
  }

  /**
   * Refuses a second machine with the same kiosk id, so that the two don't keep taking the link from each other. If one of the two
   * incarnations is a member, it wins. Otherwise the one that linked first wins.
   */
  private refuseDuplicate({ kiosk, incarnation }: Hello): LinkRefusal | null {
    const { engine } = this.deps;
    const members = engine.shop.memberships.at(-1)?.members ?? [];
    if (members.some((member) => member.node === kiosk && member.incarnation === incarnation)) return null;
    const linkedPeer = this.deps.driver.view().peers.find((peer) => peer.node === kiosk);
    if (linkedPeer === undefined || linkedPeer.incarnation === incarnation || linkedPeer.heardMs > PEER_SILENCE_TIMEOUT_MS) return null;
    return { reason: 'runs-twice', message: `kiosk ${kiosk} runs twice, with two data folders: end the one that says so`, isDouble: true };
  }

  private onConnected(hello: Hello, address: string): void {
    const { self, engine, driver, slowMotion } = this.deps;
    // The previous link must end before this one begins.
    slowMotion.flush(hello.kiosk);
    const { incarnation } = engine.config.self;
    this.hasDuplicateId = false;
    this.trace.onConnected(hello.kiosk);
    this.addresses.learnFromLink(hello, address);
    const observedVote = hello.remembers.find((vote) => vote.node === self.id && vote.incarnation === incarnation) ?? null;
    driver.dispatch({
      type: 'connected',
      peer: { ...hello, node: hello.kiosk, observedVote },
      epochs: hello,
    });
    this.reports.onConnected(hello.kiosk);
    this.linkedPeers.set(hello.kiosk, { hello, address });
    this.shareAddresses();
  }

  /** Sends each linked kiosk the addresses of the others. Otherwise two kiosks that have both moved might never find each other. */
  private shareAddresses(): void {
    const linkedPeers = [...this.linkedPeers.values()];
    const trustedPeers = linkedPeers.filter(({ hello }) => this.deps.files.keyring.stateOf(hello.kiosk) === 'known');
    const addresses = trustedPeers.flatMap(({ hello: { kiosk, host, port }, address }): PeerAddress[] =>
      [...new Set([host, address])].map((candidate) => ({ kiosk, host: candidate, port })),
    );
    for (const { hello } of linkedPeers) this.send(hello.kiosk, { t: 'addresses', addresses });
  }

  private onDisconnected(kiosk: KioskId): void {
    const now = this.deps.engine.siteTime;
    const peer = this.deps.driver.view().peers.find((other) => other.node === kiosk);
    if (peer !== undefined && Number.isFinite(peer.heardMs)) this.heardAt.set(kiosk, now - peer.heardMs);
    this.linkedPeers.delete(kiosk);
    this.trace.onDisconnected(kiosk);
    this.deps.driver.dispatch({ type: 'disconnected', node: kiosk });
  }

  /** Starts mDNS discovery. The module is large, so it is imported lazily. */
  private async startDiscovery(): Promise<void> {
    const { Discovery } = await import('../mesh/discovery');
    if (this.closePromise !== null) return;
    const { self, files, log } = this.deps;
    this.discovery = new Discovery({
      uid: files.site.uid,
      self,
      onFound: (address) => this.addresses.learnFromNetwork(address),
      log,
    });
  }

  private buildHello(): MeshOptions['hello'] {
    const { self, engine, files } = this.deps;
    const { incarnation } = engine.config.self;
    const { id: kiosk, name, host, port, priority } = self;
    const { site, uid } = files.site;
    const versions = { protocol: PROTOCOL_VERSION, version: APP_VERSION };
    return { site, uid, kiosk, incarnation, name, host, port, priority, ...versions };
  }
}

function toIdentity({ kiosk, incarnation }: Pick<Hello, 'kiosk' | 'incarnation'>): Identity {
  return { node: kiosk, incarnation };
}

function toAddress({ node, name, host, port }: Member) {
  return { kiosk: node, name, host, port };
}
