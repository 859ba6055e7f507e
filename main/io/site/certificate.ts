import 'reflect-metadata';
import { createPublicKey, type KeyObject, webcrypto } from 'node:crypto';
import * as x509 from '@peculiar/x509';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;

/** Returns a self-signed certificate in PEM. TLS requires a certificate, but kiosks read only its public key. They ignore its dates. */
export async function createCertificate(linkKey: KeyObject): Promise<string> {
  const { subtle } = webcrypto;
  const privateKey = await subtle.importKey('pkcs8', linkKey.export({ type: 'pkcs8', format: 'der' }), ALGORITHM, false, ['sign']);
  const spki = createPublicKey(linkKey).export({ type: 'spki', format: 'der' });
  const publicKey = await subtle.importKey('spki', spki, ALGORITHM, true, ['verify']);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned(
    {
      name: [{ CN: ['Quorum Kiosk'] }],
      notBefore: new Date(0),
      // RFC 5280, 4.1.2.5: this date means that the certificate does not expire.
      notAfter: new Date('9999-12-31T23:59:59Z'),
      signingAlgorithm: ALGORITHM,
      keys: { privateKey, publicKey },
    },
    webcrypto,
  );
  return `${certificate.toString('pem')}\n`;
}
