import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../ballot';
import { KIOSK_ID_MAX } from '../../constants';
import { formatId } from '../../i18n/ticketText';
import { ParseError, parseKioskAndAddress, parseRequestOptions, REQUEST_OPTIONS, splitList, splitOptions } from '../../terminal/parsing';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = { op: z.literal('stolen'), kiosks: z.array(kioskIdSchema).min(1).max(KIOSK_ID_MAX) };
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type StolenRequest = z.infer<typeof requestSchema>;
export type StolenCommand = z.infer<typeof commandSchema>;

export interface StolenResult extends AppliedResult<'stolen'> {
  /** The reserves that were written off as stolen. */
  readonly reserves: readonly string[];
}

export interface StolenResponse extends ResponseTo<StolenResult> {
  readonly kiosks: readonly KioskId[];
  /** Kiosks that have joined through a stolen kiosk. Their keys are known, but may belong to the thief. */
  readonly enrolled: readonly KioskId[];
}

/**
 * Marks kiosks as stolen: their keys are refused permanently, and their reserves are written off. The remaining kiosks then remove the
 * stolen ones from the membership.
 */
export const stolen = {
  op: 'stolen',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  help: [{ usage: 'stolen <kiosk_id> ...', description: 'lock a kiosk out for good, remove it and write off its reserve' }],
  parse(words): StolenRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
    if (positional.length === 0) throw new ParseError('say which kiosk: for example stolen 3');
    const kiosks = splitList(positional).map((word) => parseKioskAndAddress('stolen', [word]).kiosk);
    return { op: 'stolen', kiosks: [...new Set(kiosks)], ...parseRequestOptions(options) };
  },
  formatResponse: ({ kiosks, reserves, enrolled }: StolenResponse) =>
    `kiosk ${kiosks.join(', ')}: ${formatOutcome({ reserves })}` +
    (enrolled.length === 0 ? '' : `\nit may have let in kiosk ${enrolled.join(', ')}; mark any that is not yours as stolen too`),
  logView: defineLogView({
    command: ({ kiosks }: StolenCommand) => ({ kiosks }),
    result: ({ reserves }: StolenResult) => ({ reserves }),
  }),
} as const satisfies LoggedDefinition;

function formatOutcome({ reserves }: Pick<StolenResult, 'reserves'>): string {
  return reserves.length === 0 ? 'locked out' : `locked out, reserve ${reserves.map(formatId).join(', ')} written off`;
}
