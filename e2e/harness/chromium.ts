import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { type Browser, chromium, type LaunchOptions, type Page, test } from '@playwright/test';
import { ASSISTANT_URL, CONTENT_SECURITY_POLICY, PAGE_URL, resolvePageFile } from '../../main/app/window/pages';
import type { Bridge } from '../../shared/api/ipc';

const RENDERER_FOLDER = path.resolve(import.meta.dirname, '../../out/renderer');
/** The page's origin in the separate Chromium, which can't load app://kiosk. */
const ORIGIN = 'https://kiosk';

type Listener = Parameters<Bridge['onUpdate']>[0];
/** Globals that this file adds to Electron's page and to Chromium's. Results travel as JSON, as Playwright's serialization is slow. */
interface Globals {
  kiosk: Bridge;
  /** Available in Chromium's page. It forwards a call to the IPC bridge in Electron's page. */
  call(...args: Parameters<Bridge['call']>): Promise<string>;
  /** In Electron's page, this forwards an update to Chromium's page. In Chromium's page, it delivers the update to the listeners. */
  update(route: string, result: string): void;
}

let browser: Promise<Browser> | undefined;

/** Returns how to launch the separate Chromium, or undefined if the page is tested in Electron. */
function findLaunchOptions(): LaunchOptions | undefined {
  // The demo also calls this, but outside a test, where `test.info()` would throw.
  return process.env.TEST_WORKER_INDEX === undefined ? undefined : test.info().project.use.launchOptions;
}

/** Returns the arguments that Electron needs before the app's folder, so that `resolveTestPage` can show its page. */
export function listPageArguments(): readonly string[] {
  return findLaunchOptions() === undefined ? [] : ['-r', path.join(import.meta.dirname, 'emptyPage.cjs')];
}

/** Returns the page to test: Electron's own or, if the Playwright project has launch options, the same page in a separate Chromium. */
export async function resolveTestPage(electronPage: Page): Promise<Page> {
  const launchOptions = findLaunchOptions();
  return launchOptions === undefined ? electronPage : showInChromium(electronPage, launchOptions);
}

/** Shows the page in Chromium. Electron's page has only its preload script, which connects the page in Chromium to the real main process. */
async function showInChromium(electronPage: Page, options: LaunchOptions): Promise<Page> {
  await electronPage.waitForURL((url) => [PAGE_URL, ASSISTANT_URL].includes(url.href));
  const address = electronPage.url();
  browser ??= chromium.launch(options);
  // A spinner would be drawn sixty times a second, for as long as a test waits for a stalled kiosk.
  const context = await (await browser).newContext({ viewport: { width: 1280, height: 800 }, locale: 'en-US', reducedMotion: 'reduce' });
  electronPage.once('close', () => void context.close());
  const page = await context.newPage();
  await page.route(`${ORIGIN}/**`, async (route) => {
    const asset = resolvePageFile(route.request().url().replace(ORIGIN, 'app://kiosk'), RENDERER_FOLDER);
    if (asset === null) return route.abort();
    const headers = { 'content-security-policy': CONTENT_SECURITY_POLICY, 'x-content-type-options': 'nosniff' };
    await route.fulfill({ body: await readFile(asset.file), contentType: asset.type, headers });
  });
  await connect(electronPage, page);
  await page.goto(address.replace('app://kiosk', ORIGIN));
  return page;
}

async function connect(electronPage: Page, page: Page): Promise<void> {
  await page.exposeFunction('call', (...args: Parameters<Bridge['call']>) =>
    electronPage.evaluate(([route, argument]) => window.kiosk.call(route, argument).then(JSON.stringify), args),
  );
  await page.addInitScript(() => {
    const globals = globalThis as unknown as Globals;
    const listeners: Listener[] = [];
    globals.update = (route, result) => {
      // Call each listener in its own microtask, so that an exception surfaces as an error of the page, as it does in Electron.
      for (const listener of listeners) queueMicrotask(() => listener(route, JSON.parse(result)));
    };
    globals.kiosk = { call: (...args) => globals.call(...args).then(JSON.parse), onUpdate: (listener) => void listeners.push(listener) };
  });
  // Updates that arrive while Chromium's page is loading are dropped, as they are in Electron.
  await electronPage.exposeFunction('update', (...args: Parameters<Globals['update']>) =>
    page.evaluate(([route, result]) => (globalThis as unknown as Globals).update(route, result), args).catch(() => undefined),
  );
  await electronPage.evaluate(() =>
    window.kiosk.onUpdate((route, result) => void (globalThis as unknown as Globals).update(route, JSON.stringify(result))),
  );
}
