import type { Identity } from './inputs';
import type { Member } from './types';

/** A vote belongs to one incarnation of a kiosk: after its data were lost, a kiosk's new votes must not add to its old ones. */
export type VoterKey = string;

export function voterKey({ kiosk, incarnation }: Identity): VoterKey {
  return `${kiosk}:${incarnation}`;
}

export function sameIdentity(a: Identity, b: Identity): boolean {
  return a.kiosk === b.kiosk && a.incarnation === b.incarnation;
}

export function isMember(members: readonly Member[], identity: Identity): boolean {
  return members.some((member) => sameIdentity(member, identity));
}

/** Majority size: any two majorities overlap. */
export function majoritySize(members: readonly Member[]): number {
  return Math.floor(members.length / 2) + 1;
}

/** True if the voters include a majority of the members. Other voters and old incarnations count for nothing. */
export function isMajority(members: readonly Member[], voters: ReadonlySet<VoterKey>): boolean {
  return members.filter((member) => voters.has(voterKey(member))).length >= majoritySize(members);
}
