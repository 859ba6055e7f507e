import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { dataFolder, demoSiteFile, homeFolder, resolveUserPath } from './folders';

describe('folders', () => {
  it("QUORUM_HOME comes first, relative to the caller's folder", () => {
    expect(homeFolder({ QUORUM_HOME: '/srv/kiosks' })).toBe(path.resolve('/srv/kiosks'));
    expect(homeFolder({ QUORUM_HOME: 'here', INIT_CWD: '/home/ann' })).toBe(path.resolve('/home/ann/here'));
  });

  it.runIf(process.platform === 'linux')("otherwise it is the user's data folder", () => {
    expect(homeFolder({ XDG_DATA_HOME: '/data' })).toBe('/data/quorum-kiosk');
    expect(homeFolder({})).toMatch(/\/\.local\/share\/quorum-kiosk$/);
  });

  it('it has the data of the kiosks and the demo site', () => {
    const environment = { QUORUM_HOME: '/srv/kiosks' };
    expect(dataFolder('arena', 3, environment)).toBe(path.resolve('/srv/kiosks/arena/kiosk-3'));
    expect(demoSiteFile(environment)).toBe(path.resolve('/srv/kiosks/demo/site.json'));
  });

  it("a relative path starts from the caller's folder", () => {
    expect(resolveUserPath('a/b', { INIT_CWD: '/home/ann' })).toBe(path.resolve('/home/ann/a/b'));
    expect(resolveUserPath('/a/b', { INIT_CWD: '/home/ann' })).toBe(path.resolve('/a/b'));
    expect(resolveUserPath('a', {})).toBe(path.resolve('a'));
  });
});
