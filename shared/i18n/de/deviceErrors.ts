// The part of `errors.ts` about printers and USB drives.

import type { Catalogue } from '../catalogue';

export const deviceErrors = {
  export_unwritable: (folder, code) =>
    `nichts wurde gespeichert: ${folder} lässt sich nicht schreiben (${code}); dort Speicherplatz freigeben`,
  stick_missing: () => 'nichts wurde gespeichert, weil kein USB-Stick gefunden wurde; einen einstecken, kurz warten und erneut versuchen',
  stick_full: (name) => `nichts wurde gespeichert, weil der USB-Stick ${name} voll ist; einen anderen verwenden`,
  stick_unwritable: (name, code) =>
    `der USB-Stick ${name} lässt sich nicht beschreiben (${code}); den Schreibschutz prüfen, neu einstecken oder einen anderen verwenden`,
  export_crowded: (names, folder) => `nichts wurde gespeichert: in ${folder} gibt es ${names} Dateien dieses Namens; einige davon löschen`,
  file_not_opened: (file) => `die Datei lässt sich hier nicht öffnen; sie ist als ${file} gespeichert`,
  print_under_way: (sale) => `Tickets des Verkaufs ${sale} werden bereits gedruckt; bitte warten`,
  receipt_under_way: (sale) => `der Beleg des Verkaufs ${sale} wird bereits gedruckt; bitte warten`,
  report_under_way: () => 'dieser Bericht wird bereits gedruckt; bitte warten',
  printer_removed: () => 'dieser Drucker wurde entfernt; bitte einen anderen wählen',
  printer_exists: (label) => `der Drucker ${label} hat diese Adresse bereits; bitte diesen Drucker ändern`,
  printer_taken: (kiosk) => `${kiosk} verwendet diesen Drucker bereits; jeder Kiosk braucht einen eigenen`,
  printer_untested: (label) => `der Drucker ${label} ist nicht getestet; bitte eine Testseite drucken`,
  printer_not_ready: (label) => `„${label}“ ist nicht bereit; Papier und Deckel prüfen`,
  printer_unreachable: (label) => `„${label}“ ist nicht erreichbar; Strom, Kabel und Adresse prüfen und ob ein anderer Kiosk ihn belegt`,
  print_gone: () => 'dieser Druckauftrag ist nicht mehr in der Warteschlange; den Verkauf ansehen',
  print_never_given: () => 'diese Tickets wurden nie an einen Drucker gesendet: bitte drucken',
  print_not_failed: () => 'dieser Druckauftrag ist nicht fehlgeschlagen: eine Wiederholung ist nicht nötig',
  print_unreleased: () =>
    'ein früherer Druckauftrag dieses Verkaufs wird noch zurückgenommen; erneut versuchen, sobald dieser Kiosk verbunden ist',
  print_undecided: () => 'es ist unklar, ob diese Tickets gedruckt wurden: zuerst „Kopie drucken“ oder „Schon gedruckt“ wählen',
  queue_unwritable: (folder, code) =>
    `die Druckwarteschlange in ${folder} lässt sich nicht schreiben (${code}); Speicherplatz freigeben und erneut drucken`,
  pdf_too_long: () => 'dieser Bericht ist zu lang für ein PDF; einen kürzeren Zeitraum wählen, oder ihn als CSV-Datei speichern',
  pdf_failed: () => 'das PDF ließ sich nicht erstellen; erneut versuchen',
  print_page_crashed: () => 'der Prozess, der die Seiten vorbereitet, ist abgestürzt; erneut drucken',
  page_not_ready: (name) => `die Seite ${name} ließ sich nicht vorbereiten; erneut drucken`,
  start_over_unfinished: (kiosk) =>
    `Kiosk ${kiosk} hat einen Neuanfang begonnen, darum ist sein Vorrat vielleicht für andere freigegeben; ihn mit dem Standort verbinden, oder mit einem neuen Code neu anfangen`,
  start_over_data_missing: (folder) =>
    `den Datenordner ${folder} gibt es nicht, darum lassen sich seine Verkäufe nicht übergeben; den richtigen mit --data angeben. Ist er endgültig verloren, ihn leer anlegen und erneut versuchen`,
  start_over_data_elsewhere: (folder, lastUsed) =>
    `die Verkäufe dieses Kiosks liegen in ${lastUsed}, nicht in ${folder}; jenen Ordner mit --data angeben`,
} satisfies Partial<Catalogue['errors']>;
