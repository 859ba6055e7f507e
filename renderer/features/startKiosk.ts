import { notify } from '../api/call';
import { messages } from '../messages';
import { toast } from './Toast';

/**
 * Asks `npm start` to open a kiosk of the demo. The request may be for a kiosk that is still running, because this window can't tell an
 * unplugged kiosk from one that has crashed.
 */
export function startKiosk(id: number): void {
  notify('startKiosk', id);
  toast(messages.demo.starting(id));
}
