import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

const execFileAsync = promisify(execFile);
const CUPSD = '/usr/sbin/cupsd';
const CUPSENABLE = '/usr/sbin/cupsenable';
const LPADMIN = '/usr/sbin/lpadmin';
const START_TIMEOUT_MS = 30_000;
const POLL_MS = 20;
/** Debian's CUPS runs its backends as this user when root starts it. */
const LP_USER = { uid: 7, gid: 7 };
const TOOLS = [CUPSD, CUPSENABLE, LPADMIN, '/usr/bin/pdftotext', '/usr/bin/pdftoppm', '/usr/bin/zbarimg'];

/**
 * What the simulated printer does with the next page: print it, wait without paper, fail, stop the queue, cancel the job, or die after
 * half of the page. With `filter` its driver fails, and with `exit N` its backend ends with that status. With `state R` it reports the
 * reason R, and waits as it does without paper. With `retry` it has no paper, and asks CUPS to try again later.
 */
export type PrinterMode = 'ok' | 'paper' | 'fail' | 'stop' | 'cancel' | 'half' | 'filter' | 'retry' | `exit ${number}` | `state ${string}`;

/** Returns why the tests that need CUPS must be skipped on this machine, or null if they can run. */
export function cupsSkipReason(): string | null {
  if (process.platform !== 'linux') return 'a private CUPS is only set up on Linux';
  const missingFiles = TOOLS.filter((file) => !existsSync(file));
  return missingFiles.length === 0
    ? null
    : `not installed here: ${missingFiles.join(', ')} (on Debian: cups-daemon, cups-client, poppler-utils, zbar-tools)`;
}

/** A CUPS server for tests, with two printers. They write their pages to a folder, and fail as `setMode` tells them to. */
export class TestCupsServer {
  private child: ChildProcess | null = null;

  private constructor(
    readonly folder: string,
    /** Value for CUPS_SERVER. */
    readonly socket: string,
  ) {}

  static async start(printers: readonly string[] = ['front', 'back']): Promise<TestCupsServer> {
    const folder = await mkdtemp(path.join(os.tmpdir(), 'qk-cups-'));
    const cups = new TestCupsServer(folder, path.join(folder, 'cups.sock'));
    await cups.configure(printers);
    await cups.run();
    return cups;
  }

  /** Starts the daemon. Also works after `kill`. */
  async run(): Promise<void> {
    await rm(this.socket, { force: true });
    const args = ['-f', '-c', path.join(this.folder, 'cupsd.conf'), '-s', path.join(this.folder, 'cups-files.conf')];
    this.child = spawn(CUPSD, args, { stdio: 'ignore' });
    const deadline = Date.now() + START_TIMEOUT_MS;
    while (!existsSync(this.socket)) {
      if (this.child.exitCode !== null || Date.now() > deadline) throw new Error(`cupsd did not start:\n${await this.log()}`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  /** Kills the daemon, as in a power cut. A page that is being printed is cut off. */
  async kill(): Promise<void> {
    const child = this.child!;
    if (child.exitCode === null && child.signalCode === null) {
      const exitEvent = once(child, 'exit');
      child.kill('SIGKILL');
      await exitEvent;
    }
    // The backend processes outlive the daemon, so they must be killed separately.
    for (const name of await readdir('/proc')) {
      const command = /^\d+$/.test(name) ? await readFile(`/proc/${name}/cmdline`, 'utf8').catch(() => '') : '';
      if (!command.includes(path.join(this.folder, 'bin', 'backend'))) continue;
      try {
        process.kill(Number(name), 'SIGKILL');
      } catch (error) {
        // A backend's subshells have the same command line, and end by themselves.
        if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
      }
    }
  }

  /** Deletes all jobs. Call it only while the daemon is not running. */
  async clearJobs(): Promise<void> {
    for (const name of ['spool', 'cache']) {
      await rm(path.join(this.folder, name), { recursive: true, force: true });
      await mkdir(path.join(this.folder, name));
    }
    await this.chownFolders();
  }

  async stop(): Promise<void> {
    await this.kill();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 50 });
  }

  /** Sets what the simulated printers do with the next page. */
  async setMode(mode: PrinterMode): Promise<void> {
    const file = path.join(this.folder, 'mode');
    await writeFile(`${file}.new`, mode);
    await chmod(`${file}.new`, 0o644);
    await rename(`${file}.new`, file);
  }

  /** Returns the paths of the fully printed pages, oldest first. Each file name ends with the name of its job. */
  async printedPages(): Promise<readonly string[]> {
    const outputFolder = path.join(this.folder, 'out');
    const names = (await readdir(outputFolder)).filter((name) => name.endsWith('.pdf'));
    return names.sort().map((name) => path.join(outputFolder, name));
  }

  /** Runs one of CUPS's own programs, such as `lpadmin`, against this server. Resolves with its output. */
  async admin(program: string, ...args: readonly string[]): Promise<string> {
    const env = { ...process.env, PATH: '/usr/sbin:/usr/bin', CUPS_SERVER: this.socket };
    return (await execFileAsync(program, args, { env })).stdout;
  }

  async enablePrinter(printer: string): Promise<void> {
    await this.admin(CUPSENABLE, printer);
  }

  /** Sets options of a printer, such as `printer-error-policy=retry-job`. With `printer-op-policy=no-cancel`, no job can be cancelled. */
  async setOptions(printer: string, ...options: readonly string[]): Promise<void> {
    await this.admin(LPADMIN, '-p', printer, ...options.flatMap((option) => ['-o', option]));
  }

  async removePrinter(printer: string): Promise<void> {
    await this.admin(LPADMIN, '-x', printer);
  }

  /** Adds or replaces a printer. `paper` is the name and the size in points that its driver has for its default paper, or null for no driver. */
  async addPrinter(printer: string, paper: PpdPaper | null): Promise<void> {
    const file = path.join(this.folder, 'new.ppd');
    if (paper !== null) await writeFile(file, buildPpd(paper));
    await this.admin(LPADMIN, '-p', printer, '-E', '-v', `kiosktest:/${printer}`, ...(paper === null ? [] : ['-P', file]));
  }

  log(): Promise<string> {
    return readFile(path.join(this.folder, 'error_log'), 'utf8').catch(() => '');
  }

  private async configure(printers: readonly string[]): Promise<void> {
    const resolvePath = (...segments: string[]) => path.join(this.folder, ...segments);
    // Set the mode explicitly, because CUPS refuses to run a backend from a group-writable folder.
    for (const name of ['etc/ppd', 'cache', 'state/certs', 'spool', 'bin/backend', 'bin/filter', 'tmp', 'out'])
      await mkdir(resolvePath(name), { recursive: true, mode: 0o755 });
    for (const kind of ['daemon', 'notifier'])
      if (existsSync(`/usr/lib/cups/${kind}`)) await symlink(`/usr/lib/cups/${kind}`, resolvePath('bin', kind));
    await writeFile(resolvePath('cups-files.conf'), this.filesConf());
    await writeFile(resolvePath('cupsd.conf'), daemonConf(this.socket));
    await writeFile(resolvePath('bin/backend/kiosktest'), backendScript(this.folder), { mode: 0o755 });
    await writeFile(resolvePath('bin/filter/kiosktest'), filterScript(this.folder), { mode: 0o755 });
    await writeFile(resolvePath('etc/printers.conf'), printers.map((name, index) => printerConf(name, index === 0)).join(''));
    for (const name of printers) await writeFile(resolvePath('etc/ppd', `${name}.ppd`), buildPpd(['Roll80', 227, 842]));
    await this.setMode('ok');
    await this.chownFolders();
  }

  /** Makes the backends' user the owner of the folders. This is needed only when running as root. */
  private async chownFolders(): Promise<void> {
    if (process.getuid?.() !== 0) return;
    await chmod(this.folder, 0o755);
    for (const name of ['out', 'tmp', 'spool', 'cache', 'state', 'state/certs'])
      await chown(path.join(this.folder, name), LP_USER.uid, LP_USER.gid);
  }

  private filesConf(): string {
    const resolvePath = (name: string) => path.join(this.folder, name);
    return `ServerRoot ${resolvePath('etc')}
RequestRoot ${resolvePath('spool')}
CacheDir ${resolvePath('cache')}
StateDir ${resolvePath('state')}
ServerBin ${resolvePath('bin')}
TempDir ${resolvePath('tmp')}
AccessLog ${resolvePath('access_log')}
ErrorLog ${resolvePath('error_log')}
PageLog ${resolvePath('page_log')}
Sandboxing relaxed
SystemGroup ${execFileSync('id', ['-gn'], { encoding: 'utf8' }).trim()}
${process.getuid?.() === 0 ? 'User lp\nGroup lp' : ''}
`;
  }
}

function daemonConf(socket: string): string {
  return `Listen ${socket}
LogLevel debug
MaxLogSize 0
Browsing No
WebInterface No
DirtyCleanInterval 0
JobRetryInterval 1
PreserveJobHistory Yes
PreserveJobFiles No
DefaultAuthType None
<Location />
  Order allow,deny
  Allow all
</Location>
<Policy default>
  JobPrivateAccess all
  JobPrivateValues none
  SubscriptionPrivateAccess all
  SubscriptionPrivateValues none
  <Limit All>
    Order allow,deny
    Allow all
  </Limit>
</Policy>
<Policy no-cancel>
  JobPrivateAccess all
  JobPrivateValues none
  <Limit Cancel-Job>
    Require user nobody
  </Limit>
  <Limit All>
    Order allow,deny
    Allow all
  </Limit>
</Policy>
`;
}

function printerConf(name: string, isDefault: boolean): string {
  return `<${isDefault ? 'DefaultPrinter' : 'Printer'} ${name}>
Info The ${name} printer
DeviceURI kiosktest:/${name}
State Idle
Accepting Yes
Shared No
ErrorPolicy ${name === 'back' ? 'abort-job' : 'stop-printer'}
OpPolicy default
</Printer>
`;
}

/** Returns a CUPS backend script that saves each page in a file named after the time and the job, or fails as `setMode` has requested. */
function backendScript(folder: string): string {
  return `#!/bin/sh
# job-id user title copies options [file]
[ $# -lt 5 ] && { echo 'direct kiosktest "Unknown" "Simulated printer"'; exit 0; }
mode() { cat ${folder}/mode; }
whole() { cat "$page" > "${folder}/out/.part" && mv "${folder}/out/.part" "${folder}/out/$(date +%s%N)-$1.pdf"; rm -f "$page"; }
page=${folder}/tmp/page-$$
cat "\${6:--}" > "$page"
# The filter has failed. Like a real backend, this one then sends nothing, and reports no error.
[ -s "$page" ] || exit 0
first=$(mode)
case $first in
  paper | state*)
    [ "$first" = paper ] && reason=media-empty-error || reason=\${first#state }
    trap 'echo "STATE: -$reason" >&2; exit 1' TERM
    echo "STATE: +$reason" >&2
    while [ "$(mode)" = "$first" ]; do sleep 0.05; done
    echo "STATE: -$reason" >&2 ;;
  retry) echo "STATE: +media-empty-error" >&2; exit 6 ;;
  *) echo "STATE: -media-empty-error" >&2 ;;
esac
last=$(mode)
case $last in
  exit*) echo "ERROR: the backend gave up" >&2; $last ;;
  ok | filter) whole "$3"; exit 0 ;;
  fail) echo "ERROR: the printer is on fire" >&2; exit 1 ;;
  stop) echo "ERROR: the cover is open" >&2; exit 4 ;;
  cancel) exit 5 ;;
  half) head -c 500 "$page" > "${folder}/out/$(date +%s%N)-$3.half"; kill -SEGV $$ ;;
esac
`;
}

/** Returns a CUPS filter script that passes each page on unchanged, unless the mode is `filter`. */
function filterScript(folder: string): string {
  return `#!/bin/sh
[ "$(cat ${folder}/mode)" = filter ] && { echo "ERROR: the driver is broken" >&2; exit 1; }
exec cat "\${6:--}"
`;
}

type PpdPaper = readonly [name: string, width: number, height: number];

const buildPpd = ([name, width, height]: PpdPaper) => `*PPD-Adobe: "4.3"
*FormatVersion: "4.3"
*FileVersion: "1.0"
*LanguageVersion: English
*LanguageEncoding: ISOLatin1
*PCFileName: "KIOSK.PPD"
*Product: "(Kiosk)"
*Manufacturer: "Kiosk"
*ModelName: "Kiosk"
*ShortNickName: "Kiosk"
*NickName: "Kiosk simulated printer"
*PSVersion: "(3010.000) 0"
*LanguageLevel: "3"
*cupsFilter2: "application/pdf application/pdf 0 kiosktest"
*OpenUI *PageSize: PickOne
*OrderDependency: 10 AnySetup *PageSize
*DefaultPageSize: ${name}
*PageSize ${name}/${name}: "<</PageSize[${width} ${height}]>>setpagedevice"
*CloseUI: *PageSize
*OpenUI *PageRegion: PickOne
*OrderDependency: 10 AnySetup *PageRegion
*DefaultPageRegion: ${name}
*PageRegion ${name}/${name}: "<</PageSize[${width} ${height}]>>setpagedevice"
*CloseUI: *PageRegion
*DefaultImageableArea: ${name}
*ImageableArea ${name}/${name}: "0 0 ${width} ${height}"
*DefaultPaperDimension: ${name}
*PaperDimension ${name}/${name}: "${width} ${height}"
*CustomPageSize True: "pop pop pop <</PageSize[5 -2 roll]/ImagingBBox null>>setpagedevice"
*ParamCustomPageSize Width: 1 points 36 1000
*ParamCustomPageSize Height: 2 points 36 1000
*ParamCustomPageSize WidthOffset: 3 points 0 0
*ParamCustomPageSize HeightOffset: 4 points 0 0
*ParamCustomPageSize Orientation: 5 int 0 0
*VariablePaperSize: True
`;
