import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';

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
  together: (reference, n) => `Scheck ${reference}, ${pluralize(n, 'Verkauf', 'Verkäufe')} zusammen`,
  missing: 'fehlt',
  missingOf: (reference, amount, clerk) => `Scheck ${reference} über ${amount} fehlt, angenommen von ${clerk}`,
  missingChecks: 'Fehlende Schecks',
  foundChecks: 'Schecks in der Kasse',

  handBack: 'Scheck zurückgeben',
  handedBack: 'Scheck zurückgegeben',
  inOtherDrawer: (kiosk) => `Der Scheck liegt in der Kasse von Kiosk ${kiosk}.`,
  plannedHandBack: 'Scheck geht zurück',
  owed: 'Von der Buchhaltung zu erstatten',
  owedHint: 'Nichts aus der Kasse auszahlen.',
  noLongerOwed: 'Nicht mehr zu erstatten',
  askBack: (amount) => `Die früher erstatteten ${amount} entfallen. Hat die Buchhaltung sie schon gezahlt, bitte zurückfordern.`,

  table: {
    title: 'Schecks und Rechnungen',
    reference: 'Referenz',
    status: 'Status',
    fates: {
      inDrawer: 'in der Kasse',
      tickedOff: 'abgehakt',
      missing: 'fehlt',
      handedBack: 'zurückgegeben',
      noDrawer: 'in keiner Kasse',
      failed: 'nicht bezahlt',
    },
    refunded: (amount) => `${amount} erstattet`,
    askBack: 'Die Zahlung ist fehlgeschlagen. Diesen Betrag zurückfordern, falls er gezahlt wurde.',
    taken: 'Schecks angenommen, ohne zurückgegebene',
    kept: 'Schecks erstattet oder geplatzt, und nicht zurückgegeben',
    hint: 'Wie verkauft, vor Erstattungen. Jeder Scheck sollte bei der Bank sein, und jede Rechnung in der Buchhaltung.',
    owedHint:
      'Diese Erstattungen hat keine Kasse ausgezahlt, und sie ändern keine Einzahlung. Eine Rechnung mindert die Buchhaltung um den Betrag.',
    csv: { referenced: 'Scheck oder Rechnung', owed: 'von der Buchhaltung zu erstatten' },
  },
};
