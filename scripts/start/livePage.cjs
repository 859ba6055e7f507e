// `npm run dev` loads this into Electron ahead of the app, so that the window shows the page from Vite's server. That needs exceptions to
// the content security policy and the ban on network. They are made here because this file is never packaged: the app itself has none.
const { app, protocol } = require('electron');

const server = new URL(app.commandLine.getSwitchValue('page-server'));

// Vite announces edits through a WebSocket. This event comes after the app has set its own rule, which blocks every host.
app.once('will-finish-launching', () => {
  const rules = app.commandLine.getSwitchValue('host-resolver-rules');
  app.commandLine.appendSwitch('host-resolver-rules', `${rules}, EXCLUDE ${server.hostname}`);
});

// By now the app has registered its own handler, which serves the built page.
app.once('browser-window-created', () => {
  protocol.unregisterProtocol('app');
  protocol.handle('app', ({ url, headers }) => {
    const { pathname, search } = new URL(url);
    return fetch(`${server.origin}${pathname}${search}`, { headers: { accept: headers.get('accept') ?? '*/*' } });
  });
});

// If Vite can't replace a module in place, it reloads the page. The app blocks that, like any navigation.
app.on('web-contents-created', (_event, contents) => {
  contents.on('will-navigate', ({ url }) => {
    if (url === contents.getURL()) setImmediate(() => contents.reload());
  });
});
