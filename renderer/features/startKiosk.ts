import { notify } from '../api/call';
import { messages } from '../messages';
import { toast } from './Toast';

/** Asks `npm start` to open a kiosk of the demo. From here, a kiosk that is only unplugged looks like one that has crashed. */
export function startKiosk(id: number): void {
  notify('startKiosk', id);
  toast(messages.demo.starting(id));
}
