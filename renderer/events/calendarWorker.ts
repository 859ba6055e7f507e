import { readCalendar } from '../../shared/calendar/read';
import { describeError } from '../../shared/i18n/messages';

// The web worker of `readInWorker`. It is the only part of the page that loads ical.js.
self.onmessage = ({ data }: MessageEvent<Parameters<typeof readCalendar>>) => {
  try {
    self.postMessage({ calendar: readCalendar(...data) });
  } catch (error) {
    self.postMessage({ error: describeError(error) });
  }
};
