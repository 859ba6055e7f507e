import type { CommandView } from '../../shared/api/actions';
import type { EventState, LoggedAction, LoggedCommand } from '../../shared/api/responses';
import type { Numbers } from '../../shared/domain/reserves';
import type { CategorySpec } from '../../shared/domain/site';
import { describeNote } from '../../shared/i18n/reserveText';
import { ticketRanges } from '../../shared/i18n/ticketText';
import { type Language, language, messages } from '../messages';
import { fullDate, money } from '../ui/format';
import { orderText } from './orderText';

/** How this site writes money, dates and names. */
export interface SiteTerms {
  readonly currency: string;
  readonly timeZone: string;
  readonly clerks: readonly { readonly id: string; readonly name: string }[];
  readonly events: readonly EventState[];
}

/** What the log says of a command: what was asked for, and what came of it unless it was refused. */
interface CommandText {
  readonly asked: (command: CommandView, terms: SiteTerms) => string;
  readonly done: (logged: LoggedCommand, terms: SiteTerms) => string;
}

const done = () => translated({ en: 'done', de: 'erledigt' });

/** A new command needs its words here, in each language. */
export const COMMAND_TEXTS: Readonly<Record<LoggedCommand['op'], CommandText>> = {
  buy: {
    asked: ({ items = [] }, { events }) => {
      const what = orderText(items, events);
      return translated({ en: `Buy ${what}`, de: `Kauf ${what}` });
    },
    done: ({ result: { sale = '', tickets = [] } }) => `${saleText(sale)}, ${numbersText(tickets)}`,
  },
  cancel: {
    asked: ({ target = '' }) => translated({ en: `Cancel ${target}`, de: `${target} abbrechen` }),
    done: ({ result }) =>
      result.sale === undefined
        ? translated({ en: 'never sold', de: 'nie verkauft' })
        : `${saleText(result.sale)} ${translated({ en: 'undone', de: 'storniert' })}${backText(result)}`,
  },
  void: {
    asked: ({ sale = '', n, reason }) =>
      (n === undefined
        ? translated({ en: `Refund sale ${sale}`, de: `Verkauf ${sale} erstatten` })
        : translated({ en: `Refund ${countText(n)} of sale ${sale}`, de: `${countText(n)} von Verkauf ${sale} erstatten` })) +
      (reason === undefined ? '' : ` (${reason})`),
    done: ({ result: { tickets = [] } }) => `${numbersText(tickets)} ${translated({ en: 'refunded', de: 'erstattet' })}`,
  },
  payment: {
    asked: ({ sale = '' }) => translated({ en: `Correct the payment of sale ${sale}`, de: `Zahlung von Verkauf ${sale} korrigieren` }),
    done: ({ result: { payment } }) => messages.payment.kinds[payment?.kind ?? 'free'],
  },
  print: {
    asked: ({ n = 0, sale = '', receipt }) =>
      receipt
        ? translated({ en: `Print the receipt of sale ${sale}`, de: `Beleg von Verkauf ${sale} drucken` })
        : translated({ en: `Print ${countText(n)} of sale ${sale}`, de: `${countText(n)} von Verkauf ${sale} drucken` }),
    done: copiesText,
  },
  confirm: {
    asked: ({ n = 0, sale = '', receipt, missing }) => {
      const what = receipt ? messages.print.receipt : countText(n);
      return missing
        ? translated({ en: `${what} of sale ${sale} not printed`, de: `${what} von Verkauf ${sale} nicht gedruckt` })
        : translated({ en: `${what} of sale ${sale} printed`, de: `${what} von Verkauf ${sale} gedruckt` });
    },
    done,
  },
  admit: {
    asked: ({ change, number = 0, event: id = '', sale = '' }, terms) => {
      const event = eventName(id, terms);
      const what =
        change === 'out'
          ? translated({ en: 'Check-out', de: 'Auslass' })
          : change === 'undo'
            ? translated({ en: 'Scan undone', de: 'Scan zurückgenommen' })
            : translated({ en: 'Check-in', de: 'Einlass' });
      return translated({
        en: `${what}: ticket ${number} of ${event}, sale ${sale}`,
        de: `${what}: Ticket ${number} für ${event}, Verkauf ${sale}`,
      });
    },
    done,
  },
  event: { asked: ({ action }, terms) => (action?.op === 'event' ? eventText(action.action, terms) : ''), done },
  clerk: { asked: ({ action }) => (action?.op === 'clerk' ? clerkText(action.action) : ''), done },
  shift: { asked: ({ action }, terms) => (action?.op === 'shift' ? shiftText(action.action, terms) : ''), done },
  hold: {
    asked: ({ action }, terms) => (action?.op === 'hold' ? holdText(action.action, terms) : ''),
    done: ({ result: { hold } }) => translated({ en: `hold ${hold}`, de: `Reservierung ${hold}` }),
  },
  change: { asked: ({ change = '' }) => messages.log.change(change), done },
  lend: {
    asked: () => translated({ en: 'Take a reserve', de: 'Vorrat anlegen' }),
    done: ({ result: { reserve, lent = [] } }, terms) =>
      reserve === undefined
        ? translated({ en: 'nothing lent', de: 'nichts zugeteilt' })
        : `${translated({ en: 'reserve', de: 'Vorrat' })} ${reserve}: ${reserveText(lent, terms)}`,
  },
  settle: { asked: ({ reserve }) => translated({ en: `Settle reserve ${reserve}`, de: `Vorrat ${reserve} abrechnen` }), done: reportText },
  import: { asked: () => translated({ en: 'Import from a ledger', de: 'Import aus einem Vorratsbuch' }), done: reportText },
  'write-off': {
    asked: ({ reserve, change }) =>
      change === 'stolen'
        ? translated({ en: `Write off reserve ${reserve} as stolen`, de: `Vorrat ${reserve} als gestohlen abschreiben` })
        : translated({ en: `Write off reserve ${reserve}`, de: `Vorrat ${reserve} abschreiben` }),
    done: ({ result }, terms) => restText(result, terms) || done(),
  },
};

export function eventName(id: string, { events }: SiteTerms): string {
  return events.find((event) => event.id === id)?.name ?? id;
}

/** The text in the window's language. */
function translated(texts: Readonly<Record<Language, string>>): string {
  return texts[language()];
}

function saleText(sale: string): string {
  return translated({ en: `sale ${sale}`, de: `Verkauf ${sale}` });
}

/** For example "2 tickets". */
function countText(n: number): string {
  return `${n} ${ticketWord(n)}`;
}

/** For example "tickets 4-5". */
function numbersText(tickets: readonly number[]): string {
  return `${ticketWord(tickets.length)} ${ticketRanges(tickets)}`;
}

function ticketWord(n: number): string {
  return n === 1 ? translated({ en: 'ticket', de: 'Ticket' }) : translated({ en: 'tickets', de: 'Tickets' });
}

/** The tickets that can be sold again. */
function backText({ tickets = [] }: LoggedCommand['result']): string {
  return tickets.length === 0 ? '' : `, ${numbersText(tickets)} ${translated({ en: 'back in the pool', de: 'wieder frei' })}`;
}

/** For example "Match 11-20, Final 1-5". */
function reserveText(items: readonly Numbers[], terms: SiteTerms): string {
  return items.map(({ event, tickets }) => `${eventName(event, terms)} ${ticketRanges(tickets)}`).join(', ');
}

/** What became of the numbers that a reserve still had. */
function restText({ freed = [], heldBack = [] }: LoggedCommand['result'], terms: SiteTerms): string {
  return parts(
    freed.length === 0 ? '' : `${reserveText(freed, terms)} ${translated({ en: 'back in the pool', de: 'wieder frei' })}`,
    heldBack.length === 0 ? '' : `${reserveText(heldBack, terms)} ${translated({ en: 'out of sale', de: 'gesperrt' })}`,
  );
}

function reportText({ result }: LoggedCommand, terms: SiteTerms): string {
  const { sales = [], notes = [] } = result;
  return parts(
    sales.length === 1
      ? `${saleText(sales[0]!.sale)} ${translated({ en: 'reported', de: 'gemeldet' })}`
      : translated({ en: `${sales.length || 'no'} sales reported`, de: `${sales.length || 'keine'} Verkäufe gemeldet` }),
    restText(result, terms),
    ...notes.map((note) => messages.said(describeNote(note))),
  );
}

function copiesText({ receipt, result: { copies = [] } }: LoggedCommand): string {
  const again = copies.filter((copy) => copy > 0).length;
  const originals = copies.length - again;
  if (receipt) return again === 0 ? translated({ en: 'original', de: 'Original' }) : messages.print.copy(copies[0] ?? 0);
  if (again === 0) return translated({ en: 'originals', de: 'Originale' });
  if (originals === 0) return translated({ en: 'copies', de: 'Kopien' });
  return translated({ en: `${originals} originals, ${again} copies`, de: `${originals} Originale, ${again} Kopien` });
}

function eventText(action: Extract<LoggedAction, { op: 'event' }>['action'], terms: SiteTerms): string {
  const { currency, timeZone } = terms;
  const event = eventName(action.kind === 'create' ? action.event.id : action.event, terms);
  const prices = (some: readonly { readonly price: number; readonly what: string }[]) =>
    some.map(({ what, price }) => `${what} ${price === 0 ? messages.sell.free : money(price, currency)}`).join(', ');
  const named = (some: readonly CategorySpec[]) =>
    some
      .map(({ name, price, quota }) => prices([{ what: name, price }]) + (quota === undefined ? '' : ` (${quotaText(quota)})`))
      .join(', ');
  switch (action.kind) {
    case 'open':
      return translated({ en: `Event ${event} opened`, de: `Veranstaltung ${event} geöffnet` });
    case 'close':
      return translated({ en: `Event ${event} closed`, de: `Veranstaltung ${event} geschlossen` });
    case 'cancel':
      return translated({ en: `Event ${event} cancelled`, de: `Veranstaltung ${event} abgesagt` });
    case 'create': {
      const { capacity, categories, keep } = action.event;
      const what = parts(countText(capacity), named(categories), keep ? keepText(keep) : '');
      return translated({ en: `Event ${event} created: ${what}`, de: `Veranstaltung ${event} angelegt: ${what}` });
    }
    case 'change': {
      const { name, starts, ends, salesEnd, capacity, reentry, keep, categories } = action;
      const what = parts(
        name === undefined ? '' : nameText(name),
        starts === undefined ? '' : startsText(starts, timeZone),
        ends === undefined ? '' : endsText(ends, timeZone),
        salesEnd === undefined ? '' : salesEndText(salesEnd, timeZone),
        capacity === undefined ? '' : countText(capacity),
        reentry === undefined ? '' : reentryText(reentry),
        keep === undefined ? '' : keepText(keep),
        categories === undefined ? '' : named(categories),
        action.prices === undefined ? '' : prices(action.prices.map(({ category, price }) => ({ what: category, price }))),
        (action.quotas ?? []).map(({ category, quota }) => `${category} ${quotaText(quota)}`).join(', '),
      );
      return translated({ en: `Event ${event} changed: ${what}`, de: `Veranstaltung ${event} geändert: ${what}` });
    }
  }
}

function quotaText(quota: number | null): string {
  if (quota === null) return translated({ en: 'without a quota', de: 'ohne Kontingent' });
  return translated({ en: `at most ${quota}`, de: `höchstens ${quota}` });
}

function keepText(keep: number): string {
  if (keep === 0) return translated({ en: 'no reserves', de: 'keine Vorräte' });
  return translated({ en: `keep ${keep} at each kiosk`, de: `Vorrat von ${keep} je Kiosk` });
}

function nameText(name: string): string {
  return translated({ en: `name ${name}`, de: `Name ${name}` });
}

function endsText(ends: string | null, timeZone: string): string {
  if (ends === null) return translated({ en: 'ends after three hours', de: 'endet nach drei Stunden' });
  return translated({ en: `ends ${fullDate(ends, timeZone)}`, de: `endet ${fullDate(ends, timeZone)}` });
}

function salesEndText(salesEnd: string | null, timeZone: string): string {
  if (salesEnd === null) return translated({ en: 'on sale until it ends', de: 'Verkauf bis zum Ende' });
  return translated({ en: `sales end ${fullDate(salesEnd, timeZone)}`, de: `Verkauf bis ${fullDate(salesEnd, timeZone)}` });
}

function reentryText(reentry: boolean): string {
  return reentry
    ? translated({ en: 're-entry allowed', de: 'Wiedereinlass erlaubt' })
    : translated({ en: 'no re-entry', de: 'kein Wiedereinlass' });
}

function startsText(starts: string | null, timeZone: string): string {
  if (starts === null) return translated({ en: 'no date', de: 'ohne Termin' });
  const when = fullDate(starts, timeZone);
  return translated({ en: `starts ${when}`, de: `beginnt ${when}` });
}

function clerkText({ kind, target, name, permissions, active, newPin }: Extract<LoggedAction, { op: 'clerk' }>['action']): string {
  const may = permissions?.map((permission) => messages.clerks.permissions[permission]).join(', ');
  const what = parts(
    name === undefined ? '' : nameText(name),
    may === undefined
      ? ''
      : may === ''
        ? translated({ en: 'no permissions', de: 'keine Berechtigungen' })
        : translated({ en: `permissions: ${may}`, de: `Berechtigungen: ${may}` }),
    newPin ? translated({ en: 'new PIN', de: 'neue PIN' }) : '',
    active === undefined
      ? ''
      : active
        ? translated({ en: 'can sign in again', de: 'darf sich wieder anmelden' })
        : translated({ en: 'can no longer sign in', de: 'darf sich nicht mehr anmelden' }),
  );
  return kind === 'add'
    ? translated({ en: `Clerk ${target} added: ${what}`, de: `Mitarbeiter ${target} angelegt: ${what}` })
    : translated({ en: `Clerk ${target} changed: ${what}`, de: `Mitarbeiter ${target} geändert: ${what}` });
}

function shiftText(action: Extract<LoggedAction, { op: 'shift' }>['action'], { currency }: SiteTerms): string {
  switch (action.kind) {
    case 'open': {
      const amount = money(action.float, currency);
      return translated({ en: `Shift opened with ${amount}`, de: `Schicht mit ${amount} geöffnet` });
    }
    case 'close':
      return translated({ en: `Shift ${action.shift} closed`, de: `Schicht ${action.shift} geschlossen` });
    case 'in':
    case 'out': {
      const { kind, cents, reason } = action;
      const amount = money(cents, currency);
      return kind === 'in'
        ? translated({ en: `${amount} paid in (${reason})`, de: `${amount} eingelegt (${reason})` })
        : translated({ en: `${amount} paid out (${reason})`, de: `${amount} entnommen (${reason})` });
    }
  }
}

function holdText(action: Extract<LoggedAction, { op: 'hold' }>['action'], terms: SiteTerms): string {
  if (action.kind === 'release') return translated({ en: `Release hold ${action.hold}`, de: `Reservierung ${action.hold} freigeben` });
  const [what, until] = [`${countText(action.n)}, ${eventName(action.event, terms)}`, fullDate(action.until, terms.timeZone)];
  return translated({ en: `Hold ${what} for ${action.for} until ${until}`, de: `${what} für ${action.for} reservieren bis ${until}` });
}

function parts(...some: readonly string[]): string {
  return some.filter((part) => part !== '').join('; ');
}
