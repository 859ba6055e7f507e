import { exitWithError } from './setup/report.mjs';
import { setup } from './setup.mjs';

/** Lets `npm pack` work in a fresh clone, where `prepare` would have no tools to build with. */
setup().catch(exitWithError);
