import { ExternalLink } from 'lucide-react';
import { call } from '../api/call';
import { windowMode } from '../api/queries';
import { messages } from '../messages';

/** Opens a saved file in the desktop's program for it. A window that is locked to the counter has no such button. */
export function OpenButton({ file, onError }: { file: string; onError: (error: unknown) => void }) {
  if (windowMode() === 'counter') return null;
  return (
    <button type="button" className="button" onClick={() => void call('openFile', file).catch(onError)}>
      <ExternalLink aria-hidden="true" />
      {messages.exports.open}
    </button>
  );
}
