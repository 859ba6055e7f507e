import type { Catalogue } from '../catalogue';

export const checks: Catalogue['checks'] = {
  other: 'Scheck oder Rechnung',
  reference: { check: 'Schecknummer', invoice: 'Rechnung an' },
  hints: {
    check: 'Legen Sie den Scheck in die Kasse. Beim Abschluss der Schicht wird er abgehakt.',
    invoice: 'Eine Rechnung muss die Leitung genehmigen. Die Buchhaltung zieht den Betrag ein.',
  },
  named: { check: (reference) => `Scheck ${reference}`, invoice: (reference) => `Rechnung an ${reference}` },
  amount: { check: (amount) => `${amount} per Scheck`, invoice: (amount) => `${amount} auf Rechnung` },
  lists: { check: 'Schecks', invoice: 'Rechnungen' },
  changedMeanwhile: 'Die Zahlung wurde inzwischen geändert. Belasten Sie die Karte nicht.',

  tickOff: 'Jeden Scheck abhaken, der in der Kasse liegt',
  tickOffHint: (amount) => `Nicht abgehakt, also Fehlbetrag: ${amount}`,
  allThere: 'Alle Schecks sind da.',
  ticked: (n, all) => `Schecks: ${n} von ${all}`,
  missing: 'fehlt',
  missingChecks: 'Fehlende Schecks',
  foundChecks: 'Schecks in der Kasse',

  handBack: 'Scheck zurückgeben',
  handedBack: 'Scheck zurückgegeben',
  inOtherDrawer: (kiosk) => `Der Scheck liegt in der Kasse von Kiosk ${kiosk}.`,
  plannedHandBack: 'Scheck geht zurück',
  owed: 'Von der Buchhaltung zu erstatten',
  owedHint: 'Nichts aus der Kasse auszahlen.',

  table: {
    title: 'Schecks und Rechnungen',
    reference: 'Referenz',
    hint: 'Wie verkauft, vor Erstattungen. Jeder Scheck sollte bei der Bank sein, und jede Rechnung in der Buchhaltung.',
    owedHint:
      'Diese Erstattungen hat keine Kasse ausgezahlt, und sie ändern keine Einzahlung. Eine Rechnung mindert die Buchhaltung um den Betrag.',
    csv: { referenced: 'Scheck oder Rechnung', owed: 'von der Buchhaltung zu erstatten' },
  },
};
