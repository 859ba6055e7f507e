import { listScannerKeys } from '../../shared/testing/scanner';

/** Types a code and Enter as a scanner does. All keys have the same time, however busy the machine is. */
export function typeAsScanner(code: string): void {
  const now = performance.now();
  for (const key of listScannerKeys(`${code}\r`)) {
    const event = new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true });
    Object.defineProperty(event, 'timeStamp', { value: now });
    document.activeElement!.dispatchEvent(event);
  }
}
