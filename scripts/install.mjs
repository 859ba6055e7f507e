import { formatCommand } from './setup/names.mjs';
import { parseOptions } from './setup/options.mjs';
import { exitWithError } from './setup/report.mjs';
import { FALLBACK_OFFER } from './setup/runtime.mjs';
import { setup } from './setup.mjs';

const HELP = `${formatCommand('setup')}
    install what is missing: the dependencies, Electron and, as root on Debian, Electron's system libraries
${formatCommand('setup', '--fallback')}
    if Electron can't be downloaded, fetch ${FALLBACK_OFFER}
`;

const { values } = parseOptions(formatCommand('setup'), HELP, { options: { fallback: { type: 'boolean' } } });
setup(['windows'], values.fallback).catch(exitWithError);
