import { type Refusal, refusalFactory } from '../../../../shared/api/responses';
import type { CommandBase } from '../../../../shared/commands';
import type { UpdateCommand, UpdateRequest } from '../../../../shared/commands/site/update.format';
import { COMMANDS_VERSION } from '../../../../shared/constants';
import { type LocalizedMessage, localized, toMessageFields } from '../../../../shared/i18n/messages';
import { listKiosksNotUpdated } from '../../../../shared/readiness/updates';
import type { HandlerDeps } from '../handler';

/** Builds an `update` command. One that closes the way back needs this version at every member, and a new backup. */
export async function buildUpdate({ action }: UpdateRequest, base: CommandBase, deps: HandlerDeps): Promise<UpdateCommand | Refusal> {
  if (action.kind !== 'finish') return { op: 'update', ...base, action };
  const finish = (version: number): UpdateCommand => ({ op: 'update', ...base, action: { kind: 'finish', version } });
  // A repeated request must get its result again, even if it has finished an earlier update.
  for (let version = COMMANDS_VERSION; version >= 1; version -= 1)
    if (deps.engine.shop.findKnownResult(finish(version))?.ok) return finish(version);
  const { applied, update } = deps.feed.view;
  const isFinished = applied > 0 && !update.isUnfinished;
  // A backup can take minutes, so the members are checked again after it.
  const problem = isFinished ? localized('nothing_to_finish') : (checkMembers(deps) ?? (await backUp(deps)) ?? checkMembers(deps));
  return problem === null ? finish(COMMANDS_VERSION) : refusalFactory('update', base.requestId)('not_allowed', toMessageFields(problem));
}

function checkMembers({ feed }: HandlerDeps): LocalizedMessage | null {
  const [kiosk] = listKiosksNotUpdated(feed.view);
  return kiosk === undefined ? null : localized('not_updated', kiosk);
}

/** Makes a backup that has all sales so far. Resolves with why there is none, or with null. */
export async function backUp({ backups }: Pick<HandlerDeps, 'backups'>): Promise<LocalizedMessage | null> {
  // A backup that is already running lacks the newest sales.
  if (backups.state.isRunning) await backups.backUp();
  const { lastGoodAt } = backups.state;
  await backups.backUp();
  return backups.state.error ?? (backups.state.lastGoodAt === lastGoodAt ? localized('update_needs_backup') : null);
}
