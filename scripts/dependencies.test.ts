// @slow: it starts programs.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
// @ts-expect-error The package has no typings.
import { minVersion, satisfies } from 'semver';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findProblems, findVulnerabilities, isLicenceAllowed, readInstalledLicence } from './dependencies.mjs';
import { ROOT, readJson } from './setup/paths.mjs';

const manifest = readJson(path.join(ROOT, 'package.json'));
const lock = readJson(path.join(ROOT, 'package-lock.json'));
const INTEGRITY = `sha512-${'A'.repeat(86)}==`;

describe('what the project installs', () => {
  it('is pinned, has a checksum and an allowed licence, and runs no scripts', () => {
    expect(findProblems(manifest, lock, readInstalledLicence)).toEqual([]);
  });

  it('each exception is reported', () => {
    const createLock = (entry: object) => ({
      lockfileVersion: 3,
      packages: { '': {}, 'node_modules/a': { version: '1.0.0', integrity: INTEGRITY, license: 'MIT', ...entry } },
    });
    const problemsWith = (entry: object) => findProblems({ dependencies: { a: '1.0.0' } }, createLock(entry), () => undefined);
    expect(problemsWith({})).toEqual([]);
    for (const kind of ['dependencies', 'devDependencies', 'optionalDependencies'])
      expect(findProblems({ [kind]: { a: '^1.0.0' } }, createLock({}), () => undefined)[0]).toMatch(/has to name one version/);
    expect(problemsWith({ version: '1.0.1' })[0]).toMatch(/is 1\.0\.0 in package\.json and 1\.0\.1 in the lock file/);
    expect(problemsWith({ integrity: undefined })[0]).toMatch(/has no SHA-512/);
    expect(problemsWith({ integrity: 'sha1-x' })[0]).toMatch(/has no SHA-512/);
    expect(problemsWith({ resolved: 'git+ssh://somewhere/a.git' })[0]).toMatch(/comes from git/);
    expect(problemsWith({ hasInstallScript: true })[0]).toMatch(/runs a script/);
    expect(problemsWith({ license: 'GPL-3.0' })[0]).toMatch(/has the licence GPL-3\.0/);
    expect(problemsWith({ license: undefined })[0]).toMatch(/does not name/);
    expect(problemsWith({ license: 'MPL-2.0' })).toHaveLength(1);
    expect(problemsWith({ license: 'MPL-2.0', dev: true })).toEqual([]);
    expect(problemsWith({ link: true })[0]).toMatch(/link/);
  });

  it('runs on the oldest Node that package.json allows', () => {
    const oldestNode = minVersion(manifest.engines.node)!;
    const packages = Object.entries<{ engines?: { node?: string } }>(lock.packages);
    const needNewerNode = packages.filter(([, { engines }]) => !satisfies(oldestNode, engines?.node ?? '*'));
    expect(Object.fromEntries(needNewerNode.map(([folder, { engines }]) => [folder, engines?.node]))).toEqual({});
  });

  it("requires Electron's major version of Node, so that the tests without windows run on what an installed kiosk has", () => {
    const electronNode = minVersion(lock.packages['node_modules/electron'].dependencies['@types/node']);
    expect(minVersion(manifest.engines.node).major).toBe(electronNode.major);
  });

  it('docs/security.md gives a reason for each package that ships', () => {
    const docs = readFileSync(path.join(ROOT, 'docs/security.md'), 'utf8');
    const documentedNames = [...docs.slice(docs.indexOf('## Dependencies')).matchAll(/`([^`]+)`/g)].map(([, name]) => name);
    for (const name of Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies })) expect(documentedNames).toContain(name);
  });

  it('reads SPDX expressions', () => {
    expect(isLicenceAllowed('(MIT OR GPL-3.0)', ['MIT'])).toBe(true);
    expect(isLicenceAllowed('MIT AND GPL-3.0', ['MIT'])).toBe(false);
    expect(isLicenceAllowed(undefined, ['MIT'])).toBe(false);
  });
});

describe('known vulnerabilities', () => {
  let server: Server;
  let auditResponse: { readonly status: number; readonly body: unknown };
  beforeAll(async () => {
    // A fake registry. npm first sends all package names and versions to the bulk endpoint, then asks for details of the vulnerable ones.
    server = createServer((request, response) => {
      const { status, body } = request.url?.endsWith('/advisories/bulk') ? auditResponse : { status: 404, body: {} };
      request.resume();
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  afterAll(() => server.close());

  const audit = (): Promise<readonly string[] | null> =>
    findVulnerabilities(lock, `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const advisories = (severity: string) => [
    { id: 1, url: 'https://holes.example/1', title: 'lets strangers in', severity, vulnerable_versions: '*', cwe: [], cvss: {} },
  ];

  it('fail the check if they are serious and in something that ships, including the runtime', { timeout: 60_000 }, async () => {
    auditResponse = {
      status: 200,
      body: {
        'socket.io': advisories('high'),
        electron: advisories('critical'),
        vite: advisories('critical'),
        zod: advisories('moderate'),
      },
    };
    expect([...((await audit()) ?? [])].sort()).toEqual([
      expect.stringMatching(/^electron .*critical: lets strangers in, https:\/\/holes\.example\/1/),
      expect.stringMatching(/^socket\.io .*high: lets strangers in/),
    ]);
  });

  it('are none, or unknown if the registry does not answer', { timeout: 60_000 }, async () => {
    auditResponse = { status: 200, body: {} };
    expect(await audit()).toEqual([]);
    auditResponse = { status: 405, body: { error: 'not here' } };
    expect(await audit()).toBeNull();
  });
});
