// An app that ends as soon as it could open a window. Its last argument is the folder for its profile.
const { app } = require('electron');

app.setPath('userData', process.argv.at(-1) ?? '');
app.disableHardwareAcceleration();
void app.whenReady().then(() => app.exit());
