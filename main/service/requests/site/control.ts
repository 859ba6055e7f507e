import { type Response, refusalFactory } from '../../../../shared/api/responses';
import type { CableRequest } from '../../../../shared/commands/site/cable';
import { describeError, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import type { Links } from '../../../io/driver/links';
import { isInstalled } from '../../../io/site/remedies';
import { restoreTerminal } from '../../../lib/terminal';
import type { HandlerDeps, RequestOf } from '../handler';

/** How long `exit` waits before it kills the process, so that its response can reach the client. */
const EXIT_DELAY_MS = 20;

export function handleStop(_: unknown, deps: HandlerDeps): Response {
  deps.stop();
  return { ok: true, op: 'stop' };
}

export function handleExit(): Response {
  setTimeout(() => {
    restoreTerminal();
    process.kill(process.pid, 'SIGKILL');
  }, EXIT_DELAY_MS);
  return { ok: true, op: 'exit' };
}

export async function handleBackups(request: RequestOf['backups'], deps: HandlerDeps): Promise<Response> {
  try {
    if (request.target !== undefined) await deps.backups.chooseTarget(request.target);
    return { ok: true, op: 'backups', ...deps.backups.state };
  } catch (error) {
    return { ok: false, op: 'backups', reason: 'bad_request', ...toMessageFields(describeError(error)) };
  }
}

interface CableDeps {
  readonly self: { readonly id: number };
  readonly files: { readonly site: { readonly demo?: boolean | undefined } };
  readonly links: Pick<Links, 'unplugged' | 'setUnplugged' | 'isUnpluggedFrom'> & { addresses: { all(): readonly { kiosk: number }[] } };
  readonly feed: { scheduleUrgentUpdate(): void };
}

/** Cuts or restores this kiosk's links. Only a kiosk of the demo does that. */
export async function handleCable({ op, kiosks }: CableRequest, { self, files, links, feed }: CableDeps): Promise<Response> {
  const refuse = refusalFactory(op);
  if (!files.site.demo || isInstalled()) return refuse('not_allowed', messageFields('cable_only_in_demo'));
  const others = links.addresses.all().flatMap(({ kiosk }) => (kiosk === self.id ? [] : kiosk));
  const stranger = kiosks?.find((kiosk) => !others.includes(kiosk));
  if (stranger !== undefined) return refuse('bad_request', messageFields('no_such_link', stranger));
  if (kiosks === undefined) await links.setUnplugged(op === 'unplug' ? 'all' : []);
  else if (op === 'plug' || links.unplugged !== 'all')
    await links.setUnplugged(others.filter((kiosk) => (kiosks.includes(kiosk) ? op === 'unplug' : links.isUnpluggedFrom(kiosk))));
  feed.scheduleUrgentUpdate();
  return { ok: true, op, unplugged: links.unplugged };
}
