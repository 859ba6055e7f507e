import { build, hasBuildTools } from './setup/build.mjs';
import { IS_PACKAGE } from './setup/paths.mjs';
import { exitWithError } from './setup/report.mjs';

/**
 * npm runs this before it packs a checkout or a Git URL, and after `npm install` in a checkout. It only builds. After an installation that
 * has left the tools out, as with NODE_ENV=production, the first program that is started installs them and builds.
 */
if (!IS_PACKAGE && hasBuildTools()) build().catch(exitWithError);
