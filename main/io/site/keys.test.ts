import { generateKeyPairSync } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { encodeSigningKey } from './keys';

// The deadlock itself needs a garbage collection at the right moment, which no test can arrange.
it('a signing key is encoded without an export as a JWK, in which Node 20 can deadlock', () => {
  const { publicKey } = generateKeyPairSync('ed25519');
  const exportKey = vi.spyOn(publicKey, 'export');
  expect(encodeSigningKey(publicKey)).toMatch(/^[\w-]{43}$/);
  expect(exportKey.mock.calls.map(([options]) => options?.format)).not.toContain('jwk');
});
