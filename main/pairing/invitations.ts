import os from 'node:os';
import type { Refusal, Response } from '../../shared/api/responses';
import type { KioskId } from '../../shared/ballot';
import type { InviteRequest } from '../../shared/commands/invite';
import { OPERATOR } from '../../shared/domain/clerks';
import type { KioskSpec } from '../../shared/domain/site';
import { type MessageFields, messageFields } from '../../shared/i18n/messages';
import { isLoopback, listenHost } from '../mesh/addresses';
import { MEMBERS_MAX } from '../paxos';
import { enrolKiosk, type Newcomer } from '../requests/handlers/roster';
import { explainNotSent, type HandlerDeps } from '../requests/handlers/submitter';
import { type Enrol, Inviter, type Joiner } from './inviter';
import type { Welcome } from './protocol';

/** Creates the inviter of a running kiosk, and hands it the pairing connections that arrive at the kiosk's port. */
export function createInviter({ files, engine, links, log }: HandlerDeps): Inviter {
  const inviter = new Inviter({ site: files.site.site, commandsVersion: () => engine.tickets.commandsVersion, log });
  links.onPairing = (...connection) => void inviter.serve(...connection);
  return inviter;
}

/** Opens or cancels an invitation. It refuses to show a code that could not work now. */
export function handleInvite(request: InviteRequest, approver: string | undefined, inviter: Inviter, deps: HandlerDeps): Response {
  const refuse = (reason: Refusal['reason'], explanation: MessageFields): Refusal => ({ ok: false, op: 'invite', reason, ...explanation });
  if (request.cancel) {
    inviter.cancel();
    return { ok: true, op: 'invite', cancelled: true };
  }
  const { self, engine } = deps;
  const { members } = engine.tickets;
  if (!engine.canPropose) return refuse('no_majority', explainNotSent('changed', deps));
  if (!members.some(({ kiosk }) => kiosk === self.id)) return refuse('not_allowed', messageFields('members_only', self.id));
  if (members.length >= MEMBERS_MAX) return refuse('not_allowed', messageFields('site_full', MEMBERS_MAX));
  const inviting = { clerk: request.clerk ?? OPERATOR, ...(approver === undefined ? {} : { approver }) };
  const enrol: Enrol = (joiner) => enrolJoiner({ ...joiner, name: request.name ?? joiner.name }, inviting, deps);
  return { ok: true, op: 'invite', ...inviter.open(listAddresses(deps), enrol) };
}

/** Returns the addresses at which this kiosk listens, as host:port. The host in the site file is used only if there is no other. */
function listAddresses({ self, files, links }: HandlerDeps): readonly string[] {
  const interfaces = listenHost(files.site, self) === undefined ? Object.values(os.networkInterfaces()).flat() : [];
  const hosts = interfaces.flatMap((entry) => (entry?.family === 'IPv4' && !entry.internal ? [entry.address] : []));
  return (hosts.length > 0 ? hosts : [self.host]).map((host) => `${host.includes(':') ? `[${host}]` : host}:${links.port}`);
}

async function enrolJoiner(joiner: Joiner, inviting: Pick<Newcomer, 'clerk' | 'approver'>, deps: HandlerDeps): ReturnType<Enrol> {
  const { link, signing, name, address, ports } = joiner;
  const { self, engine, links } = deps;
  if (!engine.canPropose) return 'no_majority';
  // A joiner on this machine shares this kiosk's host, and must leave alone the ports of the kiosks here that are not running now.
  const host = isLoopback(address) ? self.host : address;
  const neighbours = host === self.host ? links.addresses.all().filter((other) => other.host === host) : [];
  const port = ports.find((candidate) => !neighbours.some((other) => other.port === candidate)) ?? ports[0]!;
  const result = await enrolKiosk({ link, signing, name, host, port, ...inviting }, deps);
  if (!result.ok) return result.why.code === 'site_full' ? 'full' : 'unconfirmed';
  return buildWelcome(result.enrolment.kiosk, deps);
}

/** Returns the welcome of a kiosk that was just enrolled, and so is in the address book. */
function buildWelcome(kiosk: KioskId, { self, files, links }: HandlerDeps): Welcome {
  const { site, keyring } = files;
  const others = links.addresses.all().filter((other) => other.kiosk !== self.id && keyring.trust(other.kiosk) === 'pinned');
  const specs = [...others, { ...self, kiosk: self.id }].map(({ kiosk: id, name, host, port }): KioskSpec => {
    const { kiosk: _, ...keys } = keyring.get(id)!;
    return { id, name, host, port, priority: site.kiosks.find((spec) => spec.id === id)?.priority ?? 0, keys };
  });
  // A site file allows each address once. A new kiosk may have the address of one that it replaces, so the later one wins.
  const kiosks = [...new Map(specs.map((spec) => [`${spec.host} ${spec.port}`, spec])).values()].sort((a, b) => a.id - b.id);
  return { kiosk, site: { ...site, kiosks, members: [self.id] }, keyring: keyring.export(), backupCode: files.keys.backupCode };
}
