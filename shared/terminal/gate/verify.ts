import type { VerifyRequest, VerifyResponse } from '../../commands/gate/verify';
import type { CommandWords } from '../definition';
import { splitOptions } from '../parsing';
import { formatIdCheck, formatScannedTicket, GATE_OPTIONS, parseGateArguments } from './admit';

export const verifyWords = {
  help: [
    { usage: 'verify <code> [--event ID]', description: 'would it be let in? needs no network' },
    { usage: 'verify [--ticket [EVENT/]N] [--sale SALE] [--replacement N]', description: 'the same without the code' },
  ],
  parse(words): VerifyRequest {
    const { positional, options } = splitOptions(words, GATE_OPTIONS);
    return { op: 'verify', ...parseGateArguments(positional, options, 'verify') };
  },
  formatResponse: ({ check, checked, unreported, ...ticket }: VerifyResponse, _, nameEvent) =>
    `good${formatIdCheck(check)}: ${formatScannedTicket(ticket, nameEvent)}${unreported ? ', not yet reported' : ''}${checked === 'log' ? '' : '; this kiosk has no record of this code yet'}`,
} as const satisfies CommandWords;
