import type { KioskId } from '../../../shared/ballot';
import { OLDEST_RELEASE, PROTOCOL_VERSION } from '../../../shared/constants';
import type { LinkReason } from '../../../shared/domain/site/incidents';
import type { Revocation } from '../../../shared/domain/site/keys';
import { isOlderVersion } from '../../../shared/domain/site/versions';
import { type Hello, helloSchema } from '../../core/formats/messages';
import type { LinkRefusal, MeshOptions } from './options';
import { createQuickCheck } from './quickCheck';
import { sanitizeForLog, sanitizeTexts } from './refusals';

const isHello = createQuickCheck(helloSchema);

type RefusalResult = { readonly ok: false } & LinkRefusal;

/** The result of `checkKey`. `kiosk` is the owner of the key. A refusal has it only if the key is revoked. */
export type KeyCheck = { readonly ok: true; readonly kiosk: KioskId } | (RefusalResult & { readonly kiosk?: KioskId });

export type Admission = { readonly ok: true; readonly hello: Hello } | RefusalResult;

type KeyOptions = Pick<MeshOptions, 'keyring'>;

const REVOCATION_TEXTS: Readonly<Record<Revocation, string>> = {
  left_behind: 'was left behind by a recovery or a restore',
  retired: 'was retired: start over on that machine',
  stolen: 'was marked as stolen, so its keys are refused',
};

/** Checks a peer's link key against the keyring. It is first called right after the TLS handshake, before any data is exchanged. */
export function checkKey({ keyring }: KeyOptions, link: string | null): KeyCheck {
  if (link === null) return refuse('no-key', 'it is not a kiosk: it shows no key');
  const record = keyring.findByLink(link);
  if (record === undefined) return refuse('unknown-key', 'its key is not known here: it belongs to another site, or is new to this one');
  const {
    state,
    enrolment: { kiosk },
  } = record;
  return state === 'known' ? { ok: true, kiosk } : { ...refuse(state, `kiosk ${kiosk} ${REVOCATION_TEXTS[state]}`), kiosk };
}

/**
 * Validates a peer's hello. The peer must have the same protocol version, run at least `OLDEST_RELEASE` and belong to the same site,
 * and its key must match the kiosk id that it claims. Its log and its incarnation are checked afterwards, by `findLinkRefusal`.
 */
export function admit({ hello: self }: Pick<MeshOptions, 'hello'>, value: unknown, check: KeyCheck): Admission {
  if (!check.ok) return check;
  const { kiosk } = check;
  // Check the versions before parsing, because another version's hello may have a different shape.
  const { protocol, version } = (value ?? {}) as { readonly protocol?: unknown; readonly version?: unknown };
  if (typeof version === 'string' && isOlderVersion(version, OLDEST_RELEASE))
    return refuse(
      'other-version',
      `kiosk ${kiosk} has version ${sanitizeForLog(version)}, but needs version ${OLDEST_RELEASE} or later to link with kiosk ${self.kiosk}: update it`,
    );
  if (typeof protocol === 'number' && protocol !== PROTOCOL_VERSION)
    return refuse(
      'other-version',
      `kiosk ${kiosk} speaks protocol version ${protocol}, kiosk ${self.kiosk} version ${PROTOCOL_VERSION}: update the older one`,
    );
  if (!isHello(value)) return refuse('bad-hello', `the hello of kiosk ${kiosk} could not be read`);
  const hello = sanitizeTexts(helloSchema.parse(value));
  if (hello.kiosk !== kiosk) return refuse('bad-hello', `kiosk ${kiosk} claims to be kiosk ${hello.kiosk}, but its key says otherwise`);
  if (hello.kiosk === self.kiosk) return refuse('runs-twice', `kiosk ${self.kiosk} runs twice: end one of the two`);
  if (hello.uid !== self.uid || hello.site !== self.site) {
    return refuse(
      'bad-hello',
      `kiosk ${kiosk} belongs to site ${hello.site} (uid ${hello.uid}), kiosk ${self.kiosk} to site ${self.site} (uid ${self.uid}): give both the same site file`,
    );
  }
  return { ok: true, hello };
}

/** Checks again a peer that was admitted earlier. Returns why it may not be linked now, or null if it may. */
export function findRefusal(
  options: KeyOptions & Pick<MeshOptions, 'findLinkRefusal'>,
  key: string | null,
  hello: Hello,
): LinkRefusal | null {
  const check = checkKey(options, key);
  return check.ok ? options.findLinkRefusal(hello) : { reason: check.reason, message: check.message };
}

function refuse(reason: LinkReason, message: string): RefusalResult {
  return { ok: false, reason, message };
}
