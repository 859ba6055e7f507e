import type { ResetCodeResult } from '../../commands/clerks/resetCode.format';
import type { ResponseTo } from '../../commands/definition';
import type { CommandWords } from '../definition';

export const resetCodeWords = {
  formatResponse: (_: ResponseTo<ResetCodeResult>) => 'reset code: done',
} as const satisfies CommandWords;
