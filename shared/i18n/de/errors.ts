// The messages that a kiosk sends to people: refusals, errors and warnings.

import type { FaultKind } from '../../domain/site/faults';
import { formatAge } from '../age';
import type { Catalogue } from '../catalogue';
import { formatWait } from '../formatters';
import type { FileOperation, LocalizedMessage, NotSelling, OwnSide, RefusalPhrase } from '../messages';
import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';
import { backupErrors } from './backupErrors';
import { checkErrors, nameKind } from './checkErrors';
import { depositErrors } from './depositErrors';
import { deviceErrors } from './deviceErrors';
import { fileErrors } from './fileErrors';
import { gateErrors } from './gateErrors';
import { handInErrors } from './handInErrors';
import { limitErrors } from './limitErrors';
import { formatTicketCount } from './plurals';
import { saleErrors } from './saleErrors';
import { withheldErrors } from './withheldErrors';

function adviseRevoked(by: number | undefined): string {
  const otherwise =
    by === undefined
      ? 'eine Sicherung von davor einspielen'
      : 'die Kioske, die das melden, als gestohlen eintragen und den Standort wiederherstellen';
  return `${by ? `, meldet Kiosk ${by}` : ''}: war es niemand von Ihrer Leitung, ${otherwise}. Sonst neu anfangen, um diesen Rechner wieder zu benutzen`;
}

function describeFork(others: readonly number[]): string {
  return `das Protokoll dieses Kiosks weicht von dem an Kiosk ${others.join(' und ')} ab, darum können Tickets doppelt verkauft sein`;
}

function adviseFork(others: readonly number[]): string {
  return `fehlt ein Rechner an seinem Platz, ihn zuerst als gestohlen eintragen. Dann alle anderen Kioske einschalten. Wenn einer davon verkauft und diese Meldung bleibt, hier neu anfangen. Wenn keiner verkauft, eine beliebige Seite behalten; die Verkäufe beider kommen in die Bücher. Um diese zu behalten, Kiosk ${others.join(' und ')} ausschalten und der nächsten Meldung hier folgen`;
}

function describeSide({ kiosks, hasMajority, recovery }: OwnSide): string {
  const start =
    recovery === null ? 'der Eröffnung des Standorts' : `einer Wiederherstellung${recovery.time === null ? '' : ` (${recovery.time})`}`;
  const count = kiosks.length === 1 ? '1 laufenden Kiosk' : `${kiosks.length} laufende Kioske`;
  return `diese Seite hat ${count} (Nr. ${kiosks.join(', ')})${hasMajority ? '' : ' und keine Mehrheit'}, und ihr Protokoll begann mit ${start}`;
}

function describeHolders(kiosks: readonly number[], n: number): string {
  return kiosks.length === 1
    ? `Kiosk ${kiosks[0]} hat noch ${n} und ist getrennt`
    : `die Kioske ${kiosks.join(', ')} haben noch ${n} und sind getrennt`;
}

const REFUSAL_PHRASES: Readonly<Record<RefusalPhrase, string>> = {
  sold: 'nichts wurde verkauft',
  cancelled: 'nichts wurde abgebrochen',
  known_cancelled: 'es ist unklar, ob etwas abgebrochen wurde',
  undone: 'nichts wurde erstattet',
  printed: 'nichts wurde gedruckt',
  noted: 'nichts wurde als gedruckt vermerkt',
  let_in: 'niemand wurde eingelassen',
  changed: 'nichts wurde geändert',
};

const FILE_OPERATIONS: Readonly<Record<FileOperation, (file: string) => string>> = {
  load: (file) => `${file} lässt sich nicht lesen`,
  write: (file) => `${file} lässt sich nicht schreiben`,
  journal: (file) => `das Journal in ${file} lässt sich nicht schreiben`,
  snapshot: (file) => `ein Snapshot in ${file} lässt sich nicht schreiben`,
  folder: (file) => `der Datenordner ${file} lässt sich nicht öffnen`,
  close: (file) => `der Datenordner ${file} lässt sich nicht schließen`,
  history: (file) => `der Verlauf in ${file} lässt sich nicht schreiben`,
};

const REMEDIES: Readonly<Record<string, string>> = {
  ENOSPC: 'die Festplatte ist voll: Speicherplatz freigeben und diesen Kiosk neu starten',
  EDQUOT: 'das Speicherlimit ist erreicht: Speicherplatz freigeben und diesen Kiosk neu starten',
  EROFS: 'die Festplatte lässt sich nur noch lesen: bitte prüfen und diesen Kiosk neu starten',
  EIO: 'die Festplatte meldet einen Fehler: bitte prüfen oder ersetzen und diesen Kiosk neu starten',
  EACCES: 'die Datei ist für dieses Konto gesperrt: Besitzer und Rechte korrigieren und diesen Kiosk neu starten',
  EPERM: 'die Datei ist für dieses Konto gesperrt: Besitzer und Rechte korrigieren und diesen Kiosk neu starten',
};

const STEPS = { contacting: 'wird gesucht', catching_up: 'holt auf', introducing: 'wird vorgestellt', voting: 'wird abgestimmt' } as const;

const PERMITTED_ACTIONS: Readonly<Record<Parameters<Catalogue['errors']['not_permitted']>[0], string>> = {
  sell: 'zum Verkaufen',
  void: 'zum Erstatten',
  reprint: 'zum Nachdrucken',
  admit: 'für den Einlass',
  manual: 'für den Einlass per Nummer',
  reports: 'für Berichte',
  events: 'zum Verwalten von Veranstaltungen',
  kiosks: 'zum Verwalten von Kiosken',
  clerks: 'für Aufgaben der Leitung',
};

export function systemMessage(text: string): string {
  return `Meldung des Systems: „${text}“`;
}

const FAULTS: Record<FaultKind, { readonly what: string; readonly remedy: string }> = {
  silent: { what: 'antwortet nicht', remedy: 'seine Verbindung prüfen oder ihn starten, falls er aus ist' },
  suspended: { what: 'stimmt nicht mehr mit ab', remedy: 'sein Bildschirm nennt den Grund und was zu tun ist' },
  disk_full: { what: 'hat angehalten, weil seine Festplatte voll ist', remedy: 'dort Platz schaffen und ihn neu starten' },
  disk_error: { what: 'hat angehalten, weil seine Festplatte einen Fehler meldet', remedy: 'sie prüfen oder ersetzen und ihn neu starten' },
  disk: { what: 'hat eine Festplatte, die langsam ist oder hängt', remedy: 'das Gerät neu starten, und es ersetzen, wenn es so bleibt' },
  processor: { what: 'hat einen überlasteten Prozessor', remedy: 'andere Programme auf diesem Gerät schließen' },
  link: {
    what: 'antwortet langsam, wegen einer schlechten Verbindung oder eines überlasteten Geräts',
    remedy: 'Kabel oder WLAN prüfen und auf beiden Geräten andere Programme schließen',
  },
  behind: { what: 'holt den Stand der anderen auf', remedy: 'ihn eingeschaltet lassen' },
};

export function notSelling(cause: NotSelling, kiosk: number): string {
  switch (cause.kind) {
    case 'problem':
    case 'linkError':
    case 'disagreement':
      return formatMessage(cause.said);
    case 'connecting':
      return 'wartet, bis sich ein Kiosk des Standorts meldet';
    case 'no_sales':
      return 'die Verkäufe dieses Standorts sind weder hier noch bei einem erreichbaren Kiosk: einen starten, der sie hat; gibt es keinen, „Wiederherstellen“ wählen';
    case 'founding':
      return `wartet auf Kiosk ${cause.awaited.join(' und ')}, um den Standort zu eröffnen`;
    case 'removed':
      return errors.own_key_retired(kiosk, cause.by);
    case 'stolen':
      return errors.own_certificate_revoked(kiosk, cause.by);
    case 'fetching':
      return `dieser Kiosk liegt weit zurück und lädt die Verkäufe (${cause.have} von ${cause.of})`;
    case 'no_majority':
      return `das Netzwerkkabel prüfen und die anderen Kioske einschalten (${cause.reached} von ${cause.members} verbunden)`;
    case 'electing':
      return 'die Kioske verbinden sich neu; bitte kurz warten';
    case 'stalled': {
      const causes = cause.faults.map(({ kiosk, kind }) => `Kiosk ${kiosk} ${FAULTS[kind].what}`).join(', und ');
      return causes === ''
        ? 'zu wenige Kioske antworten rechtzeitig'
        : `${causes}; daher antworten zu wenige rechtzeitig: einen davon wieder in Gang bringen`;
    }
  }
}

export const errors: Catalogue['errors'] = {
  ...backupErrors,
  ...deviceErrors,
  ...fileErrors,
  ...gateErrors,
  ...handInErrors,
  ...limitErrors,
  ...saleErrors,
  ...checkErrors,
  ...depositErrors,
  ...withheldErrors,

  lent: () => 'zuerst müssen Vorräte zurückkommen; der Kiosk versucht es von selbst erneut',
  sold_out_but_lent: (name, kiosks, n) => `${name} ist ausverkauft; ${describeHolders(kiosks, n)}`,
  not_enough_but_lent: (name, remaining, kiosks, n) =>
    `nur noch ${formatTicketCount(remaining)} für ${name} (${describeHolders(kiosks, n)}); wählen Sie weniger`,
  below_lent: (smallest, name) =>
    `${name} braucht mindestens ${formatTicketCount(smallest)} für Verkäufe, Reservierungen und die Vorräte getrennter Kioske; verbinden Sie diese wieder, oder geben Sie ihre Vorräte frei`,
  none_left_here: (name) =>
    `dieser Kiosk ist getrennt und hat keine Tickets für ${name} mehr; schicken Sie die Kundschaft zu einem anderen Kiosk`,
  no_reserve_here: (name) =>
    `dieser Kiosk erreicht die anderen nicht und hat keinen Vorrat für ${name}; verkaufen Sie an einem anderen Kiosk oder warten Sie auf das Netzwerk`,
  few_left_here: (name, remaining) => `dieser Kiosk ist getrennt und hat für ${name} nur noch ${remaining}; wählen Sie weniger`,
  needs_network: () =>
    'dieser Kiosk ist getrennt, und Reservierungen und Preise mit Kontingent brauchen das Netzwerk; verkaufen Sie andere Tickets oder warten Sie',
  sale_unreported: (sale, kiosk) =>
    `Kiosk ${kiosk} hat Verkauf ${sale} noch nicht gemeldet; versuchen Sie es erneut, wenn er verbunden ist`,
  only_selling: (refusalPhrase) =>
    `${REFUSAL_PHRASES[refusalPhrase]}: dieser Kiosk ist getrennt, und dafür wird das Netzwerk gebraucht; versuchen Sie es erneut, wenn das Netzwerk wieder da ist`,
  not_reported_by: (holder, signer) =>
    `Kiosk ${signer} hat dieses Ticket signiert, es stammt aber aus dem Vorrat von Kiosk ${holder}, dessen Verkauf hier nicht bekannt ist; scannen Sie es an einem verbundenen Kiosk und rufen Sie die Leitung, falls auch dieser es ablehnt`,
  sold_alone: (sale) => `das wurde als Verkauf ${sale} aus dem Vorrat verkauft; erstatten Sie diesen Verkauf, wenn der Kiosk verbunden ist`,
  ticket_of_thief: (kiosk) =>
    `dieses Ticket stammt vom gestohlenen Kiosk ${kiosk}, und sein Verkauf wurde nie gemeldet; lassen Sie niemanden ein und rufen Sie die Leitung`,
  ticket_of_retired: (kiosk) =>
    `Kiosk ${kiosk} hat dieses Ticket signiert, ist aber stillgelegt, und hier ist nicht bekannt, dass er es ausgegeben hat; scannen Sie es an einem verbundenen Kiosk und rufen Sie die Leitung, falls auch dieser es ablehnt`,
  unknown_reserve: (reserve) => `es gibt keinen offenen Vorrat ${reserve}; die Vorräte stehen unter „Kioske“`,
  write_off_asks: (event, first, last, end) =>
    `die ${end === 'lowest' ? 'niedrigste' : 'höchste'} Ticketnummer für ${event}, die aus diesem Vorrat verkauft wurde, wird gebraucht; geben Sie eine Nummer von ${first} bis ${last} an, oder 0 für keine`,
  write_off_only_frees: (event, number) =>
    `eine Korrektur kann nur weitere Tickets wieder in den Verkauf geben, und Ticket ${number} für ${event} liegt jenseits derer, die noch als verkauft gelten; wurde es verkauft, lassen Sie seinen Kiosk neu anfangen oder importieren Sie seine Daten`,
  holder_runs: (kiosk) =>
    `Kiosk ${kiosk} läuft und kann noch aus diesem Vorrat verkaufen; setzen Sie den Vorrat auf 0, um die Tickets zurückzuholen`,
  reserve_lost: (reserve, kiosk) =>
    `Kiosk ${kiosk} hat seine Daten verloren, daher ist sein Vorrat nicht im Verkauf; kommt er nicht mit seinen alten Daten zurück, bei Vorrat ${reserve} unter „Kioske“ „Zum Verkauf freigeben“ wählen`,
  reserve_without_vote: (reserve, kiosk) =>
    `Kiosk ${kiosk} hat keine Stimme, hält aber einen Vorrat; ihn einschalten oder, wenn er verloren ist, bei Vorrat ${reserve} unter „Kioske“ „Zum Verkauf freigeben“ wählen`,
  reserve_left: (reserve, kiosk) =>
    `Kiosk ${kiosk} gehört nicht mehr zu diesem Standort, daher ist sein Vorrat nicht im Verkauf; fehlen seine Verkäufe, ihn neu anfangen lassen. Dann bei Vorrat ${reserve} unter „Kioske“ „Zum Verkauf freigeben“ wählen`,
  reserve_handed_in: (reserve, kiosk) =>
    `Kiosk ${kiosk} hat seine Verkäufe übergeben, aber der Rest seines Vorrats ist nicht im Verkauf; bei Vorrat ${reserve} unter „Kioske“ „Zum Verkauf freigeben“ wählen`,
  own_reserve_lost: (reserve) =>
    `dieser Kiosk weiß nicht sicher, was er aus seinem Vorrat verkauft hat, daher ist der Rest nicht im Verkauf; an diesem Kiosk bei Vorrat ${reserve} unter „Kioske“ „Zum Verkauf freigeben“ wählen`,
  reserve_quotas: (events) =>
    `die Kioske halten keinen Vorrat für ${events}, weil jeder Preis ein Kontingent hat, das ein getrennter Kiosk nicht zählen kann; entfernen Sie eines, um ohne Netz zu verkaufen`,
  reserve_full: (max, events) =>
    `ein Kiosk hält insgesamt höchstens ${max} Tickets, zuerst für die nächsten Veranstaltungen, und daher weniger oder keine für ${events}; verringern Sie die Vorräte`,
  fault: (kiosk, kind) => `Kiosk ${kiosk} ${FAULTS[kind].what}; ${FAULTS[kind].remedy}`,
  link_missing: (kiosk) =>
    `Kiosk ${kiosk} läuft, hat aber keine Verbindung zu diesem Kiosk, sodass ein weiterer Ausfall den Verkauf stoppen kann; prüfen Sie beide Adressen und Firewalls`,
  unplugged: () => 'dieser Kiosk ist vom Netz getrennt; ihn wieder verbinden',
  unplugged_from: () => 'das Netz ist geteilt, und dieser Kiosk erreicht nur einen Teil des Standorts; das Netz flicken',
  cable_only_in_demo: () => 'nur ein Kiosk der Demo lässt sich per Befehl trennen; an einem echten Standort das Netzwerkkabel ziehen',
  no_such_link: (kiosk) => `dieser Kiosk hat keine Verbindung zu Kiosk ${kiosk}; andere Kioske des Standorts nennen, oder keinen für alle`,
  ledger_gone: () => 'dieser Kiosk hat einen Vorrat, aber sein Vorratsbuch fehlt: er hat vielleicht Tickets verkauft, die er vergessen hat',
  nothing_to_import: (file) =>
    `${file} ist kein lesbarer Datenordner, keine Sicherung und kein Vorratsbuch dieses Standorts; geben Sie den vollen Pfad auf dem Rechner dieses Kiosks an`,
  import_needs_code: (file) => `${file} ist verschlüsselt; geben Sie den Code an, mit dem die Sicherung erstellt wurde`,
  hand_in_unread: (file) =>
    `${file} ist beschädigt, wurde verändert oder gehört zu einem anderen Standort, daher fehlen vielleicht Verkäufe; prüfen Sie die Tickets, bevor Sie welche freigeben`,
  sale_renumbered: (sale, there, here) =>
    `die Tickets des Verkaufs ${formatId(sale)} zeigen ${there}, aber in den Büchern steht ${here}, darum weist der Eingang sie ab; sie unter Verkäufe ersetzen`,
  hand_in_of_other_site: () =>
    'diese Daten gehören zu einem anderen Standort, daher werden ihre Verkäufe nicht übernommen; importieren Sie sie dort',
  ledger_in_part: (file, records, lost) =>
    `${file} ist beschädigt, daher werden nur die intakten Verkäufe übernommen: Eintrag ${records} ist nicht lesbar${lost && `, und Verkauf ${lost} fehlt`}; prüfen Sie die Tickets, bevor Sie welche freigeben`,
  old_ledger_unread: (file) =>
    `${file} ist kein lesbares Vorratsbuch dieses Standorts, daher werden seine Verkäufe nicht gemeldet; prüfen Sie die Tickets, bevor Sie welche freigeben`,
  late_shift_refused: (kiosk, total, cash, float) =>
    `eine Schicht, die Kiosk ${kiosk} offline geöffnet hat, steht in keinem Z-Bericht, weil dort eine andere offen war; die Offline-Verkäufe über ${total} zählen ohne Schicht. Ihre Kasse hatte ${float} Anfangsbestand und ${cash} aus Verkäufen. Das gehört in keine andere Kasse, außer es wurde dort als Anfangsbestand gezählt`,
  late_shift_unknown: (kiosk, total, cash) =>
    `Verkäufe über ${total} (nach Erstattungen) an Kiosk ${kiosk} stehen in keinem Z-Bericht, weil diesem Standort ihre Schicht fehlt; sie zählen ohne Schicht. Davon sind ${cash} Bargeld. Das gehört in keine andere Kasse, außer es wurde dort als Anfangsbestand gezählt`,
  late_shift_open: (kiosk, shift) =>
    `die Schicht, die Kiosk ${kiosk} offline geöffnet hat, ist jetzt als Schicht ${shift} offen; zählen Sie ihr Bargeld und schließen Sie sie jetzt, bevor jener Kiosk verkauft oder sich wieder verbindet, sonst kommen andere Verkäufe hinein`,
  late_refunds: (shift, total, cash) =>
    `Schicht ${shift} wurde abgeschlossen, bevor ihre Erstattungen über ${total} ankamen, daher fehlen sie im Z-Bericht. Ihre Kasse hat dafür ${cash} bar ausgezahlt, und so viel scheint dort zu fehlen; vermerken Sie das auf dem Z-Bericht`,
  lost_repeatable: () =>
    'Folgendes weicht zwischen den übergebenen Daten („dort“) und diesem Standort („hier“) ab, der spätere Buchungen haben kann. Es wird nicht übernommen. Sobald der Rest übernommen ist, und solange die Schicht offen ist: Wiederholen Sie nur, was in ihrem X-Bericht fehlt, ohne Bargeld zu bewegen. Das geht mit „Einlage“, „Entnahme“, „Anfangsbestand korrigieren“ oder „Zahlung korrigieren“, für die Kasse eines anderen Kiosks in der Konsole',
  lost_final: () =>
    'Folgendes weicht zwischen den übergebenen Daten („dort“) und diesem Standort („hier“) ab und lässt sich nicht wiederholen: Die Schicht ist hier abgeschlossen oder unbekannt, oder der Verkauf hat eine Erstattung. Notieren Sie es für die Buchhaltung, und buchen Sie es in keiner anderen Schicht',
  lost_pay_in: (shift, kiosk, there, here) => `Schicht ${shift}, Kiosk ${kiosk}: Einlagen dort ${there}, hier ${here}`,
  lost_pay_out: (shift, kiosk, there, here) => `Schicht ${shift}, Kiosk ${kiosk}: Entnahmen dort ${there}, hier ${here}`,
  lost_float: (shift, kiosk, there, here) => `Schicht ${shift}, Kiosk ${kiosk}: Anfangsbestand dort ${there}, hier ${here}`,
  lost_closing: (shift, kiosk, counted) =>
    `Schicht ${shift}, Kiosk ${kiosk}: dort abgeschlossen, mit ${counted} gezählt; falls niemand mehr darin arbeitet, hier zuletzt abschließen, mit dem Betrag, der wirklich in der Kasse war`,
  lost_shift: (kiosk, opened, float, paidIn, paidOut, drops) =>
    `die Schicht, die Kiosk ${kiosk} dort am ${opened} geöffnet hat: Anfangsbestand ${float}, Einlagen ${paidIn}, Entnahmen ${paidOut}${drops ? `, in den Tresor ${drops}` : ''}`,
  lost_edits: () =>
    'Folgende Verkäufe werden mit ihrer korrigierten Zahlung übernommen, aber die Berichte können diese Korrekturen nicht zeigen; nichts wiederholen, und sie für die Buchhaltung notieren',
  lost_payment: (sale, total, to, cash, clerk) =>
    `Verkauf ${sale}, ${total}: Zahlung dort von ${clerk} korrigiert auf ${cash ? `${cash} bar und den Rest mit Karte` : nameKind(to)}`,
  lost_perhaps: (note) => `vielleicht geschehen, daher erst an der Kasse nachfragen: ${formatMessage(note)}`,
  passes_stopped: (added, refunded, why) =>
    `der Import wurde unterbrochen (Tickets angelegt: ${added}, erstattet: ${refunded}): ${formatMessage(why)}. Danach die Datei erneut importieren; es kommt nur hinzu, was fehlt`,
  lost_more: (n) => `und ${n} mehr; nach der Übernahme stehen sie in der Datei mit den Unterschieden`,
  lost_reserves: () =>
    'die übergebenen Daten enthalten Vorräte, die diesem Standort fehlen. Die folgenden Tickets können also offline verkauft worden sein; zählen Sie sie als verkauft, solange die eigenen, neuesten Daten dieses Kiosks nicht übernommen sind',
  lost_reserve_to_keep: (reserve, kiosk, event, tickets) =>
    `Vorrat ${reserve} von Kiosk ${kiosk}: ${event} ${tickets}; damit sie gesperrt bleiben, schließen Sie das Update ab und importieren diese Daten erneut, bevor Sie Tickets freigeben`,
  lost_reserve: (reserve, kiosk, event, tickets, state) =>
    `Vorrat ${reserve} von Kiosk ${kiosk}: ${event} ${tickets}; ${state === 'on sale' ? 'sie sind hier im Verkauf und können daher zweimal verkauft werden' : state === 'sold again' ? 'dieser Standort hat sie verkauft, sie sind also vielleicht zweimal verkauft' : 'sie sind hier nicht im Verkauf'}`,
  note_sold_twice: (number, event, sale, other) =>
    `Ticket ${number} für ${event} wurde zweimal verkauft, in den Verkäufen ${other} und ${sale}; erstatten Sie einen davon`,
  note_repeated: (sale, other) =>
    `eine Anfrage hat zwei Verkäufe ergeben, ${other} und ${sale}; stornieren Sie einen davon, falls nur einmal bezahlt wurde`,
  note_replaced: (sale, other) => `Verkauf ${sale} ersetzt Verkauf ${other}, der nie gedruckt wurde; es ist nichts zu tun`,
  note_request_cancelled: (sale) =>
    `Verkauf ${sale} ist gültig, obwohl seine Anfrage anderswo abgebrochen wurde; stornieren Sie ihn, falls niemand seine Tickets hat`,
  note_price_changed: (sale) => `der Preis hat sich inzwischen geändert; Verkauf ${sale} behält den bezahlten Preis`,
  note_shift_closed: (sale) => `die Schicht von Verkauf ${sale} wurde inzwischen geschlossen; der Verkauf steht neben ihrem Z-Bericht`,
  note_event_cancelled: (sale, event) => `${event} wurde inzwischen abgesagt; Verkauf ${sale} steht auf der Liste der Erstattungen`,
  note_event_closed: (sale, event) => `der Verkauf für ${event} wurde inzwischen geschlossen; Verkauf ${sale} ist trotzdem gültig`,
  note_quota_exceeded: (sale, event) =>
    `für ${event} wurde inzwischen ein Kontingent gesetzt; Verkauf ${sale} überschreitet es und ist gültig`,
  note_holds_short: (sale, event) =>
    `Verkauf ${sale} ist gültig, lässt aber zu wenige Tickets für die Reservierungen und Gästelisten für ${event} übrig; verständigen Sie die Leitung`,
  note_capacity_raised: (sale, event) =>
    `die Kapazität von ${event} wurde erhöht, um Platz für Verkauf ${sale} zu schaffen; senken Sie sie wieder. Sind zu wenige Tickets frei, erstatten Sie zuerst welche`,
  holds_short: (event, missing) =>
    `${event} ist überbucht: die Reservierungen und Gästelisten übersteigen die unverkauften Tickets um ${missing}; geben Sie eine Reservierung frei, erstatten Sie Tickets oder erhöhen Sie die Kapazität`,
  note_clerk_disabled: (sale) => `der Zugang, mit dem Verkauf ${sale} gemacht wurde, wurde inzwischen gesperrt; der Verkauf ist gültig`,
  note_clock_wrong: (sale) =>
    `bei Verkauf ${sale} ging die Uhr des Kiosks falsch, deshalb ist seine Zeit geschätzt; der Verkauf ist gültig`,
  note_admitted_twice: (number, event, sale, first, firstAt, second, secondAt) =>
    `Ticket ${number} für ${event} (Verkauf ${sale}) wurde zweimal eingelassen, während ein Eingang getrennt war: an Kiosk ${first} um ${firstAt} und an Kiosk ${second} um ${secondAt}`,
  note_admitted_invalid: (number, event, sale, kiosk, at) =>
    `Ticket ${number} für ${event} (Verkauf ${sale}) ist erstattet, ersetzt oder ungültig, aber Kiosk ${kiosk} hat es um ${at} eingelassen, während er getrennt war`,
  note_guest_twice: (list, event, first, firstAt, second, secondAt) =>
    `ein Code der Liste ${list} wurde für ${event} zweimal eingelassen, während ein Eingang getrennt war: an Kiosk ${first} um ${firstAt} und an Kiosk ${second} um ${secondAt}`,
  note_guest_invalid: (list, event, kiosk, at) =>
    `ein Code der Liste ${list} ist entfernt oder gilt nicht für ${event}, aber Kiosk ${kiosk} hat ihn um ${at} eingelassen, während er getrennt war; der Gast ist gezählt`,
  note_event_lost: (sale, event) =>
    `Verkauf ${sale} gehört zu ${event}, das der Standort verloren hat oder nie hatte; legen Sie die Veranstaltung an, und starten Sie dann den Kiosk neu, der verkauft hat, oder importieren Sie seine alten Daten`,

  no_events: () => 'dieser Standort hat noch keine Veranstaltungen; die Leitung kann sie anlegen',
  unknown_event: (_id, _knownIds, _more) => 'diese Veranstaltung gibt es hier nicht; eine andere wählen',
  unknown_category: (event, _id, _knownIds, _more) => `${event} hat diesen Preis nicht mehr; einen anderen wählen`,
  sold_out: (name) => `${name} ist ausverkauft; eine andere Veranstaltung wählen oder die Leitung um mehr Tickets bitten`,
  not_enough: (name, remaining, requested) => `nur noch ${remaining} für ${name} übrig, angefragt: ${requested}; die Anzahl verringern`,
  category_sold_out: (category, name) => `keine Tickets „${category}“ mehr für ${name}; einen anderen Preis wählen`,
  category_not_enough: (category, name, remaining, requested) =>
    `nur noch ${formatTicketCount(remaining)} „${category}“ für ${name}, angefragt: ${requested}; die Anzahl verringern`,
  closed: (name) => `${name} ist geschlossen; eine andere Veranstaltung wählen oder sie von der Leitung öffnen lassen`,
  sales_ended: (name) => `der Verkauf für ${name} ist beendet; eine andere Veranstaltung wählen oder die Leitung bitten, sie zu öffnen`,
  event_postponed: (name) => `${name} ist verschoben; verkaufte Tickets gelten für den neuen Termin`,
  revalidated: (event) => `die Tickets für ${event} wurden nach diesem Scan wieder gültig gemacht; beim nächsten Einlass erneut scannen`,
  event_cancelled: (name) => `${name} ist abgesagt: kein Verkauf und kein Einlass; nachsehen, was noch zu erstatten ist`,
  not_yet: () => 'das geht erst, wenn jeder Kiosk das neueste Programm hat: zuerst die anderen aktualisieren und das Update abschließen',
  nothing_to_finish: () =>
    'es gibt nichts abzuschließen: der Standort nutzt schon alles, was diese Version kann; für ein Update eine neuere installieren',
  needs_version: (kiosk, installed, needed) =>
    `Kiosk ${kiosk} braucht Version ${needed} oder neuer, aber dort ist ${installed} installiert: die neuere installieren`,
  no_turn: () => 'dieser Kiosk ist mit dem Neustart nicht an der Reihe; er fragt von selbst wieder',
  no_update: () => 'es ist kein Update installiert, oder die Installation läuft noch; danach erneut versuchen',
  not_updated: (kiosk) =>
    `Kiosk ${kiosk} fehlt, hat eine andere Version oder muss noch neu starten: ihn zuerst starten oder aktualisieren, oder stilllegen, falls er verloren ist`,
  update_needs_backup: () => 'zuerst ist eine Sicherung nötig: einen Ort für die Sicherungen dieses Kiosks wählen',
  expired: (refusalPhrase) => `die Anfrage ist abgelaufen; ${REFUSAL_PHRASES[refusalPhrase]}, bitte neu anfangen`,
  ends_first: () => 'das Ende muss nach dem Beginn liegen; beide Zeiten ändern',
  id_reused: (id) => `die Kennung ${id} wurde schon für etwas anderes benutzt; bitte neu anfangen`,
  cancelled: (id) => `die Anfrage ${id} wurde abgebrochen; es wurde nichts verkauft`,
  withdrawn: () => 'diese Änderung wurde zurückgenommen; es wurde nichts geändert',
  change_pending: () => 'eine andere Änderung der Mitglieder läuft noch; später erneut versuchen',
  no_member: (kiosk) => `Kiosk ${kiosk} hat keine Stimme; wer eine hat, steht unter „Kioske“`,
  change_not_allowed: (kind, kiosk) => {
    switch (kind) {
      case 'add':
        return `Kiosk ${kiosk} kann keine Stimme bekommen, denn neun Kioske haben eine, und mehr sind nicht möglich; er verkauft auch ohne`;
      case 'remove':
        return `Kiosk ${kiosk} ist das letzte Mitglied und lässt sich nicht entfernen; zuerst ein anderes aufnehmen`;
      case 'retire':
        return `Kiosk ${kiosk} ist das letzte Mitglied und lässt sich nicht außer Betrieb nehmen; zuerst ein anderes aufnehmen`;
      case 'leader':
        return `Kiosk ${kiosk} kann jetzt nicht Hauptkiosk werden: er ist nicht erreichbar oder liegt weit zurück; später erneut versuchen`;
      case 'address':
        return `Kiosk ${kiosk} kann diese Adresse nicht bekommen; die aktuelle steht unter „Kioske“`;
    }
  },
  change_alone: () => 'eine Änderung der Mitglieder braucht einen eigenen Eintrag; bitte einzeln anfordern',
  number_taken: (kiosk) =>
    `die Nummer oder die Schlüssel von Kiosk ${kiosk} sind schon vergeben; den Beitritt am neuen Rechner neu anfangen`,
  numbers_used_up: () =>
    'dieser Standort hat alle Kiosknummern verbraucht, daher kann kein Rechner beitreten; einen neuen Standort anlegen',
  too_many_changes: () =>
    'die Kioske dieses Standorts wurden tausendfach geändert und lassen sich nur noch außer Betrieb nehmen; im Protokoll nachsehen, wer das war, und eine frühere Sicherung einspielen',
  enrol_no_majority: () =>
    'die Kioske des Standorts haben keine Mehrheit, daher kann jetzt kein Rechner beitreten; die fehlenden Kioske einschalten und erneut versuchen',
  enrolment_of_other: (kiosk) => `Kiosk ${kiosk} hat diese Aufnahme nicht signiert; den Beitritt am neuen Rechner neu anfangen`,
  needed_for_majority: (kiosk) =>
    `ohne die Stimme von Kiosk ${kiosk} laufen zu wenige Mitglieder, daher wurde nichts geändert; die anderen einschalten oder zuerst außer Betrieb nehmen`,
  kiosk_retired: (kiosk) => `Kiosk ${kiosk} ist endgültig außer Betrieb; um den Rechner wieder zu benutzen, dort neu anfangen`,
  no_such_kiosk: (kiosk, kiosks) =>
    `dieser Standort hat keinen Kiosk ${kiosk}, daher wurde nichts geändert; ${kiosks ? `seine Kioske sind ${kiosks}` : 'bitte die Nummer prüfen'}`,
  kiosk_stolen: (kiosk) =>
    `Kiosk ${kiosk} ist als gestohlen eingetragen und bleibt ausgesperrt; ist der Rechner wieder da, muss er neu anfangen`,
  stolen_self: (kiosk) => `Kiosk ${kiosk} kann sich nicht selbst als gestohlen eintragen; bitte an einem anderen Kiosk wiederholen`,
  stolen_only_here: (kiosks) =>
    `Kiosk ${kiosks} ist nur an diesem Kiosk ausgesperrt, daher dasselbe an jedem laufenden Kiosk tun; bevor Sie etwas verbinden, jeden Kiosk als gestohlen eintragen, den der Dieb erreicht haben kann, auch wenn er aus ist. Dann die übrigen verbinden oder, wenn sie keine Mehrheit sind, den Standort wiederherstellen`,
  stolen_not_saved: (kiosks) =>
    `Kiosk ${kiosks} ist nur bis zum Neustart dieses Kiosks ausgesperrt, weil sich das nicht speichern lässt; die Festplatte prüfen und den Diebstahl auch an den anderen eintragen`,
  stolen_not_logged: (kiosks) =>
    `Kiosk ${kiosks} ist nur an diesem Kiosk ausgesperrt, weil das Protokoll das von hier nicht annimmt; auch an einem Kiosk, der verkauft, als gestohlen eintragen oder, wenn kein Mitglied übrig ist, den Standort wiederherstellen`,
  stolen_all_members: () => 'es bliebe kein Mitglied übrig; den Standort an einem Kiosk wiederherstellen, der noch in Ihrer Hand ist',
  clerks_exist: () => 'dieser Standort hat schon Mitarbeiter; bitte anmelden',
  first_is_manager: () => 'der erste Mitarbeiter muss zur Leitung gehören: die Berechtigung „Mitarbeiter verwalten“ vergeben',
  clerk_name_taken: (name, _id) => `als ${name} meldet sich schon jemand an; den Namen zum Beispiel um eine Initiale ergänzen`,
  clerk_exists: (clerk) => `den Mitarbeiter ${clerk} gibt es schon; einen anderen Namen wählen oder den Mitarbeiter ändern`,
  unknown_clerk: (_id) => 'diesen Mitarbeiter gibt es nicht; bitte anlegen',
  trivial_pin: () =>
    'diese PIN ist für die Leitung zu leicht zu erraten; Ziffern ohne Muster wählen, am besten sechs oder mehr: keine Wiederholungen, Folgen, Tastenreihen oder Jahreszahlen',
  trivial_old_pin: (clerk) =>
    `die PIN von ${clerk} ist für die Leitung zu leicht zu erraten; zusammen mit der Berechtigung eine neue PIN vergeben`,
  reset_code_wrong: () =>
    'das ist nicht der Rücksetzcode des Standorts: auf Tippfehler prüfen. Ein Code gilt einmal, und nur der neueste gilt',
  reset_needs_manager: () => 'der Rücksetzcode setzt nur die PIN einer Person, die Mitarbeiter verwalten darf: einen anderen Namen wählen',
  last_manager: (clerk) => `nur ${clerk} gehört noch zur Leitung; zuerst einen weiteren Mitarbeiter dazu ernennen`,
  event_exists: (event) => `die Veranstaltung ${event} gibt es schon; einen anderen Namen wählen oder diese ändern`,
  game_exists: (name, _id) => `${name} gibt es mit diesem Beginn schon; diese Veranstaltung ändern oder Namen oder Beginn anders wählen`,
  game_may_exist: (name, _id) =>
    `${name} gibt es schon, und keine Uhrzeit unterscheidet die beiden; jene Veranstaltung ändern oder für ein zweites Spiel noch einmal speichern`,
  cancelled_for_good: (name) =>
    `${name} ist endgültig abgesagt und bekommt keinen neuen Termin; wird doch gespielt, eine neue Veranstaltung anlegen`,
  name_blank: () => 'ein Name ist leer; der Veranstaltung und jedem ihrer Preise einen geben',
  price_name_twice: (name) => `zwei Preise heißen ${name}; jedem einen eigenen Namen geben`,
  event_imported: (event) => `dieser Kalendereintrag ist schon als ${event} importiert; bitte diese Veranstaltung ändern`,
  package_exists: (id) => `das Paket ${id} gibt es schon; einen anderen Namen wählen oder dieses ändern`,
  unknown_package: (_id) => 'dieses Paket wird nicht mehr angeboten; ein anderes wählen',
  package_fits_no_event: (name) => `keine Veranstaltung hat alle Preise von „${name}“; Preise einer Veranstaltung wählen, ohne Ehrenkarten`,
  package_price_missing: (name, price, event) =>
    `„${name}“ braucht den Preis ${price}, den es für ${event} nicht oder nur als Ehrenkarte gibt; das Paket oder die Veranstaltung ändern`,
  package_over: (name) => `alle Veranstaltungen von „${name}“ sind vorbei; ein anderes Paket wählen`,
  package_not_for_event: (name, event) => `„${name}“ gilt nicht für ${event}; eine Veranstaltung des Pakets wählen`,
  package_changed: (n, expected) =>
    `ein Paket hat sich geändert, daher hat die Bestellung jetzt ${formatTicketCount(n)}, nicht ${expected}; darauf hinweisen und erneut verkaufen`,
  package_needs_network: () => 'dieser Kiosk ist getrennt, und Pakete brauchen das Netzwerk; verkaufen Sie Einzeltickets oder warten Sie',
  category_twice: (_id) => 'ein Preis kommt zweimal vor; jeden nur einmal nennen',
  below_sold: (minimum, event) =>
    `${formatTicketCount(minimum)} für ${event} ${minimum === 1 ? 'ist' : 'sind'} verkauft oder reserviert; die Gesamtzahl muss mindestens ${minimum} betragen`,

  unable: (refusalPhrase, why, kiosk) =>
    `${REFUSAL_PHRASES[refusalPhrase]}: ${why === null ? 'kein Hauptkiosk ist erreichbar' : notSelling(why, kiosk)}`,
  majority_away: (kiosks) =>
    `nichts wurde geändert: ohne einige der Kioske ${kiosks.join(', ')} gibt es keine Mehrheit; sie starten oder, wenn sie für immer verloren sind, unter „Kioske“ den Standort wiederherstellen`,
  unknown_yet: (id) =>
    `Ergebnis unklar: die Anfrage kann noch ausgeführt werden; an einem verbundenen Kiosk mit der Kennung ${id} wiederholen`,
  sold_and_unsure: (id) =>
    `der Verkauf wurde gebucht, aber bis die anderen Kioske antworten, ist unklar, ob er noch gilt; die Anfrage mit der Kennung ${id} wiederholen`,
  cancelling: (_id) =>
    'der Abbruch ist gespeichert; er gilt, sobald die anderen Kioske antworten. Bis dahin kann der Verkauf noch gebucht werden',
  cancels_itself: () => 'eine Anfrage kann sich nicht selbst abbrechen; eine andere Kennung verwenden',
  sale_lost: (sale, number) =>
    `der Verkauf ${sale} ging bei einer Wiederherstellung verloren, und Ticket ${number} ist nicht eingefroren, wird also vielleicht erneut verkauft; bitte die Leitung rufen: Sie importiert die alten Kioske; hilft das nicht, verkauft sie neu, ohne zu kassieren`,
  not_of_sale: (sale, number, event) => `der Verkauf ${sale} hat kein Ticket ${number} für ${event}; kein Einlass`,
  ticket_replaced: (number, sale) => `Ticket ${number} von Verkauf ${sale} wurde ersetzt, und dieser Code gilt nicht mehr; kein Einlass`,
  used_replace: (number, kiosk) =>
    `Ticket ${number} wurde schon an Kiosk ${kiosk} entwertet, daher nützt ein neuer Code nichts; nichts wurde ersetzt`,
  ticket_undone: (sale) => `dieses Ticket von Verkauf ${sale} ist erstattet und gilt nicht mehr; kein Einlass`,
  never_made: (sale) => `den Verkauf ${sale} hat es nie gegeben, obwohl der Code signiert ist: kein Einlass, bitte die Leitung informieren`,
  unknown_here: (sale) => `den Verkauf ${sale} gibt es hier nicht; nach der Ticketnummer suchen`,
  no_window: (sale) => `dieser Kiosk hat kein Fenster zum Drucken; ${sale} an einem Kiosk drucken, der eines hat`,
  other_site: (ownSite, site) => `dieser Kiosk gehört zum Standort ${ownSite}, nicht zu ${site}; den Standort nennen, zu dem er gehört`,
  no_log: () => 'dieser Kiosk hat noch kein Protokoll zum Wiederherstellen; mit einem anderen Kiosk verbinden',
  recover_removed: () =>
    'dieser Kiosk wurde entfernt oder als gestohlen eingetragen und würde Tickets erneut verkaufen, die andere seither verkauft haben; an einem Mitglied wiederherstellen oder eine Sicherung einspielen. War es aber niemand von Ihrer Leitung, zuerst die Kioske, die das melden, als gestohlen eintragen',
  recover_while_comparing: () => 'dieser Kiosk vergleicht gerade sein Protokoll mit dem eines anderen; in fünf Sekunden erneut versuchen',
  recover_while_fetching: () =>
    'dieser Kiosk übernimmt gerade den Stand eines anderen, mit Verkäufen, die er noch nicht kennt; danach erneut versuchen',
  recover_asks: () =>
    'nichts wurde geändert, weil für eine Veranstaltung fehlt, wie viele Tickets unbemerkt verkauft sein können; für jede eine Anzahl eingeben',
  nothing_to_recover: () => 'eine Mehrheit ist erreichbar, es gibt nichts wiederherzustellen; zum Verkleinern Kioske stilllegen',
  vote_awaits_voters: (kiosk, voters) =>
    `Kiosk ${kiosk} verkauft und bekommt seine Stimme, sobald Kiosk ${voters.join(', ')} eingeschaltet oder außer Betrieb genommen ist`,
  address_being_tried: (kiosk) =>
    `ohne Mehrheit lässt sich die Adresse nicht speichern. Bis zum Neustart sucht dieser Kiosk dort nach Kiosk ${kiosk}; danach den Befehl wiederholen`,
  say_where: (kiosk) => `die neue Adresse von Kiosk ${kiosk} fehlt: als host:port angeben`,
  still_joining: (kiosk, step, address) =>
    `${
      step === 'contacting'
        ? `Kiosk ${kiosk} antwortet nicht${address === null ? '' : ` unter ${address}`} (läuft er?)`
        : `Kiosk ${kiosk} ist noch kein Mitglied (${STEPS[step]})`
    }; der Standort versucht es weiter, bis es zurückgenommen wird`,
  stopped: () => 'dieser Kiosk wurde gestoppt; neu starten',

  watch_by_client: () => '--watch funktioniert nur in der Kommandozeile; stattdessen die Seite Kioske oder Paxos öffnen',
  clerks_unknown: () => 'dieser Kiosk weiß noch nicht, ob Mitarbeiter angelegt sind; erneut versuchen, sobald der Verkauf läuft',
  signed_out: () => 'an diesem Kiosk ist niemand angemeldet; bitte zuerst anmelden',
  locked: () => 'der Bildschirm ist gesperrt; bitte die PIN eingeben',
  not_permitted: (permission) => `keine Berechtigung ${PERMITTED_ACTIONS[permission]}; von der Leitung per PIN genehmigen lassen`,
  needs_own_pin: () => 'für eine neue PIN ist Ihre aktuelle nötig; erneut versuchen und sie bei der Abfrage eingeben',
  needs_pin: () => 'dafür ist die PIN der Leitung nötig; erneut versuchen und sie bei der Abfrage eingeben',
  no_pin_to_check: () =>
    'dieser Kiosk hat die Mitarbeiter noch nicht geladen und kann keine PIN prüfen; erneut versuchen, sobald der Verkauf läuft. Bis dahin kann er nur neu anfangen oder den Standort wiederherstellen',
  may_not_allow: (clerk) => `auch ${clerk} darf das nicht genehmigen; bitte die Leitung fragen`,
  clerk_gone: (_id) => 'diesen Mitarbeiter gibt es hier nicht mehr; die Leitung fragen',
  wrong_pin: () => 'falsche PIN; erneut versuchen oder die Leitung um eine neue bitten',
  pin_wait: (seconds) => `zu viele Fehlversuche; ${formatWait(seconds)} warten oder die Leitung um eine neue PIN bitten`,
  not_committed: (sale) => `es gibt keinen bestätigten Verkauf ${sale}; nur bestätigte Verkäufe lassen sich drucken`,
  no_permission: () => 'dafür fehlt die Berechtigung; die Leitung bitten, sich anzumelden',
  operator_only: () => 'das kann nur der Betreiber; die Kommandozeile verwenden',
  not_open: () => 'das ist schon abgeschlossen und lässt sich nicht abbrechen; einen Verkauf unter Verkäufe erstatten',
  outcome_forgotten: () => 'das ist zu alt, um es hier zu prüfen; die Leitung bitten, nachzusehen',
  actions_lost: () =>
    'die Liste offener Vorgänge ging verloren; keinen wiederholen, bevor die Leitung die letzten an diesem Kiosk im Protokoll geprüft hat',
  still_checking: () => 'das wurde nicht gesendet, weil ein früherer Versuch noch geprüft wurde; sein Ergebnis steht unter Meldungen',
  action_unsaved: (code) =>
    `nichts wurde ausgeführt, weil dieser Kiosk nicht auf seine Festplatte schreiben kann (${code}); den Betreiber rufen`,
  not_leading: (kiosk) => `Kiosk ${kiosk} hat die Führung nicht übernommen; prüfen, ob er läuft, und erneut versuchen`,
  misunderstood: (detail) => `ungültige Anfrage; ${systemMessage(detail)}`,
  foreign_page: () => 'nur die eigene Seite des Kiosks darf Anfragen senden; bitte neu laden',
  unexpected: (detail) => `unerwarteter Fehler; ${systemMessage(detail)}`,

  spooler_silent: (detail) => `der Druckdienst antwortet nicht; ${systemMessage(detail)}`,

  backup_failed: (detail) =>
    `die Verkäufe dieses Kiosks lassen sich gerade nicht sichern: später oder an einem anderen Kiosk versuchen; ${systemMessage(detail)}`,
  backup_not_verified: (detail) => `diese Sicherung ist beschädigt oder wurde verändert: eine andere wählen; ${systemMessage(detail)}`,
  restore_failed: (detail) =>
    `der Standort wurde nicht wiederhergestellt: prüfen, ob auf diesem Gerät Platz ist, und erneut versuchen; ${systemMessage(detail)}`,
  file_failed: (work, file, code) =>
    `${FILE_OPERATIONS[work](file)} (${code}); ${REMEDIES[code] ?? 'die Festplatte prüfen und diesen Kiosk neu starten'}`,
  keyring_not_saved: () =>
    'dieser Kiosk kann nicht speichern, welche Kioske außer Betrieb oder gestohlen sind, und könnte es vergessen; vor einem Neustart seine Festplatte prüfen',
  write_stalled: (file) =>
    `die Festplatte antwortet nicht, Verkauf oder Druck können hängen; einen anderen Kiosk benutzen und die Festplatte mit ${file} prüfen`,
  disk_silent: (folder) =>
    `die Festplatte mit ${folder} antwortet nicht, darum wird hier nichts verkauft: an einem anderen Kiosk verkaufen und die Festplatte prüfen`,
  snapshot_damaged: (file) => `die Snapshot-Datei ${file} ist beschädigt oder fehlt; diese Daten sind unbrauchbar`,
  history_contradicts: (slot) =>
    `Protokoll und Verlauf dieses Kiosks stimmen bis Eintrag ${slot} nicht überein; diese Daten sind unbrauchbar`,
  journal_miscounted: (file, recordsInFile, recordsLoaded) =>
    `das Journal ${file} hat ${pluralize(recordsInFile, 'Eintrag', 'Einträge')}, die Datenbank liest aber ${recordsLoaded}; dieser Kiosk darf nicht mitstimmen`,
  folder_of_other_user: (folder) =>
    `der Ordner ${folder} gehört einem anderen Benutzer und wurde nicht verändert; das Programm als dieser Benutzer starten, ohne sudo. Soll er Ihnen gehören, übernehmen Sie ihn mit chown -R`,
  data_older: (file) =>
    `${file} stammt von einer älteren Version des Programms und ist nicht lesbar: jene Version benutzen, oder die Daten wegschieben und neu anfangen`,
  data_newer: (file) => `${file} stammt von einer neueren Version des Programms: diesen Kiosk aktualisieren`,
  data_impossible: (file, detail) =>
    `${file} enthält einen Eintrag jenseits der Grenzen eines Kiosks und ist daher unbrauchbar: eine andere Kopie der Daten verwenden; ${systemMessage(detail)}`,
  entry_failed: (slot, detail) =>
    `der Eintrag ${slot} des Protokolls lässt sich nicht anwenden: an jedem Kiosk ein Update installieren oder den Standort aus einem Datenordner oder der neuesten Sicherung wiederherstellen; ${systemMessage(detail)}`,
  time_zone_unknown: (timeZone) =>
    `dieser Kiosk kennt die Zeitzone ${timeZone} des Standorts nicht und richtet sich nach UTC: ihn aktualisieren oder eine andere Zeitzone wählen`,
  too_old: (version) => `der Standort benutzt jetzt Befehle der Version ${version}, die dieser Kiosk nicht kennt: ihn aktualisieren`,
  disk_forgot: (peer, heardRound, heardSlot, hadRound, hadSlot) =>
    `Kiosk ${peer} kennt eine Stimme dieses Kiosks für Runde ${heardRound} und Eintrag ${heardSlot}, gespeichert waren aber nur Runde ${hadRound} und Eintrag ${hadSlot}: die Festplatte hat Daten verloren, dieser Kiosk darf nicht mitstimmen`,
  healing: () =>
    'dieser Kiosk hat Daten verloren; einen Moment warten: er legt Beschädigtes beiseite und lädt die Verkäufe von den anderen',
  keeps_losing_data: () =>
    'dieser Kiosk verliert immer wieder Daten, wohl weil Festplatte oder Arbeitsspeicher defekt sind; das Gerät reparieren lassen und dann neu anfangen',
  recovery_not_saved: () =>
    'Ausgang unbekannt: die Festplatte hat die Wiederherstellung nicht bestätigt; die Festplatte prüfen und erneut wiederherstellen, falls nichts verkauft wird',

  other_log_sells: (kiosk, side) =>
    `Kiosk ${kiosk} hat ein anderes Protokoll dieses Standorts, daher wird hier nichts verkauft; ${side === undefined ? 'siehe die Meldung auf jeder Seite' : describeSide(side)}. Behalten Sie nach einem Diebstahl die Seite, die immer in Ihrer Hand war und die der Dieb nicht erreichen konnte. Sonst ${
      side?.hasMajority === false
        ? 'schalten Sie ihre anderen Kioske ein; laufen sie schon oder gibt es keine, lassen Sie dieses Gerät neu anfangen'
        : 'behalten Sie die Seite mit mehr Kiosken, bei Gleichstand das ältere Protokoll, und lassen Sie jedes Gerät der anderen Seite neu anfangen'
    }. Ein Kiosk, der auf der behaltenen Seite als gestohlen eingetragen ist, übergibt nichts. Die übrigen übergeben ihre Verkäufe und Änderungen`,
  kiosk_left_behind: (kiosk) => `Kiosk ${kiosk} wurde bei einer Wiederherstellung zurückgelassen: auf diesem Gerät neu anfangen`,
  states_differ: (self, others) => `${describeFork(others)}; Kiosk ${self} verkauft vorerst nichts: ${adviseFork(others)}`,
  logs_differ_here: (others) => `${describeFork(others)}: ${adviseFork(others)}`,
  logs_differed: (others) =>
    `${describeFork(others)}: wenn kein Kiosk verkauft, jene Seite ausgeschaltet lassen und an einem Kiosk dieser Seite den Standort wiederherstellen, als wären die anderen verloren. Dann an allen anderen Rechnern neu anfangen, damit ihre Verkäufe in die Bücher kommen. Wenn ein anderer Kiosk verkauft, hier neu anfangen`,
  logs_differ_elsewhere: (kiosk) =>
    `die Protokolle anderer Kioske weichen voneinander ab, darum können Tickets doppelt verkauft sein: tun, was Kiosk ${kiosk} sagt`,
  log_outvoted: (self, slot) =>
    `das Protokoll von Kiosk ${self} weicht spätestens in Slot ${slot} von dem der Mehrheit ab, darum können Tickets doppelt verkauft sein: den Ordner importieren, den er beiseitelegt`,

  folder_not_imported: (folder) =>
    `dieser Kiosk hat Verkäufe beiseitegelegt, die in den Büchern fehlen können: sie jetzt eintragen, wie sein Vorfall es beschreibt. Kann ein Dieb diesen Kiosk erreicht haben, stattdessen den Ordner ${folder} löschen`,
  logs_differ: (others) =>
    `${describeFork(others)}: fehlt ein Rechner an seinem Platz, ihn zuerst als gestohlen eintragen. Dann der Meldung an einem Kiosk folgen, der nicht verkauft`,
  gate_loading: () => 'dieser Eingang lädt die neuesten Scans und Verkäufe; nichts wurde entwertet. Bitte warten und erneut scannen',
  clock_jumped: (machineTime, siteTime) =>
    `die Uhr dieses Rechners ist auf ${machineTime} gesprungen, für den Standort gilt hier aber noch ${siteTime}; nichts wurde entwertet. Bitte angeben, was stimmt`,
  clock_not_in_doubt: () => 'dieser Kiosk kennt die Zeit; es gibt nichts zu wählen',
  clock_ahead: (seconds, time, siteTime) =>
    `die Uhr dieses Rechners geht gegenüber den anderen Kiosken ${formatAge(seconds)} vor: sie zeigt ${time}, die anderen zeigen ${siteTime}. Deren Zeit gilt, bis die Uhren übereinstimmen; bitte Uhr und Zeitzone prüfen`,
  clock_behind: (seconds, time, siteTime) =>
    `die Uhr dieses Rechners geht gegenüber den anderen Kiosken ${formatAge(seconds)} nach: sie zeigt ${time}, die anderen zeigen ${siteTime}. Deren Zeit gilt, bis die Uhren übereinstimmen; bitte Uhr und Zeitzone prüfen`,
  clock_impossible: (time) =>
    `die Uhr dieses Rechners zeigt ${time}, was nicht stimmen kann, und wird nicht beachtet; bitte die Uhr stellen`,
  clock_of_other: (times, siteTime) =>
    `die Uhr eines anderen Kiosks wird nicht beachtet (Kiosk ${times}), denn die Zeit des Standorts ist ${siteTime}; bitte dort Uhr und Zeitzone prüfen`,
  clocks_differ: (times, siteTime) =>
    `die Uhren weichen voneinander ab (Kiosk ${times}), und für den Standort gilt ${siteTime}; bitte mit Ihrer Uhr vergleichen und jede falsche stellen`,
  clocks_changed: (time, siteTime) =>
    `die Uhren wurden verstellt und zeigen ${time}, für den Standort gilt aber noch ${siteTime}; bitte mit Ihrer Uhr vergleichen und sie stellen, falls sie falsch gehen`,
  clock_before_log: (time, logTime) =>
    `die Uhr dieses Rechners zeigt ${time}, aber die Zeit des Standorts war schon ${logTime}; bitte mit Ihrer Uhr vergleichen`,
  holds_lost: (events) =>
    `Reservierungen für ${events} sind verfallen, während eine Uhr falsch ging, und ihre Tickets wurden verkauft oder in Vorräte gelegt; bitte neu reservieren oder die Kunden benachrichtigen, und dann die verfallenen unter „Reserviert“ freigeben`,
  site_file_differs: (file, site) =>
    `die Standortdatei dieses Kiosks enthält ${file}, aber für den Standort gilt ${site}: die Datei durch die des Standorts ersetzen`,

  port_taken: (port) => `wartet auf Port ${port}, den noch ein anderer Prozess benutzt: wenn das so bleibt, diesen Prozess beenden`,
  own_certificate_revoked: (kiosk, by) => `Kiosk ${kiosk} wurde als gestohlen eingetragen${adviseRevoked(by)}`,
  own_key_retired: (kiosk, by) => `Kiosk ${kiosk} wurde außer Betrieb genommen${adviseRevoked(by)}`,
  own_vote_replaced: (kiosk) =>
    `der Standort arbeitet mit einer anderen Kopie von Kiosk ${kiosk} weiter: um diesen Rechner wieder zu benutzen, neu anfangen`,
  shut_out: () =>
    'dieser Kiosk kann sich mit keinem der Kioske verbinden, die verkaufen: hier neu anfangen. Kann aber ein Dieb jene erreicht haben, sie als gestohlen eintragen und den Standort wiederherstellen',
  strangers_sell: () =>
    'Rechner, die dieser Kiosk nicht kennt oder ausgesperrt hat, melden, dass sie verkaufen; das kann jeder behaupten. Wurden die anderen Rechner Ihres Standorts ersetzt, hier neu anfangen. Keinem beitreten, der nicht immer in Ihrer Hand war',
  may_be_stranded: (reached, members) =>
    `zu wenige Kioske antworten (${reached} von ${members} verbunden): wurden die anderen Rechner ersetzt, hier neu anfangen. Sonst das Netzwerkkabel prüfen und sie einschalten`,
  deceived: () =>
    'das Protokoll dieses Kiosks weicht von dem der anderen ab, darum können Tickets doppelt verkauft sein. Ein Datenträger hat Daten verloren, oder ein gestohlener oder stillgelegter Kiosk hat diesem falsche Einträge gegeben: fehlt ein Rechner an seinem Platz, ihn zuerst als gestohlen eintragen. Dann hier neu anfangen und tun, was der aufnehmende Kiosk sagt',
  fences_unreadable: (file) =>
    `${file} ist beschädigt, darum weiß dieser Kiosk nicht, ob er ohne Netz verkaufen darf: ihn mit den anderen Kiosken verbinden`,
  runs_twice: (kiosk) =>
    `Kiosk ${kiosk} läuft zweimal, und der andere Rechner ist mit dem Standort verbunden: den anderen ausschalten oder mit beiden neu anfangen`,
  name_unknown: (kiosk, host) =>
    `wartet auf das Netzwerk: die Adresse von ${host} (Kiosk ${kiosk}) ist nicht zu finden; wenn das so bleibt, die Adresse dieses Kiosks ändern`,
  not_valid_now: (kiosk, time) =>
    `die Uhr von Kiosk ${kiosk} zeigt ${time}, was nicht stimmen kann: die Uhr stellen oder diesen Kiosk mit den anderen verbinden`,

  join_code_malformed: () => 'das ist kein Code für den Beitritt: alle 16 Buchstaben und Ziffern eingeben, die „Kiosk aufnehmen“ zeigt',
  join_code_wrong: () =>
    'dieser Code ist falsch oder wurde durch einen neueren ersetzt: mit dem Code vergleichen, den „Kiosk aufnehmen“ jetzt zeigt',
  join_code_used: () =>
    'dieser Code wurde gerade von einem anderen Gerät benutzt oder gilt nicht mehr: mit „Kiosk aufnehmen“ einen neuen holen',
  join_name_invalid: (max) => `dieser Name lässt sich nicht verwenden: eine Zeile mit höchstens ${max} Zeichen eingeben`,
  join_address_malformed: (address) =>
    `„${address}“ ist keine Adresse: die Adresse eingeben, die „Kiosk aufnehmen“ zeigt, zum Beispiel 192.168.1.20:7401`,
  join_unreachable: (address) =>
    `unter ${address} antwortet kein Kiosk: die Adresse und das Netzwerkkabel prüfen, und ob beide Geräte dieselbe Version haben`,
  join_not_invited: (address) =>
    `der Kiosk unter ${address} hat keinen gültigen Code, denn er ist abgelaufen, benutzt oder zurückgezogen: dort mit „Kiosk aufnehmen“ einen neuen holen`,
  join_nobody_invites: () =>
    'keiner der gefundenen Kioske hat einen gültigen Code, denn er ist abgelaufen, benutzt oder zurückgezogen: mit „Kiosk aufnehmen“ einen neuen holen oder die dort gezeigte Adresse eingeben',
  join_nobody_found: () =>
    'in diesem Netz wurde kein Kiosk gefunden: das Netzwerkkabel prüfen oder die Adresse eingeben, die „Kiosk aufnehmen“ zeigt',
  join_impostor: (address) =>
    `das Gerät unter ${address} gibt sich als Kiosk aus, kennt aber den Code nicht: die Adresse prüfen und die Netzwerkbetreuung verständigen`,
  join_other_site: (site, expectedSite) =>
    `dieser Code ist für den Standort ${site}, aber dieses Programm wurde für ${expectedSite} erstellt: das Programm für ${site} installieren oder einen Code von ${expectedSite} holen`,
  join_other_version: (siteVersion, ownVersion) =>
    `der Standort hat Version ${siteVersion}, die nicht zur Version ${ownVersion} dieses Geräts passt: auf beiden dieselbe Version installieren, dann dieses Fenster schließen und den Kiosk neu starten`,
  start_over_other_version: (siteVersion, ownVersion) =>
    `zum Neuanfang brauchen beide Seiten dieselbe Version, aber der einladende Kiosk hat ${siteVersion} und dieses Gerät ${ownVersion}: die ältere aktualisieren, neu starten und noch einmal versuchen`,
  join_no_majority: () =>
    'der Standort kann gerade keinen Kiosk aufnehmen, weil zu wenige seiner Kioske verbunden sind: die anderen starten und es erneut versuchen',
  join_interrupted: () =>
    'der Beitritt wurde unterbrochen, darum ist dieses Gerät noch kein Kiosk: mit „Kiosk aufnehmen“ einen neuen Code holen und es erneut versuchen',

  founder_of_other_site: (kiosk) => `Kiosk ${kiosk} gehört zu einem anderen Standort desselben Namens; allen dieselbe Standortdatei geben`,
  founder_of_earlier_data: (kiosk) =>
    `Kiosk ${kiosk} hat mit einem früheren Datenordner dieses Kiosks signiert: es ist noch nichts verkauft, also die Datenordner aller Gründer leeren und sie neu starten`,
  founder_with_other_events: (kiosk) =>
    `Kiosk ${kiosk} hat andere Veranstaltungen signiert: beiden dieselbe Standortdatei geben, die Datenordner aller Gründer leeren und sie neu starten (es ist noch nichts verkauft)`,
  founder_with_other_locality: (kiosk) =>
    `Kiosk ${kiosk} hat eine andere Währung, Zeitzone oder Region oder einen anderen Ort signiert: beiden dieselbe Standortdatei geben, die Datenordner aller Gründer leeren und sie neu starten (es ist noch nichts verkauft)`,
  founder_with_other_list: (kiosk) =>
    `Kiosk ${kiosk} hat eine andere Liste der Gründer signiert: allen dieselbe Standortdatei geben, die Datenordner aller Gründer leeren und sie neu starten (es ist noch nichts verkauft)`,

  not_installed: () => 'dieser Kiosk wurde mit seiner Nummer gestartet und ist nicht installiert; er lässt sich nicht neu einrichten',
  login_refused: () =>
    'das System hat den Start beim Anmelden nicht geändert: in den Systemeinstellungen unter Anmeldeobjekte (macOS) oder Autostart (Windows) ändern',
  login_needs_installer: () =>
    'auf diesem System kann nur ein Kiosk aus dem Installationsprogramm beim Anmelden starten: damit installieren und erneut versuchen',
  site_exists: (host) => `das Gerät unter ${host} ist schon ein Kiosk oder wird gerade eingerichtet: seinem Standort beitreten`,
  setup_out_of_order: () => 'dieser Schritt ist gerade nicht möglich: einen Moment warten oder das Programm schließen und neu öffnen',
  setup_unwritable: (folder, code) =>
    `dieses Gerät wurde nicht eingerichtet, weil sich in ${folder} nichts speichern lässt (${code}): Speicherplatz freigeben und noch einmal versuchen`,
  setup_damaged: (file) => `die Datei ${file} fehlt oder ist beschädigt: mit diesem Kiosk neu anfangen`,
  page_not_taken: (printer, detail) =>
    `der Drucker ${printer} hat die Seite nicht angenommen${detail === '' ? '' : `: ${typeof detail === 'string' ? systemMessage(detail) : formatMessage(detail)}`}`,
};

export function formatMessage({ code, values }: LocalizedMessage): string {
  return (errors[code] as (...values: readonly unknown[]) => string)(...values.map(formatId));
}
