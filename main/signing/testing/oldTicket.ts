import { createHash, createPrivateKey, createPublicKey, sign } from 'node:crypto';
import type { TicketCode } from '../../../shared/domain/codes';
import { encodeSigningKey } from '../../site/keys';
import { toBase32 } from '../base32';
import { encodeVarint } from '../code';

const uid = 'aaaaaaaaaaaaaaaaaaaaaaaa';
/** The key of RFC 8032, section 7.1, test 1. Ed25519 signatures are deterministic. */
const SEED = '9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60';
const privateKey = createPrivateKey({ key: Buffer.from(`302e020100300506032b657004220420${SEED}`, 'hex'), format: 'der', type: 'pkcs8' });

/** A site of version 0.1.0, with the key that all its kiosks shared. */
export const OLD_TICKET = {
  uid,
  privateKey,
  key: encodeSigningKey(createPublicKey(privateKey)),
  /** Returns the code that this version printed. */
  sign({ event, number, sale, secret }: TicketCode): string {
    const site = createHash('sha256').update(uid).digest().subarray(0, 2);
    const secretBytes = Buffer.from(secret.toString(16).padStart(8, '0'), 'hex');
    const varints = [number, ...sale.split('.').map(Number)].map(encodeVarint);
    const payload = Buffer.concat([site, secretBytes, Buffer.from([event.length]), Buffer.from(event), ...varints]);
    const signature = sign(null, Buffer.concat([Buffer.from(`quorum-kiosk ticket 2\0${uid}\0`), payload]), privateKey);
    return `QK2${toBase32(Buffer.concat([payload, signature]))}`;
  },
};
