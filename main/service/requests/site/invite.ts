import { type Response, refusalFactory } from '../../../../shared/api/responses';
import { findUnknownChange, type InviteRequest } from '../../../../shared/commands/site/invite';
import { KIOSK_NAME_LENGTH_MAX } from '../../../../shared/constants';
import { OPERATOR } from '../../../../shared/domain/clerks/clerks';
import type { KioskSpec } from '../../../../shared/domain/site/site';
import { messageFields, toEnglish } from '../../../../shared/i18n/messages';
import { chooseListenHost, formatAddress, isLoopback, listLocalIpAddresses } from '../../../io/mesh/addresses';
import type { PeerAddress } from '../../../io/mesh/options';
import { type EnrolHandler, Inviter, type Joiner } from '../../../maintenance/pairing/inviter';
import type { Welcome } from '../../../maintenance/pairing/protocol';
import type { Author, HandlerDeps } from '../handler';
import { explainNotSent } from '../submitter';
import { enrolKiosk } from './roster';
import { closeFormerKiosk } from './startOver';

/** Creates the inviter of a running kiosk, and hands it the pairing connections that arrive at the kiosk's port. */
export function createInviter({ files, engine, links, log }: Pick<HandlerDeps, 'files' | 'engine' | 'links' | 'log'>): Inviter {
  const inviter = new Inviter({
    site: files.site.site,
    commandsVersion: () => engine.shop.commandsVersion,
    log,
    onWrongCode: (address) => links.onWrongCode(address),
  });
  // Catch all errors. An uncaught one would end the process, so anyone on the network could crash the kiosk.
  links.onPairing = (socket, peer, onAuthenticated) =>
    void inviter.serve(socket, peer, onAuthenticated).catch((error: Error) => {
      log(`pairing has failed: ${error.message}`);
      socket.destroy();
    });
  return inviter;
}

/** Opens, shows or cancels an invitation, or answers its question. Opening is refused if this kiosk has no majority. */
export async function handleInvite(request: InviteRequest, deps: HandlerDeps, approver?: string): Promise<Response> {
  const { inviter } = deps;
  const refuse = refusalFactory('invite');
  if (request.cancel) {
    inviter.cancel();
    return { ok: true, op: 'invite', cancelled: true };
  }
  if (request.action !== undefined) {
    const choice = { without: request.without ?? [], with: request.with };
    const view = inviter.view();
    const unknown = view.state === 'starting_over' && view.asking !== null ? findUnknownChange(view.asking, choice) : undefined;
    if (unknown !== undefined) return refuse('bad_request', messageFields('unknown_change', unknown));
    if (request.action !== 'show' && !inviter.answer(request.action === 'accept' && choice))
      return refuse('not_allowed', messageFields('nothing_handed_in'));
    return { ok: true, op: 'invite', invitation: inviter.view() };
  }
  if (!(await deps.driver.confirm())) return refuse('no_majority', explainNotSent('changed', deps));
  const enrol: EnrolHandler = (joiner) => enrolJoiner(joiner, request, { clerk: request.clerk ?? OPERATOR, approver }, deps);
  return { ok: true, op: 'invite', ...inviter.open(listAddresses(deps), enrol) };
}

/**
 * Returns this kiosk's network addresses, as host:port. Falls back to its host in the site file if the kiosk listens only on loopback or
 * has no network address.
 */
export function listAddresses({ self, files, links }: Pick<HandlerDeps, 'self' | 'files' | 'links'>): readonly string[] {
  const hosts = chooseListenHost(files.site, self) === undefined ? listLocalIpAddresses() : [];
  return (hosts.length > 0 ? hosts : [self.host]).map((host) => formatAddress({ host, port: links.port }));
}

/**
 * Returns the joiner's requested name, with a number appended if a kiosk already has that name. Accidental duplicates must be avoided,
 * because the UI treats a new kiosk with an existing name as a replacement, and offers to retire the old kiosk.
 */
function chooseName(wanted: string | null, { links, files }: HandlerDeps): string | null {
  if (wanted === null) return null;
  const kiosks = links.addresses.all().filter(({ kiosk }) => files.keyring.stateOf(kiosk) === 'known');
  let name = wanted;
  for (let number = 2; kiosks.some((kiosk) => kiosk.name === name); number++) {
    const suffix = ` (${number})`;
    name = wanted.slice(0, KIOSK_NAME_LENGTH_MAX - suffix.length) + suffix;
  }
  return name;
}

async function enrolJoiner(joiner: Joiner, request: InviteRequest, author: Author, deps: HandlerDeps): ReturnType<EnrolHandler> {
  const { link, signing, address, ports, old } = joiner;
  const { self, engine, driver, links } = deps;
  // A code becomes invalid when the kiosk that issued it is retired.
  if (deps.feed.view.role === 'removed') return 'used';
  // Check for a majority first, because a failed enrolment invalidates the code.
  if (!(await driver.confirm())) return 'no_majority';
  const startedOver = old === undefined ? null : await closeFormerKiosk(old, author, deps);
  if (typeof startedOver === 'string') return startedOver;
  // The name of a kiosk that starts over is free only now.
  const name = request.name ?? chooseName(joiner.name, deps);
  // A joiner on this machine gets the same host as this kiosk, and a port that is not assigned to another local kiosk. The joiner can't
  // pick the port itself, because the port of a stopped kiosk looks free.
  const host = isLoopback(address) ? self.host : address;
  const neighbours = host === self.host ? links.addresses.all().filter((other) => other.host === host) : [];
  const port = ports.find((candidate) => !neighbours.some((other) => other.port === candidate)) ?? ports[0]!;
  const handedIn = startedOver?.lastSold !== undefined && startedOver.lost === undefined ? startedOver.kiosk : undefined;
  const result = await enrolKiosk({ link, signing, name, host, port, votes: !request.noVote, handedIn, ...author }, deps);
  if (!result.ok) {
    deps.log(`the machine at ${address} was not enrolled: ${toEnglish(result.why)}`);
    return result.why.code === 'site_full' ? 'full' : 'unconfirmed';
  }
  const { kiosk } = result.enrolment;
  const welcome = buildWelcome({ kiosk, name: engine.shop.roster.get(kiosk)!.name, host, port }, deps);
  return startedOver === null ? welcome : { ...welcome, startedOver };
}

/** Builds the welcome message for a kiosk that was just enrolled. */
function buildWelcome(joiner: PeerAddress & Pick<KioskSpec, 'name'>, { self, files, links }: HandlerDeps): Welcome {
  const { site, keyring } = files;
  const { kiosk } = joiner;
  const others = links.addresses
    .all()
    .filter((other) => ![self.id, kiosk].includes(other.kiosk) && keyring.stateOf(other.kiosk) === 'known');
  const specs = [...others, { ...self, kiosk: self.id }, joiner].map(({ kiosk: id, name, host, port }): KioskSpec => {
    const { kiosk: _, ...keys } = keyring.get(id)!;
    return { id, name, host, port, priority: site.kiosks.find((spec) => spec.id === id)?.priority ?? 0, keys };
  });
  // Addresses in a site file must be unique, but a new kiosk can have the address of the kiosk that it replaces. Keep only the later one.
  const kiosks = [...new Map(specs.map((spec) => [`${spec.host} ${spec.port}`, spec])).values()].sort((a, b) => a.id - b.id);
  return { kiosk, site: { ...site, kiosks, members: [self.id] }, keyring: keyring.serialize(), backupCode: files.keys.backupCode };
}
