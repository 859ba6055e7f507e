const TOOL_SWITCH = '--tool';

/** Returns the arguments after `--tool`, which selects one of the operator's command-line tools. Returns null if `--tool` is not given. */
export function findToolArguments(argv: readonly string[]): readonly string[] | null {
  const index = argv.indexOf(TOOL_SWITCH);
  return index === -1 ? null : argv.slice(index + 1);
}

/**
 * Returns the value of `--name=value` on this program's command line, or '' if it is not there. `app.commandLine` can't be used: since
 * Electron 36 it holds only Chromium's own switches, and it changes paths to lower case.
 */
export function readSwitch(name: string): string {
  const prefix = `--${name}=`;
  return process.argv.findLast((argument) => argument.startsWith(prefix))?.slice(prefix.length) ?? '';
}
