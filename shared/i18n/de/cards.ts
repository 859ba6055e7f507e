import type { Catalogue } from '../catalogue';

export const cards: Catalogue['cards'] = {
  title: (list) => `Karten für ${list}`,
  mode: 'Aufgabe',
  modes: { teach: 'Karte anlernen', try: 'Karte testen' },
  hints: {
    teach:
      'Eine Karte durchziehen und ihre Nummer so eingeben, wie sie auf der Liste steht. Der Kiosk lernt, wo die Nummer auf solchen Karten steht, und speichert weder Karte noch Nummer.',
    try: 'Eine andere Karte durchziehen, um zu sehen, ob die Liste sie kennt. Dabei wird niemand eingelassen.',
  },
  number: 'Nummer auf der Karte',
  learn: 'Anlernen',
  forget: 'Karten vergessen',
  waiting: 'Warten auf eine Karte …',
  read: 'Die Karte wurde gelesen.',
  learned: 'Der Eingang liest jetzt Karten wie diese.',
  needsNoRule: 'Der Leser sendet nur die Nummer, also gibt es nichts zu lernen.',
  forgotten: 'Das über Karten Gelernte ist vergessen.',
  listed: (list) => `Diese Karte steht auf der Liste ${list}.`,
  notListed: 'Diese Karte steht nicht auf der Liste.',
  notFound: 'Diese Karte wurde nicht gefunden: Sie steht nicht auf der Liste, oder ihre Art muss erst angelernt werden.',
};
