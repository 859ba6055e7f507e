import { CODE_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { CODE_HEAD_LENGTH, CODE_PREFIX } from '../../shared/domain/codes';

/** A pause this long ends a burst of key presses. Only a person pauses this long: a scanner sends a key every few milliseconds. */
const HUMAN_PAUSE_MS = 300;
/** The maximum number of digits in a ticket quantity. A longer number must come from a scanner. */
const DIGITS_MAX = String(MAX_TICKETS_PER_BUY).length;
/** If the average pause between keys is shorter than this, the input is too fast for a person and must come from a scanner. */
const FAST_PAUSE_MS = 35;
/**
 * The longest average pause between keys expected from a slow Bluetooth scanner. A good typist is just as fast, so at this speed the text
 * counts as a scan only if it also looks like a code.
 */
const SLOW_PAUSE_MS = 130;
/** The minimum and the typical number of digits in a product barcode. */
export const BARCODE_LENGTH = { min: 6, usual: 12 };
/**
 * If a scanner sends no final key such as Enter, the scan ends after this much silence. The timeout is generous, because a wireless link or
 * a busy machine may stall.
 */
const SCAN_TIMEOUT_MS = 1_000;
/** No ticket code is shorter than this. */
const CODE_LENGTH_MIN = 120;
/** The number of leading characters that all of a site's ticket codes share: `CODE_PREFIX` and part of the site's hash. */
const SITE_PREFIX_LENGTH = 6;
const CODE_PATTERN = new RegExp(`${CODE_PREFIX}[A-Z\\d]*`, 'g');
/** Matches a complete or partly typed ticket number (12) or sale number (34.1). */
const NUMBER_PATTERN = /^\d{0,7}([.,]\d{0,5})?$/;
/** How many extra terminator keys may follow the one that ends a scan. For example, a scanner may send CR and then LF. */
const EXTRA_TERMINATORS_MAX = 2;

type Key = Pick<KeyboardEvent, 'key' | 'code' | 'timeStamp'> & Partial<Pick<KeyboardEvent, 'ctrlKey' | 'repeat'>>;

/** Returns the letter or digit on this physical key in the US layout, or an empty string if it has neither. */
function getUsLayoutCharacter({ key, code }: Key): string {
  return key.length === 1 || key === 'Dead' ? (/^(?:Key|Digit|Numpad)([A-Z\d])$/.exec(code)?.[1] ?? '') : '';
}

/** The state used to tell a scanner from a person. Both produce ordinary key events. */
export interface TypingState {
  /** The timestamp of the last key press. */
  readonly at: number;
  /** The number of digits typed so far without a pause. */
  readonly digits: number;
  /** True if the current burst of keys comes from a scanner. */
  readonly isScanner: boolean;
}

export const INITIAL_TYPING_STATE: TypingState = { at: Number.NEGATIVE_INFINITY, digits: 0, isScanner: false };

/**
 * Returns the state after a key press. After a letter, or a number too long to be a quantity, all input is attributed to a scanner until
 * the next pause.
 */
export function trackTyping(state: TypingState, key: Key): TypingState {
  const at = key.timeStamp;
  const isSameBurst = at - state.at < HUMAN_PAUSE_MS;
  const character = getUsLayoutCharacter(key);
  const isDigit = /\d/.test(character);
  const digits = character === '' ? 0 : (isSameBurst ? state.digits : 0) + Number(isDigit);
  return { at, digits, isScanner: (isSameBurst && state.isScanner) || (character !== '' && !isDigit) || digits > DIGITS_MAX };
}

/**
 * Scanned text, decoded with both the US and the machine's keyboard layout. Both are needed, because most scanners emulate a US keyboard
 * but some are set to the machine's layout. With the wrong layout, characters change: US and German swap Y and Z, for example.
 */
export interface ScannedText {
  readonly usLayout: string;
  readonly localLayout: string;
}

/** The kind of input that the focused element expects from a person. The more restricted the input, the sooner a scan can be recognised. */
export type ExpectedInput = 'numbers' | 'date' | 'anything';

export interface ScanListener {
  /** Called on the first character of a burst of keys, before it is known whether a person or a scanner is typing. */
  onBurst(): void;
  /** Called when the burst is recognised as a scan, and whenever another ticket of the site follows with no terminator before it. */
  onStart(): void;
  /** Called at most once between `onStart` and `onEnd`, as soon as the head of the scan's first code has arrived. */
  onHead(head: ScannedText): void;
  /** Called when the scan ends. There are several readings if only other characters separate its codes. */
  onEnd(readings: readonly ScannedText[]): void;
}

/** Detects barcode scanner input in the page's stream of key presses. */
export class ScanReader {
  /** Whether a scan has been recognised and is not over yet. */
  isReading = false;
  /** The characters of the current burst, and when each arrived. */
  private burst = { usLayout: '', localLayout: '', times: [] as number[] };
  private hasHead = false;
  /** Used to swallow extra terminator keys after a scan. Up to `keysLeft` of them are ignored until the time `until`. */
  private trailingKeys = { until: 0, keysLeft: 0 };
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly listener: ScanListener) {}

  /** Processes a key press, and returns true if it belongs to a scan. Returns false for the first few keys, before a scan is recognised. */
  read(key: Key, expected: ExpectedInput): boolean {
    if (key.repeat || MODIFIERS.has(key.key)) return this.isReading;
    if (isTerminator(key) && this.isReading) {
      this.finish(key.timeStamp);
      return true;
    }
    if (isTerminator(key) && key.timeStamp < this.trailingKeys.until && this.trailingKeys.keysLeft > 0) {
      this.trailingKeys.keysLeft -= 1;
      return true;
    }
    if (!key.ctrlKey && (key.key.length === 1 || key.key === 'Dead')) this.addCharacter(key, expected);
    else if (!this.isReading) this.clear();
    return this.isReading;
  }

  private addCharacter(key: Key, expected: ExpectedInput): void {
    const at = key.timeStamp;
    const mayBeCode = [this.burst.usLayout, this.burst.localLayout].some(
      (text) => /QK?$/i.test(text) || extractTicketCodes(text).length > 0,
    );
    const pauseMs = at - (this.burst.times.at(-1) ?? Number.NEGATIVE_INFINITY);
    if (!this.isReading && pauseMs >= (mayBeCode ? SCAN_TIMEOUT_MS : HUMAN_PAUSE_MS)) {
      this.clear();
      this.listener.onBurst();
    }
    const { burst } = this;
    burst.usLayout += getUsLayoutCharacter(key) || ' ';
    burst.localLayout += key.key === 'Dead' ? ' ' : key.key;
    burst.times.push(at);
    this.trailingKeys.keysLeft = 0;
    if (!this.isReading) {
      if (!this.isScan(expected)) return;
      this.isReading = true;
      this.listener.onStart();
    }
    if (endsWithNextCode(burst.usLayout) || endsWithNextCode(burst.localLayout)) {
      this.report(sliceText(burst, 0, -SITE_PREFIX_LENGTH));
      this.burst = { ...sliceText(burst, -SITE_PREFIX_LENGTH), times: burst.times.slice(-SITE_PREFIX_LENGTH) };
      this.listener.onStart();
    }
    if (!this.hasHead) this.reportHead();
    // Use a shorter timeout if a fast scanner has already sent enough characters for a whole code, so that the guest is not kept waiting.
    const quietMs = this.isFasterThan(CODE_LENGTH_MIN, FAST_PAUSE_MS) ? HUMAN_PAUSE_MS : SCAN_TIMEOUT_MS;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.finish(at + quietMs), quietMs);
  }

  private reportHead(): void {
    const [code] = listReadings(this.burst);
    if (code === undefined || Math.max(code.usLayout.length, code.localLayout.length) < CODE_HEAD_LENGTH) return;
    this.hasHead = true;
    this.listener.onHead(sliceText(code, 0, CODE_HEAD_LENGTH));
  }

  private isScan(expected: ExpectedInput): boolean {
    const { usLayout, localLayout } = this.burst;
    if (this.isFasterThan(BARCODE_LENGTH.min, FAST_PAUSE_MS)) return true;
    if (expected === 'numbers') return !NUMBER_PATTERN.test(localLayout) && this.isFasterThan(CODE_PREFIX.length, SLOW_PAUSE_MS);
    if (extractTicketCodes(usLayout).length + extractTicketCodes(localLayout).length > 0)
      return this.isFasterThan(SITE_PREFIX_LENGTH, SLOW_PAUSE_MS);
    return (
      expected !== 'date' && /^\d+$/.test(usLayout.slice(-BARCODE_LENGTH.usual)) && this.isFasterThan(BARCODE_LENGTH.usual, SLOW_PAUSE_MS)
    );
  }

  /** Reports whether the last `count` characters came with an average pause below `pauseMs`. */
  private isFasterThan(count: number, pauseMs: number): boolean {
    const { times } = this.burst;
    return times.length >= count && times.at(-1)! - times.at(-count)! < pauseMs * (count - 1);
  }

  private finish(at: number): void {
    const { burst } = this;
    clearTimeout(this.timer);
    this.clear();
    this.isReading = false;
    this.trailingKeys = { until: at + HUMAN_PAUSE_MS, keysLeft: EXTRA_TERMINATORS_MAX };
    this.report(burst);
  }

  private report(scan: ScannedText): void {
    const readings = listReadings(scan);
    const text = scan.localLayout.slice(0, CODE_LENGTH_MAX);
    this.hasHead = false;
    this.listener.onEnd(readings.length > 0 ? readings : [{ usLayout: text, localLayout: text }]);
  }

  private clear(): void {
    this.burst = { usLayout: '', localLayout: '', times: [] };
  }
}

const MODIFIERS = new Set(['Shift', 'Control', 'CapsLock', 'NumLock', 'AltGraph']);

/**
 * Whether a key can end a scan. Scanners send CR as Enter or Ctrl-M. They send LF as Enter, Ctrl-J or the down arrow. Other control
 * characters arrive as Ctrl plus a letter.
 */
function isTerminator(key: Key): boolean {
  return ['Enter', 'Tab', 'ArrowDown'].includes(key.key) || (key.ctrlKey === true && /^[a-z]$/i.test(key.key));
}

/** Extracts the ticket codes from scanned text. Anything that the scanner adds around them, such as the AIM prefix `]Q1`, is dropped. */
function extractTicketCodes(text: string): string[] {
  return text.toUpperCase().match(CODE_PATTERN) ?? [];
}

/**
 * Reports whether a text ends with the start of a second code, which is where the first `SITE_PREFIX_LENGTH` characters recur. Looking for
 * `CODE_PREFIX` alone would not work, because about one code in a hundred also contains it by chance.
 */
function endsWithNextCode(text: string): boolean {
  const [code = ''] = extractTicketCodes(text.slice(0, -SITE_PREFIX_LENGTH));
  return code.length >= SITE_PREFIX_LENGTH && text.toUpperCase().endsWith(code.slice(0, SITE_PREFIX_LENGTH));
}

/** Pairs the codes in the two layouts. The layout with the longest code says how many there are, because a wrong one breaks codes apart. */
function listReadings(text: ScannedText): ScannedText[] {
  const [usLayout, localLayout] = [extractTicketCodes(text.usLayout), extractTicketCodes(text.localLayout)];
  const measure = (codes: readonly string[]) => Math.max(0, ...codes.map(({ length }) => length));
  return (measure(usLayout) >= measure(localLayout) ? usLayout : localLayout).map((code, index) => ({
    usLayout: usLayout[index] ?? code,
    localLayout: localLayout[index] ?? code,
  }));
}

export function sliceText({ usLayout, localLayout }: ScannedText, start: number, end?: number): ScannedText {
  return { usLayout: usLayout.slice(start, end), localLayout: localLayout.slice(start, end) };
}
