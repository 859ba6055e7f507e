// The part of `errors.ts` about deposits.

import type { Catalogue } from '../catalogue';

export const depositErrors = {
  deposit_asks_first: () => 'noch ist offen, welche Schichten von vor dem Update eingezahlt sind; das bitte zuerst angeben',
  deposit_not_asked: () => 'zu Schichten von vor dem Update ist keine Frage offen; in der Liste der Einzahlungen nachsehen',
  deposit_not_closed: (shift) => `Schicht ${shift} ist offen oder existiert nicht; nur eine abgeschlossene Schicht lässt sich einzahlen`,
  deposit_has_shift: (shift, deposit) => `Schicht ${shift} ist schon in Einzahlung ${deposit}; sie weglassen`,
  deposit_recounted: (shift) => `Schicht ${shift} wurde gerade nachgezählt, daher wurde nichts eingezahlt; den neuen Betrag prüfen`,
  deposit_differs: (sum, total) =>
    `diese Schichten ergeben mit einem etwaigen Zusatzbetrag ${sum}, nicht ${total}, daher wurde nichts eingezahlt; Tasche und Schichten prüfen`,
  deposit_empty: () => 'es gibt nichts einzuzahlen; zuerst eine Schicht abschließen',
  deposit_too_large: (max, areChecks) => `eine Einzahlung hat höchstens ${max} ${areChecks ? 'Schecks' : 'Schichten'}; bitte aufteilen`,
  deposit_unknown: (deposit) => `die Einzahlung ${deposit} gibt es nicht; ihre Nummer auf dem Beleg prüfen`,
  deposit_taken_back: (deposit) => `Einzahlung ${deposit} wurde schon zurückgenommen; in der Liste der Einzahlungen nachsehen`,
} satisfies Partial<Catalogue['errors']>;
