import { ExternalLink, X } from 'lucide-react';
import { isValidElement, type ReactElement, useRef, useState } from 'react';
import { call } from '../../api/call';
import { windowMode } from '../../api/queries';
import { isRepeatedTap } from '../../input/touch';
import { messages } from '../../messages';
import { IconButton } from '../../ui/Button';
import { useLayoutEffect } from '../../ui/effects';
import { type DisplayError, ErrorText, toDisplayError } from '../../ui/errors';
import { useOnReturn } from '../../ui/Kept';
import { type RowAction, RowButton } from '../../ui/List';
import { GOOD_NEWS_MS, useGoodNews } from '../../ui/useGoodNews';
import './toast.css';

/** It takes longer to note where a file is, or to open it. */
const SAVED_FILE_MS = 3 * GOOD_NEWS_MS;

interface ToastMessage {
  readonly content: string | ReactElement | DisplayError;
  /** The path of a saved file, for which the toast gets an Open button. */
  readonly file?: string;
  /** A button beside the text. While the button is enabled, the toast stays until it is closed. */
  readonly action?: RowAction | undefined;
  /** Set if something is still to be done, such as paying out a refund. */
  readonly stays?: boolean;
}

/** Gives each message a new button, which is guarded anew. */
let toastCount = 0;
let showToast: ((message: ToastMessage | null) => void) | null = null;

/** Shows the outcome of an action until the next tap. Unless it is an error or `stays`, it also goes away by itself. */
export function toast(content: ToastMessage['content'], options?: Omit<ToastMessage, 'content'>): void {
  toastCount += 1;
  showToast?.({ content, ...options });
}

export function hasOpenOffer(): boolean {
  return document.querySelector('.toast-offer') !== null;
}

export function hideToast(): void {
  showToast?.(null);
}

/**
 * Tells the style sheets how much room to leave for the toast: its height, and how far it reaches up from the bottom of the window. Returns
 * a function that gives the room back.
 */
function makeRoom(toast: HTMLElement): () => void {
  const { style, dataset } = document.documentElement;
  const measure = () => {
    const height = toast.offsetHeight;
    style.setProperty('--toast-height', `${height}px`);
    style.setProperty('--toast-reach', `${height === 0 ? 0 : innerHeight - toast.offsetTop}px`);
  };
  dataset.toast = '';
  measure();
  const observer = new ResizeObserver(measure);
  for (const element of [toast, document.body]) observer.observe(element);
  return () => {
    observer.disconnect();
    delete dataset.toast;
  };
}

/** Displays the message passed to `toast()`. The screen and its dialogs make room for it (toast.css), so it covers nothing. */
export function Toast() {
  const [message, setMessage] = useState<ToastMessage | null>(null);
  const popover = useRef<HTMLDivElement>(null);
  const isOffer = message?.action !== undefined && !message.action.disabled;
  useOnReturn(() => setMessage(null));
  useLayoutEffect(() => {
    showToast = setMessage;
    popover.current?.togglePopover(message !== null);
    const freeRoom = message && makeRoom(popover.current!);
    const hide = (click: MouseEvent) => {
      // Ignore the second tap of a double tap, which would hide the toast before anybody has read it.
      if (!isRepeatedTap(click) && !isOffer && !(click.target as Element).closest('.toast button')) setMessage(null);
    };
    document.addEventListener('click', hide, true);
    return () => {
      document.removeEventListener('click', hide, true);
      freeRoom?.();
      showToast = null;
    };
  }, [message, isOffer]);
  const { content = '', file, action, stays } = message ?? {};
  const isSuccess = typeof content === 'string' || isValidElement(content);
  useGoodNews(isSuccess && !stays ? message : null, hideToast, file === undefined ? GOOD_NEWS_MS : SAVED_FILE_MS);
  return (
    <div className="toast-dock" aria-live="polite">
      <div
        ref={popover}
        className={['toast', action && 'guards-taps', isOffer && 'toast-offer'].filter(Boolean).join(' ')}
        popover="manual"
      >
        <p className={`job ${isSuccess ? 'job-good' : 'job-bad'}`}>
          <span data-testid="toast">{isSuccess ? content : <ErrorText error={content as DisplayError} />}</span>
          {isOffer && <IconButton icon={X} label={messages.common.close} kind="quiet" onClick={hideToast} />}
          {action && <RowButton key={toastCount} {...action} />}
          {file !== undefined && <OpenButton file={file} onError={(error) => toast(toDisplayError(error))} />}
        </p>
      </div>
    </div>
  );
}

/** Returns the action that opens a saved file in its default application. There is none when the app runs full-screen at a counter. */
export function offerToOpen(file: string, onError: (error: unknown) => void): RowAction | undefined {
  if (windowMode() === 'counter') return undefined;
  return { label: messages.common.open, icon: ExternalLink, onClick: () => void call('openFile', file).catch(onError) };
}

/** The button for `offerToOpen`. */
export function OpenButton({ file, onError }: { file: string; onError: (error: unknown) => void }) {
  const action = offerToOpen(file, onError);
  return action && <RowButton {...action} />;
}
