import type { MessagePort, Worker } from 'node:worker_threads';
import { createBirpc } from 'birpc';
import type { IpcReply, Update, WindowMode } from '../../../shared/api/ipc';
import type { Catalogue } from '../../../shared/i18n/catalogue';
import type { Language } from '../../../shared/i18n/languages';
import type { KioskArguments } from '../../cli/kioskArguments';
import type { RunningKiosk } from '../../kiosk';
import type { DocumentPrinter, Spooler } from '../../printing';
import type { Desktop } from '../../requests/routes';
import type { Installation } from '../../site/installation';
import type { Result } from '../../site/load';

/**
 * The main process has two threads. The kiosk runs in a worker thread, where no window or dialog can delay its heartbeats and votes.
 * Only the main thread can use Electron. This file lists what each can ask of the other.
 */

export interface StartOptions {
  readonly args: KioskArguments;
  readonly installed: Installation | null;
  readonly mode: WindowMode;
  readonly systemLanguage: Language;
}

/** The functions of the kiosk's thread (`worker.ts`). */
export interface KioskThread {
  /** Starts the kiosk. After a failure it may be called again. */
  start(options: StartOptions): Promise<Result<RunningKiosk['ready']>>;
  /** Responds to a call of the page. */
  call(route: unknown, argument: unknown): Promise<IpcReply>;
  isSelling(): boolean;
  /** The call shows that the main thread is running, and the response that this one is. */
  ping(): void;
  slept(): void;
  stop(): void;
}

/** The functions of the main thread (`kiosk.ts`). Those of the spooler are used on Windows only. */
export interface MainThread extends Desktop, Omit<Spooler, 'follows'> {
  log(line: string): void;
  /** The data folder is locked, so a log file may be opened in it. */
  onFolder(folder: string): void;
  /** The kiosk is still starting, but these routes can be called. */
  onStartRoutes(routes: readonly string[]): void;
  onUpdate(route: string, update: Update): void;
  onMenuTexts(texts: Catalogue['menu']): void;
  onStopping(): void;
  onStopped(status: number): void;
  printToPdf: DocumentPrinter;
}

/**
 * Serves the `local` functions to the other thread, and returns those of that thread. Calls arrive in order, and have no time limit of
 * their own. Arguments and results are copied; an error keeps its message but not its class.
 */
export function connectThreads<Remote extends object, Local extends object>(port: MessagePort | Worker, local: Local) {
  return createBirpc<Remote, Local>(local, {
    post: (message) => port.postMessage(message),
    on: (listener) => port.on('message', listener),
    timeout: -1,
  });
}
