import { EventEmitter, once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { withTimeout } from '../../main/lib/timeout';
import type { Arguments, Result, RouteName } from '../../renderer/api/call';
import type { App, LaunchOptions } from './app';
import type { Site } from './site';
import { TIMEOUT_MS, waitFor } from './system';

export const PRICE_SELECTOR = '.categories .choice';
export const SOLD_SELECTOR = '[data-testid="result"][data-state="sold"]';
/** An older checkout, measured as the baseline, calls this stage "printed". */
export const PRINTED_SELECTOR = '[data-testid="print-job"]:is([data-stage="finished"], [data-stage="printed"])';
const POLL_MS = 200;

type Point = Readonly<Record<'x' | 'y', number>>;

/**
 * Drives a kiosk's page via the DevTools protocol. Unlike Playwright, it subscribes to no events, leaves no script in the page and does
 * not attach to the print page, so it adds little work to the measured processes.
 */
export class Page {
  private readonly responses = new EventEmitter().setMaxListeners(0);
  private lastId = 0;
  private sessionId: string | undefined;

  private constructor(readonly app: App) {
    let partialMessage = '';
    (app.child.stdio[4] as Readable).setEncoding('utf8').on('data', (chunk: string) => {
      const texts = (partialMessage + chunk).split('\0');
      partialMessage = texts.pop()!;
      for (const message of texts.map((text) => JSON.parse(text))) this.responses.emit(`${message.id}`, message);
    });
  }

  /** Starts a kiosk, and resolves when it can sell. At a site with clerks, that needs `signIn`. */
  static async open(site: Site, kiosk: number, options: LaunchOptions = {}, signIn?: (page: Page) => Promise<unknown>): Promise<Page> {
    const page = new Page(await site.start(kiosk, { ...options, switches: [...(options.switches ?? []), '--remote-debugging-pipe'] }));
    const { targetInfos } = await page.send<{ targetInfos: { url: string; targetId: string }[] }>('Target.getTargets');
    const { targetId } = targetInfos.find(({ url }) => url.startsWith('app://kiosk/'))!;
    page.sessionId = (await page.send<{ sessionId: string }>('Target.attachToTarget', { targetId, flatten: true })).sessionId;
    await signIn?.(page);
    await page.waitFor('[data-testid="majority-bar"][data-connection="selling"]');
    return page;
  }

  /** Calls a DevTools method. Throws if it fails or times out. */
  async send<T>(method: string, params: object = {}): Promise<T> {
    this.lastId += 1;
    (this.app.child.stdio[3] as Writable).write(`${JSON.stringify({ id: this.lastId, sessionId: this.sessionId, method, params })}\0`);
    const [{ result, error }] = await withTimeout(once(this.responses, `${this.lastId}`), TIMEOUT_MS, method);
    const failure = error ?? result.exceptionDetails;
    if (failure !== undefined) throw new Error(`${method} failed: ${JSON.stringify(failure)}`);
    return result;
  }

  /** Runs a function in the page. The function can use only the page's globals and its own arguments, which are sent as JSON. */
  async evaluate<A extends unknown[], T>(code: (...args: A) => T | Promise<T>, ...args: A): Promise<T> {
    const params = { expression: `(${code})(...${JSON.stringify(args)})`, awaitPromise: true, returnByValue: true };
    return (await this.send<{ result: { value: T } }>('Runtime.evaluate', params)).result.value;
  }

  /** Calls a route as the page would. Throws if the kiosk refuses. */
  async call<N extends RouteName>(route: N, ...[argument]: Arguments<N>): Promise<Result<N>> {
    const reply = await this.evaluate(
      (name, [payload]) => window.kiosk.call(name, payload),
      route,
      argument === undefined ? [] : [argument],
    );
    if (!reply.ok) throw new Error(`${route} failed: ${JSON.stringify(reply.error)}`);
    return reply.value as Result<N>;
  }

  /** Returns how many ms a call of a route takes, without bringing its result here. */
  time<N extends RouteName>(route: N, ...argument: Arguments<N>): Promise<number> {
    return this.evaluate(timeCall, route, ...argument);
  }

  async waitFor(selector: string, pollMs = POLL_MS): Promise<void> {
    await waitFor(selector, () => this.evaluate((query) => document.querySelector(query) !== null, selector), pollMs);
  }

  /** Waits until a button whose text starts with `text` is enabled and not covered, then presses and releases the pointer on it. */
  async tap(selector: string, text = '', pollMs = POLL_MS): Promise<void> {
    await this.tapAt(await this.locate(selector, text, pollMs));
  }

  locate(selector: string, text = '', pollMs = POLL_MS): Promise<Point> {
    return waitFor(`the button ${selector} ${text}`, () => this.evaluate(locateButton, selector, text), pollMs);
  }

  async tapAt(point: Point): Promise<void> {
    for (const type of ['mousePressed', 'mouseReleased'])
      await this.send('Input.dispatchMouseEvent', { type, ...point, button: 'left', clickCount: 1 });
  }

  /** Opens a screen by its tab or through the Manage menu. */
  async goToScreen(screen: string): Promise<void> {
    const selector = `[data-screen=${screen.toLowerCase()}]`;
    if (await this.evaluate((query) => document.querySelector(query) === null, selector)) await this.tap('.tab-menu');
    await this.tap(selector);
  }

  /** Adds one ticket at the first price to the cart. */
  async tapPrice(pollMs = POLL_MS): Promise<void> {
    await this.tap(PRICE_SELECTOR, '', pollMs);
  }

  /** Sells two tickets. */
  async sell(pauseMs: number): Promise<void> {
    await this.tapPrice();
    await sleep(pauseMs);
    await this.tap('.key', '2');
    await sleep(pauseMs);
    await this.tap('.sell-button');
  }

  /** Sells two tickets, and prints them to a PDF from the dialog. */
  async sellAndPrint(pauseMs: number): Promise<void> {
    await this.sell(pauseMs);
    await sleep(pauseMs);
    await this.tap('dialog[open] .button-primary', 'Print');
    await sleep(pauseMs);
    await this.waitFor(PRINTED_SELECTOR);
    await this.tap('dialog[open] button', 'Done');
  }
}

function locateButton(selector: string, text: string) {
  const button = [...document.querySelectorAll(`${selector}:enabled`)].find(({ textContent }) => textContent.trim().startsWith(text));
  if (button === undefined) return null;
  const { left, top, width, height } = button.getBoundingClientRect();
  const [x, y] = [left + width / 2, top + height / 2];
  return button.contains(document.elementFromPoint(x, y)) ? { x, y } : null;
}

async function timeCall(route: string, ...[argument]: unknown[]): Promise<number> {
  const start = performance.now();
  const response = await window.kiosk.call(route, argument);
  if (!response.ok) throw new Error(JSON.stringify(response.error));
  return performance.now() - start;
}
