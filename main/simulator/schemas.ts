/**
 * Every record and every message of a run is validated, so the schemas are compiled for speed. That takes long too. This module imports
 * nothing that a red variant patches, so that all variants share it.
 */
import { z } from 'zod';
import { journalRecordSchema } from '../core/formats/journal';
import { type Message, messageSchema } from '../core/formats/messages';
import { createQuickCheck } from '../io/mesh/quickCheck';

export const compiledRecordSchema = z.compile(journalRecordSchema);

/** A check for each type of message. One for all types would be a function of over a megabyte, and slow to call for a heartbeat. */
const MESSAGE_CHECKS = new Map(messageSchema.options.map((option) => [option.shape.t.value, createQuickCheck(option)]));

export function isMessage(message: Message): boolean {
  return MESSAGE_CHECKS.get(message.t)?.(message) ?? false;
}
