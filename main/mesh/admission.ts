import type { KioskId } from '../../shared/ballot';
import { PROTOCOL_VERSION } from '../../shared/constants';
import type { LinkReason } from '../../shared/domain/incidents';
import { type Hello, helloSchema } from '../log/messages';
import type { PeerKey } from './meteredTls';
import type { LinkRefusal, MeshOptions } from './options';
import { createQuickCheck } from './quickCheck';
import { sanitizeTexts } from './refusals';
import { UNTRUSTED_BYTES_MAX } from './settings';

const isHello = createQuickCheck(helloSchema);

type RefusalResult = { readonly ok: false } & LinkRefusal;

/** The result of `checkKey`. `kiosk` is the owner of the key. */
export type KeyCheck = { readonly ok: true; readonly kiosk: KioskId } | RefusalResult;

export type Admission = { readonly ok: true; readonly hello: Hello } | RefusalResult;

type KeyOptions = Pick<MeshOptions, 'keyring' | 'onLostKioskHandshake'>;

/** Checks a peer's key against the keyring. It is first called right after the TLS handshake, before any data is exchanged. */
export function checkKey({ keyring, onLostKioskHandshake }: KeyOptions, peer: PeerKey | null): KeyCheck {
  if (peer === null) return refuse('no-key', 'it is not a kiosk: it shows no key');
  const identity = keyring.identify(peer.link, peer.chain);
  if (identity === null) {
    return refuse(
      peer.chain.length === 0 ? 'no-key' : 'unknown-key',
      peer.chain.length === 0
        ? 'it is not a kiosk: its key has no enrolment'
        : 'its key is not known here: it belongs to another site, or a stolen or retired kiosk has enrolled it',
    );
  }
  keyring.markVouched(identity);
  const { kiosk } = identity;
  if (identity.isFormer) {
    onLostKioskHandshake(kiosk);
    return refuse(
      'before-restore',
      `it is kiosk ${kiosk}, or was let in by it, before the site was restored or recovered: switch it off, or let it start over`,
    );
  }
  return { ok: true, kiosk };
}

/** Returns how many bytes a kiosk may send between the TLS handshake and the link. */
export function findHelloBytesMax({ keyring }: KeyOptions, kiosk: KioskId): number {
  return keyring.trustLevel(kiosk) === 'pinned' && !keyring.isRetired(kiosk) ? Number.POSITIVE_INFINITY : UNTRUSTED_BYTES_MAX;
}

/**
 * Validates a peer's hello. The peer must have the same protocol version and belong to the same site,
 * and its key must match the kiosk id that it claims. Its standing is checked afterwards, by `findLinkRefusal`.
 */
export function admit({ hello: self }: Pick<MeshOptions, 'hello'>, value: unknown, check: KeyCheck): Admission {
  if (!check.ok) return check;
  const { kiosk } = check;
  // Check the protocol version before parsing, because another version's hello may have a different shape.
  const protocol = (value as { readonly protocol?: unknown } | null)?.protocol;
  if (typeof protocol === 'number' && protocol !== PROTOCOL_VERSION)
    return refuse(
      'other-version',
      `kiosk ${kiosk} speaks protocol version ${protocol}, kiosk ${self.kiosk} version ${PROTOCOL_VERSION}: update the older one`,
    );
  if (!isHello(value)) return refuse('bad-hello', `the greeting of kiosk ${kiosk} could not be read`);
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

/** Reports whether a linked peer gets only a small share of this kiosk's time. That is every peer that may not propose commands. */
export function isThrottled({ believes }: Pick<MeshOptions, 'believes'>, kiosk: KioskId): boolean {
  return !believes(kiosk, 'forward');
}

/** Checks again a peer that was admitted earlier. Returns why it may not be linked now, or null if it may. */
export function findRefusal(
  options: KeyOptions & Pick<MeshOptions, 'findLinkRefusal'>,
  key: PeerKey | null,
  hello: Hello,
): LinkRefusal | null {
  const check = checkKey(options, key);
  return check.ok ? options.findLinkRefusal(hello) : { reason: check.reason, message: check.message };
}

function refuse(reason: LinkReason, message: string): RefusalResult {
  return { ok: false, reason, message };
}
