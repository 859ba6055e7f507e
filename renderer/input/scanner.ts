import { CODE_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { CODE_PREFIX, OLD_CODE_PREFIX } from '../../shared/domain/codes';

/** A pause this long ends a burst of key presses. It suggests a person, because a scanner types a key every few milliseconds. */
const HUMAN_PAUSE_MS = 300;
/** A quantity never has more digits than this, so a longer number must come from a scanner. */
const DIGITS_MAX = String(MAX_TICKETS_PER_BUY).length;
/** No person can sustain an average pause between keys as short as this. */
const FAST_PAUSE_MS = 35;
/** The average pause of a slow Bluetooth scanner. A good typist is as fast, so at this speed only the text can identify a scanner. */
const SLOW_PAUSE_MS = 130;
/** The number of digits in the shortest product barcodes, and in the usual ones. */
const BARCODE_LENGTH = { min: 6, usual: 12 };
/** A scan without a terminator is over after this long without a key. It is generous, because a radio link or a busy machine may stall. */
const SCAN_TIMEOUT_MS = 1_000;
/** No ticket code is shorter than this. */
const CODE_LENGTH_MIN = 120;
/** All codes of a site share this many leading characters: the prefix and a part of the site's hash. */
const CODE_START_LENGTH = 6;
const CODE_PATTERN = new RegExp(`(?:${CODE_PREFIX}|${OLD_CODE_PREFIX})[A-Z\\d]*`, 'g');
/** A ticket number or a sale number, or the beginning of one. */
const NUMBER_PATTERN = /^\d{0,7}([.,]\d{0,5})?$/;
/** How many more keys may belong to a terminator, such as the LF of CR+LF. */
const EXTRA_TERMINATORS_MAX = 2;

type Key = Pick<KeyboardEvent, 'key' | 'code' | 'timeStamp'> & Partial<Pick<KeyboardEvent, 'ctrlKey' | 'repeat'>>;

/** Returns the letter or digit that this physical key has on a US keyboard, or an empty string for any other key. */
function usKeyLabel({ key, code }: Key): string {
  return key.length === 1 || key === 'Dead' ? (/^(?:Key|Digit|Numpad)([A-Z\d])$/.exec(code)?.[1] ?? '') : '';
}

/** The state used to tell a scanner from a person. Both produce ordinary key events. */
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
 * A scanned text, decoded with two keyboard layouts. Most scanners emulate a US keyboard, so a German layout would swap their Y and Z, but
 * some scanners are set to the machine's layout.
 */
export interface ScannedText {
  readonly us: string;
  readonly local: string;
}

/** What a person might type into the focused element. The more restricted that is, the sooner a scan can be recognised. */
export type ExpectedInput = 'numbers' | 'date' | 'anything';

interface ScanListener {
  /** The first character of a burst of keys has arrived. It is not known yet who is typing. */
  onBurst(): void;
  /** The burst has turned out to be a scan. */
  onStart(): void;
  /** The scan is over. It has several readings if codes followed each other without a terminator. */
  onEnd(readings: readonly ScannedText[]): void;
}

/** Finds the scans among a page's key presses. */
export class ScanReader {
  /** Whether a scan has been recognised and is not over yet. */
  isReading = false;
  /** The characters of the current burst, and when each arrived. */
  private burst = { us: '', local: '', times: [] as number[] };
  /** After a scan, up to `keysLeft` more terminators are swallowed if they arrive before the time `until`. */
  private tail = { until: 0, keysLeft: 0 };
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly listener: ScanListener) {}

  /** Returns true if the key is known to come from a scanner. The first few keys of a scan are not. */
  read(key: Key, expected: ExpectedInput): boolean {
    if (key.repeat || MODIFIERS.has(key.key)) return this.isReading;
    if (isTerminator(key) && this.isReading) {
      this.finish(key.timeStamp);
      return true;
    }
    if (isTerminator(key) && key.timeStamp < this.tail.until && this.tail.keysLeft > 0) {
      this.tail.keysLeft -= 1;
      return true;
    }
    if (!key.ctrlKey && (key.key.length === 1 || key.key === 'Dead')) this.addCharacter(key, expected);
    else if (!this.isReading) this.clear();
    return this.isReading;
  }

  private addCharacter(key: Key, expected: ExpectedInput): void {
    const at = key.timeStamp;
    const mayBeCode = [this.burst.us, this.burst.local].some((text) => /QK?$/i.test(text) || findCodes(text).length > 0);
    const pauseMs = at - (this.burst.times.at(-1) ?? Number.NEGATIVE_INFINITY);
    if (!this.isReading && pauseMs >= (mayBeCode ? SCAN_TIMEOUT_MS : HUMAN_PAUSE_MS)) {
      this.clear();
      this.listener.onBurst();
    }
    const { burst } = this;
    burst.us += usKeyLabel(key) || ' ';
    burst.local += key.key === 'Dead' ? ' ' : key.key;
    burst.times.push(at);
    this.tail.keysLeft = 0;
    if (!this.isReading) {
      if (!this.isScan(expected)) return;
      this.isReading = true;
      this.listener.onStart();
    }
    // Don't keep a guest waiting if a fast scanner has sent what looks like a whole code.
    const quietMs = this.hasPace(CODE_LENGTH_MIN, FAST_PAUSE_MS) ? HUMAN_PAUSE_MS : SCAN_TIMEOUT_MS;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.finish(at + quietMs), quietMs);
  }

  private isScan(expected: ExpectedInput): boolean {
    const { us, local } = this.burst;
    if (this.hasPace(BARCODE_LENGTH.min, FAST_PAUSE_MS)) return true;
    if (expected === 'numbers') return !NUMBER_PATTERN.test(local) && this.hasPace(CODE_PREFIX.length, SLOW_PAUSE_MS);
    if (findCodes(us).length + findCodes(local).length > 0) return this.hasPace(CODE_START_LENGTH, SLOW_PAUSE_MS);
    return expected !== 'date' && /^\d+$/.test(us.slice(-BARCODE_LENGTH.usual)) && this.hasPace(BARCODE_LENGTH.usual, SLOW_PAUSE_MS);
  }

  /** Reports whether the last `count` characters came with an average pause below `pauseMs`. */
  private hasPace(count: number, pauseMs: number): boolean {
    const { times } = this.burst;
    return times.length >= count && times.at(-1)! - times.at(-count)! < pauseMs * (count - 1);
  }

  private finish(at: number): void {
    const [us, local] = [findCodes(this.burst.us), findCodes(this.burst.local)];
    const readings = (us.length >= local.length ? us : local).map((code, index) => ({
      us: us[index] ?? code,
      local: local[index] ?? code,
    }));
    const text = this.burst.local.slice(0, CODE_LENGTH_MAX);
    clearTimeout(this.timer);
    this.clear();
    this.isReading = false;
    this.tail = { until: at + HUMAN_PAUSE_MS, keysLeft: EXTRA_TERMINATORS_MAX };
    this.listener.onEnd(readings.length > 0 ? readings : [{ us: text, local: text }]);
  }

  private clear(): void {
    this.burst = { us: '', local: '', times: [] };
  }
}

const MODIFIERS = new Set(['Shift', 'Control', 'CapsLock', 'NumLock', 'AltGraph']);

/**
 * Whether a key can end a scan. Scanners send CR as Enter or Ctrl-M, LF as Enter, Ctrl-J or the down arrow, and other control characters as
 * Ctrl with a letter.
 */
function isTerminator(key: Key): boolean {
  return ['Enter', 'Tab', 'ArrowDown'].includes(key.key) || (key.ctrlKey === true && /^[a-z]$/i.test(key.key));
}

/** Returns the ticket codes in a text, without what a scanner puts around them, such as the AIM identifier `]Q1`. */
function findCodes(text: string): string[] {
  // A prefix alone does not mark the start of a second code, because it occurs inside one code in a hundred.
  return (text.toUpperCase().match(CODE_PATTERN) ?? []).flatMap((run) =>
    run.length < CODE_START_LENGTH ? run : run.split(new RegExp(`(?=${run.slice(0, CODE_START_LENGTH)})`)),
  );
}
