/**
 * The value of `--name=value` on this program's command line; '' without it. `app.commandLine` can't be used: since Electron 36 it is for
 * Chromium's own switches, and it changes paths to lower case.
 */
export function switchValue(name: string): string {
  const start = `--${name}=`;
  return process.argv.findLast((argument) => argument.startsWith(start))?.slice(start.length) ?? '';
}
