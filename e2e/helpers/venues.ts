import { Random } from '../../main/simulator/random';
import {
  CUSTOMER_NAME_LENGTH_MAX,
  EVENT_NAME_LENGTH_MAX,
  KIOSK_NAME_LENGTH_MAX,
  MAX_CAPACITY,
  MAX_PRICE_CENTS,
  MINUTE_MS,
} from '../../shared/constants';
import { clerkNameSchema } from '../../shared/domain/clerks/clerks';
import { type CategorySpec, categorySchema, type EventSpec, MAX_CATEGORIES } from '../../shared/domain/site/site';

/** The names and prices that the screens of a site have to show. */
export interface Venue {
  readonly kiosk: string;
  readonly events: readonly EventSpec[];
  /** The first is the manager. */
  readonly clerks: readonly string[];
  readonly customers: readonly string[];
}

const PRICES = [
  ['Adult', 1_500],
  ['UCSB Student', 500],
  ['Youth (12 and under)', 800],
  ['Senior / Military', 1_000],
  ['Faculty and Staff', 1_200],
  ['Player guest', 0],
  ['Group of 10 or more', 900],
  ['Alumni Association', 1_250],
] as const;
const OPPONENTS = [
  'California State University, Fullerton',
  'California State University, Northridge',
  'California State University, Bakersfield',
  'University of California, Riverside',
  'University of California, Irvine',
  'Cal Poly',
];
const WEEK_MS = 7 * 24 * 60 * MINUTE_MS;

/** A real season of twelve games, two on each day. The first begins within the hour. */
export function createCampus(): Venue {
  const categories = PRICES.map(([name, price], index) => ({ id: `c${index}`, name, price }));
  const events = OPPONENTS.flatMap((opponent, week) =>
    ["Women's", "Men's"].map((team, game) => ({
      id: `e${week}-${game}`,
      name: `${team} Soccer vs. ${opponent}`,
      starts: new Date(Date.now() + week * WEEK_MS + (30 + 180 * game) * MINUTE_MS).toISOString(),
      capacity: 17_000,
      categories,
    })),
  );
  return {
    kiosk: 'Harder Stadium North Gate',
    events,
    clerks: ['Maria Guadalupe Lopez', 'Christopher Nakamura-Smith', 'Christopher Nakamura-Jones'],
    customers: ['Santa Barbara Youth Soccer Club, under 12', 'Santa Barbara Youth Soccer Club, under 14'],
  };
}

/** A site with names, counts and prices up to the limits of the schemas. Names of a kind differ in only one word. */
export function generateVenue(seed: number): Venue {
  const random = new Random(seed);
  const WORDS = ['Soccer', 'of', 'Wolverhampton', 'MMW', '2027', 'Fördervereinsmitglied', '(home)', 'الجامعات', 'State,'];
  const generateNames = (count: number, lengthMax: number) => {
    const MARK = '000';
    let stem = '';
    while (stem.length < lengthMax) stem += `${random.pick(WORDS)} `;
    const words = stem
      .slice(0, lengthMax - MARK.length - 1)
      .trim()
      .split(' ');
    const at = random.int(Math.ceil(words.length / 2), words.length);
    return Array.from({ length: count }, (_, index) => words.toSpliced(at, 0, String(index).padStart(MARK.length, '0')).join(' '));
  };
  const categories = generateNames(MAX_CATEGORIES, categorySchema.shape.name.maxLength!).map(
    (name, index): CategorySpec => ({
      id: `c${index}`,
      name,
      price: index < 2 ? MAX_PRICE_CENTS : random.int(0, MAX_PRICE_CENTS),
      ...(index > 1 && random.chance(0.3) && { quota: MAX_CAPACITY }),
    }),
  );
  const starts = new Date(Date.now() + 30 * MINUTE_MS).toISOString();
  const events = generateNames(12, EVENT_NAME_LENGTH_MAX).map((name, index) => ({
    id: `e${index}`,
    name,
    starts,
    capacity: MAX_CAPACITY,
    categories: index === 0 ? categories : categories.slice(0, random.int(2, MAX_CATEGORIES)),
  }));
  return {
    kiosk: generateNames(1, KIOSK_NAME_LENGTH_MAX)[0]!,
    events,
    clerks: generateNames(3, clerkNameSchema.maxLength!),
    customers: generateNames(2, CUSTOMER_NAME_LENGTH_MAX),
  };
}
