import type { PeerCertificate } from 'node:tls';
import { PROTOCOL_VERSION } from '../../shared/constants';
import { certificateName } from '../../shared/domain/site';
import { type Hello, helloSchema } from '../log/messages';
import type { LinkRefusal } from './options';
import { sanitizeForLog } from './refusals';

export type Admission = { readonly ok: true; readonly hello: Hello } | ({ readonly ok: false } & LinkRefusal);

/**
 * Decides whether to link with a peer. It must have the same protocol version, site and uid, and a certificate for the id that it claims.
 * Membership is checked elsewhere, where votes are counted.
 */
export function admit(
  self: Pick<Hello, 'kiosk' | 'site' | 'uid'>,
  value: unknown,
  certificate: PeerCertificate,
  isRevoked: (serial: string) => boolean,
): Admission {
  const name = commonName(certificate);
  if (isRevoked(readSerial(certificate)))
    return {
      ok: false,
      isRevoked: true,
      message: `the certificate of ${name} is revoked: to use that kiosk again, make it a new one where the site was made`,
    };
  // Check the protocol version before parsing, because another version's hello may have a different shape.
  const protocol = (value as { readonly protocol?: unknown } | null)?.protocol;
  if (typeof protocol === 'number' && protocol !== PROTOCOL_VERSION) {
    return refused(
      `${name} speaks protocol version ${protocol}, ${certificateName(self.kiosk)} version ${PROTOCOL_VERSION}: update the older one`,
    );
  }
  const parsed = helloSchema.safeParse(value);
  if (!parsed.success) return refused(`the greeting of ${name} could not be read`);
  const hello = parsed.data;
  if (name !== certificateName(hello.kiosk))
    return refused(`${name} claims to be kiosk ${hello.kiosk}, but its certificate says otherwise`);
  if (hello.kiosk === self.kiosk) return refused(`kiosk ${self.kiosk} runs twice: end one of the two`);
  if (hello.uid !== self.uid || hello.site !== self.site) {
    return refused(
      `${name} belongs to site ${sanitizeForLog(hello.site)} (uid ${sanitizeForLog(hello.uid)}), ${certificateName(self.kiosk)} to site ${self.site} (uid ${self.uid}): give both the same site file`,
    );
  }
  return { ok: true, hello };
}

/** Returns a certificate's serial number in the format of the site file's revocation list. */
export function readSerial(certificate: PeerCertificate): string {
  return String(certificate.serialNumber).toUpperCase();
}

export function commonName(certificate: PeerCertificate): string {
  const name: unknown = certificate.subject?.CN;
  return typeof name === 'string' ? sanitizeForLog(name) : 'a certificate without a name';
}

function refused(message: string): Admission {
  return { ok: false, message };
}
