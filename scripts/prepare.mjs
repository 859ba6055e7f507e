import { build, hasBuildTools } from './setup/build.mjs';
import { IS_PACKAGE } from './setup/paths.mjs';
import { exitWithError, SetupError } from './setup/report.mjs';

/** npm runs this before it packs a checkout or a Git URL, and after `npm install` in a checkout. It only builds. */
async function main() {
  if (IS_PACKAGE) return;
  if (hasBuildTools()) return build();
  // npm sets this variable in its temporary clone. With --global, it links that clone instead of installing the tools, and then deletes it.
  if (process.env._PACOTE_NO_PREPARE_ !== undefined)
    throw new SetupError(
      "npm can't build a Git URL with --global. Run `npm pack --allow-git=all URL`, and then `npm install --global` with that tarball.",
    );
  // In a checkout without the tools, as after NODE_ENV=production, the first program that is started installs them and builds.
}

main().catch(exitWithError);
