import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { isInstalled } from '../../../io/site/remedies';
import { writeDurably } from '../../../io/storage/files';
import { runCommand } from '../../../lib/childProcess';
import { CHOICE_FLAGS, KIOSK_OPTIONS, type KioskArgument, readKioskOptions, splitKioskArguments } from '../../cli/kioskOptions';
import { FATAL_STATUS } from '../../kiosk/failStop';

/** The name of the kiosk's systemd user unit. */
export const SYSTEMD_UNIT = 'quorum-kiosk.service';
const SUPERVISED_VARIABLE = 'QUORUM_KIOSK_SUPERVISED';
/** This file exists if the last run ended with an internal error. systemd expands %t to the runtime folder and %N to the unit's name. */
const FATAL_MARKER = '%t/%N.wrong';

/** The delay before a crashed kiosk restarts. It is longer after an internal error, so that a crash loop disrupts other kiosks less. */
const RESTART_DELAY_S = 5;
const FATAL_RESTART_DELAY_S = 25;
/** The timeout for a systemctl call. `FATAL_RESTART_DELAY_S` is added for `systemctl start`, because the unit may sleep that long. */
const SYSTEMCTL_TIMEOUT_MS = 10_000;

/** Returns a line for each flag of the set-up that has no effect at this start. */
export function describeIgnoredFlags(argv: readonly string[]): string[] {
  const options = readKioskOptions(argv);
  if (isInstalled() && options.has('--join') && !options.has('--start-over')) return [];
  return CHOICE_FLAGS.filter((flag) => options.has(flag)).map(
    (flag) =>
      `${flag} is ignored: it only counts with an installed kiosk's first --join. Change this under ${KIOSK_OPTIONS[flag].changedUnder}`,
  );
}

/** Reports whether this process is run by systemd, which restarts it after a crash. */
export function isSupervised(): boolean {
  return process.env[SUPERVISED_VARIABLE] !== undefined;
}

/** Runs its arguments in the same process. systemd refuses a program whose path has a quote or a backslash, but takes any argument. */
const EXEC_PREFIX = ['/bin/sh', '-c', 'exec "$0" "$@"'];

/** Quotes a string for a systemd unit file, which uses C-style escapes and needs `%` doubled. */
function quoteUnitValue(text: string): string {
  return JSON.stringify(text).replaceAll('%', '%%');
}

/**
 * Returns the line of a unit that skips the start once the display is gone, as after signing out. It asks for a listening socket, because a
 * killed server leaves its file behind. Under X, xprop decides where it is installed: the login screen may have taken the display's number.
 */
function buildDisplayCondition({ DISPLAY, WAYLAND_DISPLAY, XDG_SESSION_TYPE, XDG_RUNTIME_DIR = '' }: NodeJS.ProcessEnv): string {
  const isListening = 'grep -qwF "$0" /proc/net/unix';
  const check =
    WAYLAND_DISPLAY && (XDG_SESSION_TYPE === 'wayland' || !DISPLAY)
      ? [isListening, path.posix.resolve(XDG_RUNTIME_DIR, WAYLAND_DISPLAY)]
      : [`xprop -root WM_NAME >/dev/null || { test $? = 127 && ${isListening}; }`, `/tmp/.X11-unix/X${/:(\d+)/.exec(DISPLAY ?? '')?.[1]}`];
  return `ExecCondition=:/bin/sh -c ${check.map(quoteUnitValue).join(' ')}`;
}

/** Returns the systemd unit that runs this command and restarts it after a crash. */
export function buildUnitFile(command: readonly string[], folder: string, environment: NodeJS.ProcessEnv): string {
  const variables = Object.entries({ ...environment, [SUPERVISED_VARIABLE]: '1' }).filter(([name]) => /^[A-Za-z_]\w*$/.test(name));
  return `[Unit]
Description=Quorum Kiosk
PartOf=graphical-session.target
StartLimitIntervalSec=0

[Service]
Type=exec
${buildDisplayCondition(environment)}
ExecStart=:${[...EXEC_PREFIX, ...command].map(quoteUnitValue).join(' ')}
WorkingDirectory=-${folder.replaceAll('%', '%%')}
${variables.map(([name, value]) => `Environment=${quoteUnitValue(`${name}=${value}`)}`).join('\n')}
Restart=on-failure
# SIGALRM kills a kiosk that hangs during a requested stop, so it must not cause a restart.
RestartPreventExitStatus=SIGALRM
RestartSec=${RESTART_DELAY_S}
ExecStopPost=/bin/sh -c 'test "$$EXIT_STATUS" != ${FATAL_STATUS} || touch "${FATAL_MARKER}"'
ExecStartPre=/bin/sh -c 'if rm "${FATAL_MARKER}" 2>/dev/null; then sleep ${FATAL_RESTART_DELAY_S}; fi'
# Send SIGTERM to the main process only, and keep the kiosk running if the page's process runs out of memory.
KillMode=mixed
OOMPolicy=continue
`;
}

/** Returns the arguments for restarting this program: the current ones, minus the setup options. */
export function listRestartArguments(): string[] {
  const argv = process.argv.slice(1);
  const hasStartedOver = readKioskOptions(argv).has('--start-over');
  const isKept = ({ name, value }: KioskArgument): boolean => {
    if (name === 'foreign') return true;
    // A kiosk that has started over no longer has the number and the site file that it was started with. The app's folder is an operand too.
    if (name === 'operand') return !(hasStartedOver && /^\d+$/.test(value));
    if (name === '--site') return !hasStartedOver;
    // An installed app saves its metrics address. A kiosk that runs from a source checkout does not, and needs it at every start.
    if (name === '--metrics') return !isInstalled();
    return KIOSK_OPTIONS[name].isSetup !== true;
  };
  return splitKioskArguments(argv)
    .filter(isKept)
    .flatMap(({ words }) => words);
}

function unitPath(): string {
  return path.join(process.env.XDG_RUNTIME_DIR ?? '/', 'systemd', 'user', SYSTEMD_UNIT);
}

async function installUnit(text: string): Promise<void> {
  await mkdir(path.dirname(unitPath()), { recursive: true });
  await writeDurably(unitPath(), text);
  await runCommand('systemctl', ['--user', 'daemon-reload'], SYSTEMCTL_TIMEOUT_MS);
}

/**
 * Starts this program as a systemd user service, so that it is restarted after a crash. On success, the caller should exit.
 * @returns null if the service has started, and otherwise an error message
 */
export async function handOverToSystemd(): Promise<string | null> {
  const { XDG_RUNTIME_DIR, APPIMAGE, DISPLAY, WAYLAND_DISPLAY } = process.env;
  if (process.platform !== 'linux' || !XDG_RUNTIME_DIR) return 'this user has no systemd';
  // Without a display, as in an ssh session, the kiosk would fail to start, and systemd would restart it forever.
  if (!DISPLAY && !WAYLAND_DISPLAY) return 'there is no display';
  try {
    await installUnit(buildUnitFile([APPIMAGE ?? process.execPath, ...listRestartArguments()], process.cwd(), process.env));
    await runCommand('systemctl', ['--user', 'start', SYSTEMD_UNIT], SYSTEMCTL_TIMEOUT_MS + FATAL_RESTART_DELAY_S * 1_000);
    // A start that the unit's condition has skipped counts as a success.
    const state = await runCommand('systemctl', ['--user', 'show', '--property=ActiveState', SYSTEMD_UNIT], SYSTEMCTL_TIMEOUT_MS);
    return state.includes('=inactive') ? 'systemd does not find the display' : null;
  } catch (error) {
    return (error as Error).message.trim();
  }
}
