import { ExternalLink } from 'lucide-react';
import { call } from '../api/call';
import { windowMode } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';

/** Opens a saved file in the desktop's program for it. A window that is locked to the counter has no such button. */
export function OpenButton({ file, onError }: { file: string; onError: (error: unknown) => void }) {
  if (windowMode() === 'counter') return null;
  return (
    <Button icon={ExternalLink} onClick={() => void call('openFile', file).catch(onError)}>
      {messages.common.open}
    </Button>
  );
}
