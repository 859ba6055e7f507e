import 'reflect-metadata';
import { KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { SubjectAlternativeNameExtension, X509CertificateGenerator } from '@peculiar/x509';
import { onTestFinished, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const HOSTS = ['localhost', 'mirror.invalid', 'github.com'];

/** Hides this machine's own proxy and npm settings from a test. */
export function clearNetworkSettings(): void {
  for (const name of Object.keys(process.env)) if (/^npm_config_|proxy$/i.test(name)) vi.stubEnv(name, undefined);
}

/** Listens on loopback until the test ends, and returns the port. */
export async function listen(server: Server): Promise<number> {
  server.on('connection', (socket) => socket.on('error', () => undefined).unref());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** Starts a mirror with a certificate of its own, and a proxy that wants a password and takes every request to that mirror. */
export async function startCampus(serve: http.RequestListener) {
  const keys = await crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify']);
  const extensions = [new SubjectAlternativeNameExtension(HOSTS.map((value) => ({ type: 'dns' as const, value })))];
  const cert = String(
    await X509CertificateGenerator.createSelfSigned({ name: 'CN=Campus', keys, signingAlgorithm: ALGORITHM, extensions }),
  );
  const caFile = tempPath('campus.pem');
  await writeFile(caFile, cert);
  const mirror = https.createServer({ cert, key: KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }) }, serve);
  /** What the proxy was asked for. */
  const proxied: string[] = [];
  const admits = ({ url = '', headers }: http.IncomingMessage) => {
    proxied.push(url);
    return headers['proxy-authorization'] === `Basic ${btoa('mia:s@cret')}`;
  };
  const proxy = http.createServer((request, response) => (admits(request) ? serve(request, response) : response.writeHead(407).end()));
  proxy.on('connect', (request, socket) => {
    if (admits(request)) socket.write('HTTP/1.1 200 OK\r\n\r\n', () => mirror.emit('connection', socket));
    else socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
  });
  const proxyHost = `127.0.0.1:${await listen(proxy)}`;
  return {
    mirror: `https://localhost:${await listen(mirror)}/`,
    proxy: `http://mia:s%40cret@${proxyHost}`,
    proxyHost,
    proxied,
    cert,
    caFile,
  };
}
