// An app that ends as soon as it could open a window.
const path = require('node:path');
const { app } = require('electron');

app.setPath('userData', path.join(__dirname, '../../node_modules/.cache/probe'));
app.disableHardwareAcceleration();
void app.whenReady().then(() => app.exit());
