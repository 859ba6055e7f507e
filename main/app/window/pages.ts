import path from 'node:path';

export const SCHEME = 'app';
export const HOST = 'kiosk';
export const PAGE_URL = `${SCHEME}://${HOST}/index.html`;
/** The setup assistant's page, which is shown on a machine that is not set up yet. */
export const ASSISTANT_URL = `${SCHEME}://${HOST}/assistant.html`;

/** Forbids network access, inline scripts and inline styles. The page asks the main process for everything it needs. */
export const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data:",
  "font-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ');

const MEDIA_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
};

/** Returns the file and media type for an app:// URL. Returns null if the file is outside `folder` or has an unknown extension. */
export function resolvePageFile(address: string, folder: string): { readonly file: string; readonly type: string } | null {
  if (!isAppUrl(address)) return null;
  let name: string;
  try {
    name = decodeURIComponent(new URL(address).pathname);
  } catch {
    return null;
  }
  if (name.includes('\0') || name.includes('\\')) return null;
  const file = path.resolve(folder, `.${name}`);
  const type = MEDIA_TYPES[path.extname(file)];
  if (type === undefined || !file.startsWith(path.resolve(folder) + path.sep)) return null;
  return { file, type };
}

/** Reports whether a URL belongs to the app's own pages. Comparing `origin` would not work, because Node reports "null" for app:// URLs. */
export function isAppUrl(address: string): boolean {
  if (!URL.canParse(address)) return false;
  const { protocol, host } = new URL(address);
  return protocol === `${SCHEME}:` && host === HOST;
}
