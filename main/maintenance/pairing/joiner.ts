import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { type HandInSummary, joinerNameSchema } from '../../../shared/commands/site/invite';
import { COMMANDS_VERSION, KIOSK_NAME_LENGTH_MAX, PROTOCOL_VERSION } from '../../../shared/constants';
import { KNOWN_KEYS_MAX } from '../../../shared/domain/site/keys';
import { hostSchema, portSchema, siteSchema } from '../../../shared/domain/site/site';
import { AppError, appError, type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { formatAddress, isLoopback, probePort } from '../../io/mesh/addresses';
import type { Address } from '../../io/mesh/options';
import { connectTls, type LinkKeys, PAIRING_PROTOCOL } from '../../io/mesh/tls';
import { BASE_PORT } from '../../io/site/create';
import type { KioskFiles } from '../../io/site/keyFiles';
import { derivePublicKeys, findPinnedEnrolment, generateKeys, type PrivateKeys } from '../../io/site/keys';
import { type Result, toFailure } from '../../io/site/load';
import { APP_VERSION } from '../../lib/version';
import { toPages } from '../handIn';
import { fenceOldKiosk, type OldKiosk, readOldData } from './oldKiosk';
import {
  Channel,
  EARLIER_EPOCHS_MAX,
  HAND_IN_BYTES_MAX,
  type HandInScope,
  handInRequestSchema,
  type JoinRefusal,
  type JoinRequest,
  NO_PROTOCOL,
  PORTS_OFFERED,
  parseCode,
  progressSchema,
  proofSchema,
  refusalSchema,
  STEP_TIMEOUT_MS,
  WELCOME_BYTES_MAX,
  type Welcome,
  welcomeSchema,
  wrongCodeSchema,
} from './protocol';

/** How long the joiner waits for the inviter's next message. The inviter normally sends a refusal or its progress sooner. */
const WELCOME_TIMEOUT_MS = 30_000;
/**
 * A kiosk that is flooded from many addresses resets all but about one in a hundred new connections. The joiner therefore dials up to
 * `DIAL_ATTEMPTS` times, `REDIAL_MS` apart.
 */
const DIAL_ATTEMPTS = 600;
const REDIAL_MS = 50;

export interface JoinOptions {
  /** The code as it was typed. */
  readonly code: string;
  /** The ports at which this machine can listen. The default is the first free ones from `BASE_PORT`. */
  readonly ports?: number[];
  /** The inviter's address as it was typed, with or without a port. If it is null, every kiosk that mDNS finds is tried. */
  readonly address: string | null;
  /** The new kiosk's name. If it is null or blank, the name is "Kiosk N". A name that the inviter has chosen overrides it. */
  readonly name: string | null;
  /** The id of the only site that this installer may join, or null if it may join any site. */
  readonly expectedSite: string | null;
  /** The kiosk that this machine was, if it starts over. It must be stopped. */
  readonly old?: OldKiosk | null;
  /** Called once if a manager at the inviting kiosk is asked to accept the hand-in. */
  readonly onAsking?: (summary: HandInSummary) => void;
}

/** A connection to a kiosk that has proved that it knows the pairing code. */
interface AuthenticatedInviter {
  readonly address: Address;
  readonly channel: Channel;
}

/**
 * Generates new keys, and asks the kiosk that displays the pairing code to enrol them. Nothing but an old kiosk's fence is written to
 * disk: the caller saves the result with `writeKioskFiles`. The new kiosk becomes a member after it has started. A failure is returned as a
 * result with a message for the user.
 */
export async function joinSite(options: JoinOptions): Promise<Result<KioskFiles>> {
  try {
    return { ok: true, value: await join(options) };
  } catch (error) {
    if (error instanceof AppError) return toFailure(error.said);
    throw error;
  }
}

async function join(options: JoinOptions): Promise<KioskFiles> {
  const { code: typedCode, address: typedAddress, name: typedName, expectedSite, ports, old } = options;
  const code = parseCode(typedCode);
  if (code === null) throw appError('join_code_malformed');
  const name = joinerNameSchema.nullable().safeParse(typedName?.trim() || null);
  if (!name.success) throw appError('join_name_invalid', KIOSK_NAME_LENGTH_MAX);
  const address = typedAddress === null ? null : parseAddress(typedAddress.trim());
  const keys = generateKeys();
  // Import the certificate library lazily, because it is large and a running kiosk does not need it.
  const { createCertificate } = await import('../../io/site/certificate');
  const linkKeys = { link: keys.link, certificate: await createCertificate(keys.link) };
  const request: JoinRequest = {
    name: name.data,
    signing: derivePublicKeys(keys).signing,
    ports: ports ?? (await findFreePorts(PORTS_OFFERED)),
    protocol: PROTOCOL_VERSION,
    supports: COMMANDS_VERSION,
    site: expectedSite,
  };
  const inviter = await (address === null ? findInviter(code, linkKeys) : authenticate(address, code, linkKeys));
  const { channel } = inviter;
  const former = old && describeOldKiosk(old, channel);
  channel.send({ ...request, ...(former && { old: former, protocol: NO_PROTOCOL, version: APP_VERSION }) } satisfies JoinRequest);
  const response = await awaitResponse(channel, options).finally(() => channel.socket.destroy());
  if (response === null) throw appError(old ? 'start_over_interrupted' : 'join_interrupted');
  if ('refusal' in response) throw new AppError(explainRefusal(response, options));
  return buildFiles(response, keys, inviter.address);
}

/** Returns nothing if the machine can't tell which site it belonged to. It then joins like a new one. */
function describeOldKiosk({ uid, kiosk, incarnation, keys, keyring }: OldKiosk, channel: Channel): JoinRequest['old'] {
  if (uid === null) return undefined;
  const key = keys && { ...derivePublicKeys(keys), proof: channel.proveKey(keys.signing) };
  const { id = '', epochs = [] } = keyring?.log ?? {};
  const earlier = epochs.slice(-1 - EARLIER_EPOCHS_MAX, -1);
  return { uid, kiosk, incarnation, key, log: epochs.length === 0 ? null : { id, epoch: epochs.at(-1)!, earlier } };
}

/** Waits for the welcome or a refusal, and hands in the old kiosk's data if it is asked to. Returns null if the connection ends first. */
async function awaitResponse(channel: Channel, { old, onAsking }: JoinOptions): Promise<Welcome | JoinRefusal | null> {
  const schema = welcomeSchema.or(refusalSchema).or(handInRequestSchema).or(progressSchema);
  for (let isAsking = false; ;) {
    const message = await channel.read(schema, WELCOME_TIMEOUT_MS, WELCOME_BYTES_MAX);
    if (message === null || 'refusal' in message || 'kiosk' in message) return message;
    if (!old) return null;
    if ('handIn' in message) await sendHandIn(channel, old, message.handIn);
    else if (message.asking !== null && !isAsking) {
      isAsking = true;
      onAsking?.(message.asking);
    }
  }
}

/** @throws AppError */
async function sendHandIn(channel: Channel, old: OldKiosk, scope: HandInScope): Promise<void> {
  const pages = toPages(await readOldData(old, scope));
  if (Buffer.byteLength(JSON.stringify(pages)) > HAND_IN_BYTES_MAX) throw appError('start_over_too_large', old.data);
  await fenceOldKiosk(old);
  for (const page of pages) channel.send(page);
}

/** Parses `host`, `host:port`, an IPv6 address, or `[IPv6 address]:port`. @throws AppError */
function parseAddress(text: string): Address {
  const [, ipv6, name, digits] = net.isIPv6(text) ? ['', text] : (/^(?:\[(.*)\]|([^:]*))(?::(\d+))?$/.exec(text) ?? []);
  const host = hostSchema.safeParse(ipv6 ?? name);
  const port = portSchema.safeParse(Number(digits ?? BASE_PORT));
  if (!host.success || !port.success) throw appError('join_address_malformed', text);
  return { host: host.data, port: port.data };
}

/**
 * Tries the pairing code at every kiosk that mDNS finds, and returns the first kiosk that proves that it knows the code.
 * @throws AppError
 */
async function findInviter(code: Uint8Array, keys: LinkKeys): Promise<AuthenticatedInviter> {
  const { searchKiosks } = await import('../../io/mesh/discovery');
  const attempts: Promise<AuthenticatedInviter>[] = [];
  const search = new AbortController();
  await searchKiosks(search.signal, (address) => {
    const attempt = authenticate(address, code, keys);
    attempts.push(attempt);
    attempt.then(() => search.abort()).catch(() => undefined);
  });
  const inviter = await Promise.any(attempts).catch(({ errors }: AggregateError) => {
    const codes = errors.map((error: AppError) => error.said?.code);
    if (codes.includes('join_code_wrong')) throw appError('join_code_wrong');
    throw appError(codes.includes('join_not_invited') ? 'join_nobody_invites' : 'join_nobody_found');
  });
  // Close any further connections that succeed, because a kiosk with several addresses may answer more than once.
  for (const attempt of attempts) attempt.then((other) => other === inviter || other.channel.socket.destroy()).catch(() => undefined);
  return inviter;
}

/**
 * Exchanges proofs of the pairing code with the kiosk at an address. Nothing else is sent to a peer that lacks the code.
 * @throws AppError
 */
async function authenticate(address: Address, code: Uint8Array, keys: LinkKeys): Promise<AuthenticatedInviter> {
  const addressText = formatAddress(address);
  const channel = await dial(address, keys);
  if (channel === null) throw appError('join_unreachable', addressText);
  channel.send({ proof: channel.prove('joiner', code) });
  const response = await channel.read(proofSchema.or(wrongCodeSchema));
  if (response !== null && 'proof' in response && channel.verify('inviter', code, response.proof)) return { address, channel };
  channel.socket.destroy();
  if (response === null) throw appError('join_not_invited', addressText);
  throw 'proof' in response ? appError('join_impostor', addressText) : appError('join_code_wrong');
}

/**
 * Opens a pairing connection, or returns null if no kiosk answers. Any certificate is accepted, because the joiner does not know the site's
 * keys yet.
 */
async function dial(address: Address, keys: LinkKeys): Promise<Channel | null> {
  for (let attempt = 0; attempt < DIAL_ATTEMPTS; attempt++) {
    const handshake = new AbortController();
    const timer = setTimeout(() => handshake.abort(), STEP_TIMEOUT_MS);
    try {
      const { socket } = await connectTls({ ...address, keys, protocol: PAIRING_PROTOCOL, signal: handshake.signal });
      if (socket.alpnProtocol === PAIRING_PROTOCOL) return new Channel(socket);
      socket.destroy();
      return null;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ECONNRESET') return null;
    } finally {
      clearTimeout(timer);
    }
    await sleep(REDIAL_MS);
  }
  return null;
}

function explainRefusal({ refusal, site, version }: JoinRefusal, { expectedSite, old }: JoinOptions): LocalizedMessage {
  switch (refusal) {
    case 'used':
      return localized('join_code_used');
    case 'other_site':
      return localized('join_other_site', site, expectedSite ?? '');
    case 'other_version':
      return localized(old ? 'start_over_other_version' : 'join_other_version', version, APP_VERSION);
    case 'no_majority':
      return localized(old ? 'start_over_no_majority' : 'join_no_majority');
    case 'full':
      return localized('site_full', KNOWN_KEYS_MAX);
    case 'unconfirmed':
      return localized(old ? 'start_over_interrupted' : 'join_interrupted');
    case 'needed':
      return localized('start_over_needed');
    case 'not_handed_in':
      return localized('start_over_not_handed_in');
    case 'not_retired':
      return localized('start_over_not_retired');
  }
}

/**
 * Builds the new kiosk's files from the welcome message, after checking that its site file lists this kiosk with the right keys. The
 * inviter's address in the site file is replaced with `reachedAt`, which is known to work.
 * @throws AppError
 */
function buildFiles({ kiosk, site, keyring, backupCode }: Welcome, keys: PrivateKeys, reachedAt: Address): KioskFiles {
  const enrolment = findPinnedEnrolment(site, kiosk, keys);
  if (enrolment === undefined) throw appError('join_interrupted');
  const kiosks = site.kiosks.map((spec) => (spec.id === enrolment.by ? { ...spec, ...reachedAt } : spec));
  // Don't replace the inviter's address in two cases:
  // - `reachedAt` is a loopback address. `chooseListenHost` could then make this kiosk listen on loopback only.
  // - Another kiosk already has that address, so the schema rejects the result.
  const corrected = isLoopback(reachedAt.host) ? undefined : siteSchema.safeParse({ ...site, kiosks }).data;
  return { site: corrected ?? site, kiosk, keys: { ...keys, backupCode }, keyring };
}

/** Returns the first `count` ports that are free on this machine, starting at `BASE_PORT`. */
export async function findFreePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = BASE_PORT; ports.length < count; port++) if ((await probePort(port))?.code !== 'EADDRINUSE') ports.push(port);
  return ports;
}
