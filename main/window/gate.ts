import type { BrowserWindow, WebFrameMain } from 'electron';
import { IPC_CHANNELS, type IpcChannel } from '../../shared/channels';
import type { IpcReply, IpcResults } from '../../shared/ipc';
import type { Said } from '../../shared/said';
import { ipcMain } from './electron';
import { isOwnPage } from './pages';

/** Answers a request of the page. */
export type Answerer = <C extends IpcChannel>(channel: C, argument: unknown) => Promise<IpcReply<C>>;

/** Answers for the page's first picture. They change nothing. */
export type FirstAnswers = {
  readonly [C in 'kiosk:view' | 'kiosk:settings' | 'kiosk:till' | 'kiosk:window-mode']: () => IpcResults[C];
};

/** Tries to answer a request; null if it has to wait. */
type Turn = <C extends IpcChannel>(channel: C, argument: unknown) => Promise<IpcReply<C>> | null;

/** Receives the page's requests from the start. They wait until the kiosk can answer them. */
export class Gate {
  private turn: Turn = () => null;
  /** Waiting requests, oldest first. Each tries again and returns whether it still waits. */
  private waiting: readonly (() => boolean)[] = [];

  constructor(window: BrowserWindow) {
    for (const channel of IPC_CHANNELS) {
      ipcMain.handle(channel, async (event, argument: unknown) => {
        if (isOwnFrame(event.senderFrame, window)) {
          const answer = this.turn(channel, argument);
          if (answer !== null) return answer;
          return new Promise((resolve) => {
            const ask = () => {
              const late = this.turn(channel, argument);
              if (late !== null) resolve(late);
              return late === null;
            };
            this.waiting = [...this.waiting, ask];
          });
        }
        // The texts belong to the kiosk's code, which is not loaded yet when the window opens.
        const { said } = await import('../../shared/said');
        return { ok: false, error: said('foreign_page') };
      });
    }
  }

  /** From now on the page can draw the kiosk. Commands still wait until the gate is open. */
  show(first: FirstAnswers): void {
    // Arguments are checked by the schemas, which are not loaded yet. These requests have none.
    this.take((channel, argument) =>
      argument === undefined && isFirst(channel, first) ? Promise.resolve({ ok: true, value: first[channel]() }) : null,
    );
  }

  /** From now on this answers all requests. */
  open(answerer: Answerer): void {
    this.take(answerer);
  }

  /** The kiosk could not start: answers all requests with the reason. */
  refuse(error: Said): void {
    this.take(() => Promise.resolve({ ok: false, error }));
  }

  private take(turn: Turn): void {
    this.turn = turn;
    this.waiting = this.waiting.filter((ask) => ask());
  }
}

function isFirst(channel: IpcChannel, first: FirstAnswers): channel is keyof FirstAnswers {
  return Object.hasOwn(first, channel);
}

/** Whether a request comes from the page of this window itself, not from a frame inside it or another window. */
export function isOwnFrame(frame: WebFrameMain | null, window: BrowserWindow): boolean {
  return frame !== null && !window.isDestroyed() && frame === window.webContents.mainFrame && isOwnPage(frame.url);
}
