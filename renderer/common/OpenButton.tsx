import { ExternalLink } from 'lucide-react';
import { messages } from '../messages';
import { bridge, unwrap } from './bridge';
import { windowMode } from './windowMode';

/** Opens a saved file in the desktop's program for it. A window that is locked to the counter has no such button. */
export function OpenButton({ file, onError }: { file: string; onError: (error: unknown) => void }) {
  if (windowMode() === 'counter') return null;
  return (
    <button type="button" className="button" onClick={() => void unwrap(bridge.openFile(file)).catch(onError)}>
      <ExternalLink aria-hidden="true" />
      {messages.exports.open}
    </button>
  );
}
