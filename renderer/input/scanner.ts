import { MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { CODE_HEAD_LENGTH, CODE_PREFIX } from '../../shared/domain/gate/codes';
import { LIST_CODE_LENGTH_MIN, READER_SENTINELS } from '../../shared/domain/gate/listCodes';
import { decodeKeys, hasControl, isCharacter, type Key, matches, type ScannedText, sliceText } from './layouts';
import { type ExpectedInput, findCodePauseMs, SLOW_PAUSE_MS } from './pace';

/** A pause this long ends a burst of key presses. Only a person pauses this long: a scanner sends a key every few milliseconds. */
const HUMAN_PAUSE_MS = 300;
/** What is no shortcut: a letter, or a number that is too long for a quantity of tickets. */
const NO_SHORTCUT_PATTERN = new RegExp(`[a-z]|\\d{${String(MAX_TICKETS_PER_BUY).length + 1}}`, 'i');
/** If the average pause between keys is shorter than this, the input is too fast for a person and must come from a scanner. */
const FAST_PAUSE_MS = 35;
/** A person may hit this many keys almost at once. */
const ROLLED_KEYS_MAX = 2;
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
/** What follows the prefix in a whole ticket code: Crockford's base32. */
const CODE_BODY = `[0-9A-HJKMNP-TV-Z]{${CODE_LENGTH_MIN - CODE_PREFIX.length}}`;
/** Matches a whole ticket code, all in one case. Another shop's code may contain the prefix, but it is shorter, or has mixed case. */
export const TICKET_PATTERN = new RegExp(`${CODE_PREFIX}${CODE_BODY}|${(CODE_PREFIX + CODE_BODY).toLowerCase()}`);
/** Matches a complete or partly typed ticket number (12) or sale number (34-1). */
const NUMBER_PATTERN = /^\d{0,7}([-.,]\d{0,5})?$/;
/**
 * Magnetic tracks (ISO 7811) begin with `%`, `;` or `+`, and end with `?`. The third never comes alone, and looks like a phone number. No
 * bank card has the `READER_SENTINELS`, and people type them, so they alone make no scan.
 */
const TRACK_PATTERNS = {
  /** The beginning of a track, which a person types only into a text. */
  start: /(?:%[A-Z]?|;)\d/,
  /** Enough of a track to tell it from a text: the digits that name a card's issuer, a whole track, or a reader's mark for an error. */
  certain: /(?:%[A-Z]?|;)\d[\d=^]{5}|[%;][\dA-Z][^a-z?]{4,}\?|[%;+]E\?/,
  /** A line of whole tracks. */
  line: new RegExp(`^[%;${READER_SENTINELS}].*\\?$`),
  /** The sentinel of any track but the first. */
  next: new RegExp(`[;+${READER_SENTINELS}]`),
  error: new RegExp(`[%;+${READER_SENTINELS}]E\\?`),
  unfinished: new RegExp(`(?:(?:^|\\?)(?:%[A-Z]?|;)\\d|\\?[${READER_SENTINELS}]\\w)[^?]*$`),
};
/** How many extra terminator keys may follow the one that ends a scan. For example, a scanner may send CR and then LF. */
const EXTRA_TERMINATORS_MAX = 2;

/** All that a scanner or a card reader has typed for one guest. The lines of a swipe are joined. */
export interface RawScan extends ScannedText {
  /** True if it ended with Enter or Tab. */
  readonly isTerminated: boolean;
}

export interface ScanListener {
  /** Called on the first character of a burst of keys, before it is known whether a person or a scanner is typing. */
  onBurst(): void;
  /** Called when the burst is recognised as a scan, and whenever another ticket of the site follows with no terminator before it. */
  onStart(): void;
  /** Called at most once between `onStart` and `onEnd`, as soon as what may be the head of a ticket code has arrived. */
  onHead(head: ScannedText): void;
  onEnd(scan: RawScan): void;
  /** Called instead of `onStart` and `onEnd` for a code at the gate that is as slow as a person. Returns whether it takes the code. */
  onTyped(text: ScannedText): boolean;
}

/** Detects the input of barcode scanners and card readers in the page's stream of key presses. */
export class ScanReader {
  /** Whether a scan has been recognised and is not over yet. */
  isReading = false;
  /** The keys of the current burst that type characters. */
  private burst: Key[] = [];
  private hasHead = false;
  /** When the last line of a swipe ended, as long as another track may follow it. */
  private lineEndedAt: number | null = null;
  /** Used to swallow extra terminator keys after a scan. Up to `keysLeft` of them are ignored until the time `until`. */
  private trailingKeys = { until: 0, keysLeft: 0 };
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly listener: ScanListener) {}

  /** Processes a key press, and returns true if it belongs to a scan. Returns false for the first few keys, before a scan is recognised. */
  read(key: Key, expected: ExpectedInput): boolean {
    if (key.repeat || MODIFIERS.has(key.key)) return this.isReading;
    if (isCharacter(key)) {
      this.addCharacter(key, expected);
      return this.isReading;
    }
    const at = key.timeStamp;
    if (!this.isReading && this.endsScan(key, expected)) {
      this.start();
      this.finishAfter(at, SCAN_TIMEOUT_MS);
    }
    if (this.isReading) {
      const text = decodeKeys(this.burst);
      if (isLineEnd(key) && matches(text, TRACK_PATTERNS.line)) {
        this.lineEndedAt = at;
        this.finishAfter(at, this.isFast() ? HUMAN_PAUSE_MS : SCAN_TIMEOUT_MS);
      } else if (isLineEnd(key) || (isControlCharacter(key) && matches(text, TICKET_PATTERN))) this.finish(at, isLineEnd(key));
      return true;
    }
    if ((isLineEnd(key) || isControlCharacter(key)) && at < this.trailingKeys.until && this.trailingKeys.keysLeft > 0) {
      this.trailingKeys.keysLeft -= 1;
      return true;
    }
    // A reader may send ETX before its Enter.
    if (expected === 'numbers' && hasControl(key) && key.code === 'KeyC') return false;
    const isTaken = isLineEnd(key) && this.endsCodeAtGate(key, expected) && this.listener.onTyped(decodeKeys(this.burst));
    if (isTaken) this.swallowTerminators(at);
    clearTimeout(this.timer);
    this.burst = [];
    return isTaken;
  }

  /** A short code is recognised only at its end. */
  private endsScan(key: Key, expected: ExpectedInput): boolean {
    const isEnd = isLineEnd(key) || isControlCharacter(key);
    if (isEnd && this.continuesBurst(key.timeStamp, expected) && this.isWholeCode(expected)) return true;
    if (!isLineEnd(key)) return false;
    const keys = [...this.burst, key];
    if (isFasterThan(keys, BARCODE_LENGTH.min, FAST_PAUSE_MS)) return true;
    if (expected === 'shortcuts') return this.continuesBurst(key.timeStamp, expected) && this.isNoShortcut();
    if (!this.endsCodeAtGate(key, expected)) return false;
    return isFasterThan(keys, keys.length, SLOW_PAUSE_MS) || matches(decodeKeys(this.burst), TRACK_PATTERNS.line);
  }

  private isWholeCode(expected: ExpectedInput): boolean {
    return expected !== 'numbers' && isFasterThan(this.burst, this.burst.length, findCodePauseMs(decodeKeys(this.burst), expected));
  }

  private isNoShortcut(): boolean {
    // Without Num Lock, a person's arrow keys on the numpad would count as digits.
    return NO_SHORTCUT_PATTERN.test(decodeKeys(this.burst.filter(({ key }) => key.length === 1)).usLayout);
  }

  /** Takes the burst for a scan unless it goes on. A reader may send nothing after its code. */
  private startAfterPause(at: number): void {
    this.timer = setTimeout(() => {
      this.start();
      this.finishAfter(at + HUMAN_PAUSE_MS, SCAN_TIMEOUT_MS - HUMAN_PAUSE_MS);
    }, HUMAN_PAUSE_MS);
  }

  private endsCodeAtGate(lineEnd: Key, expected: ExpectedInput): boolean {
    return expected === 'numbers' && this.burst.length >= LIST_CODE_LENGTH_MIN && this.continuesBurst(lineEnd.timeStamp, expected);
  }

  private addCharacter(key: Key, expected: ExpectedInput): void {
    const at = key.timeStamp;
    if (this.lineEndedAt !== null && !this.beginsNextTrack(key)) this.finish(at, true);
    this.lineEndedAt = null;
    if (!this.isReading && !this.continuesBurst(at, expected)) {
      this.burst = [];
      this.listener.onBurst();
    }
    this.burst.push(key);
    this.trailingKeys.keysLeft = 0;
    const text = decodeKeys(this.burst);
    if (!this.isReading) {
      clearTimeout(this.timer);
      if (!this.isScan(text, expected)) {
        if (this.isWholeCode(expected)) this.startAfterPause(at);
        return;
      }
      this.start();
    }
    if (endsWithNextCode(text)) {
      const next = this.burst.splice(-SITE_PREFIX_LENGTH);
      this.report(false);
      this.burst = next;
      this.start();
    } else if (!this.hasHead) this.reportHead(text);
    // Use a shorter timeout if a fast scanner has already sent a whole ticket code, so that the guest is not kept waiting.
    const isWhole = matches(text, TICKET_PATTERN) && isFasterThan(this.burst, CODE_LENGTH_MIN, FAST_PAUSE_MS);
    this.finishAfter(at, isWhole ? HUMAN_PAUSE_MS : SCAN_TIMEOUT_MS);
  }

  /** A stall must not cut off what may be the beginning of a code or a track. The rest of a student's number may be another student's. */
  private continuesBurst(at: number, expected: ExpectedInput): boolean {
    const pauseMs = at - (this.burst.at(-1)?.timeStamp ?? Number.NEGATIVE_INFINITY);
    if (pauseMs < HUMAN_PAUSE_MS) return true;
    if (pauseMs >= SCAN_TIMEOUT_MS) return false;
    const isTooFast = isFasterThan(this.burst, Math.max(this.burst.length, ROLLED_KEYS_MAX + 1), FAST_PAUSE_MS);
    return isTooFast || expected === 'numbers' || matches(decodeKeys(this.burst), /QK?$|QK3|[%;](?! )/i);
  }

  /** A slow reader may still be typing when the next guest swipes, so there a track like the first one belongs to another card. */
  private beginsNextTrack(key: Key): boolean {
    const [text, next] = [decodeKeys(this.burst), decodeKeys([key])];
    // In the wrong layout, the first digit of the next guest's number may look like a sentinel.
    const isTrack = (['usLayout', 'localLayout'] as const).some(
      (layout) => TRACK_PATTERNS.line.test(text[layout]) && TRACK_PATTERNS.next.test(next[layout]),
    );
    return isTrack && (this.isFast() || text.usLayout[0] !== next.usLayout);
  }

  private reportHead(text: ScannedText): void {
    const [code] = listTicketCodes(text);
    if (code === undefined || Math.max(code.usLayout.length, code.localLayout.length) < CODE_HEAD_LENGTH) return;
    this.hasHead = true;
    this.listener.onHead(sliceText(code, 0, CODE_HEAD_LENGTH));
  }

  private isScan(text: ScannedText, expected: ExpectedInput): boolean {
    const { burst } = this;
    if (this.isFast() || matches(text, TRACK_PATTERNS.certain)) return true;
    if (expected !== 'anything' && expected !== 'search' && matches(text, TRACK_PATTERNS.start)) return true;
    // A space would press the button that has the focus.
    if (expected === 'shortcuts' && (burst.length >= LIST_CODE_LENGTH_MIN || matches(text, / $/)) && this.isNoShortcut()) return true;
    if (expected === 'numbers') {
      // A person may type a student's number, and is not that fast throughout.
      const count = matches(text, /^\d+$/) ? Math.min(burst.length, BARCODE_LENGTH.usual) : CODE_PREFIX.length;
      return !NUMBER_PATTERN.test(text.localLayout) && isFasterThan(burst, count, SLOW_PAUSE_MS);
    }
    if (listTicketCodes(text).length > 0) return isFasterThan(burst, SITE_PREFIX_LENGTH, SLOW_PAUSE_MS);
    const isBarcode = matches(sliceText(text, -BARCODE_LENGTH.usual), /^\d+$/);
    return expected !== 'date' && isBarcode && isFasterThan(burst, BARCODE_LENGTH.usual, SLOW_PAUSE_MS);
  }

  private isFast(): boolean {
    return isFasterThan(this.burst, BARCODE_LENGTH.min, FAST_PAUSE_MS);
  }

  private start(): void {
    this.isReading = true;
    this.listener.onStart();
  }

  private finishAfter(at: number, quietMs: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.finish(this.lineEndedAt ?? at + quietMs, this.lineEndedAt !== null), quietMs);
  }

  private finish(at: number, isTerminated: boolean): void {
    clearTimeout(this.timer);
    this.isReading = false;
    this.lineEndedAt = null;
    this.swallowTerminators(at);
    this.report(isTerminated);
  }

  private swallowTerminators(at: number): void {
    this.trailingKeys = { until: at + HUMAN_PAUSE_MS, keysLeft: EXTRA_TERMINATORS_MAX };
  }

  private report(isTerminated: boolean): void {
    const text = decodeKeys(this.burst);
    this.burst = [];
    this.hasHead = false;
    this.listener.onEnd({ ...text, isTerminated });
  }
}

const MODIFIERS = new Set(['Shift', 'Control', 'Alt', 'CapsLock', 'NumLock', 'AltGraph']);

/** Reports whether the last `count` keys came with an average pause below `pauseMs`. */
function isFasterThan(keys: readonly Key[], count: number, pauseMs: number): boolean {
  return count > 1 && keys.length >= count && keys.at(-1)!.timeStamp - keys.at(-count)!.timeStamp < pauseMs * (count - 1);
}

/** Scanners send CR as Enter or Ctrl-M, LF as Enter, Ctrl-J or the down arrow, and a tab as Tab or Ctrl-I. */
function isLineEnd(key: Key): boolean {
  // After a dead key, only `code` may tell which key it is.
  const isNamed = [key.key, key.code].some((name) => ['Enter', 'Tab', 'ArrowDown'].includes(name));
  return isNamed || (hasControl(key) && /^[ijm]$/i.test(key.key));
}

/** Control characters, such as STX and ETX, arrive as Ctrl plus a letter. */
function isControlCharacter(key: Key): boolean {
  return hasControl(key) && /^[a-z]$/i.test(key.key);
}

/** Reports whether a swipe has the reader's mark for an error, or breaks off within a track. */
export function isMisreadSwipe(readings: readonly string[]): boolean {
  const has = (pattern: RegExp) => readings.some((text) => pattern.test(text));
  // The wrong keyboard layout garbles the end of a whole track.
  return has(TRACK_PATTERNS.error) || (has(TRACK_PATTERNS.unfinished) && !has(TRACK_PATTERNS.line));
}

/** Extracts what may be ticket codes. Anything that the scanner adds around them, such as the AIM prefix `]Q1`, is dropped. */
function extractTicketCodes(text: string): string[] {
  return text.toUpperCase().match(CODE_PATTERN) ?? [];
}

/**
 * Reports whether a text ends with the start of a second code, which is where the first `SITE_PREFIX_LENGTH` characters recur. Looking for
 * `CODE_PREFIX` alone would not work, because about one code in a hundred also contains it by chance.
 */
function endsWithNextCode({ usLayout, localLayout }: ScannedText): boolean {
  return [usLayout, localLayout].some((text) => {
    const [first, next] = [text.slice(0, -SITE_PREFIX_LENGTH), text.slice(-SITE_PREFIX_LENGTH).toUpperCase()];
    if (!next.startsWith(CODE_PREFIX) || !extractTicketCodes(first)[0]?.startsWith(next)) return false;
    // Another shop's code has small letters, and must not be cut.
    return TICKET_PATTERN.test(first) || !/[a-z]/.test(usLayout);
  });
}

/**
 * Returns what may be ticket codes, in capitals. The layout with the longest code says how many there are, because a wrong one breaks codes
 * apart.
 */
export function listTicketCodes(text: ScannedText): ScannedText[] {
  const [usLayout, localLayout] = [extractTicketCodes(text.usLayout), extractTicketCodes(text.localLayout)];
  const measure = (codes: readonly string[]) => Math.max(0, ...codes.map(({ length }) => length));
  return (measure(usLayout) >= measure(localLayout) ? usLayout : localLayout).map((code, index) => ({
    usLayout: usLayout[index] ?? code,
    localLayout: localLayout[index] ?? code,
  }));
}
