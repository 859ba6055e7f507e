import { Snail } from 'lucide-react';
import { notify } from '../api/call';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';

/** The demo's switch for slow motion. It acts on all kiosks of the site. `isOn` comes from the view's `isSlowMotion`. */
export function SlowMotionSwitch({ isOn }: { isOn: boolean }) {
  const { name, on, off } = messages.demo.slowMotion;
  return (
    <button type="button" aria-pressed={isOn} onClick={ignoreDoubleTap(() => notify('setSlowMotion', isOn ? 'off' : 'on'))}>
      <strong>
        <Snail />
        {name}
      </strong>
      <span>{isOn ? on : off}</span>
    </button>
  );
}
