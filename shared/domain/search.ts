/** ASCII replacements for letters that Unicode normalization does not decompose into a base letter and an accent. */
const ASCII_REPLACEMENTS: Readonly<Record<string, string>> = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ı: 'i' };

/** Drops case, accents, punctuation and invisible characters. */
export function normalizeForSearch(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\P{ASCII}/gu, (letter) => ASCII_REPLACEMENTS[letter] ?? letter)
    .replace(/[^\p{L}\p{N}\s]/gu, '');
}

/** Returns what a search is compared with. Keep it if the text is searched often. */
export function listSpellings(text: string): string {
  return normalizeForSearch(`${text} ${text.normalize('NFD').replaceAll('\u0308', 'e')}`);
}

/** Like `matchesSearch`, but each word must begin a word of `text`, or a part of one: "men" skips "Women", and "connor" finds "O'Connor". */
export function matchesWordStarts(text: string, search: string): boolean {
  const spellings = listSpellings(` ${text} ${text.replace(/[\p{P}\s]/gu, ' ')}`);
  return normalizeForSearch(search)
    .split(/\s+/)
    .every((word) => spellings.includes(` ${word}`));
}

/** Whether `text` contains every word of `search`, in any order. Case, accents and punctuation are ignored, and "ue" is also "ü". */
export function matchesSearch(text: string, search: string): boolean {
  return prepareSearch(search)(listSpellings(text));
}

/** Returns `matchesSearch` for the result of `listSpellings`. A hyphen or comma between letters parts words too, as in "Smith,Ann". */
export function prepareSearch(search: string): (spellings: string) => boolean {
  const words = search.split(/\s+|(?<=[\p{L}\p{M}])[-,/](?=\p{L})/u).map((word) => listSpellings(word).split(' '));
  return (spellings) => words.every((forms) => forms.some((form) => spellings.includes(form)));
}

/** Drops what screens and tickets write before a number, so that "No. 2", "#2" and "Sale 12-1" find what their numbers find. */
export function dropNumberLabel(search: string): string {
  return search.replace(/^(?:(?:n[or]\.|#)\s*|(?:n[or]|ticket|sale|verkauf)\s+)+(?=\d)/i, '');
}
