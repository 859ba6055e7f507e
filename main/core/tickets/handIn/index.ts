export { readVisits } from '../gate/handIn';
export { type Common, type Comparing, type Facts, findValue, isSameValue, isTaken, type Verdict, type Visit } from './comparison';
export { type AnyFact, STEPS, type Step, type Words } from './row';
export { findRules, HAND_IN_TABLE, listFacts } from './tables';
