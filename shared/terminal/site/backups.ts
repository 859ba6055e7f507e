import type { BackupsRequest, BackupsResponse } from '../../commands/site/backups';
import { formatClockTime } from '../../i18n/formatters';
import { toEnglish } from '../../i18n/messages';
import type { CommandWords } from '../definition';
import { splitOptions } from '../parsing';

export const backupsWords = {
  help: [{ usage: 'backups [folder]', description: "this kiosk's automatic backups; a folder's full path makes it their target" }],
  parse: (words): BackupsRequest => ({ op: 'backups', target: splitOptions(words, []).positionalText || undefined }),
  formatResponse({ target, lastGoodAt, error, isRunning }: BackupsResponse, site): string {
    if (target === null) return 'this kiosk makes no backups: give the full path of a folder or a stick';
    const lastGood = lastGoodAt === null ? 'none' : formatClockTime(lastGoodAt, site);
    const failure = error === null ? '' : `\nthe last attempt failed: ${toEnglish(error)}`;
    return `backups go to ${target}; last good one: ${lastGood}${isRunning ? '; one is being made' : ''}${failure}`;
  },
} as const satisfies CommandWords;
