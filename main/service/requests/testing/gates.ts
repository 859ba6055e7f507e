import { hash } from 'node:crypto';
import { parseLine } from '../../../../shared/api/commandLine';
import type { Response } from '../../../../shared/api/responses';
import { type Command, commandSchema } from '../../../../shared/commands';
import type { AdmitCommand, AdmitRequest } from '../../../../shared/commands/gate/admit.format';
import type { ListRequest } from '../../../../shared/commands/gate/list.format';
import { COMMANDS_VERSION } from '../../../../shared/constants';
import { LIST_DIGEST_LENGTH, LIST_ID_LENGTH } from '../../../../shared/domain/gate/lists';
import { invariant } from '../../../../shared/invariant';
import { AWAY, createSite } from '../../../../shared/readiness/fixtures';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { type CommandRecord, ledgerRecordSchema } from '../../../core/formats/ledger';
import { Ledger, ShopState } from '../../../core/tickets';
import { bootstrap, buy, event } from '../../../core/tickets/fixtures';
import { EMPTY_KEYRING } from '../../../io/site/keyring';
import { addRefusalDetails, buildAdmit } from '../gate/admit';
import { buildList } from '../gate/lists';
import { nameGuest } from '../gate/names';
import type { HandlerDeps } from '../handler';
import { findEarlier } from '../repeats';

const SECRET = 7;

/** A site whose `match` has no date, and whose children must show an ID. */
export class Site {
  readonly shop = new ShopState();
  readonly gates: Gate[] = [];
  /** The ids of the lists whose keys the kiosks have. */
  readonly keys = new Set<string>();
  /** What the gates have done, for the message of a failed test. */
  readonly steps: string[] = [];
  now = 0;
  private requestCount = 0;

  constructor(version = COMMANDS_VERSION) {
    this.shop.apply(1, { ...bootstrap(event('match', 500)), version });
    this.changeEvent({ idChecks: ['child'] });
  }

  get inside(): number {
    return this.shop.inventory.get('match')!.insideCount;
  }

  get alarms(): string[] {
    return this.shop.reserves.alarms.map(({ note }) => note.kind);
  }

  newId(): string {
    this.requestCount += 1;
    return `r${this.requestCount}`;
  }

  execute(fields: object) {
    const command = commandSchema.parse({ requestId: this.newId(), kiosk: 1, clerk: 'ann', issued: 0, at: 0, ...fields });
    return this.shop.apply(this.shop.applied + 1, { kind: 'batch', at: this.now, commands: [command] })[0]!;
  }

  changeEvent(settings: object) {
    this.execute({ op: 'event', action: { kind: 'change', event: 'match', ...settings } });
  }

  sell(items: string, fields: object = {}): string {
    return (this.execute({ ...buy(this.newId(), items), secret: SECRET, ...fields }) as { sale: string }).sale;
  }

  listUsed(sale: string): number[] {
    return this.shop.sale(sale)!.items.flatMap(({ tickets, states }) => tickets.filter((_, index) => states[index] === 'used'));
  }
}

/** A gate with the real parser, handler and ledger. While it is cut off, it knows only the log up to then. */
export class Gate {
  readonly records: CommandRecord[] = [];
  ledger = new Ledger(() => this.shop, []);
  private lastKnown: ShopState | null = null;

  constructor(
    private readonly site: Site,
    readonly kiosk: number,
    /** Cuts the gate off at its first request, so that it knows the sales of the test. */
    private cutsOffFirst = false,
  ) {
    site.gates.push(this);
  }

  get isCutOff(): boolean {
    return this.lastKnown !== null;
  }

  get shop(): ShopState {
    return this.lastKnown ?? this.site.shop;
  }

  get deps(): HandlerDeps {
    const { shop, ledger, site } = this;
    const engine = { shop, ledger, siteTime: site.now, isOnline: !this.isCutOff, ...fakeLookUps(shop, ledger) };
    const listKeys = {
      ids: [...site.keys],
      isLost: (id: string) => !site.keys.has(id),
      findDigester: (id: string) => (site.keys.has(id) ? (code: string) => hash('sha256', id + code).slice(0, LIST_DIGEST_LENGTH) : null),
      create: async () => [...site.keys.add(String(shop.applied).padStart(LIST_ID_LENGTH, '0'))].at(-1),
    };
    const feed = {
      get sharedView() {
        return createSite(
          site.gates.map(({ isCutOff }) => (isCutOff ? AWAY : {})),
          { events: shop.events() },
        );
      },
    };
    const submitter = { submit: (command: Command) => site.execute(command), checkReady: () => null, buildBaseFields: () => ({}) };
    return {
      engine,
      feed,
      submitter,
      links: { listKeys },
      driver: { confirm: () => true },
      files: { keyring: EMPTY_KEYRING },
    } as unknown as HandlerDeps;
  }

  cutOff(): void {
    this.note('is cut off');
    this.cutsOffFirst = false;
    this.lastKnown ??= new ShopState(this.site.shop.snapshot());
  }

  /** Restarts from the ledger, reconnects, and reports everything. */
  reconnect(): void {
    if (this.isCutOff) this.note('reconnects');
    this.lastKnown = null;
    const records = this.records.map((record) => ledgerRecordSchema.parse(JSON.parse(JSON.stringify(record))));
    this.ledger = new Ledger(() => this.shop, records);
    for (let next = this.ledger.listReportableCommands(25); next.length > 0; next = this.ledger.listReportableCommands(25))
      for (const report of next) this.site.execute(report);
    invariant(this.ledger.unreportedCommands().length === 0, 'a scan is never reported');
  }

  /** Imports, changes or erases a list. The gate must be connected. */
  async changeList(action: ListRequest['action']): Promise<Response> {
    const base = { requestId: this.site.newId(), kiosk: this.kiosk, clerk: 'ann', issued: this.shop.applied, at: this.site.now };
    const command = await buildList({ op: 'list', action }, base, this.deps);
    const response = 'ok' in command ? command : (this.site.execute(command) as Response);
    this.note(`list ${JSON.stringify(action)}`, response);
    return response;
  }

  async build(line: string, clerk = 'ann') {
    if (this.cutsOffFirst) this.cutOff();
    const parsed = parseLine(`admit ${line}`, VENUE_SETTINGS)!;
    if (!parsed.ok) throw new Error(parsed.message);
    const { id = this.site.newId(), ...request } = parsed.request as AdmitRequest;
    this.site.now += 1;
    const base = { requestId: id, kiosk: this.kiosk, clerk, issued: this.shop.applied, at: this.site.now };
    return buildAdmit(request, base, this.deps, findEarlier('admit', this.deps.engine.lookUp(id)));
  }

  send(command: AdmitCommand, inFlight: readonly AdmitCommand[] = []) {
    const known = this.ledger.findKnownResult(command);
    if (known !== null || this.lastKnown === null) return known ?? this.site.execute(command);
    const record = this.ledger.planCommand(command, this.site.now, inFlight);
    if ('ok' in record) return record;
    this.records.push(record);
    this.ledger.add(record);
    return record.result;
  }

  private note(step: string, response?: Response): void {
    this.site.steps.push(`gate ${this.kiosk} ${step}${response?.ok === false ? `: ${response.reason}` : ''}`);
  }

  async admit(line: string, clerk?: string): Promise<Response> {
    const command = await this.build(line, clerk);
    if ('ok' in command) return command;
    const response = this.send(command) as Response;
    this.note(`admit ${line}`, response);
    return response.ok ? { ...response, ...nameGuest(command, this.deps.engine) } : addRefusalDetails(response, command, this.deps);
  }
}
