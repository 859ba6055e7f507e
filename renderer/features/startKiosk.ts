import { notify } from '../api/call';
import { messages } from '../messages';
import { toast } from './Toast';

/**
 * Asks `npm start` to open a kiosk of the demo. That kiosk may be running already, because this window can't tell an unplugged kiosk from
 * one that has crashed.
 */
export function startKiosk(id: number): void {
  notify('startKiosk', id);
  toast(messages.demo.starting(id));
}
