import { readSheets } from '../../shared/guestFiles/tables';
import { serveInWorker } from '../features/files/workers';

serveInWorker(readSheets);
