import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { CONTENT_SECURITY_POLICY, isAppUrl, resolvePageFile } from './pages';

const FOLDER = path.resolve('/srv/renderer');

describe('app:// addresses', () => {
  it('map to page files inside the folder', () => {
    expect(resolvePageFile('app://kiosk/index.html', FOLDER)).toEqual({
      file: path.join(FOLDER, 'index.html'),
      type: 'text/html; charset=utf-8',
    });
    expect(resolvePageFile('app://kiosk/assets/index.js?x#y', FOLDER)?.file).toBe(path.join(FOLDER, 'assets/index.js'));
  });

  it.each([
    'app://kiosk/../secret.html',
    'app://kiosk/%2e%2e/secret.html',
    'app://kiosk/..%2fsecret.html',
    'app://kiosk/..%2frenderer-other/index.html',
    'app://kiosk/..%5csecret.html',
    'app://kiosk/%00index.html',
    'app://kiosk/%zz.html',
    'app://kiosk/',
    'app://kiosk/journal.db',
    'app://other/index.html',
    'https://kiosk/index.html',
    'file:///srv/renderer/index.html',
    'nonsense',
  ])('never lead outside the folder: %s', (address) => {
    const page = resolvePageFile(address, FOLDER);
    // The URL parser normalizes plain `..` segments away, so such an address may be accepted, but its file must be inside the folder.
    if (page !== null) expect(page.file.startsWith(FOLDER + path.sep)).toBe(true);
    if (/%2f|%5c|%00|other|https?:|file:|nonsense|journal/.test(address)) expect(page).toBeNull();
  });

  it("tell the app's page from any other", () => {
    expect(isAppUrl('app://kiosk/index.html')).toBe(true);
    for (const other of ['app://evil/index.html', 'https://kiosk/index.html', 'about:blank', '']) expect(isAppUrl(other)).toBe(false);
  });

  it('allow no script, style or connection from outside', () => {
    // Directives that are not listed fall back to `default-src`. The last three have no such fallback, so they must be listed.
    expect(CONTENT_SECURITY_POLICY.split('; ')).toEqual([
      "default-src 'none'",
      "script-src 'self'",
      "style-src 'self'",
      "img-src 'self' data:",
      "font-src 'self'",
      "base-uri 'none'",
      "form-action 'none'",
      "frame-ancestors 'none'",
    ]);
  });
});
