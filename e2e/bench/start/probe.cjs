// Preloaded into the measured Electron process. Runs a timing script in the page and writes the resulting time to standard output.
const { readFileSync } = require('node:fs');
const path = require('node:path');
const { app, BrowserWindow } = require('electron');

const [urlPrefix, script] = [process.env.QK_BENCH_PAGE, process.env.QK_BENCH_SCRIPT];
const source = readFileSync(path.join(__dirname, script), 'utf8');

app.on('web-contents-created', (_event, contents) => {
  contents.on('dom-ready', async () => {
    if (!contents.getURL().startsWith(urlPrefix)) return;
    const readyAt = await contents.executeJavaScript(source).catch((error) => {
      process.stderr.write(`${error.message}\n`);
    });
    if (readyAt === undefined) return app.exit(1);
    const window = BrowserWindow.fromWebContents(contents);
    // The page can be drawn before its window is visible.
    if (!window.isVisible()) await new Promise((resolve) => window.once('show', resolve));
    process.stdout.write(`\nbench ${readyAt}\n`);
  });
});
