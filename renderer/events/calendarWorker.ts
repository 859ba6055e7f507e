import { readCalendar } from '../../shared/calendar/read';
import { serveInWorker } from '../features/files/workers';

// No other part of the page loads ical.js.
serveInWorker(readCalendar);
