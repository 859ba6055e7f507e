import { parseOptions } from './setup/options.mjs';
import { exitWithError } from './setup/report.mjs';
import { FALLBACK_OFFER } from './setup/runtime.mjs';
import { setup } from './setup.mjs';

const HELP = `npm run setup                 install the dependencies and Electron and, as root on Debian, Electron's system libraries
npm run setup -- --fallback   if Electron can't be downloaded, fetch ${FALLBACK_OFFER}
`;

const { values } = parseOptions('npm run setup', HELP, { options: { fallback: { type: 'boolean' } } });
setup(['windows'], values.fallback).catch(exitWithError);
