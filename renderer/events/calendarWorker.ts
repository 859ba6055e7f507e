import { readCalendar } from '../../shared/calendar/read';
import { describeError } from '../../shared/i18n/messages';

// A web worker that parses a calendar file for `readInWorker` (CalendarChooser.tsx). No other part of the page loads ical.js.
self.onmessage = ({ data }: MessageEvent<Parameters<typeof readCalendar>>) => {
  try {
    self.postMessage({ calendar: readCalendar(...data) });
  } catch (error) {
    self.postMessage({ error: describeError(error) });
  }
};
