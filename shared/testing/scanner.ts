// A model of the scanners and card readers that type like a keyboard.

const toCodes = (kind: string, characters: string) => [...characters].map((character) => kind + character);
/** The physical keys, row by row. */
const CODES = [
  ...['Backquote', ...toCodes('Digit', '1234567890'), 'Minus', 'Equal'],
  ...[...toCodes('Key', 'QWERTYUIOP'), 'BracketLeft', 'BracketRight', 'Backslash'],
  ...[...toCodes('Key', 'ASDFGHJKL'), 'Semicolon', 'Quote'],
  ...[...toCodes('Key', 'ZXCVBNM'), 'Comma', 'Period', 'Slash', 'Space'],
];
/** What the `CODES` type alone, with Shift and with AltGr, and which of those characters are on dead keys. */
const LAYOUTS = {
  US: {
    levels: ["`1234567890-=qwertyuiop[]\\asdfghjkl;'zxcvbnm,./ ", '~!@#$%^&*()_+QWERTYUIOP{}|ASDFGHJKL:"ZXCVBNM<>?'],
    dead: '',
  },
  German: {
    levels: ['^1234567890ß´qwertzuiopü+#asdfghjklöäyxcvbnm,.- ', '°!"§$%&/()=?`QWERTZUIOPÜ*\'ASDFGHJKLÖÄYXCVBNM;:_', '  ²³   {[]}\\'],
    dead: '^´`',
  },
  French: {
    levels: ['²&é"\'(-è_çà)=azertyuiop^$*qsdfghjklmùwxcvbn,;:! ', '³1234567890°+AZERTYUIOP¨£µQSDFGHJKLM%WXCVBN?./§', '  ~#{[|`\\^@]}'],
    dead: '^¨',
  },
};
export type LayoutName = keyof typeof LAYOUTS;
export const LAYOUT_NAMES = Object.keys(LAYOUTS) as LayoutName[];

export interface ScannerSetup {
  /** The machine's layout. The default is US. */
  readonly machine?: LayoutName;
  /** True if the scanner is set to the machine's layout. Otherwise it emulates a US keyboard. */
  readonly isLocal?: boolean;
  /** True if Caps Lock is on, which the scanner does not know. */
  readonly capsLock?: boolean;
  /** Set if the scanner types digits on the numpad: true if Num Lock is on. */
  readonly numLock?: boolean | undefined;
}

export interface ScannerKey {
  readonly key: string;
  readonly code: string;
  readonly shiftKey?: boolean;
  readonly ctrlKey?: boolean;
  readonly altKey?: boolean;
}

const NUMPAD_NAMES = ['Insert', 'End', 'ArrowDown', 'PageDown', 'ArrowLeft', 'Clear', 'ArrowRight', 'Home', 'ArrowUp', 'PageUp'];

/** Returns the keydown events for a text. `\r` is Enter, `\t` is Tab, and any other control character is Ctrl and a letter. */
export function listScannerKeys(text: string, { machine = 'US', isLocal, capsLock, numLock }: ScannerSetup = {}): ScannerKey[] {
  const scanner = LAYOUTS[isLocal ? machine : 'US'];
  return [...text].flatMap((character): ScannerKey[] => {
    if (character === '\r') return [{ key: 'Enter', code: 'Enter' }];
    if (character === '\t') return [{ key: 'Tab', code: 'Tab' }];
    if (character < ' ') {
      const letter = String.fromCharCode(character.charCodeAt(0) + 64);
      return [{ key: letter.toLowerCase(), code: `Key${letter}`, ctrlKey: true }];
    }
    if (numLock !== undefined && /\d/.test(character))
      return [{ key: numLock ? character : NUMPAD_NAMES[Number(character)]!, code: `Numpad${character}` }];
    const level = scanner.levels.findIndex((characters) => characters.includes(character));
    const index = scanner.levels[level]!.indexOf(character);
    const typed = LAYOUTS[machine].levels[level]![index]!;
    const swapped = typed === typed.toUpperCase() ? typed.toLowerCase() : typed.toUpperCase();
    const key = LAYOUTS[machine].dead.includes(typed) ? 'Dead' : capsLock && /[a-z]/i.test(typed) ? swapped : typed;
    // Windows reports AltGr as Ctrl and Alt.
    const press = { key, code: CODES[index]!, shiftKey: level === 1, ctrlKey: level === 2, altKey: level === 2 };
    return scanner.dead.includes(character) ? [press, { key: ' ', code: 'Space' }] : [press];
  });
}
