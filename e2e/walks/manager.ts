import type { Random } from '../../main/simulator/random';
import type { StatusResponse } from '../../shared/commands/site/status';
import { errors } from '../../shared/i18n/en/errors';
import { hasLeader } from './steps';
import { type Kiosk, type Log, type Venue, waitFor } from './venue';

/** A manager who needs more procedures than this is going round in circles. */
const PROCEDURES_MAX = 40;

type Statuses = ReadonlyMap<Kiosk, StatusResponse>;
type Procedure = () => Promise<unknown>;

/**
 * Brings a site back to one log. The manager decides what only a person can: which machines are gone, and which log to keep. The machines of
 * the other logs start over. All else is done only when a kiosk's `status` names it as the remedy. The manager takes no
 * notes, and accepts what is proposed.
 */
export class Manager {
  /** The kiosk whose log is kept, or null if none that is left has a log. */
  private keeper: Kiosk | null = null;
  /** The kiosks that are gone, and whose data folders turn up. */
  private readonly found = new Set<Kiosk>();
  private readonly retired = new Set<Kiosk>();
  private statuses: Statuses = new Map();

  constructor(
    private readonly venue: Venue,
    private readonly random: Random,
  ) {}

  /** Resolves with the kept log once all running kiosks sell from it. @throws Error if the remedies don't lead there */
  async putInOrder(): Promise<Log> {
    const { venue, random } = this;
    venue.note('== the manager puts things in order');
    await venue.mend();
    await Promise.all(venue.off.map((kiosk) => (random.chance(0.5) ? venue.giveUp(kiosk) : venue.switchOn(kiosk))));
    for (const kiosk of venue.kiosks) if (kiosk.end === 'gone' && random.chance(0.5)) this.found.add(kiosk);
    for (let count = 0; count < PROCEDURES_MAX; count += 1) {
      const procedure = await waitFor(async () => {
        this.statuses = await venue.survey();
        return this.chooseProcedure();
      });
      if (procedure === 'done') return this.keeper!.log;
      if (procedure === undefined) break;
      await procedure();
    }
    const lines = [...this.statuses].map(
      ([kiosk, { leader, members, connected, applied, notSelling, remedy, lost, awaitingVote, reserve }]) =>
        `${kiosk}: ${JSON.stringify({ notSelling, remedy, leader, members, connected, applied, lost, awaitingVote, reserve })}`,
    );
    throw new Error(`the remedies don't lead to one site that sells:\n${lines.join('\n')}`);
  }

  /** Returns undefined if there is nothing to do but wait. */
  private chooseProcedure(): Procedure | 'done' | undefined {
    const { venue, random, statuses } = this;
    const holders = venue.running.filter((kiosk) => kiosk.revoked === null && statuses.get(kiosk)!.applied > 0);
    if (this.keeper === null && holders.length > 0) {
      this.keeper = random.pick(holders);
      venue.note(`log ${this.keeper.log.name} is kept`);
    }
    const kept = venue.running.filter(({ log }) => log === this.keeper?.log);
    const offices = kept.filter((kiosk) => kiosk.revoked === null && hasLeader(statuses.get(kiosk)!));
    if (offices.length > 0) return this.tidy(kept, () => random.pick(offices));
    // While the machines of another log run, they may stop this one's remedy.
    const others = venue.running.filter((kiosk) => (this.keeper === null ? kiosk.revoked !== null : !kept.includes(kiosk)));
    if (others.length > 0) return () => Promise.all(others.map((kiosk) => venue.switchOff(kiosk, 'SIGTERM')));
    if (this.keeper === null) return this.restore();
    // The kiosks with the longest log know best who the voters are. Only one of them may know of a theft.
    const longest = Math.max(...holders.map((kiosk) => statuses.get(kiosk)!.applied));
    const best = holders.find((kiosk) => {
      const status = statuses.get(kiosk)!;
      return status.applied === longest && status.remedy === 'recover' && !venue.hasVoters(kiosk, status);
    });
    if (best === undefined) return undefined;
    return () => {
      this.keeper = best;
      return venue.recover(best);
    };
  }

  /** If no kiosk is left that could name the remedy, the manager needs none to tell. */
  private restore(): Procedure | undefined {
    const { venue, statuses } = this;
    const asking = venue.running.find((kiosk) => statuses.get(kiosk)!.remedy === 'restore');
    if (asking === undefined && venue.running.length > 0) return undefined;
    const machine = asking?.machine ?? venue.freeMachines[0] ?? venue.off[0]!.machine;
    return async () => {
      this.keeper = await venue.restore(venue.backups.at(-1)!, machine);
    };
  }

  /** Chooses what to do while the kept log has a leader. `pickOffice` returns a kiosk that reaches it. */
  private tidy(kept: readonly Kiosk[], pickOffice: () => Kiosk): Procedure | 'done' | undefined {
    const { venue, random, statuses } = this;
    // A kiosk that has a leader names that remedy only while another log is in sight, and this log is the one to keep.
    const isToldTo = (kiosk: Kiosk) => {
      const status = statuses.get(kiosk)!;
      return (status.remedy === 'start_over' || status.warnings.includes(errors.strangers_sell())) && !hasLeader(status);
    };
    const old = [...venue.off, ...venue.running.filter((kiosk) => !kept.includes(kiosk) || isToldTo(kiosk))][0];
    if (old !== undefined) {
      if (kept.includes(old)) venue.note(`${old} says: ${statuses.get(old)!.notSelling}`);
      return () => venue.startOver(old, pickOffice(), random.chance(0.7));
    }
    const gone = venue.kiosks.find((kiosk) => kiosk.log === this.keeper!.log && kiosk.end !== null && !this.retired.has(kiosk));
    if (gone !== undefined)
      return async () => {
        if ((await venue.command(pickOffice(), { op: 'retire', kiosk: gone.id })).ok) this.retired.add(gone);
      };
    const folder = [...this.found].find(({ end }) => end === 'gone');
    if (folder !== undefined) return () => venue.import(folder, pickOffice());
    return [...statuses.values()].every(isInOrder) ? 'done' : undefined;
  }
}

function isInOrder({ notSelling, lost, awaitingVote, reserve }: StatusResponse): boolean {
  return notSelling === null && lost.length === 0 && awaitingVote === undefined && !reserve?.unreported.length && !reserve?.scans;
}
