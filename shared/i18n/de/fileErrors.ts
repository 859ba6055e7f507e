// The part of `errors.ts` about the files that users bring, such as calendars and guest lists.

import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';

export const fileErrors = {
  file_not_read: (file) => `${file} ist nicht lesbar; prüfen, ob es eine Datei ist und ihr Laufwerk angeschlossen ist`,
  file_too_large: (file, megabytes) => `${file} ist größer als ${megabytes} MB; prüfen, ob es die richtige Datei ist`,
  name_not_utf8: (name) =>
    `im Namen ${name} ist ein Buchstabe nicht lesbar; stammt er aus einer Datei, sie als UTF-8 speichern, sonst den Namen neu eingeben`,
  file_not_utf8: (file, name) =>
    `in ${file} ist ein Buchstabe von ${name} nicht lesbar; die Datei in einem Editor öffnen, den Namen prüfen und als UTF-8 speichern`,
  calendar_not_utf8: (name) =>
    `ein Buchstabe von ${name} ist nicht lesbar; den Kalender in einem Editor öffnen, den Namen prüfen und als UTF-8 speichern`,
  calendar_empty: () => 'diese Datei enthält keine Termine; den Kalender noch einmal herunterladen',
  calendar_is_web_page: () => 'diese Datei ist eine Webseite, kein Kalender; den Spielplan als iCalendar-Datei (.ics) herunterladen',
  not_a_calendar: () => 'diese Datei ist kein Kalender; eine iCalendar-Datei (.ics) wählen',
  calendar_damaged: () => 'dieser Kalender ist unvollständig oder beschädigt; bitte noch einmal herunterladen',
  calendar_too_large: (megabytes) => `diese Datei ist größer als ${megabytes} MB; den Kalender einer einzelnen Saison herunterladen`,
  calendar_too_long: (max) => `dieser Kalender hat mehr als ${max} Termine; den Kalender einer einzelnen Saison herunterladen`,
  calendar_too_slow: () => 'das Lesen dieses Kalenders dauert zu lange; bitte ohne Serientermine exportieren',
  calendar_unreadable: () =>
    'kein Termin in diesem Kalender hat Namen, gültiges Datum und bekannte Zeitzone; bitte mit Zeiten in UTC exportieren',
  guests_too_large: (megabytes) =>
    `diese Datei ist größer als ${megabytes} MB oder hat zu viele Zeilen; nur ein Spiel und nur die Spalte mit den Codes exportieren`,
  guests_too_wide: (max) => `diese Datei hat mehr als ${max} Spalten; sie mit einem Code je Zeile und nur den nötigen Spalten exportieren`,
  guests_too_slow: () => 'das Lesen dieser Datei dauert zu lange; sie als CSV-Datei speichern',
  guests_too_many: (max) => `diese Datei hat mehr als ${max} Codes; sie auf mehrere Listen aufteilen`,
  guests_not_a_table: () =>
    'diese Datei ist keine Tabelle oder unvollständig; sie erneut als xlsx-Datei oder als CSV in UTF-8 exportieren, ohne Passwort',
  guests_damaged: (row) => `diese Datei ist ab Zeile ${row} beschädigt oder unvollständig; sie erneut exportieren`,
  guests_code_not_utf8: (row) =>
    `der Code in Zeile ${row} hat ein unlesbares Zeichen; die Datei erneut exportieren und als UTF-8 speichern`,
  guests_value_not_utf8: (value, column) =>
    `ein Buchstabe von ${value} in der Spalte ${column} ist nicht lesbar; die Datei erneut exportieren und als UTF-8 speichern`,
  guests_no_codes: () => 'diese Datei ist leer; die Tickets mit ihren Barcodes oder eine Liste von Matrikelnummern exportieren',
  guests_all_hidden: () =>
    'jede Zeile dieser Datei ist ausgeblendet, weggefiltert oder durchgestrichen; die gültigen Zeilen einblenden und erneut speichern',
  guests_no_barcodes: () =>
    'das sieht aus wie ein Export von Eventbrite ohne Barcodes; die Spalte „Barcode #“ in den Bericht aufnehmen und erneut exportieren',
  guests_choose_column: (columns) => `es ist unklar, welche Spalte die Codes enthält; eine von diesen wählen: ${columns}`,
  guests_choose_sheets: () => 'diese Arbeitsmappe hat mehrere Blätter; die wählen, die Einlass gewähren',
  guests_choose_header: () => 'es ist unklar, ob diese Datei eine Kopfzeile hat; ihre Zeile angeben',
  guests_choose_values: (columns) => `es ist unklar, welche Zeilen Einlass gewähren; die Werte dafür wählen in: ${columns}`,
  guests_empty_column: (column) => `die Spalte ${column} hat keinen Code aus 5 bis 256 Zeichen ohne Leerzeichen; eine andere Spalte wählen`,
  guests_none_valid: () =>
    'keine Zeile gewährt Einlass; die gewählten Werte prüfen und ob es die richtige Datei ist, oder die Liste löschen',
  guests_bad_code: (row) => `Zeile ${row} sieht nicht aus wie die anderen Codes; sie prüfen oder auslassen`,
  guests_duplicate: (first, second) =>
    `die Zeilen ${first} und ${second} haben denselben Code; jeden Code einmal gelten lassen oder eine andere Spalte wählen`,
  guests_ruined: (row) =>
    `eine Tabellenkalkulation hat die Codes gerundet, etwa in Zeile ${row}; die Datei erneut als CSV exportieren und importieren, ohne sie zu öffnen`,
  guests_other_date: (event, dates) =>
    `diese Datei hat keine Zeile für den Termin von ${event}, nur für ${dates}; das richtige Spiel exportieren`,
  guests_several_dates: () =>
    'jeder Code dieser Datei gilt für einen Termin, aber diese Veranstaltungen haben mehrere; je Termin eine Liste anlegen',
  passes_too_large: (megabytes) => `diese Datei ist größer als ${megabytes} MB; nur die Gäste eines Spiels speichern, ohne Bilder`,
  passes_too_many_cells: () => 'diese Datei hat zu viele Zeilen oder Spalten; die Gäste eines Spiels in eine neue Datei kopieren',
  passes_too_many: (max) => `diese Datei hat mehr als ${max} Gäste; sie auf mehrere Listen verteilen`,
  passes_empty: () => 'diese Datei hat keine Gäste; jedem eine Zeile geben, mit Namen und Anzahl der Tickets',
  passes_choose_sheet: (sheets) => `diese Arbeitsmappe hat mehrere Blätter; das mit den Gästen wählen: ${sheets}`,
  passes_choose_columns: (columns) =>
    `es ist unklar, welche Spalte die Gäste enthält und welche gegebenenfalls die Anzahl ihrer Tickets; zur Wahl stehen: ${columns}`,
  passes_no_guest: (row) => `der Name des Gastes fehlt in Zeile ${row}; ihn ergänzen oder die Zeile löschen`,
  passes_bad_count: (row, guest, count, max) =>
    `in Zeile ${row} steht bei ${guest} ${count === '' ? 'keine Anzahl' : `die Anzahl „${count}“`}; eine ganze Zahl von 0 bis ${max} eintragen`,
  passes_count_in_name: (row, guest) =>
    `in Zeile ${row} scheint „${guest}“ eine Personenzahl zu enthalten; die Anzahl der Tickets in eine eigene Spalte schreiben`,
  passes_none_valid: () => 'keine Zeile bleibt übrig; prüfen, welche Werte Ehrenkarten erhalten und ob es die richtige Datei ist',
  passes_long_name: (row, max) => `ein Name in Zeile ${row} hat mehr als ${max} Zeichen; ihn kürzen`,
  passes_not_utf8: (row) => `ein Name in Zeile ${row} hat einen unlesbaren Buchstaben; die Datei als xlsx oder als CSV in UTF-8 speichern`,
  passes_twice: (first, second, guest) =>
    `${guest} steht in den Zeilen ${first} und ${second}, mit demselben Gastgeber; eine Zeile daraus machen oder die Namen unterscheiden`,
  passes_guest_twice: (guest) => `${guest} steht zweimal auf der Liste, mit demselben Gastgeber; jeden Gast nur einmal nennen`,
  passes_no_price: (event) =>
    `${event} hat keinen kostenlosen Preis für Ehrenkarten; unter Veranstaltungen einen anlegen und Gast ankreuzen`,
  passes_choose_price: (event, _ids) => `die Liste für ${event} braucht einen Preis für Ehrenkarten; einen davon wählen`,
  passes_no_seats: (n, event, left) =>
    `diese Liste braucht noch ${pluralize(n, 'Ticket')}, aber ${event} hat nur ${left} frei; die Liste kürzen oder mehr Plätze eintragen`,
  passes_over_quota: (n, price, left) =>
    `diese Liste braucht noch ${pluralize(n, 'Ticket')}, aber der Preis ${price} hat nur ${left} frei; die Liste kürzen oder sein Kontingent erhöhen`,
  passes_need_majority: () => 'die Liste braucht eine Verbindung zu den anderen Kiosken; erneut versuchen, wenn das Netz wieder da ist',
  passes_connection_lost: () => 'die anderen Kioske haben nicht geantwortet; das Netz prüfen',
  passes_contended: () => 'jemand anderes ändert gerade die Tickets dieser Gäste; einen Moment warten',
  calendar_no_room: (room) =>
    `dieser Standort hat nur noch Platz für ${pluralize(room, 'Veranstaltung', 'Veranstaltungen')}; bitte weniger auswählen`,
} satisfies Partial<Catalogue['errors']>;
