import { describeCommand, describeLoggedCommand, describeOutcome, type SiteContext } from '../../../shared/api/commandText';
import { isHousekeeping, isStep } from '../../../shared/api/housekeeping';
import type { LogEntryView, LoggedCommand } from '../../../shared/api/log';
import { groupByEvent } from '../../../shared/api/orderText';
import type { ShowResponse } from '../../../shared/api/responses';
import { findBallotLeader, type Slot } from '../../../shared/ballot';
import type { ShowRequest } from '../../../shared/commands/site/show';
import type { EventState } from '../../../shared/domain/events/events';
import type { PackageSpec } from '../../../shared/domain/events/packageSpec';
import { PACKAGE_PREFIX } from '../../../shared/domain/events/packages';
import { formatMissingGates } from '../../../shared/domain/gate/attendance';
import * as messages from '../../../shared/i18n/en';
import { formatClockTime, formatMoney, type SiteFormat, type TimeFormat } from '../../../shared/i18n/formatters';
import { pluralize } from '../../../shared/i18n/pluralize';
import { formatFrozen, formatReserve } from '../../../shared/i18n/reserveText';
import { formatId, formatTickets } from '../../../shared/i18n/ticketText';
import { formatWithheld, groupWithheld } from '../../../shared/i18n/withheldText';
import { findShownEvent, formatStock, showWords } from '../../../shared/terminal/site/show';
import { breakLine, quote } from '../../../shared/terminal/typedText';
import { breakLines } from './format';

/** Consecutive slots of one ballot that share a row. */
interface Fold {
  readonly from: Slot;
  readonly to: Slot;
  readonly ballot: string;
}

/** What a row of the log says: which kiosk sent a command, if any, and the entry. */
type Cells = readonly [kiosk: string, entry: string];

type Site = SiteFormat & Pick<SiteContext, 'events'>;

/**
 * The text of `show`: the state, a table that accounts for every slot of the log, and the alarms. Call `formatState`, then `formatEntries` for
 * each page, and then `finish`.
 */
export class ShowText {
  private readonly shownEvent: EventState | undefined;
  /** The ballot of the last entry so far. */
  private ballot: string | null = null;
  /** The row that the next entry may still extend. */
  private fold: Fold | null = null;

  constructor(
    private readonly request: ShowRequest,
    private readonly response: ShowResponse,
    private readonly format: SiteFormat,
  ) {
    this.shownEvent = findShownEvent(response);
  }

  /** Returns the lines before the table. The first one is the summary. */
  formatState(): readonly string[] {
    const { request, response, format, shownEvent } = this;
    const { events, packages = [], reserves = [], heldBack = [] } = response.state;
    if (request.event !== undefined && shownEvent === undefined)
      return [`there is no event ${quote(request.event)}; show --all lists them`];
    const details = [
      ...(response.missingGates === undefined ? [] : [formatMissingGates(response, '')]),
      ...(request.all ? events.flatMap((event) => this.formatEvent(event)) : []),
      ...(request.all ? packages.map((spec) => this.formatPackage(spec)) : []),
      ...events.filter((event) => request.all || event === shownEvent).flatMap((event) => formatHolds(event, format)),
      ...events.filter((event) => request.all || event === shownEvent).flatMap(formatLists),
      ...events.flatMap(formatLostHolds),
      ...groupWithheld(events.filter((event) => request.all || event === shownEvent)).map((group) => formatWithheld(group, format)),
      ...(request.all
        ? [...reserves.map((reserve) => formatReserve(reserve, format)), ...heldBack.map((held) => formatFrozen(held, format))]
        : []),
    ];
    return [showWords.formatResponse(response), ...details.map(breakLines)];
  }

  /** Returns the lines for the next entries of the log. */
  formatEntries(entries: readonly LogEntryView[]): readonly string[] {
    return entries.flatMap((entry) => this.formatEntry(entry));
  }

  /** Returns the table's last row, and the alarms. They come last, so that a long log does not push them off the screen. */
  finish(): readonly string[] {
    const { alarms = [] } = this.response.state;
    return [...this.closeFold(), ...alarms.map((alarm) => breakLines(`alarm: ${alarm}`))];
  }

  /** Returns the row that has been frozen, if there is one. */
  private closeFold(): readonly string[] {
    const { fold } = this;
    this.fold = null;
    if (fold === null) return [];
    const slots = fold.from === fold.to ? `${fold.from}` : `${fold.from}-${fold.to}`;
    return [this.formatRow(slots, fold.ballot, ['', this.request.all ? 'no-op' : 'housekeeping (show --all)'])];
  }

  private formatEvent(event: EventState): readonly string[] {
    const prices = event.categories.map(({ id, price }) => `${id} ${formatMoney(price, this.format)}`).join(', ');
    return [
      `${event.name}: ${formatStock(event)}${event.lent === undefined ? '' : ` (${event.lent} in reserves)`}`,
      `  ${event.id}: ${prices}`,
    ];
  }

  private formatPackage({ id, name, price, tickets, events }: PackageSpec): string {
    const contents = tickets.map(({ category, n, name }) => `${n} ${name ?? category}`).join(' + ');
    return `package ${id}: ${name}, ${formatMoney(price, this.format)}, ${contents} for ${events?.join(', ') ?? 'any one event'}`;
  }

  private formatEntry(entry: LogEntryView): readonly string[] {
    const { slot, ballot } = entry;
    const rows = this.listCells(entry);
    const lines: string[] = [];
    if (rows.length > 0 || ballot !== this.ballot || slot !== (this.fold?.to ?? 0) + 1) lines.push(...this.closeFold());
    const leader = findBallotLeader(ballot);
    if (this.ballot === null) lines.push(this.formatRow('slot', 'ballot', ['kiosk', 'entry']));
    // The first leader follows the ballot of slot 1, which has none. That is no change of the leader.
    else if (ballot !== this.ballot && leader !== null && findBallotLeader(this.ballot) !== null)
      lines.push(this.formatRow('', ballot, ['', `(kiosk ${leader} is the leader from here on)`]));
    this.ballot = ballot;
    if (rows.length === 0) this.fold = { from: this.fold?.from ?? slot, to: slot, ballot };
    return [...lines, ...rows.map((cells) => this.formatRow(String(slot), ballot, cells))];
  }

  /** Returns one row for each command of an entry. It returns none if the entry is folded. */
  private listCells(entry: LogEntryView): readonly Cells[] {
    const { request, format, shownEvent } = this;
    const site = { ...this.response.state, ...format };
    if (entry.kind === 'no-op') return [];
    if (request.all) return describeEntry(entry, site, null);
    if (entry.kind === 'version') return [];
    if (entry.kind !== 'batch') return describeEntry(entry, site, { event: shownEvent?.id });
    const commands = entry.commands.filter((command) => !isHousekeeping(command) && !isSideStep(command));
    return commands.length === 0 ? [] : describeEntry({ ...entry, commands }, site, { event: shownEvent?.id });
  }

  private formatRow(slots: string, ballot: string, [kiosk, entry]: Cells): string {
    const slotWidth = Math.max('slot'.length, 2 * String(this.response.state.applied).length + 1);
    const columns = `${slots.padEnd(slotWidth)}  ${ballot.padEnd('ballot'.length)}  ${kiosk.padEnd('kiosk'.length)}  `;
    return breakLine(`${columns}${entry}`, /(?<=[,;+]) | (?=->|\[|until )/, ' '.repeat(columns.length + 2));
  }
}

/** Formats a single log entry as one line, with the details of `show --all`. */
export function formatLogEntry(entry: LogEntryView, site: Site): string {
  const texts = describeEntry(entry, site, null).map(([kiosk, text]) => (kiosk === '' ? text : `kiosk ${kiosk}: ${text}`));
  return `${entry.slot}  ${entry.ballot}  ${texts.join('; ')}`;
}

/** Reports whether a command is only a step of another: a sale's first print, a part of an import, or an attempt that is repeated once reserves are back. */
function isSideStep(command: LoggedCommand): boolean {
  if (!command.result.ok) return command.result.reason === 'lent';
  const isCopy = command.op === 'print' && command.result.copies.some((copy) => copy > 0);
  return isStep(command) && !isCopy;
}

function formatHolds({ name, holds = [] }: EventState, site: TimeFormat): readonly string[] {
  return holds.map(
    ({ id, n, until, for: person }) => `hold ${formatId(id)}: ${n} for ${name} until ${formatClockTime(until, site)}, for ${person}`,
  );
}

function formatLists({ name, lists = [] }: EventState): readonly string[] {
  return lists.filter(({ places }) => places > 0).map((list) => `list ${list.name}: takes ${pluralize(list.places, 'place')} of ${name}`);
}

function formatLostHolds({ name, lostHolds = [] }: EventState): readonly string[] {
  return lostHolds.map(({ id, n, for: person }) => `hold ${formatId(id)}: ${n} for ${name}, for ${person}, lapsed while a clock was wrong`);
}

/** Asks for the short form of an entry, which has no request ids and does not name `event`. Null asks for all details. */
type Brevity = { readonly event: string | undefined } | null;

function describeEntry(entry: LogEntryView, site: Site, brevity: Brevity): readonly Cells[] {
  const members = (entry.members ?? []).join(' ');
  switch (entry.kind) {
    case 'founding': {
      const events = brevity === null ? (entry.events ?? []) : [];
      const opening = `site opened by kiosk${entry.members?.length === 1 ? '' : 's'} ${members}`;
      return [opening, ...events.map(({ id, capacity }) => `event ${id}: ${pluralize(capacity, 'ticket')}`)].map((text) => ['', text]);
    }
    case 'no-op':
      return [['', 'no-op']];
    case 'version':
      return [['', messages.log.version(entry.version ?? 0)]];
    case 'recovery': {
      const unseenText = (entry.unseen ?? []).map(({ event, n }) => `, ${n} of ${event} may have been sold unseen`).join('');
      const goneText = (['retired', 'stolen'] as const).map((list) => (entry[list] ? `, ${list} ${entry[list].join(' ')}` : '')).join('');
      return [['', `recovery: generation ${entry.generation ?? '?'} begins, members ${members}${goneText}${unseenText}`]];
    }
    case 'configuration':
    case 'batch':
      if (entry.commands.length === 0) return [['', messages.log.time]];
      return entry.commands.map((command) => {
        const context = { ...site, clerks: [], messages, showsIds: true } as const;
        const describe = command.op === 'import' ? describeLoggedCommand : describeCommand;
        const [text = describe(command, context), success] = describeAsTyped(command, entry, brevity);
        const notes = `${command.result.duplicate ? ', a repeat without effect' : ''}${brevity === null ? ` [${command.requestId}]` : ''}`;
        return [String(command.kiosk), `${text} -> ${(command.result.ok && success) || describeOutcome(command, context)}${notes}`];
      });
  }
}

/** Describes a sale or a change of members as briefly as it is typed at the prompt. All other commands read as in the window's log. */
function describeAsTyped(command: LoggedCommand, entry: LogEntryView, brevity: Brevity): readonly [text?: string, success?: string] {
  if (command.op === 'change') {
    const text = `change ${command.change}`.replace('change add', 'add_kiosk').replace('change retire', 'retire');
    if (command.change.startsWith('leader')) return [text, 'ok'];
    return [text, entry.inForce === undefined ? 'members unchanged' : `members ${entry.members?.join(' ')} from slot ${entry.inForce}`];
  }
  if (command.op !== 'buy') return [];
  const { n, items, packages = [], result } = command;
  const lines = [
    ...packages.map((order) => `${order.n} ${PACKAGE_PREFIX}${order.package}`),
    ...items.map((item) => `${item.n} ${item.event}`),
  ];
  const text = `buy ${packages.length === 0 && items.every(({ event }) => event === brevity?.event) ? n : lines.join(' + ')}`;
  if (!result.ok) return [text];
  // Ticket numbers are unique only within an event.
  const sold = groupByEvent(result.items).map(
    (group, _, { length }) => `${length > 1 ? `${group[0]!.event} ` : ''}${formatTickets(group.flatMap(({ tickets }) => tickets))}`,
  );
  return [text, `${sold.join(', ')} (sale ${formatId(result.sale)})`];
}
