// The part of `errors.ts` about backups, restores and starting over.

import type { Catalogue } from '../catalogue';

export const backupErrors = {
  backup_unreadable: () =>
    'das ist keine Sicherung, oder sie lässt sich nicht lesen: prüfen, ob das Laufwerk eingesteckt ist, oder eine andere wählen',
  backup_code_wrong: () =>
    'dieser Code öffnet die Sicherung nicht: den Sicherungscode von dem Notfallblatt eingeben, das zur Zeit der Sicherung galt',
  backup_folder_unknown: (folder) =>
    `es gibt keinen Ordner und kein Laufwerk ${folder}: das Laufwerk einstecken oder den ganzen Pfad eines Ordners eingeben`,
  backup_target_missing: () =>
    'das Laufwerk oder der Ordner für die Sicherungen fehlt: das Laufwerk einstecken oder einen anderen Ort wählen',
  backup_target_full: () => 'das Laufwerk für die Sicherungen ist voll: andere Dateien darauf löschen oder ein größeres wählen',
  backup_target_unwritable: (code) =>
    `das Laufwerk oder der Ordner für die Sicherungen ist nicht beschreibbar (${code}): den Schreibschutz prüfen oder einen anderen Ort wählen`,
  backup_target_silent: () => 'ein Laufwerk antwortet nicht: es abziehen und wieder einstecken oder einen anderen Ort wählen',
  backup_read_back_wrong: () =>
    'die Sicherung war beim Zurücklesen beschädigt: das Laufwerk ist vielleicht defekt, bitte ein anderes wählen',
  backup_crashed: (code) =>
    `das Programm für die Sicherungen ist abgestürzt (${code}): erneut versuchen oder an einem anderen Kiosk sichern`,
  sheet_needs_printer: () => 'dieser Kiosk hat keinen Drucker: auf der Seite „Drucken“ einen wählen oder das Blatt abschreiben',
  restored_elsewhere: (address) =>
    `der Standort wurde vielleicht auf ${address} aus einer Sicherung wiederhergestellt; dann könnten dort und hier dieselben Tickets verkauft werden. Das kann jeder behaupten, darum verkauft dieser Kiosk weiter. Ist der Rechner Ihrer, behalten Sie eine Seite, meist die mit mehr Kiosken, und lassen Sie jedes Gerät der anderen neu anfangen`,
  restore_heard_of: (kiosk) =>
    `der Standort wurde vielleicht auf einem anderen Rechner aus einer Sicherung wiederhergestellt; dann könnten dort und hier dieselben Tickets verkauft werden. Die Meldung an Kiosk ${kiosk} nennt die Adresse und sagt, was zu tun ist`,
  start_over_running: (kiosk) => `Kiosk ${kiosk} läuft noch: ihn beenden und dann neu anfangen`,
  start_over_no_majority: () =>
    'zu wenige Kioske des Standorts sind verbunden: die anderen starten. Braucht der Standort diesen Kiosk für seine Mehrheit, ihn wieder starten und zuerst stilllegen',
  start_over_needed: () =>
    'ohne diesen Kiosk verlöre der Standort seine Mehrheit: die anderen Kioske starten oder einen hinzufügen und es erneut versuchen',
  start_over_too_large: (folder) =>
    `die Daten in ${folder} sind zu groß für die Übergabe: den Ordner zu einem Kiosk des Standorts verschieben, dort importieren und dann neu anfangen`,
  start_over_not_handed_in: () =>
    'der Standort hat nicht alle Daten dieses Geräts übernommen, oder niemand hat geantwortet, darum behält das Gerät sie: noch einmal neu anfangen',
  start_over_not_retired: () =>
    'der Standort kann diesen Kiosk gerade nicht stilllegen, darum behält das Gerät seine Daten: es gleich noch einmal versuchen',
  start_over_interrupted: () =>
    'der Neuanfang wurde unterbrochen. Dieses Gerät behält seine Daten, ist aber vielleicht schon stillgelegt: mit „Kiosk aufnehmen“ einen neuen Code holen und noch einmal neu anfangen',
  nothing_handed_in: () => 'kein Gerät wartet auf eine Antwort zu seinen Daten: warten, bis eines mit dem Code dieses Kiosks neu anfängt',
} satisfies Partial<Catalogue['errors']>;
