/**
 * The options of a kiosk's command line. This file imports nothing, because the window reads its arguments before it loads any library. It
 * is also a bundle of its own, for the scripts that start a kiosk.
 */

export interface KioskOption {
  /** What the help calls the option's value. An option without one is a flag. */
  readonly value?: string;
  /** Its text in the help of a kiosk without a window. Those that several programs share have theirs in options.ts. */
  readonly help?: string;
  /** It sets the machine up. Its effect is saved, so a restart leaves it out. */
  readonly isSetup?: true;
  /** For a flag that answers a question of an installed kiosk's set-up: where in the window that answer is changed later. */
  readonly changedUnder?: string;
}

const TABLE = {
  '--site': { value: 'file' },
  '--data': { value: 'dir' },
  '--join': {
    value: 'address',
    help: 'join the site of the kiosk at HOST[:PORT], and run as a new kiosk. Give it at the first start only',
    isSetup: true,
  },
  '--code-file': { value: 'file', help: 'with --join: the file with the code that the command invite has shown there', isSetup: true },
  '--name': { value: 'name', help: "with --join: the new kiosk's name", isSetup: true },
  '--start-over': { help: "with --join: hand in this stopped kiosk's data, set them aside, and go on as a new kiosk", isSetup: true },
  '--headless': { help: 'run without a window, on plain Node' },
  '--metrics': { value: '[host:]port', help: 'serve metrics for Prometheus at /metrics; without a host, to this machine only' },
  '--kiosk-mode': { isSetup: true, changedUnder: 'Kiosks, This machine' },
  '--start-at-login': { isSetup: true, changedUnder: 'Kiosks, This machine' },
  '--print-at-once': { isSetup: true, changedUnder: 'Printing' },
} as const;

export type KioskOptionName = keyof typeof TABLE;
export const KIOSK_OPTIONS: Readonly<Record<KioskOptionName, KioskOption>> = TABLE;
export const KIOSK_OPTION_NAMES = Object.keys(TABLE) as readonly KioskOptionName[];
/** The flags that only an installed kiosk takes. */
export const CHOICE_FLAGS = KIOSK_OPTION_NAMES.filter((name) => KIOSK_OPTIONS[name].changedUnder !== undefined);

export const KIOSK_USAGE =
  '[<kiosk_id>] [--site FILE] [--join ADDRESS --code-file FILE [--name NAME] [--start-over]] [--data DIR] [--headless] [--metrics [HOST:]PORT]';

/** One argument, with the one or two words that it is made of. */
export interface KioskArgument {
  /** `operand` is a word that is no switch, such as the kiosk's number. A `foreign` switch may be for Chromium or for the window. */
  readonly name: KioskOptionName | 'operand' | 'foreign';
  /** It is empty for a flag, and if the value is missing. */
  readonly value: string;
  readonly words: readonly string[];
}

/** Splits a command line into its arguments, and checks nothing. */
export function splitKioskArguments(argv: readonly string[]): KioskArgument[] {
  const args: KioskArgument[] = [];
  const rest = [...argv];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [text, inlineValue] = word.split(/=(.*)/s);
    const name = KIOSK_OPTION_NAMES.find((other) => other === text) ?? (word.startsWith('-') ? 'foreign' : 'operand');
    if (name === 'foreign' || name === 'operand') args.push({ name, value: word, words: [word] });
    else {
      const next = KIOSK_OPTIONS[name].value !== undefined && inlineValue === undefined ? rest.splice(0, 1) : [];
      args.push({ name, value: inlineValue ?? next[0] ?? '', words: [word, ...next] });
    }
  }
  return args;
}

/** Returns the last value of each argument, by its name. */
export function readKioskOptions(argv: readonly string[]): ReadonlyMap<KioskArgument['name'], string> {
  return new Map(splitKioskArguments(argv).map(({ name, value }) => [name, value]));
}

/** Reports whether every option has its value, and the only operand is a number. `parseKioskArguments` says what is wrong otherwise. */
export function isWellFormed(argv: readonly string[]): boolean {
  const args = splitKioskArguments(argv);
  const isComplete = ({ name, value }: KioskArgument) => {
    if (name === 'operand') return /^\d+$/.test(value);
    return name === 'foreign' || KIOSK_OPTIONS[name].value === undefined || /^[^-]/.test(value);
  };
  return args.every(isComplete) && args.filter(({ name }) => name === 'operand').length <= 1;
}
