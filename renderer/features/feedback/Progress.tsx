import { useRef } from 'react';
import { useStore } from 'zustand';
import type { Progress } from '../../../shared/api/progress';
import { slowCallCount } from '../../api/call';
import { routeQuery, useQuery } from '../../api/queries';
import { messages } from '../../messages';
import { useLayoutEffect } from '../../ui/effects';

const POLL_MS = 300;

function useProgress(route: 'progress' | 'backupProgress'): Progress | null {
  const { data = null, isError } = useQuery({ ...routeQuery(route), refetchInterval: POLL_MS });
  return isError ? null : data;
}

/** Says what the kiosk is doing, and how far it has come, while the page has been waiting for any call for over a second. */
export function CallProgress() {
  return useStore(slowCallCount, (count) => count > 0) && <FloatingProgress />;
}

function FloatingProgress() {
  const progress = useProgress('progress');
  const popover = useRef<HTMLDivElement>(null);
  // Without a list of dependencies, because only a popover that is shown after a dialog lies above it.
  useLayoutEffect(() => {
    popover.current?.togglePopover(false);
    popover.current?.togglePopover(true);
  });
  return (
    progress && (
      <div ref={popover} className="progress-popover" popover="manual">
        <div className="job">
          <ProgressBar {...progress} />
        </div>
      </div>
    )
  );
}

/** The bar of the backup that is running. No call waits for that. */
export function BackupProgress() {
  const progress = useProgress('backupProgress');
  return progress && <ProgressBar {...progress} />;
}

function ProgressBar({ task, fraction }: Progress) {
  const texts = messages.common.progress;
  return (
    <div className="progress">
      <span>{texts.tasks[task]}</span>
      {fraction !== null && (
        <span className="numeric" aria-hidden="true">
          {texts.percent(Math.floor(100 * fraction))}
        </span>
      )}
      <progress aria-label={texts.tasks[task]} value={fraction ?? undefined} />
    </div>
  );
}
