// The part of `errors.ts` about what a hand-in enters or shows.

import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';
import { nameKind } from './checkErrors';
import { clerks } from './clerks';
import { formatTicketCount } from './plurals';

const listParts = (...parts: readonly (string | false | 0)[]) => parts.filter(Boolean).join(', ');
const namePermissions = (ids: string) =>
  Object.entries(clerks.permissions).flatMap(([id, name]) => (String(ids).split(' ').includes(id) ? name : []));

export const handInErrors = {
  unknown_change: (id) =>
    `${id} ist keine der vorgeschlagenen Änderungen; die Frage noch einmal lesen, und nur Kennungen auslassen, die sie nennt`,
  lost_changes: () => 'wenn Sie annehmen, werden auch diese Änderungen übernommen',
  lost_untick: () => 'entfernen Sie den Haken bei dem, was nicht gelten soll',
  lost_unticked: (why) => `ohne Haken, weil ${why}`,
  lost_cash_again: () => 'derselbe Betrag seither in dieser Schicht eingetragen wurde und sonst doppelt zählt',
  lost_hold_again: () => 'hier seither für diesen Namen reserviert wurde und das sonst doppelt zählt',
  lost_repeated: () => 'Folgendes wurde ausgelassen, weil jemand hier seither das Gleiche eingetragen hat',
  lost_sold_again: () =>
    'die folgenden Verkäufe gleichen sich, und beide zählen. Wurde einer nur von Hand nachgetragen, erstatten Sie den, dessen Tickets der Kunde nicht hat, als fehlgeschlagene Zahlung',
  lost_sale_pair: (sale, own, name) => `${name}: Verkauf ${formatId(sale)} dort, und Verkauf ${formatId(own)} hier`,
  import_stopped: (entered, sales) =>
    `die Kioske haben nicht rechtzeitig bestätigt, der Import ist also unvollständig; ${sales === 0 ? 'er hat keine neuen Verkäufe' : `übernommene Verkäufe: mindestens ${entered} von ${sales}`}. Nichts zählt doppelt, wenn Sie ihn an diesem Kiosk wiederholen`,
  lost_awaits_update: () =>
    'Folgendes wird erst übernommen, wenn das Update abgeschlossen ist. Schließen Sie es ab, und importieren Sie diese Daten dann noch einmal',
  lost_twin: () =>
    'das Folgende bleibt geschlossen, weil dieser Standort dasselbe Spiel wohl noch einmal angelegt hat. Seine Verkäufe zählen, darum die Zahl der Tickets der anderen Veranstaltung um so viele senken. Ist es ein anderes Spiel, seinen Verkauf wieder öffnen',
  lost_no_list: () =>
    'diesem Standort fehlen die folgenden Gästelisten. Importieren Sie sie neu; wer damit schon eingelassen wurde, kommt noch einmal hinein',
  lost_kept: () => 'Folgendes hat auch dieser Standort geändert, und es bleibt dabei. In den übergebenen Daten steht',
  lost_refused: () =>
    'Folgendes ließ sich nicht übernehmen, weil es nicht zum jetzigen Stand passt. Wiederholen Sie von Hand, was noch nötig ist',
  lost_unrelated: () =>
    'Folgendes weicht ab und wird nicht übernommen, weil hier oder dort ein Teil des Verlaufs fehlt. Falls dieser Kiosk ihn noch lädt, importieren Sie diese Daten später noch einmal. Darin steht',
  lost_distrusted: () => 'Folgendes wird nicht übernommen, weil diese Daten von einem gestohlenen Kiosk stammen können',
  lost_declined: () => 'Folgendes wurde ausgelassen',
  lost_uncertain: () =>
    'Folgendes ist vielleicht geschehen und wird nicht übernommen. Fragen Sie an der Kasse nach, bevor Sie es wiederholen',
  lost_reserves_withheld: () =>
    'die übergebenen Daten enthalten Vorräte, die diesem Standort fehlen. Die folgenden Tickets können also offline verkauft worden sein; mit der Übernahme werden sie gesperrt, bis ihre Verkäufe eintreffen oder die Leitung sie freigibt',

  lost_reserve_withheld: (reserve, kiosk, event, tickets) => `Vorrat ${formatId(reserve)} von Kiosk ${kiosk}: ${event} ${tickets}`,
  lost_ticket_line: (line) => (line === '' ? 'Tickets haben keine Zeile des Standorts' : `die Zeile auf Tickets lautet „${line}“`),
  lost_venue: (place, timeZone, region) => `der Veranstaltungsort ist ${listParts(place, timeZone, region)}`,
  lost_event: (event) => `neue Veranstaltung: ${event}`,
  lost_name: (event, name) => `${event} heißt jetzt ${name}`,
  lost_times: (event, starts, ends, salesEnd) =>
    `${event}: ${listParts(starts ? `Beginn ${starts}` : 'ohne Termin', ends && `Ende ${ends}`, salesEnd && `Verkaufsende ${salesEnd}`)}`,
  lost_postponed: (event) => `${event} ist verschoben`,
  lost_uid: (event) => `${event}: ein anderer Eintrag des Kalenders`,
  lost_reentry: (event, isAllowed) => `${event}: ${isAllowed ? 'mit' : 'ohne'} Wiedereinlass`,
  lost_keep: (event, n) => `${event}: jeder Kiosk hält einen Vorrat von ${n}`,
  lost_capacity: (event, n) => `${event}: insgesamt ${formatTicketCount(n)}`,
  lost_sales: (event, isOpen) => `${event}: der Verkauf ist ${isOpen ? 'geöffnet' : 'geschlossen'}`,
  lost_cancelled: (event) => `${event} ist abgesagt`,
  lost_price: (event, name, price, quota, checksId, isComp) =>
    `${event}: ${listParts(`${name} kostet ${price}`, quota && `höchstens ${quota}`, checksId && 'mit Ausweiskontrolle', isComp && 'Freikarte')}`,
  lost_no_price: (event, name) => `${event}: der Preis ${name} ist entfernt`,
  lost_hold: (event, n, name, until) => `${event}: ${formatTicketCount(n)} für ${name} reserviert, bis ${until}`,
  lost_no_hold: (event, name) => `${event}: die Reservierung für ${name} ist beendet`,
  lost_package: (name, price) => `das Paket ${name}, für ${price}`,
  lost_no_package: (name) => `das Paket ${name} ist zurückgezogen`,

  lost_clerk: (name) => `neu im Personal: ${name}`,
  lost_clerk_name: (clerk, name) => `${clerk} heißt jetzt ${name}`,
  lost_permissions: (clerk, ids) => `die Rechte von ${clerk}: ${namePermissions(ids).join(', ') || 'keine'}`,
  lost_pin: (clerk) => `${clerk} hat eine neue PIN`,
  lost_disabled: (clerk, isDisabled) =>
    isDisabled ? `${clerk} ist gesperrt und kann sich nicht anmelden` : `${clerk} kann sich wieder anmelden`,

  lost_list: (list, events, takesPlaces) =>
    `die Gästeliste ${list}, für ${events}; ${takesPlaces ? 'sie belegt Plätze' : 'ihre Gäste werden nur gezählt'}`,
  lost_cards: (list) => `die Gästeliste ${list}: wie Karten gelesen werden`,
  lost_list_declined: (list, event, isDeclined) =>
    `die Gästeliste ${list} ist ${isDeclined ? 'nicht' : 'vielleicht doch'} für ${event} gedacht`,
  lost_erased: (list) => `die Gästeliste ${list} ist gelöscht`,
  lost_codes: (list, n, isListed) => `die Gästeliste ${list}: ${pluralize(n, 'Code')} ${isListed ? 'hinzugefügt' : 'entfernt'}`,
  lost_scans: (event, n, state) =>
    `${event}: ${pluralize(n, 'Code')} ${state === 'unused' ? 'wieder gültig' : state === 'left' ? 'ausgecheckt' : 'entwertet'}`,
  lost_replaced: (n) => `${formatTicketCount(n)} mit neuem Code ersetzt`,

  lost_movement: (shift, kiosk, direction, amount, reason) =>
    `Schicht ${shift}, Kiosk ${kiosk}: ${direction === 'in' ? 'Einlage' : 'Entnahme'} von ${amount} (${reason})`,
  lost_banked: () =>
    'diese Einzahlungen werden nicht übernommen, weil eine ihrer Schichten hier unbekannt oder schon eingezahlt ist. Ihre Belege aufbewahren',
  lost_deposit: (time, amount, bag, isTakenBack) =>
    `Einzahlung von ${amount}, ${time}${bag === '' ? '' : `, Tasche ${bag}`}${isTakenBack ? ', zurückgenommen' : ''}`,
  lost_earlier_deposit: (time, isTakenBack) => `die Schichten vor ${time} sind eingezahlt${isTakenBack ? ', zurückgenommen' : ''}`,
  lost_drop: (shift, kiosk, amount) => `Schicht ${shift}, Kiosk ${kiosk}: ${amount} in den Tresor`,
  lost_take_back: (shift, kiosk, amount) => `Schicht ${shift}, Kiosk ${kiosk}: Abschöpfung von ${amount} zurückgenommen`,
  lost_starting_cash: (shift, kiosk, amount) => `Schicht ${shift}, Kiosk ${kiosk}: Anfangsbestand ${amount}`,
  lost_count: (shift, kiosk, counted, isRecount) =>
    `Schicht ${shift}, Kiosk ${kiosk}: ${isRecount ? 'nachgezählt' : 'abgeschlossen'}, mit ${counted} in der Kasse`,
  lost_edit: (sale, to, cash, clerk) =>
    `Verkauf ${formatId(sale)}: Zahlung von ${clerk} korrigiert auf ${cash ? `${cash} bar und den Rest mit Karte` : nameKind(to)}`,
} satisfies Partial<Catalogue['errors']>;
