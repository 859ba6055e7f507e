import type { BrowserWindow, WebContents } from 'electron';
import { app } from './electron';

const PING_INTERVAL_MS = 1_000;
/** A page counts as hung after this many unanswered pings. The limit is higher while the page is loading, because a cold disk is slow. */
const MISSED_PINGS_MAX = 6;
const MISSED_PINGS_MAX_LOADING = 20;
/** The minimum interval between reloads, so that a crash loop can't starve the kiosk of CPU time. */
const RELOAD_INTERVAL_MS = 5_000;
/**
 * The limit on consecutive failures to launch the page's process. Reaching it suggests that Chromium's zygote, the process that forks all
 * renderers, has died. Chromium never restarts the zygote.
 */
const FAILED_LAUNCHES_MAX = 6;
const ERR_ABORTED = -3;
/** The minimum time between kills of the GPU process. Chromium exits if that process dies several times in quick succession. */
const GPU_KILL_INTERVAL_MS = 600_000;
const NETWORK_SERVICE = 'network.mojom.NetworkService';
/** Only every nth ping requests an animation frame, because drawing a frame costs far more than a ping. */
const PINGS_PER_FRAME = 3;
/** The GPU process counts as hung if a requested animation frame has still not arrived after this many pings. */
const MISSED_FRAMES_MAX = 5;
/**
 * The script that each ping runs in the page. It requests an animation frame every PINGS_PER_FRAME pings, and evaluates to true if the
 * previously requested frame has not arrived. A page without a body is skipped, because it has nothing to draw.
 */
const PING_SCRIPT = `window.pingsSinceFrame = document.body === null ? 0 : (window.pingsSinceFrame ?? 0) + 1;
if (window.pingsSinceFrame === ${PINGS_PER_FRAME}) requestAnimationFrame(() => { window.pingsSinceFrame = 0; });
window.pingsSinceFrame > ${PINGS_PER_FRAME}`;

/** What a page says while it is loaded again. The kiosk's thread knows the language. */
let reloadNotice: string | null = null;

export function setReloadNotice(text: string): void {
  reloadNotice = text;
}

/** Gives the text to frame.css. On a busy machine the page's own script takes seconds, and this one needs not even an element. */
function showReloadNotice(contents: WebContents, text: string): void {
  const rule = JSON.stringify(`:root { --reload-notice: ${JSON.stringify(text)} }`);
  const script = `document.adoptedStyleSheets = [new CSSStyleSheet()]; document.adoptedStyleSheets[0].replaceSync(${rule})`;
  contents.mainFrame.executeJavaScript(script).catch(() => undefined);
}

/**
 * Loads `url` in a window, and reloads it whenever the page crashes, hangs, fails to load or navigates away, until the window is closed. If
 * Chromium can no longer start pages, only a restart helps, so this throws an uncaught error to end the process.
 */
export function keepPageLoaded(window: BrowserWindow, url: string, log: (line: string) => void): void {
  const contents = window.webContents;
  let missedPings = 0;
  let failedLaunches = 0;
  let loadCount = 0;
  let reloadedAt = Number.NEGATIVE_INFINITY;
  let pendingReload: NodeJS.Timeout | undefined;
  const onFrameReport = createFrameWatchdog(window, log);
  const load = () => {
    missedPings = 0;
    // The rejection can be ignored, because a failed load also fires one of the events handled below.
    if (!window.isDestroyed()) window.loadURL(url).catch(() => undefined);
  };
  const reload = (reason: string) => {
    if (pendingReload !== undefined) return;
    log(`the page ${reason}; loading it again`);
    const delayMs = Math.max(0, reloadedAt + RELOAD_INTERVAL_MS - performance.now());
    pendingReload = setTimeout(() => {
      pendingReload = undefined;
      reloadedAt = performance.now();
      load();
    }, delayMs);
  };
  contents.on('render-process-gone', (_event, { reason }) => {
    // Count only consecutive launch failures. Any other crash shows that Chromium can still launch pages.
    failedLaunches = reason === 'launch-failed' ? failedLaunches + 1 : 0;
    if (failedLaunches >= FAILED_LAUNCHES_MAX) throw new Error("Chromium can't start a process for the page");
    reload(`crashed (${reason})`);
  });
  contents.on('did-fail-load', (_event, code, description, _url, isMainFrame) => {
    if (isMainFrame && code !== ERR_ABORTED) reload(`failed to load (${description})`);
  });
  // Navigation is normally blocked in `will-navigate`, but Chromium skips that event for `about:blank`.
  contents.on('did-navigate', (_event, address) => {
    if (address !== url) reload(`changed to ${address}`);
    else if (loadCount > 0 && reloadNotice !== null) showReloadNotice(contents, reloadNotice);
    loadCount += 1;
  });

  // Detect hangs with pings, because Electron's `unresponsive` event fires only after user input, and too late. Pings are counted rather
  // than timed, so that the page is not blamed for time in which this process was busy or the machine was asleep.
  const ping = async () => {
    // Unlike `WebContents.executeJavaScript`, the frame's method does not wait for the page to finish loading.
    const isFrameLate = await contents.mainFrame.executeJavaScript(PING_SCRIPT);
    // Ignore responses during a load. They come from the previous blank page, and say nothing about the page that is loading.
    if (contents.isLoadingMainFrame()) return;
    missedPings = 0;
    onFrameReport(!isFrameLate);
  };
  contents.on('did-stop-loading', () => {
    missedPings = 0;
  });
  const pingTimer = setInterval(() => {
    if (window.isDestroyed() || contents.isDestroyed()) return clearInterval(pingTimer);
    if (pendingReload !== undefined) return;
    missedPings += 1;
    if (missedPings < (contents.isLoadingMainFrame() ? MISSED_PINGS_MAX_LOADING : MISSED_PINGS_MAX)) ping().catch(() => undefined);
    else if (killPage(contents)) {
      missedPings = 0;
      log('the page does not respond; killed its process');
    } else reload('has no process');
  }, PING_INTERVAL_MS);
  load();
}

/**
 * Returns a function to call after each ping. If the page responds but does not draw, that function kills the GPU process, and Chromium
 * starts a new one. The page itself is not reloaded. Only the focused window is expected to draw, because any other may be covered.
 */
function createFrameWatchdog(window: BrowserWindow, log: (line: string) => void): (hasDrawn: boolean) => void {
  let missedFrames = 0;
  let killedAt = Number.NEGATIVE_INFINITY;
  return (hasDrawn) => {
    missedFrames = !hasDrawn && window.isVisible() && !window.isMinimized() && window.isFocused() ? missedFrames + 1 : 0;
    if (missedFrames < MISSED_FRAMES_MAX || performance.now() - killedAt < GPU_KILL_INTERVAL_MS) return;
    killedAt = performance.now();
    log('the page does not draw; restarting the GPU process');
    for (const { type, pid } of app.getAppMetrics()) if (type === 'GPU') kill(pid);
  };
}

/**
 * Kills a page's renderer process. Returns false if there was none. `forcefullyCrashRenderer` is not enough: on Linux it asks the process
 * to crash itself, which a suspended process can't do.
 */
export function killPage(contents: WebContents): boolean {
  // Also kill Chromium's network service, because the load may be stuck there, even for a local file. Chromium restarts the service.
  if (contents.isLoadingMainFrame()) for (const { serviceName, pid } of app.getAppMetrics()) if (serviceName === NETWORK_SERVICE) kill(pid);
  return kill(contents.getOSProcessId());
}

function kill(pid: number): boolean {
  try {
    // Never pass 0 to `kill`, which would signal the whole process group. A page without a process has the pid 0.
    return pid > 0 && process.kill(pid, 'SIGKILL');
  } catch {
    return false;
  }
}
