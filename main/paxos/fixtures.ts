/** Values for the tests of this folder. The test application has two commands, `buy` and `cancel`. */
import type { Ballot } from '../../shared/ballot';
import type { Command, Member, Value } from './values';

export const PAGE_BYTES = 256 * 1024;

export function member(kiosk: number, incarnation = `incarnation${kiosk}`): Member {
  return { kiosk, incarnation, name: `Kiosk ${kiosk}`, host: '127.0.0.1', port: 7400 + kiosk, priority: 0 };
}

export function ballot(round: number, kiosk = 1): Ballot {
  return { round, priority: 0, kiosk, incarnation: `incarnation${kiosk}` };
}

export function buy(requestId: string, kiosk = 1, clerk = 'ann'): Command & { readonly clerk: string } {
  return { op: 'buy', requestId, kiosk, clerk };
}

export function cancel(requestId: string, kiosk: number, target: string): Command & { readonly target: string } {
  return { op: 'cancel', requestId, kiosk, target };
}

export function batch(requestId: string): Value {
  return { kind: 'batch', at: 0, commands: [buy(requestId)] };
}

export function bootstrap(...kiosks: number[]): Value {
  return { kind: 'founding', uid: '', members: kiosks.map((kiosk) => member(kiosk)), version: 1 };
}

/** Returns an entry that sets the members to `kiosks` by adding the last of them. */
export function change(requestId: string, ...kiosks: number[]): Value {
  const command = { op: 'change', requestId, kiosk: 1, change: { kind: 'add', kiosk: kiosks.at(-1)! } } as const;
  return { kind: 'configuration', command, members: kiosks.map((kiosk) => member(kiosk)) };
}
