export type Key = Pick<KeyboardEvent, 'key' | 'code' | 'timeStamp'> &
  Partial<Pick<KeyboardEvent, 'shiftKey' | 'ctrlKey' | 'altKey' | 'repeat'>>;

/**
 * Scanned text, decoded with both the US and the machine's keyboard layout. Both are needed, because most scanners emulate a US keyboard
 * but some are set to the machine's layout. With the wrong layout, characters change: US and German swap Y and Z, for example.
 */
export interface ScannedText {
  readonly usLayout: string;
  readonly localLayout: string;
}

/** What the keys of a US keyboard type without and with Shift. */
const US_KEYS: Readonly<Record<string, string>> = {
  ...Object.fromEntries([...')!@#$%^&*('].map((shifted, digit) => [`Digit${digit}`, `${digit}${shifted}`])),
  ...Object.fromEntries([...'0123456789'].map((digit) => [`Numpad${digit}`, digit + digit])),
  ...Object.fromEntries([...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].map((letter) => [`Key${letter}`, letter.toLowerCase() + letter])),
  Backquote: '`~',
  Minus: '-_',
  Equal: '=+',
  BracketLeft: '[{',
  BracketRight: ']}',
  Backslash: '\\|',
  IntlBackslash: '\\|',
  Semicolon: ';:',
  Quote: '\'"',
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  Space: '  ',
  NumpadAdd: '++',
  NumpadSubtract: '--',
  NumpadMultiply: '**',
  NumpadDivide: '//',
  NumpadDecimal: '..',
};

/** Returns what this physical key types in the US layout, or undefined if it types nothing. Caps Lock and Num Lock have no effect. */
function findUsCharacter({ code, shiftKey = false }: Key): string | undefined {
  return US_KEYS[code]?.[Number(shiftKey)];
}

/** Whether Ctrl is held. Windows reports AltGr as Ctrl and Alt. */
export function hasControl({ ctrlKey = false, altKey = false }: Key): boolean {
  return ctrlKey && !altKey;
}

export function isCharacter(key: Key): boolean {
  return !hasControl(key) && (key.key.length === 1 || key.key === 'Dead' || findUsCharacter(key) !== undefined);
}

/**
 * Decodes keys for which `isCharacter` holds. Most scanners don't know of Caps Lock, so a letter's case follows Shift. Where the layouts
 * agree, `localLayout` does heed Caps Lock, for the scanners that do.
 */
export function decodeKeys(keys: readonly Key[]): ScannedText {
  let [usLayout, localLayout, typed] = ['', '', ''];
  keys.forEach((key, index) => {
    const usCharacter = findUsCharacter(key);
    usLayout += usCharacter ?? key.key[0];
    // A scanner types an accent as a dead key and a space. Not every system says which accent it was, but codes have only the circumflex.
    if (key.key === 'Dead' && keys[index + 1]?.code === 'Space') return;
    const isAccent = key.key === 'Dead' || (key.key === ' ' && keys[index - 1]?.key === 'Dead');
    const character = isAccent ? '^' : key.key.length === 1 ? key.key : usCharacter!;
    const hasCase = usCharacter !== undefined && character >= 'A' && character <= 'z';
    localLayout += !hasCase ? character : key.shiftKey ? character.toUpperCase() : character.toLowerCase();
    typed += character;
  });
  return { usLayout, localLayout: localLayout === usLayout ? typed : localLayout };
}

export function sliceText({ usLayout, localLayout }: ScannedText, start: number, end?: number): ScannedText {
  return { usLayout: usLayout.slice(start, end), localLayout: localLayout.slice(start, end) };
}

/** Reports whether a text matches in either layout. */
export function matches({ usLayout, localLayout }: ScannedText, pattern: RegExp): boolean {
  return pattern.test(usLayout) || pattern.test(localLayout);
}
