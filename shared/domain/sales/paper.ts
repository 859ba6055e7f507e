/**
 * The kinds of printer paper. On a roll (80 or 58 mm), each ticket is a separate print job. A sheet (A4 or US Letter, depending on the
 * printer or else on the site) holds four tickets.
 */
export const PAPER_TYPES = ['roll80', 'roll58', 'sheet'] as const;
export type Paper = (typeof PAPER_TYPES)[number];
export type RollPaper = Exclude<Paper, 'sheet'>;

export const MM_PER_INCH = 25.4;
/** The resolution of most receipt printers, which is usually given as 203 dpi. */
export const DOTS_PER_MM = 8;
/** The printable width of each roll. A page on a roll is exactly this wide, so it fits whether a driver centres it or aligns it left. */
export const ROLL_WIDTHS_MM: Readonly<Record<RollPaper, number>> = { roll80: 72, roll58: 48 };

export interface PageSize {
  readonly widthMm: number;
  readonly heightMm: number;
}

/**
 * The width of a bitmap for an 80 mm receipt printer, in dots. These have 504 to 640 dots, and can't be asked how many. This is the largest
 * width that fits them all and keeps a QR code's modules whole dots.
 */
export const BITMAP_WIDTH_MAX = 480;

/** Returns the size in dots of the bitmap that a receipt printer gets for a page on a roll. */
export function toBitmapSize({ widthMm, heightMm }: PageSize): { readonly width: number; readonly height: number } {
  const width = Math.min(widthMm * DOTS_PER_MM, BITMAP_WIDTH_MAX);
  return { width, height: Math.round((heightMm * width) / widthMm) };
}

export const SHEET_FORMATS = ['a4', 'letter'] as const;
export type SheetFormat = (typeof SHEET_FORMATS)[number];
export const SHEET_SIZES: Readonly<Record<SheetFormat, PageSize>> = {
  a4: { widthMm: 210, heightMm: 297 },
  letter: { widthMm: 215.9, heightMm: 279.4 },
};

/** What the pages of a report's PDF have in common. `heading` stands at the top of each, and `pageOf` is the word in "2 of 5". */
export interface ReportPages {
  readonly sheet: SheetFormat;
  readonly heading: string;
  readonly pageOf: string;
}

/** The countries that use US Letter, according to Unicode's CLDR. */
const LETTER_COUNTRIES = ['BZ', 'CA', 'CL', 'CO', 'CR', 'GT', 'MX', 'NI', 'PA', 'PH', 'PR', 'SV', 'US', 'VE'];

/** Returns the usual sheet size in the site's region. */
export function chooseSheetSize({ region }: { readonly region: string }): SheetFormat {
  return LETTER_COUNTRIES.includes(region) ? 'letter' : 'a4';
}
