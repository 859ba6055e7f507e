#!/usr/bin/env node
// The command that npm installs. Like main.mjs, it has no static import and no new syntax.

process.argv.splice(2, 0, 'package');
void import('./main.mjs');
