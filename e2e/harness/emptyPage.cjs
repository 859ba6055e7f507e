// Loaded into Electron's main process if a separate Chromium shows the page (see chromium.ts). The window then gets its page without the
// scripts, so the app is started only once, and two live pages don't overwrite each other's cart.
const fs = require('node:fs');

const { readFile } = fs;
const PAGE_SCRIPT = /[\\/]out[\\/]renderer[\\/].*\.js$/;

Object.assign(fs, {
  /** @param {any[]} args */
  readFile: (...args) => (PAGE_SCRIPT.test(String(args[0])) ? args.at(-1)(null, Buffer.from('\n')) : Reflect.apply(readFile, fs, args)),
});
