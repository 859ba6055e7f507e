/** Values for the tests of this folder. A command of the test application is just a name. */
import type { Ballot } from '../../shared/ballot';
import type { Member, Value } from './values';

export const PAGE_BYTES = 256 * 1024;

export function member(kiosk: number, incarnation = `incarnation${kiosk}`): Member {
  return { kiosk, incarnation, name: `Kiosk ${kiosk}`, host: '127.0.0.1', port: 7400 + kiosk, priority: 0 };
}

export function ballot(round: number, kiosk = 1): Ballot {
  return { round, priority: 0, kiosk, incarnation: `incarnation${kiosk}` };
}

export function command(name: string): Value & { readonly name: string } {
  return { kind: 'command', name };
}

export function bootstrap(...kiosks: number[]): Value {
  return { kind: 'founding', uid: '', members: kiosks.map((kiosk) => member(kiosk)), version: 1 };
}

export function configuration(...kiosks: number[]): Value {
  return { kind: 'configuration', members: kiosks.map((kiosk) => member(kiosk)) };
}
