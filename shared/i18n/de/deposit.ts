import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';

export const safeDrop: Catalogue['safeDrop'] = {
  title: 'Abschöpfung',
  plural: 'Abschöpfungen',
  logged: (amount) => `${amount} in den Tresor gelegt`,
  printSlip: 'Beleg drucken',
  droppedBy: 'Abgeschöpft von',
  approvedBy: 'Genehmigt von',
  witnessedBy: 'Bezeugt von',
  keep: 'Diesen Beleg unterschreiben und mit dem Geld in die Tasche legen.',
  takenBack: 'Abschöpfung zurückgenommen',
  takenBackPlural: 'Zurückgenommene Abschöpfungen',
  takenBackOf: (amount, manager) => `Abschöpfung von ${amount} zurückgenommen von ${manager}`,
  takeBack: {
    open: 'Zurücknehmen …',
    title: (amount) => `Abschöpfung von ${amount} zurücknehmen?`,
    text: (amount) =>
      `Der Sollbestand der Kasse steigt dann um ${amount}. Legen Sie Geld aus der Tasche zurück in die Kasse. Das braucht die Leitung, und ein Beleg zum Unterschreiben wird gedruckt.`,
    confirm: 'Zurücknehmen',
    subject: 'Eine Abschöpfung zurücknehmen',
    done: (amount) => `Die Abschöpfung von ${amount} ist zurückgenommen.`,
    logged: (amount) => `Abschöpfung von ${amount} zurückgenommen`,
    by: 'Zurückgenommen von',
    inDrawer: 'Das Geld ist in der Kasse',
    keep: 'Nur unterschreiben, wenn das Geld in der Kasse ist. Diesen Beleg beim Z-Bericht aufbewahren.',
  },
};

export const deposit: Catalogue['deposit'] = {
  slip: 'Einzahlungsbeleg',
  toDeposit: 'Zur Bank',
  byShift: 'Einzahlung nach Schicht',
  byShiftHint: '„Bargeld“ ist der gezählte Betrag ohne den Anfangsbestand.',
  closed: 'Geschlossen',
  z: 'Z-Bericht',
  cash: 'Bargeld',
  checks: 'Schecks',
  check: 'Scheck',
  checkList: 'Schecks zur Einzahlung',
  inThis: 'In dieser Einzahlung',
  inAnother: 'In einer anderen',
  dropsHint:
    'Eine Abschöpfung wird mit ihrer Schicht eingezahlt, im Zeitraum von deren Abschluss. Im Tresor sollte für jede eine Tasche liegen.',
  cashOf: (shifts) => `Bargeld aus ${pluralize(shifts, 'Schicht', 'Schichten')}, ohne Anfangsbestand`,
  checkCount: (n) => pluralize(n, 'Scheck', 'Schecks'),
  preparedBy: 'Erstellt von',
  verifiedBy: 'Geprüft von',
  signature: 'Name, Datum und Unterschrift',
  missing: (checks) => `Nicht vorhanden und nicht in dieser Einzahlung: ${checks}.`,
  others: (shifts) => `Noch offen oder in einem anderen Zeitraum geschlossen, daher in einer anderen Einzahlung: ${shifts}.`,
  csv: {
    shift: 'Einzahlung nach Schicht',
    check: 'Scheck zur Einzahlung',
    movements: { in: 'Einlage', out: 'Entnahme', drop: 'Abschöpfung', 'take-back': 'Abschöpfung zurückgenommen' },
  },
};
