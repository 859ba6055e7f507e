import { useMutation } from '@tanstack/react-query';
import { CalendarDays, FolderOpen } from 'lucide-react';
import { useRef } from 'react';
import { CALENDAR_BYTES_MAX, CALENDAR_TIMEOUT_MS, type Calendar } from '../../shared/calendar/entry';
import { AppError, appError } from '../../shared/i18n/messages';
import { call } from '../api/call';
import { getSiteTime } from '../api/clock';
import { useDeviceRoute, windowMode } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatDate } from '../ui/format';
import { StatusLine } from '../ui/layout';

/** The first step of an import: choosing a file. In kiosk mode there is no file dialog, because it would give access to the desktop. */
export function CalendarChooser({ timeZone, onRead }: { timeZone: string; onRead: (calendar: Calendar, fileName: string) => void }) {
  const texts = messages.calendar;
  const input = useRef<HTMLInputElement>(null);
  const { data: files } = useDeviceRoute('calendars');
  const { mutate, isPending, error } = useMutation({
    mutationFn: async (file: File | string) => {
      const bytes =
        typeof file === 'string'
          ? Uint8Array.from(atob(await call('calendar', file)), (character) => character.charCodeAt(0))
          : // Read one byte more than the limit, so that an oversized file is detected.
            new Uint8Array(await file.slice(0, CALENDAR_BYTES_MAX + 1).arrayBuffer());
      return readInWorker(bytes, timeZone);
    },
    onSuccess: (calendar, file) => onRead(calendar, typeof file === 'string' ? file.replace(/.*[\\/]/, '') : file.name),
  });
  return (
    <>
      <p>{texts.intro}</p>
      {files?.length === 0 && <p className="calendar-none">{texts.noFiles}</p>}
      <ul className="stack scroll calendar-list">
        {files?.map(({ path, name, folder, modifiedAt }) => (
          <li key={path}>
            <button type="button" className="row-button flex-row" disabled={isPending} onClick={() => mutate(path)}>
              <CalendarDays aria-hidden="true" />
              <span className="row-text">
                <strong>{name}</strong>
                <span>{`${folder} · ${formatDate(modifiedAt, timeZone)}`}</span>
              </span>
            </button>
          </li>
        ))}
      </ul>
      {isPending && <StatusLine>{messages.common.wait}</StatusLine>}
      <ErrorLine error={error} />
      <DialogActions>
        {windowMode() !== 'counter' && (
          <>
            <Button
              icon={FolderOpen}
              kind={files?.length ? undefined : 'primary'}
              disabled={isPending}
              onClick={() => input.current?.click()}
            >
              {texts.browse}
            </Button>
            <input
              ref={input}
              type="file"
              accept=".ics,.ical,text/calendar"
              hidden
              onChange={({ target }) => {
                if (target.files?.[0]) mutate(target.files[0]);
                // Allow the same file to be chosen again.
                target.value = '';
              }}
            />
          </>
        )}
      </DialogActions>
    </>
  );
}

/** Reads a calendar in a web worker, which is stopped if it takes too long. Rejects with an AppError. */
function readInWorker(bytes: Uint8Array, timeZone: string): Promise<Calendar> {
  const worker = new Worker(new URL('./calendarWorker.ts', import.meta.url));
  return new Promise<Calendar>((resolve, reject) => {
    setTimeout(() => reject(appError('calendar_too_slow')), CALENDAR_TIMEOUT_MS);
    worker.onmessage = ({ data }) => ('calendar' in data ? resolve(data.calendar) : reject(new AppError(data.error)));
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage([bytes, timeZone, getSiteTime()]);
  }).finally(() => worker.terminate());
}
