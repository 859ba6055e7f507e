/** The dialog that teaches a guest list the campus's cards. */
export const cards = {
  title: (list: string) => `Cards for ${list}`,
  mode: 'What to do',
  modes: { teach: 'Teach a card', try: 'Try a card' },
  hints: {
    teach: 'Swipe one card, and type its number as the list has it. The kiosk learns where the number is on such cards, and keeps neither.',
    try: 'Swipe another card to see whether the list knows it. This admits nobody.',
  },
  number: 'Number on the card',
  learn: 'Learn',
  forget: 'Forget cards',
  waiting: 'Waiting for a card …',
  read: 'The card was read.',
  learned: 'The gates now read cards like this one.',
  needsNoRule: 'The reader types only the number, so there is nothing to learn.',
  forgotten: 'What was learned about cards is forgotten.',
  listed: (list: string) => `This card is on the list ${list}.`,
  notListed: 'This card is not on the list.',
  notFound: 'This card was not found: it is not on the list, or its kind must be taught first.',
};
