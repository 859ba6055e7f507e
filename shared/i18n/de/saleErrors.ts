// The part of `errors.ts` about payments, refunds, holds and shifts.

import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';

export const saleErrors = {
  comp_needs_guest: (category) => `Tickets „${category}“ sind Ehrenkarten; den Namen des Gastes angeben`,
  refund_in_doubt: () =>
    'es ist nicht sicher, dass die Uhren der Kioske stimmen, daher kann die Veranstaltung vorbei sein; die Erstattung von der Leitung genehmigen lassen',
  comp_needs_manager: () => 'Ehrenkarten brauchen eine Genehmigung; von der Leitung per PIN genehmigen lassen',
  unknown_hold: (hold) => `Reservierung ${hold} gilt nicht mehr oder ist schon verkauft; ohne sie verkaufen`,
  pick_up_needs_network: () => 'dieser Kiosk ist getrennt, und Hinterlegen braucht das Netzwerk; ohne Hinterlegen verkaufen oder warten',
  hand_over_needs_network: () =>
    'dieser Kiosk ist getrennt, und das Abholen braucht das Netzwerk; den Gast zu einem verbundenen Kiosk schicken oder am Einlass per Name einlassen',
  not_for_pick_up: (sale) => `Verkauf ${sale} wurde nicht hinterlegt; den Verkauf des Gastes unter „Abholung“ nach dem Namen suchen`,
  picked_up: (sale, kiosk) => `Verkauf ${sale} wurde schon an Kiosk ${kiosk} abgeholt; braucht der Gast eine Kopie, bitte nachdrucken`,
  picked_up_in_part: (sale, waiting) =>
    `Verkauf ${sale} wurde bis auf ${pluralize(waiting, 'Ticket', 'Tickets')} schon abgeholt; mit --rest aushändigen, was noch hinterlegt ist`,
  not_picked_up: (sale) => `Verkauf ${sale} ist noch hinterlegt und hat keine Tickets, die sich ersetzen ließen; bitte aushändigen`,
  hold_past: () => 'dieser Zeitpunkt liegt in der Vergangenheit; einen späteren wählen',
  hold_after_sales: (name) => `der Verkauf für ${name} endet schon vorher; einen früheren Zeitpunkt wählen`,
  unknown_sale: (sale) => `den Verkauf ${sale} gibt es nicht; nach der Ticketnummer suchen`,
  ticket_refunded: (sale) => `dieses Ticket von Verkauf ${sale} ist erstattet und gilt nicht mehr; den Verkauf erneut ansehen`,
  used_refund: (sale) => `Tickets von Verkauf ${sale} sind bereits entwertet: nur die Leitung kann sie erstatten`,
  already_void: (sale) => `der Verkauf ${sale} ist schon erstattet; seine Tickets gelten nicht mehr`,
  refunded_in_part: (sale) => `Tickets von Verkauf ${sale} sind schon erstattet; den Rest unter „Verkäufe“ erstatten`,
  sale_cancelled: (sale) => `der Verkauf ${sale} wurde abgebrochen; er hat keine Tickets`,
  not_claimed: (sale) => `einige dieser Tickets von Verkauf ${sale} wurden nie gedruckt; bitte drucken`,
  printed: (sale) => `Tickets oder der Beleg des Verkaufs ${sale} wurden zum Druck gesendet; er lässt sich nur noch erstatten`,
  may_be_printed: (sale, kiosk) =>
    `Kiosk ${kiosk} hat Verkauf ${sale} vielleicht ohne Netz gedruckt; brechen Sie ihn an jenem Kiosk ab, oder erstatten Sie ihn`,
  void_late: () =>
    'nur wer verkauft hat, kann den Verkauf stornieren: am selben Kiosk und innerhalb einer Minute; danach erstattet ihn die Leitung',
  not_cancellable: (id) => `die Anfrage ${id} lässt sich nicht abbrechen: sie ist kein Verkauf und wurde bereits ausgeführt`,
  price_changed: (total, expected) =>
    `die Preise haben sich geändert: die Summe beträgt jetzt ${total}, nicht ${expected}; den neuen Betrag nennen und erneut verkaufen`,
  refund_changed: (sale) =>
    `Verkauf ${sale} wurde inzwischen geändert und damit auch die Erstattung; bitte den Betrag prüfen und erneut erstatten`,
  not_paid: (total, given, missing) => `die Summe beträgt ${total}, gegeben wurden ${given}: es fehlen ${missing}`,
  not_free: (total) => `die Summe beträgt ${total}, der Verkauf ist also nicht gratis; bar oder mit Karte kassieren`,
  part_unfit: (total, cash) =>
    `die Summe beträgt ${total}, also geht ${cash} nicht als Baranteil; einen kleineren, bar zahlbaren Betrag wählen`,
  days_reversed: () => 'der letzte Tag liegt vor dem ersten; zuerst den früheren Tag angeben',
  drawer_short: () => 'so viel Bargeld ist nicht in der Kasse; nachzählen oder weniger entnehmen',
  refund_short: () => 'für diese Erstattung ist nicht genug Bargeld in der Kasse; Geld einlegen oder an einer anderen Kasse erstatten',
  no_such_drop: (shift) => `Schicht ${shift} hat keine solche Abschöpfung, oder sie ist schon zurückgenommen; in ihrem Bericht nachsehen`,
  float_spent: () => 'mit so wenig Anfangsbestand hätte die Kasse nicht auszahlen können, was sie ausgezahlt hat; den Betrag prüfen',
  shift_open_already: () => 'an diesem Kiosk ist schon eine Schicht offen; darin weiterarbeiten oder sie zuerst abschließen',
  unknown_shift: (shift) => `die Schicht ${shift} gibt es nicht; bitte eine öffnen`,
  shift_closed: (shift, z) => `die Schicht ${shift} ist geschlossen (Z-Bericht ${z}); eine neue öffnen und erneut versuchen`,
  repeat_needs_shift: () =>
    'dieser Kiosk kennt die ID nicht, und sie gilt vielleicht einer anderen Kasse; bitte --shift mit der Nummer aus „shifts“ ergänzen. Zum Öffnen einer Schicht --id weglassen, am Kiosk dieser Kasse',
  package_event_past: (event) => `${event} ist vorbei oder abgesagt und kommt in kein Paket mehr; bitte weglassen`,
  no_open_shift: () => 'an diesem Kiosk ist keine Schicht offen; bitte eine öffnen',
  drawer_closed: () => 'an diesem Kiosk ist keine Schicht offen; die Kasse zählen und eine öffnen',
  cash_back_drawer: () => 'eine Barerstattung braucht eine offene Schicht an diesem Kiosk; die Kasse zählen und eine öffnen',
  no_tickets_left: (sale) => `der Verkauf ${sale} hat keine Tickets mehr; neu verkaufen`,
  not_all_of_sale: (sale) => `der Verkauf ${sale} hat nicht alle diese Tickets; den Verkauf erneut ansehen`,
  which_sale: (sale, other) =>
    `nichts wurde erstattet, weil die Tickets der Verkäufe ${formatId(sale)} und ${formatId(other)} alle ${formatId(sale)} zeigen; eines unter Verkäufe scannen, oder den Verkauf nennen und --ticket mit seinen Nummern anfügen`,
  which_ticket: (number, sale) =>
    `der Verkauf ${sale} hat mehrere Tickets ${number}: die Veranstaltung mit angeben, zum Beispiel match/${number}`,
  being_cancelled: (sale) =>
    `der Verkauf ${sale} wird an diesem Kiosk gerade abgebrochen und lässt sich nicht drucken; das Ergebnis abwarten`,
  card_unpaid: (sale) =>
    `Verkauf ${sale} ist nicht bezahlt und lässt sich nicht drucken; seine Frage im Fenster beantworten oder unter Meldungen nachsehen`,
  card_open: () =>
    'ein Kartenverkauf an diesem Kiosk ist nicht abgeschlossen; seine Frage beantworten oder warten, bis die Antwort die anderen Kioske erreicht hat',
  change_waits: (sale) =>
    `die neue Zahlart von Verkauf ${sale} hat die anderen Kioske noch nicht erreicht; erneut versuchen, wenn das Netzwerk zurück ist`,
  card_answered: () => 'dieser Kartenverkauf hat sich gerade geändert; den Bildschirm noch einmal lesen',
  recount_open: (shift) => `Schicht ${shift} ist noch offen und hat keine Zählung, die sich korrigieren ließe; den Kassenabschluss machen`,
  recount_unknown: (shift) => `die Schicht ${shift} gibt es nicht; ihre Nummer im Z-Bericht prüfen`,
  shift_final: (shift, z) =>
    `Schicht ${shift} ist geschlossen, und ihr Z-Bericht ${z} lässt sich nicht ändern; ist die Zählung falsch, kann die Leitung eine Nachzählung eintragen`,
} satisfies Partial<Catalogue['errors']>;
