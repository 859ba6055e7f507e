// The page loads this file at start-up, so it must not import schemas.

export const SECOND_MS = 1_000;
export const MINUTE_MS = 60 * SECOND_MS;
/** All UTC offsets and daylight saving shifts are multiples of 15 minutes, so a UTC quarter hour never spans two local hours. */
export const QUARTER_HOUR_MS = 15 * MINUTE_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** The end of the year 9999, in ms since 1970. No request or import may have a later time, and a later one in the log is shown as this. */
export const LATEST_TIME = 253_402_300_799_999;

/** The highest slot, or other count of what has happened, that a request or an import may name. */
export const SLOT_MAX = 999_999_999_999;

export const KIOSK_ID_MAX = 255;

/** Checks a kiosk id without zod, for code that runs before the schemas are loaded. */
export function isKioskId(value: unknown): value is number {
  return Number.isInteger(value) && Number(value) >= 1 && Number(value) <= KIOSK_ID_MAX;
}

export const KIOSK_NAME_LENGTH_MAX = 80;

/** The most kiosks that can have a vote. */
export const MEMBERS_MAX = 9;

/** The clerk of a demo site. `float` is the starting cash in the drawer, in cents. */
export const DEMO_CLERK = { id: 'demo', name: 'Demo clerk', pin: '3859', float: 10_000 };
/** The demo's guest list, and one of its codes. `npm start` imports it from docs/examples. */
export const DEMO_LIST = { name: 'Online presale', code: 'gogauchos234' };
/** The start of the ids of the requests that create the demo's clerk and guest list, and open its shifts. */
export const DEMO_REQUEST_PREFIX = 'demo-';

/** The format of site, event and category ids. These ids are also used as file names. */
export const NAME_ID_PATTERN = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;

export const REQUEST_ID_PATTERN = /^[A-Za-z0-9._:-]{1,64}$/;

/** The page size for JSON data sent between kiosks. Anything larger is split across several messages. */
export const PAGE_BYTES = 256 * 1024;

/** The version of the protocol between kiosks. The handshake rejects a peer with a different version. */
export const PROTOCOL_VERSION = 16;

/**
 * The version of the formats on disk: data folders, snapshots, ledgers, backups and installed.json. Data with another version are refused,
 * and left unchanged.
 */
export const DATA_FORMAT = 18;

/** The newest command version that this program supports. The site may be using an older one; the log records which. */
export const COMMANDS_VERSION = 5;
/** The oldest release that may run beside this one. Links, the updater and `doctor` ask for at least this. */
export const OLDEST_RELEASE = '0.10.0';
/** The first release that has each command version, from 1 on. */
export const FIRST_RELEASES: readonly string[] = ['0.4.0', '0.5.0', '0.8.0', '0.10.0', '0.11.0'];

/** The maximum number of tickets for one event. */
export const MAX_CAPACITY = 1_000_000;
/** The maximum price of one ticket. */
export const MAX_PRICE_CENTS = 10_000_000;

/** The maximum number of events at a site, including past ones. */
export const MAX_EVENTS = 1_000;
export const EVENT_NAME_LENGTH_MAX = 120;
/** The maximum length of an imported event's calendar UID. */
export const UID_LENGTH_MAX = 200;

/** The maximum number of tickets for one event in a kiosk's reserve. */
export const MAX_RESERVE_PER_EVENT = 500;
/** The maximum number of tickets in a kiosk's reserve, across all events. */
export const MAX_RESERVE_TOTAL = 999;

export const MAX_TICKETS_PER_BUY = 100;
/** The largest quantity in a cart line. It is above the limit for one sale, so that the screen can show it and explain that limit. */
export const MAX_LINE_QUANTITY = 999;
/** The most lines in an order. A package is one line, however many events it has. */
export const MAX_ITEMS_PER_BUY = 20;

/** The most packages that a site offers at once. */
export const MAX_PACKAGES = 50;
export const PACKAGE_NAME_LENGTH_MAX = 80;

export const REASON_LENGTH_MAX = 200;
/** The maximum length of the customer's name on a hold. */
export const CUSTOMER_NAME_LENGTH_MAX = 80;

export const CODE_LENGTH_MAX = 512;

/** The maximum number of guest lists at a site, including erased ones. */
export const MAX_LISTS = 1_000;
export const LIST_NAME_LENGTH_MAX = 60;
export const LIST_CODES_MAX = 100_000;
export const LIST_EVENTS_MAX = 200;
export const LIST_CARD_RULES_MAX = 12;
/** So long after a guest list's last event, managers are reminded to erase it. */
export const LIST_EXPIRY_MS = 30 * DAY_MS;

/** The permissions that a clerk can have. A clerk with the `clerks` permission is a manager, and can grant any permission. */
export const PERMISSIONS = ['sell', 'void', 'reprint', 'admit', 'manual', 'reports', 'events', 'kiosks', 'clerks'] as const;
export type Permission = (typeof PERMISSIONS)[number];
/** The permissions of a new clerk, unless a manager chooses others. */
export const DEFAULT_PERMISSIONS: readonly Permission[] = ['sell', 'reprint', 'admit', 'manual'];

/** The time limit for a clerk to undo their own sale or scan without a manager's approval. */
export const UNDO_WINDOW_MS = 60_000;

/** At most this many unprinted sales are listed for each kiosk. */
export const MAX_LISTED_UNPRINTED_SALES = 100;

/** The value of `clerk` in commands that a kiosk issues automatically. */
export const SYSTEM_CLERK = 'kiosk';

/** The largest text size of a window, in per cent. */
export const MAX_TEXT_SIZE = 150;
