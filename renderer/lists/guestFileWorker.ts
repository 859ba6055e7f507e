import { readSheets } from '../../shared/guestFiles/tables';
import { serveInWorker } from '../features/workers';

serveInWorker(readSheets);
