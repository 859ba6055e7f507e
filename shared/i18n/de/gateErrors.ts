// The part of `errors.ts` about scans, codes and guest lists.

import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';

export const gateErrors = {
  used_before: (event, kiosk) => `dieses Ticket für ${event} wurde schon an Kiosk ${kiosk} entwertet; kein weiterer Einlass`,
  no_reentry: (name) => `für ${name} gibt es keinen Wiedereinlass; die Leitung kann ihn erlauben`,
  not_inside: (event) => `mit diesem Ticket für ${event} ist niemand eingelassen; es gibt nichts zurückzunehmen`,
  undo_late: () => 'dieser Scan ist über eine Minute alt: nur die Leitung kann ihn zurücknehmen',
  undo_other: (clerk) => `dieses Ticket hat ${clerk} gescannt: nur die Leitung kann das zurücknehmen`,
  wrong_event: (name) => `dieses Ticket ist für ${name}, hier ist dafür jetzt kein Einlass; das Ticket wurde nicht entwertet`,
  code_not_listed: () =>
    'das ist weder ein Ticket dieses Standorts noch steht es auf einer Gästeliste; im Zweifel erneut scannen oder eintippen',
  code_removed: (list) => `dieser Code steht nicht mehr auf der Liste ${list}; vielleicht wurde er storniert oder erstattet`,
  list_not_here: (list) =>
    `diesem Kiosk fehlt der Schlüssel der Liste ${list}; den Gast zu einem anderen Eingang schicken und die Leitung verständigen`,
  list_key_missing: (list) =>
    `diesem Kiosk fehlt der Schlüssel der Liste ${list}; die anderen Kioske einschalten, die ihn von selbst senden; hat ihn keiner, die Liste neu importieren`,
  list_keys_missing: (lists) =>
    `diesem Kiosk fehlt der Schlüssel von ${lists}, daher kann er diese Codes nicht prüfen; einen Kiosk einschalten, der ihn hat, oder nach einer Wiederherstellung jede Liste unter Programm, Gästelisten neu importieren`,
  list_awaits_codes: (list) => `der Import der Liste ${list} wurde abgebrochen; sie zuerst neu importieren`,
  list_awaits_update: (list) =>
    `kein Kiosk hat den Schlüssel der Liste ${list}, und vor dem Abschluss des Updates lässt sie sich nicht ersetzen; das Update abschließen und sie neu importieren`,
  list_admits_again: (list, used) =>
    `der Schlüssel von ${list} ist verloren, daher ersetzt eine neue Liste sie, und ${pluralize(used, 'benutzter Code gilt', 'benutzte Codes gelten')} wieder; das bestätigen`,
  list_key_not_deleted: (code) => `die Liste ist gelöscht, aber ihr Schlüssel liegt noch auf diesem Kiosk (${code}); die Festplatte prüfen`,
  unknown_list: (list) => `es gibt keine Gästeliste ${list}; den Namen prüfen oder ihre Datei importieren`,
  list_exists: (list) => `es gibt schon eine Gästeliste ${list}; die Datei erneut importieren, um ihre Codes zu ersetzen`,
  list_needs_events: (list) => `${list} wäre eine neue Liste: angeben, für welche Veranstaltungen sie gilt`,
  list_needs_majority: () =>
    'die anderen Kioske haben nicht geantwortet, daher wurde kein Code geändert; die Datei erneut importieren, wenn dieser Kiosk verbunden ist',
  list_interrupted: (list) =>
    `inzwischen hat ein anderer Import von ${list} begonnen, daher hat dieser nichts geändert; die Liste ansehen und bei Bedarf erneut importieren`,
  list_duplicates: (count) => `${count} der Codes ${count === 1 ? 'kommt' : 'kommen'} mehrfach vor; nichts wurde geändert`,
  list_unrelated: (list) =>
    `diese Datei enthält keinen Code von ${list} und gehört wohl zu einem anderen Spiel; als neue Liste mit anderem Namen importieren`,
  list_of_other_game: (list) =>
    `das sind die Codes von ${list}, die für ein anderes Spiel gilt; das richtige Spiel exportieren oder dieses Spiel zu jener Liste hinzufügen`,
  list_newer_export: (list) =>
    `diese Datei enthält alle oder fast alle Codes von ${list}, die für dieselbe Veranstaltung gilt; jene Liste neu importieren, damit ihre Codes ersetzt werden`,
  list_lacks_event: (list, events) => `die Liste ${list} gilt nicht für ${events}; falls sie gelten soll, ergänzt die Leitung das`,
  list_event_past: (event) =>
    `${event} ist vorbei oder abgesagt und kommt auf keine Liste mehr; weglassen oder zuerst die Zeiten korrigieren`,
  list_has_event: (list, event) => `${list} gilt für ${event}; um das zurückzunehmen, die Veranstaltungen der Liste ändern`,
  list_nothing_to_answer: () => 'die Liste gilt für alle kommenden Spiele, also ist keines auszunehmen; nichts wurde geändert',
  list_too_many_events: (max) =>
    `das wären mehr als ${max} Veranstaltungen für eine Liste; weniger wählen oder vergangene von der Liste nehmen`,
  list_in_use: (list, event, other) =>
    `Gäste von ${list} sind zu ${event} gekommen, und ihre Codes könnten über ${other} noch einmal gelten; die Liste nach der Veranstaltung löschen`,
  list_at_missing_gate: (list, kiosk, other) =>
    `Kiosk ${kiosk} ist nicht erreichbar und lässt vielleicht noch über ${list} ein, daher könnte ein Code über ${other} noch einmal gelten; die Liste löschen, wenn dieser Kiosk zurück ist, oder nach der Veranstaltung`,
  list_large_removal: (list, removed) =>
    `das würde ${pluralize(removed, 'Code')} von ${list} entfernen; prüfen, ob die Datei vollständig ist, und bestätigen`,
  list_places_short: (event, needed, remaining) =>
    `die Liste braucht ${pluralize(needed, 'weiteren Platz', 'weitere Plätze')} für ${event}, aber nur ${remaining} ${remaining === 1 ? 'ist' : 'sind'} frei; die Kapazität erhöhen oder die Liste nur zählen lassen`,
  list_places_lent: (event, needed, remaining) =>
    `die Liste braucht ${pluralize(needed, 'weiteren Platz', 'weitere Plätze')} für ${event}, aber nur ${remaining} ${remaining === 1 ? 'ist' : 'sind'} verfügbar, weil ein Kiosk mit Reserve nicht antwortet; ihn einschalten`,
  card_lacks_number: () =>
    'die Karte enthält diese Nummer nicht; die Nummer wie auf der Karte gedruckt eingeben und die Karte erneut durchziehen',
  card_like_bank_card: () => 'nichts unterscheidet diese Karte von einer Bankkarte; die Nummer prüfen oder den Barcode der Karte scannen',
  card_not_listed: (list) =>
    `diese Nummer steht nicht auf der Liste ${list}; sie prüfen oder die Karte einer Person nehmen, die darauf steht`,
  card_misread: () => 'die Karte wurde nicht richtig gelesen; noch einmal gleichmäßig durchziehen',
  code_incomplete: () =>
    'der Scanner hat vor Enter oder Tab aufgehört; erneut scannen, und wenn das jedes Mal passiert, den Scanner so einstellen, dass er mit Enter endet',
  code_typed: () =>
    'dieser Code kam so langsam wie getippt, und Sie dürfen nur scannen; die Leitung rufen oder am Lesegerät eine kürzere Pause zwischen den Tasten einstellen',
  code_unreadable: () => 'der Code ist unvollständig oder kein Ticketcode: erneut scannen',
  code_of_other_site: () => 'dieses Ticket ist von einem anderen Standort oder wurde falsch gelesen; erneut scannen, sonst kein Einlass',
  code_forged: () => 'der Code wurde falsch gelesen, oder das Ticket ist gefälscht; erneut scannen, sonst die Leitung rufen',
  code_of_other_log: () =>
    'dieses Ticket lässt sich hier nicht prüfen, weil diesem Kiosk die Daten seines Verkaufs fehlen; bitte die Leitung rufen: Sie importiert sie; hilft das nicht, verkauft sie neu, ohne zu kassieren',
  signer_unknown: (kiosk) =>
    `dieses Ticket lässt sich hier nicht prüfen, weil der Schlüssel von Kiosk ${kiosk} noch nicht bekannt ist; scannen Sie es an einem verbundenen Kiosk`,
  signer_stolen: (kiosk) =>
    `Kiosk ${kiosk}, der dieses Ticket signiert hat, wurde gestohlen, daher beweist die Signatur nichts; scannen Sie es an einem Kiosk`,
  signer_retired: (kiosk) =>
    `Kiosk ${kiosk}, der dieses Ticket signiert hat, ist stillgelegt, daher beweist die Signatur allein nichts; scannen Sie es an einem Kiosk`,
  ticket_forged: (sale) => `dieses Ticket ist gefälscht: es gehört nicht zu Verkauf ${sale}; kein Einlass, bitte die Leitung informieren`,
  code_not_of_sale: (sale) =>
    `dieser Code ist signiert, gehört aber nicht zu Verkauf ${sale}; vielleicht ging ein Ersatz bei einer Wiederherstellung verloren. Kein Einlass damit, bitte die Leitung rufen`,
  number_unknown: () => 'dieser Kiosk kennt kein solches Ticket für diesen Eingang; die Nummern prüfen, und ob der Kiosk getrennt ist',
  group_too_small: (sale, event, left) =>
    `Verkauf ${formatId(sale)} hat für ${event} nur noch ${pluralize(left, 'gültiges Ticket', 'gültige Tickets')}; niemand wurde eingelassen, bitte nachzählen`,
  group_which_event: (sale, events) => `Verkauf ${formatId(sale)} gilt für mehrere laufende Veranstaltungen; eine von ${events} wählen`,
  group_replaced: (sale, n) =>
    `dieses Papier von Verkauf ${formatId(sale)} gilt nicht; nach einem Ticket ${n === 0 ? 'ohne den Vermerk ERSATZ' : `mit dem Vermerk ERSATZ ${n}`} fragen`,
  pick_up_unknown: (name) =>
    `dieser Kiosk kennt für diesen Eingang keine Abholung auf den Namen ${name}; Schreibweise, Veranstaltung und Verbindung prüfen`,
  pick_up_ambiguous: (name, choices) =>
    `der Name ${name} passt nicht zu genau einer Abholung; eine wählen (noch offene/alle Tickets): ${choices}`,
  number_ambiguous: (count, choices) => `${count} Tickets passen; mit dem Papier vergleichen und eines wählen: ${choices}`,
} satisfies Partial<Catalogue['errors']>;
