/**
 * Generates an evening at three gates that lose the network, with overlapping lists that are imported, erased and replaced, and with classes
 * that come in parts. It follows the people, and checks one rule: nobody with a valid ticket is refused, and a second entry is refused or
 * raises an alarm.
 */
import { HOUR_MS } from '../../../../shared/constants';
import { invariant } from '../../../../shared/invariant';
import { Gate, Site } from './gates';

const CODES = Array.from({ length: 4 }, (_, index) => String(912_340_000 + index));
const LIST_NAMES = ['Students', 'Presale', 'Band'];
const STEP_COUNT = 60;

interface Dice {
  int(min: number, max: number): number;
  chance(probability: number): boolean;
  pick<T>(items: readonly T[]): T;
}

/** A scan that a gate has accepted. `slot` is set once the log has it. */
interface Scan {
  readonly gate: Gate;
  slot: number | null;
}

interface Guest {
  /** The arguments of `admit` that stand for the guest's ticket. */
  readonly ticket: string;
  readonly party: Party;
  state: 'coming' | 'inside' | 'away';
  isScanned: boolean;
  readonly scans: Scan[];
}

/** The guests of one sale, or the one guest of a code. */
interface Party {
  readonly sale?: string;
  readonly guests: Guest[];
  /** Names each list and number that the log may know the code by. */
  readonly aliases: Set<string>;
  hasIntruder: boolean;
  /** Set if a cut-off gate has gone by a list that the code had left. That raises an alarm, and an exit may count for the other list. */
  isDisputed: boolean;
  /** Set if no log could know of a second entry: the key that knew the code is gone, or an older list has got it behind a gate's back. */
  isUntraceable: boolean;
}

class Evening {
  readonly site = new Site();
  readonly office = new Gate(this.site, 1);
  readonly gates = [this.office, new Gate(this.site, 2), new Gate(this.site, 3)];
  readonly parties: Party[] = [];
  readonly outcomes = new Set<string>();
  private readonly mayReturn: boolean;
  /** The codes of each list, oldest list first, as the log has them and as each cut-off gate knows them. */
  private lists = new Map<string, readonly string[]>();
  private readonly knownLists = new Map<Gate, Evening['lists']>();

  constructor(private readonly dice: Dice) {
    this.mayReturn = dice.chance(0.7);
    this.site.now = HOUR_MS;
    this.site.changeEvent({ reentry: this.mayReturn, starts: new Date(HOUR_MS).toISOString() });
    for (const code of CODES) this.addParty([code]);
    for (const size of [dice.int(2, 5), dice.int(4, 9)]) {
      const sale = this.site.sell(`${size} match`);
      const { tickets } = this.site.shop.sale(sale)!.items[0]!;
      this.addParty(
        tickets.map((number) => `--sale ${sale} --ticket ${number}`),
        sale,
      );
    }
  }

  /** The doors may open with a gate that has missed the second list. */
  async open(): Promise<void> {
    await this.importList(LIST_NAMES[0]!);
    if (this.dice.chance(0.6)) this.cutOff(this.gates[1]!);
    await this.importList(LIST_NAMES[1]!);
  }

  async step(): Promise<void> {
    const { dice } = this;
    const [gate, party] = [dice.pick(this.gates), dice.pick(dice.chance(0.5) ? this.parties : this.parties.slice(CODES.length))];
    const roll = dice.int(1, 100);
    if (roll <= 10) this.cutOff(gate);
    else if (roll <= 16) this.reconnect(gate);
    else if (roll <= 26) await this.importList(dice.pick(LIST_NAMES));
    else if (roll <= 29) await this.erase(dice.pick(LIST_NAMES));
    else if (roll <= 30) await this.loseKey(dice.pick(LIST_NAMES));
    else if (roll <= 40) await this.admitPart(party, gate);
    else if (roll <= 52) await this.intrude(gate);
    else await this.move(dice.pick(party.guests), gate);
  }

  /** Connects all gates, lets the rest of each class in, and compares the alarms with the intruders. */
  async finish(): Promise<void> {
    for (const gate of this.gates) this.reconnect(gate);
    for (const { guests } of this.parties) for (const guest of guests) if (guest.state !== 'inside') await this.move(guest, this.office);
    const notes = this.site.shop.reserves.alarms.flatMap(({ note }) => ('scan' in note ? note : []));
    for (const { sale, guests, aliases, hasIntruder, isDisputed, isUntraceable } of this.parties) {
      const hasAlarm = notes.some((note) => (sale === undefined ? aliases.has(`${note.list} ${note.number}`) : note.sale === sale));
      const { ticket } = guests[0]!;
      invariant(hasAlarm || !hasIntruder || isUntraceable, `two people have come in with ${ticket}, without an alarm`);
      invariant(!hasAlarm || hasIntruder || isDisputed || isUntraceable, `a false alarm about ${ticket}`);
      if (hasAlarm && hasIntruder) this.outcomes.add(`alarm for a ${sale === undefined ? 'code' : 'sale'}`);
    }
  }

  private async importList(name: string): Promise<void> {
    const codes = CODES.filter(() => this.dice.chance(0.6));
    if (codes.length === 0) return;
    const fields = { name, codes, events: ['match'], takesPlaces: this.dice.chance(0.5), keepsBoth: true, confirmed: true };
    if (!(await this.office.changeList({ kind: 'import', ...fields })).ok) return;
    this.lists = new Map(this.lists).set(this.findListId(name)!, codes);
    const order = this.site.shop.lists.all.map(({ id }) => id);
    for (const [index, code] of CODES.entries())
      for (const known of this.knownLists.values()) {
        const [theirs, ours] = [findOldest(known, code), findOldest(this.lists, code)];
        const party = this.parties[index]!;
        if (theirs === undefined) continue;
        const [theirAge, ourAge] = [order.indexOf(theirs), ours === undefined ? order.length : order.indexOf(ours)];
        // The gate's own list may be the older one that gets the code back.
        party.isUntraceable ||= ourAge < theirAge || (ourAge === theirAge && party.isDisputed);
        party.isDisputed ||= ourAge > theirAge;
      }
  }

  private addParty(tickets: readonly string[], sale?: string): void {
    const party: Party = {
      ...(sale && { sale }),
      guests: [],
      aliases: new Set(),
      hasIntruder: false,
      isDisputed: false,
      isUntraceable: false,
    };
    party.guests.push(...tickets.map((ticket): Guest => ({ ticket, party, state: 'coming', isScanned: false, scans: [] })));
    this.parties.push(party);
  }

  private findListId(name: string): string | undefined {
    return this.site.shop.lists.findByName(name)?.id;
  }

  private cutOff(gate: Gate): void {
    if (gate === this.office || gate.isCutOff) return;
    gate.cutOff();
    this.knownLists.set(gate, this.lists);
  }

  private reconnect(gate: Gate): void {
    gate.reconnect();
    this.knownLists.delete(gate);
    for (const { guests } of this.parties)
      for (const scan of guests.flatMap(({ scans }) => scans)) if (scan.gate === gate) scan.slot ??= this.site.shop.applied;
  }

  private async erase(name: string): Promise<void> {
    const id = this.findListId(name);
    if (id === undefined) return;
    const response = await this.office.changeList({ kind: 'erase', name });
    this.outcomes.add(response.ok ? 'erased' : response.said!.code);
    if (!response.ok) return;
    this.lists = new Map([...this.lists].filter(([other]) => other !== id));
    // A code that another list still has must stay traceable. Any other is forgotten, and a later list may admit it again.
    for (const [index, code] of CODES.entries()) this.parties[index]!.isUntraceable ||= findOldest(this.lists, code) === undefined;
  }

  /** Replaces a list as after a restore, which no old gate survives. */
  private async loseKey(name: string): Promise<void> {
    const id = this.findListId(name);
    if (id === undefined) return;
    for (const gate of this.gates) this.reconnect(gate);
    this.site.keys.delete(id);
    for (const party of this.parties) party.isUntraceable ||= [...party.aliases].some((alias) => alias.startsWith(id));
    this.lists = new Map([...this.lists].filter(([other]) => other !== id));
    while (this.findListId(name) === id) await this.importList(name);
    this.outcomes.add('replaced');
  }

  private async admitPart({ sale, guests, hasIntruder }: Party, gate: Gate): Promise<void> {
    const part = guests.filter(({ state }) => state === 'coming' && this.dice.chance(0.5));
    if (sale === undefined || part.length === 0 || hasIntruder) return;
    const response = await gate.admit(`--sale ${sale} --count ${part.length}`);
    invariant(response.ok, `${part.length} guests of sale ${sale} are refused`);
    for (const guest of part) this.record(guest, gate, 'inside');
  }

  /** Lets a guest arrive, leave or return. */
  private async move(guest: Guest, gate: Gate): Promise<void> {
    const { party, state, ticket } = guest;
    // A gate that has missed a guest's scans takes a return for a second entry. And a second person with a code locks the first out.
    const knowsAll = guest.scans.every((scan) => scan.gate === gate || (scan.slot !== null && scan.slot <= gate.shop.applied));
    if (party.hasIntruder || (state === 'inside' && !this.mayReturn) || (state === 'away' && !knowsAll)) return;
    const isOnLists = [this.lists, this.knownLists.get(gate) ?? this.lists].every((lists) => findOldest(lists, ticket) !== undefined);
    if (party.sale === undefined && !isOnLists) return;
    const isAccepted = await this.scan(guest, gate, state === 'inside' ? ' --out' : '');
    const isExcused = party.isUntraceable || (party.isDisputed && state !== 'coming');
    invariant(isAccepted || isExcused, `a guest with a valid ticket is refused: ${ticket}`);
    if (!isAccepted) return;
    guest.isScanned = true;
    this.record(guest, gate, state === 'inside' ? 'away' : 'inside');
    if (state === 'away') this.outcomes.add('returned');
  }

  /** Somebody tries a copy of the ticket of a guest who is inside. A ticket that nobody has scanned can't tell its copy from its holder. */
  private async intrude(gate: Gate): Promise<void> {
    const parties = this.parties.filter(({ sale }) => sale === undefined || this.dice.chance(0.2));
    const inside = parties.flatMap(({ guests }) => guests).filter(({ state, isScanned }) => state === 'inside' && isScanned);
    if (inside.length === 0) return;
    const guest = this.dice.pick(inside);
    if (await this.scan(guest, gate, '')) guest.party.hasIntruder = true;
    else this.outcomes.add('intruder refused');
  }

  private async scan({ ticket, party }: Guest, gate: Gate, option: string): Promise<boolean> {
    const response = await gate.admit(`${ticket}${option}`);
    if (response.ok && response.op === 'admit') party.aliases.add(`${response.list} ${response.number}`);
    return response.ok;
  }

  private record(guest: Guest, gate: Gate, state: Guest['state']): void {
    guest.state = state;
    guest.scans.push({ gate, slot: gate.isCutOff ? null : this.site.shop.applied });
  }
}

function findOldest(lists: ReadonlyMap<string, readonly string[]>, code: string): string | undefined {
  return [...lists].find(([, codes]) => codes.includes(code))?.[0];
}

/** Runs an evening, and returns what has happened in it. @throws Error with the steps, if the rule is broken */
export async function runEvening(dice: Dice): Promise<ReadonlySet<string>> {
  const evening = new Evening(dice);
  try {
    await evening.open();
    for (let step = 0; step < STEP_COUNT; step += 1) await evening.step();
    await evening.finish();
  } catch (cause) {
    throw new Error(`${(cause as Error).message}, after\n${evening.site.steps.join('\n')}`, { cause });
  }
  return evening.outcomes;
}
