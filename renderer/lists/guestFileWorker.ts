import { readGuestFile } from '../../shared/guestFiles/read';
import { serveInWorker } from '../features/workers';

// Only the headers and the codes come back from this worker.
serveInWorker(readGuestFile);
