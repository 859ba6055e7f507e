import type { KioskId } from '../../shared/ballot';
import { listKiosksIn } from '../../shared/domain/site/keys';
import { MEMBERS_MAX } from '../core/formats/values';
import type { Faults } from './faults';
import { checkIdle } from './idle';
import type { Random } from './random';
import type { Site } from './site';
import { assertRule } from './violation';

// A late phase of some random runs, in which machines join, with or without a vote, and kiosks are retired and stolen.

const PHASE_MS = 8_000;
const STEP_MS = 100;
const FAULT_MS = { min: 100, max: 3_000 };
const LIVENESS_MS = 150_000;
const NEWCOMERS_MAX = 2;
/** The probability of each event in one step. */
const CHANCE = { enrolment: 0.04, withdrawal: 0.01, theft: 0.04, addition: 0.03, crash: 0.02, cut: 0.02, buy: 0.2 };

/**
 * Enrols new machines and steals a kiosk, during crashes and cuts. The stolen kiosk keeps running. Once the faults have ended, the
 * reconcilers must complete every step, and then stop writing.
 * @param faults the faults of the network and the disks during the phase
 */
export function checkRoster(site: Site, random: Random, faults: Faults): void {
  restoreAll(site);
  checkIdle(site);
  const ids = site.checker.members.map(({ node }) => node);
  const isIntact = site.checker.members.every(({ node: kiosk, incarnation }) => site.kiosk(kiosk).member.incarnation === incarnation);
  if (!isIntact) return;
  const quietFaults = site.faults;
  site.faults = faults;
  const newcomers: KioskId[] = [];
  let victim: KioskId | null = null;
  for (const end = site.now + PHASE_MS; site.now < end; site.run(STEP_MS)) {
    const kiosk = random.pick(ids);
    const anyKiosk = random.pick([...ids, ...newcomers]);
    if (newcomers.length < NEWCOMERS_MAX && random.chance(CHANCE.enrolment)) {
      newcomers.push(site.addMachine());
      // Sometimes a second kiosk enrols a different machine under the same kiosk number.
      for (const inviter of random.chance(0.3) ? [kiosk, random.pick(ids)] : [kiosk])
        site.enrol(inviter, newcomers.at(-1)!, random.chance(0.7));
    }
    if (newcomers.length > 0 && random.chance(CHANCE.withdrawal))
      site.changeMembership(kiosk, random.pick(['remove', 'retire']), random.pick(newcomers));
    // Steal a kiosk only in a site of at least three, because a smaller site has no majority without it.
    if (victim === null && ids.length >= 3 && random.chance(CHANCE.theft)) victim = random.chance(0.3) ? site.leader() : anyKiosk;
    if (victim !== null && victim !== kiosk && random.chance(CHANCE.theft)) {
      site.lockOut(kiosk, victim);
      // Half of the time, skip the `stolen` command, as if the reporting kiosk had crashed before sending it or had no majority.
      if (random.chance(0.5)) site.submit(kiosk, { op: 'stolen', kiosks: [victim] });
    }
    if (victim !== null && random.chance(CHANCE.addition)) site.changeMembership(kiosk, 'add', victim);
    if (newcomers.length > 0 && random.chance(CHANCE.addition)) site.changeMembership(anyKiosk, 'add', random.pick(newcomers));
    if (random.chance(CHANCE.buy)) site.buy(anyKiosk);
    if (random.chance(CHANCE.crash)) site.crash(anyKiosk);
    else if (random.chance(CHANCE.cut)) site.isolate(anyKiosk, random.chance(0.5));
    else continue;
    site.runLater(random.int(FAULT_MS.min, FAULT_MS.max), () => restoreAll(site));
  }
  site.faults = quietFaults;
  restoreAll(site);
  const isDone = () => findUndoneStep(site, ids) === null;
  site.runUntil(isDone, LIVENESS_MS);
  checkIdle(site);
  // An enrolment that was still in flight may have entered the log only now.
  if (!isDone() && site.runUntil(isDone, LIVENESS_MS)) checkIdle(site);
  const undoneStep = findUndoneStep(site, ids);
  assertRule(undoneStep === null, 'liveness', undoneStep ?? '');
}

/** Starts every kiosk, and restores every link. */
export function restoreAll(site: Site): void {
  for (const id of site.kiosks.keys()) site.start(id);
  site.heal();
}

/** Describes a step of an enrolment or a theft that is still missing from the log, or returns null. `ids` are the original members. */
function findUndoneStep(site: Site, ids: readonly KioskId[]): string | null {
  const { members, model } = site.checker;
  const unentered = ids
    .flatMap((id) => (site.checker.isRevoked(id) ? [] : listKiosksIn(site.kiosk(id).keyring.keys, 'stolen')))
    .find((kiosk) => !model.stolen.has(kiosk));
  if (unentered !== undefined) return `the theft of kiosk ${unentered} is not in the log`;
  const stolenMember = members.find(({ node: kiosk }) => model.stolen.has(kiosk));
  if (stolenMember !== undefined) return `the stolen kiosk ${stolenMember.node} is still a member`;
  // The rival of a machine never starts.
  const joining = [...site.kiosks.values()].find(({ id, isAlive }) => isAlive && model.joining.has(id));
  return joining !== undefined && members.length < MEMBERS_MAX ? `kiosk ${joining.id} is still joining` : null;
}
