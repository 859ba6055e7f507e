import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { CODE_PREFIX, OLD_CODE_PREFIX } from '../../shared/domain/codes';

/** A pause this long ends a burst of key presses. It suggests a person, because a scanner types a key every few milliseconds. */
const HUMAN_PAUSE_MS = 300;
/** A quantity never has more digits than this, so a longer number must come from a scanner. */
const DIGITS_MAX = String(MAX_TICKETS_PER_BUY).length;
/** The longest average pause between the keys of a ticket code that still counts as a scan. */
const PREFIX_PAUSE_MS = 100;
/**
 * A burst of keys counts as a scan if it has at least this many keys, with an average pause below `BARCODE_PAUSE_MS`. The shortest product
 * barcodes have six digits.
 */
const BARCODE_LENGTH_MIN = 6;
const BARCODE_PAUSE_MS = 35;
/** A scan ends after this long without a key. It is generous, because a busy machine may delay key events. */
const SCAN_TIMEOUT_MS = 1_000;

type Key = Pick<KeyboardEvent, 'key' | 'code' | 'timeStamp'>;

/** Returns the letter or digit that this physical key has on a US keyboard, or an empty string for any other key. */
function usKeyLabel({ key, code }: Key): string {
  return key.length === 1 || key === 'Dead' ? (/^(?:Key|Digit|Numpad)([A-Z\d])$/.exec(code)?.[1] ?? '') : '';
}

/** The state used to tell a scanner from a person. Both produce ordinary key events, and a scanner ends each code with Enter. */
export interface TypingState {
  readonly at: number;
  /** The number of digits typed so far without a pause. */
  readonly digits: number;
  /** True if the current burst of keys comes from a scanner. */
  readonly scanner: boolean;
}

export const NO_TYPING: TypingState = { at: Number.NEGATIVE_INFINITY, digits: 0, scanner: false };

/**
 * Returns the state after a key press. A letter, or more digits than a quantity can have, marks the input as coming from a scanner until
 * the next pause.
 */
export function trackTyping(state: TypingState, key: Key): TypingState {
  const at = key.timeStamp;
  const isSameBurst = at - state.at < HUMAN_PAUSE_MS;
  const character = usKeyLabel(key);
  const isDigit = /\d/.test(character);
  const digits = character === '' ? 0 : (isSameBurst ? state.digits : 0) + Number(isDigit);
  return { at, digits, scanner: (isSameBurst && state.scanner) || (character !== '' && !isDigit) || digits > DIGITS_MAX };
}

/**
 * A burst of key presses, decoded with both the US keyboard layout and this machine's. Most scanners emulate a US keyboard, so a German
 * layout would swap their Y and Z, but some scanners are set to the machine's layout.
 */
export interface Scan {
  readonly at: number;
  /** The timestamps of the last `BARCODE_LENGTH_MIN` characters. */
  readonly times: readonly number[];
  /** True if the keys came faster than a person can type. */
  readonly fast: boolean;
  /** The input, interpreted with the US keyboard layout. */
  readonly keys: string;
  /** The input, interpreted with the machine's keyboard layout. */
  readonly text: string;
}

export const NO_SCAN: Scan = { at: Number.NEGATIVE_INFINITY, times: [], fast: false, keys: '', text: '' };

export function trackScan(state: Scan, key: Key): Scan {
  const at = key.timeStamp;
  const isSameBurst = at - state.at < (state.fast ? SCAN_TIMEOUT_MS : HUMAN_PAUSE_MS);
  const { fast, ...previous } = isSameBurst ? state : NO_SCAN;
  const keys = previous.keys + usKeyLabel(key);
  const text = previous.text + (key.key.length === 1 ? key.key.toUpperCase() : '');
  const times = key.key.length === 1 ? [...previous.times, at].slice(-BARCODE_LENGTH_MIN) : previous.times;
  const maxPauseMs = hasPrefix(keys, text) ? PREFIX_PAUSE_MS : BARCODE_PAUSE_MS;
  const isFast = times.length === BARCODE_LENGTH_MIN && times.at(-1)! - times[0]! < maxPauseMs * (BARCODE_LENGTH_MIN - 1);
  return { at, times, fast: fast || isFast, keys, text };
}

export function isTicketScan({ fast, keys, text }: Scan): boolean {
  return fast && hasPrefix(keys, text);
}

function hasPrefix(keys: string, text: string): boolean {
  return [CODE_PREFIX, OLD_CODE_PREFIX].some((prefix) => keys.startsWith(prefix) || text.startsWith(prefix));
}
