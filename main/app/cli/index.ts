import { isInstalled } from '../../io/site/remedies';
import { OPERATOR_COMMANDS, runCli } from './program';

/** The entry point of out/main/cli.js, which runs on plain Node. `npm run site -- check x` runs `node out/main/cli.js site check x`. */

const kiosk = { summary: 'run a kiosk without a window', load: () => import('./kiosk') };

if (isInstalled()) void import('./tool').then(({ runTool }) => runTool(process.argv.slice(3)));
else void runCli({ kiosk, ...OPERATOR_COMMANDS }, process.argv.slice(2));
