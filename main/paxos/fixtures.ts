/** Values for the tests of this folder. A command of the test application is just a name. */
import type { Ballot } from '../../shared/ballot';
import type { Member, Value } from './values';

export const PAGE_BYTES = 256 * 1024;

export function member(id: number, incarnation = `incarnation${id}`): Member {
  return { node: id, incarnation, name: `Kiosk ${id}`, host: '127.0.0.1', port: 7400 + id, priority: 0 };
}

export function ballot(round: number, id = 1): Ballot {
  return { round, priority: 0, node: id, incarnation: `incarnation${id}` };
}

export function command(name: string): Value & { readonly name: string } {
  return { kind: 'command', name };
}

export function bootstrap(...ids: number[]): Value {
  return { kind: 'bootstrap', uid: '', members: ids.map((id) => member(id)) };
}

export function configuration(...ids: number[]): Value {
  return { kind: 'configuration', members: ids.map((id) => member(id)) };
}
