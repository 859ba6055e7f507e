import type { Command } from '../../../../shared/commands';
import { PAGE_BYTES } from '../../../../shared/constants';
import { findPassedLimit } from '../../../../shared/domain/overLimit';
import { describeIssue } from '../../../../shared/domain/site/site';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { commandSchema } from '../../formats/commands';
import type { ShopReader } from '../../tickets';
import type { Outcome } from '../effects';
import { isAutomatic } from './automatic';

export type DoorRefusal = Extract<Outcome, { kind: 'refused' }>;

/**
 * The door of the log. Whoever has made a command, it must pass here before this kiosk saves or sends it. No kiosk could read a command that
 * breaks the log's schema, not even this one from its own journal. The values in an accept, a promise or the log don't pass here, because
 * they may be chosen already.
 * @returns why the command is refused, or null
 */
export function checkAtDoor(command: Command, shop: ShopReader): DoorRefusal | null {
  const refuse = (reason: DoorRefusal['reason'], why: LocalizedMessage) => ({ kind: 'refused', reason, why }) as const;
  const issue = commandSchema.safeParse(command).error?.issues[0];
  if (issue !== undefined) return refuse('bad_request', findPassedLimit([issue]) ?? localized('misunderstood', describeIssue(issue)));
  // An entry must fit into a message. A report of offline work always does, and is never refused.
  if (!isAutomatic(command) && JSON.stringify(command).length > PAGE_BYTES) return refuse('bad_request', localized('command_too_large'));
  if (!shop.requiresNewerVersion(command) || shop.findKnownResult(command) !== null) return null;
  // This kiosk may just be behind, and the request may already be in the log. So refuse with `no_majority`, which is not final.
  return refuse('no_majority', localized('not_yet'));
}
