// The entry point of the thread that writes workbooks.
import os from 'node:os';
import { parentPort } from 'node:worker_threads';
import { serveWorkbooks } from '../../reports/exports/workbook/thread';
import { writeXlsx } from '../../reports/exports/workbook/xlsx';

// Sales come first. Only on Linux does a priority apply to one thread, and not to the whole kiosk.
const { PRIORITY_BELOW_NORMAL } = os.constants.priority;
if (process.platform === 'linux' && os.getPriority() < PRIORITY_BELOW_NORMAL) os.setPriority(PRIORITY_BELOW_NORMAL);

serveWorkbooks(parentPort!, writeXlsx);
