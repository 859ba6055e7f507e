import type { WindowMode } from '../../shared/ipc';
import { bridge, unwrap } from './bridge';

let mode: WindowMode = 'plain';

/** Call this before the first screen is drawn. The mode never changes afterwards. */
export async function loadWindowMode(): Promise<void> {
  mode = await unwrap(bridge.windowMode()).catch(() => mode);
}

export function windowMode(): WindowMode {
  return mode;
}
