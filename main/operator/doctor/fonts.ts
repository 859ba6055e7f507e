import type { Check } from '../../../shared/domain/findings';
import type { SiteFile } from '../../../shared/domain/site';
import { runCommand } from '../../childProcess';
import { goodCheck, warningCheck } from './checks';

/** The maximum number of characters to check. Each check starts a process, and a sample is enough to detect an unsupported script. */
const LETTERS_MAX = 64;
/** Characters below this code point (Latin, Greek and Cyrillic) are not checked, because every font has them. */
const COMMON_SCRIPTS_END = 0x530;
const EXAMPLES_MAX = 10;
const FC_LIST_TIMEOUT_MS = 10_000;

/** Reports whether any font on this system has the character. Resolves with null if the fonts can't be queried. */
export type HasGlyph = (letter: string) => Promise<boolean | null>;

/** Reports whether any font has the character. It queries fontconfig, which is also how Chromium finds fonts on Linux. */
export async function hasGlyph(letter: string): Promise<boolean | null> {
  try {
    const families = await runCommand('fc-list', [`:charset=${letter.codePointAt(0)!.toString(16)}`, 'family'], FC_LIST_TIMEOUT_MS);
    return families.trim() !== '';
  } catch {
    return null;
  }
}

/** Checks that the names in the site file can be shown. Characters without a font appear as boxes. */
export async function checkFonts(
  site: SiteFile,
  isAvailable: HasGlyph = hasGlyph,
  platform: NodeJS.Platform = process.platform,
): Promise<readonly Check[]> {
  // Only Linux is checked, because other systems ship fonts for all their input languages.
  if (platform !== 'linux') return [];
  const letters = collectLetters(site);
  const availability = await Promise.all(letters.map(isAvailable));
  if (availability.includes(null)) return [];
  const missingLetters = letters.filter((_, index) => availability[index] === false);
  if (missingLetters.length === 0) return [goodCheck('fonts', 'they have every letter of the site file')];
  const examples = `${missingLetters.slice(0, EXAMPLES_MAX).join(' ')}${missingLetters.length > EXAMPLES_MAX ? ' ...' : ''}`;
  return [
    warningCheck(
      'fonts',
      `no font on this machine has ${examples}: they are boxes on screens and tickets`,
      'install a font for this script and start the kiosk again; on Debian: apt install fonts-noto-cjk for Chinese, Japanese and Korean, fonts-noto-core for most others',
    ),
  ];
}

/** Returns the distinct letters in the names of the place, kiosks, events and categories, except those that every font has. */
function collectLetters({ place, kiosks, events }: SiteFile): readonly string[] {
  const names = [
    place,
    ...kiosks.map(({ name }) => name),
    ...events.flatMap(({ name, categories }) => [name, ...categories.map((category) => category.name)]),
  ];
  const letters = new Set(
    names.flatMap((name) => [...name]).filter((letter) => /\p{L}/u.test(letter) && letter.codePointAt(0)! >= COMMON_SCRIPTS_END),
  );
  return [...letters].slice(0, LETTERS_MAX);
}
