// `npm start` and `npm run kiosk` load this into Electron ahead of the app. It tells them how the start goes, in lines on stdout that
// `watchStart` in electron.mjs reads. An installed kiosk has nothing like it: that one keeps voting, and loads a failed page again.
const { writeSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');
const { app } = require('electron');

const POLL_MS = 100;
/** The app loads a page again that has crashed, or that was too slow. Only a page that keeps crashing has failed. */
const CRASHES_MAX = 3;
/** A clerk's screen. The live region beside it is there before it has loaded. */
const CLERK_SCREEN = '.kept main.screen > :not([aria-live])';
/** That, the sign-in screen, or the notice that gives the kiosk's reason for waiting. */
const ANY_SCREEN = 'main.screen > :not([aria-live]), .notice-loading p:not(:empty)';
/** The demo signs its clerk in once there is a majority. After this time without one, any screen will do. */
const SIGN_IN_WAIT_MS = process.argv.includes('--demo') ? 15_000 : 0;
/** Evaluates to a text if the page shows an error, and otherwise to whether it shows a screen. */
const READ_PAGE = `document.querySelector('.notice-problem > div, .notice-waiting > div')?.innerText ??
  document.querySelector(performance.now() < ${SIGN_IN_WAIT_MS} ? '${CLERK_SCREEN}' : '${ANY_SCREEN}') !== null`;

/** @param {import('./electron.mjs').Report} report */
function send(report) {
  try {
    writeSync(1, `report ${JSON.stringify(report)}\n`);
  } catch {
    // The script has been killed.
  }
}

/** @param {string} text */
function fail(text) {
  send({ failure: text.trim().replace(/\s*\n\s*/g, ': ') });
}

// With these listeners, Electron opens no dialog for an error in the app's first lines, which would wait for a click. The report comes
// after the app has logged the error.
for (const event of ['uncaughtException', 'unhandledRejection']) process.on(event, (error) => queueMicrotask(() => fail(`threw ${error}`)));

app.once('browser-window-created', async (_event, window) => {
  // The app ends with status 0 on these signals, and kills itself when its window is closed.
  for (const signal of /** @type {const} */ (['SIGTERM', 'SIGINT'])) process.prependListener(signal, () => fail(`was ended by ${signal}`));
  window.on('close', () => send({ isClosed: true }));

  const contents = window.webContents;
  let crashes = 0;
  contents.on('render-process-gone', (_event, { reason, exitCode }) => {
    crashes += 1;
    if (crashes === CRASHES_MAX) fail(`has a page that keeps crashing (${reason}, code ${exitCode})`);
  });
  contents.on('preload-error', (_event, _file, error) => fail(`has an error in its preload script: ${error}`));
  let lastError = '';
  // Electron 33 passes the message as an argument, and later versions in the event.
  contents.on('console-message', (event, ...args) => {
    const message = event.message ?? args[1];
    if (/^\w*Error\b/.test(message)) lastError = ` after ${message.split('\n')[0]}`;
    if (message.startsWith('Uncaught')) fail(`has an error in its page: ${message}`);
  });
  contents.session.webRequest.onErrorOccurred(({ url, error }) => {
    if (error === 'net::ERR_FILE_NOT_FOUND') fail(`has a page that lacks the file ${url}`);
  });

  while (!window.isDestroyed()) {
    // A page that hangs or crashes never answers, so the next question does not wait for this one.
    const ask = async () => !contents.isCrashed() && contents.mainFrame.executeJavaScript(READ_PAGE);
    const answer = await Promise.race([ask().catch(() => null), sleep(50 * POLL_MS)]);
    if (typeof answer === 'string') fail(`shows "${answer.trim()}"${lastError}`);
    if (answer === true && window.isVisible()) return send({ hasAnswered: true });
    await sleep(POLL_MS);
  }
});
