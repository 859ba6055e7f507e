import type { SiteFile } from '../../../shared/domain/site';
import { runCommand } from '../../childProcess';
import { type Check, good, warning } from './checks';

/** At most this many characters are checked, because each starts a process. That is enough to detect a missing script. */
const LETTERS_MAX = 64;
/** Every font has the Latin, Greek and Cyrillic characters below this code. */
const COMMON_BELOW = 0x530;
const SHOWN_MAX = 10;
const FONT_LIST_MS = 10_000;

/** Whether a font of this system has the character; null if the system can't be asked. */
export type HasGlyph = (letter: string) => Promise<boolean | null>;

/** Asks fontconfig, like Chromium on Linux. */
export async function hasGlyph(letter: string): Promise<boolean | null> {
  try {
    const families = await runCommand('fc-list', [`:charset=${letter.codePointAt(0)!.toString(16)}`, 'family'], FONT_LIST_MS);
    return families.trim() !== '';
  } catch {
    return null;
  }
}

/** Checks that the names in the site file can be shown. Characters without a font appear as boxes. */
export async function checkFonts(
  site: SiteFile,
  has: HasGlyph = hasGlyph,
  platform: NodeJS.Platform = process.platform,
): Promise<readonly Check[]> {
  // Other systems have fonts for everything that can be typed on them.
  if (platform !== 'linux') return [];
  const letters = collectLetters(site);
  const known = await Promise.all(letters.map(has));
  if (known.includes(null)) return [];
  const missing = letters.filter((_, index) => known[index] === false);
  if (missing.length === 0) return [good('fonts', 'they have every letter of the site file')];
  const some = `${missing.slice(0, SHOWN_MAX).join(' ')}${missing.length > SHOWN_MAX ? ' ...' : ''}`;
  return [
    warning(
      'fonts',
      `no font on this machine has ${some}: they are boxes on screens and tickets`,
      'install a font for this script and start the kiosk again; on Debian: apt install fonts-noto-cjk for Chinese, Japanese and Korean, fonts-noto-core for most others',
    ),
  ];
}

/** Returns the letters in the site file's names that a font may lack. */
function collectLetters({ place, kiosks, events }: SiteFile): readonly string[] {
  const names = [
    place,
    ...kiosks.map(({ name }) => name),
    ...events.flatMap(({ name, categories }) => [name, ...categories.map((one) => one.name)]),
  ];
  const letters = new Set(
    names.flatMap((name) => [...name]).filter((letter) => /\p{L}/u.test(letter) && letter.codePointAt(0)! >= COMMON_BELOW),
  );
  return [...letters].slice(0, LETTERS_MAX);
}
