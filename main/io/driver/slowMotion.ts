import type { KioskId } from '../../../shared/ballot';
import { DemoSwitch } from './demoSwitch';

/** How long a message travels in slow motion. That is also the time in which a crash of the leader leaves a sale open. */
export const SLOW_MOTION_DELAY_MS = 1_500;
/** How many times slower the engine's clock runs. To the engine a message then takes 25 ms, as on a healthy network. */
export const SLOW_MOTION_FACTOR = 60;

interface Arrival {
  readonly from: KioskId;
  readonly deliver: () => void;
  readonly isLeadersVote: boolean;
  readonly timer: NodeJS.Timeout;
}

/**
 * The demo's slow motion. It delays whatever arrives on the links, and slows the engine's clock to match, so that no time limit expires and
 * the protocol does just what it does at full speed.
 *
 * The receiver holds a message back, so it still arrives if its sender crashes, and is lost if its receiver does.
 */
export class SlowMotion {
  /** Whether the site's switch is on. */
  isOn = false;
  private hasMajority = false;
  /** The readings of the real clock and of the engine's when the speed last changed. */
  private changedAt = { real: 0, engine: 0 };
  /** What is on its way, oldest first. */
  private readonly arrivals = new Set<Arrival>();
  private readonly switch: DemoSwitch;

  /** @param siteFolder the folder of the demo site. If it is null, slow motion can't be switched on */
  constructor(siteFolder: string | null) {
    this.switch = new DemoSwitch(siteFolder, 'slow-motion');
  }

  /** Follows the site's switch until `close` is called. `onChange` is called whenever `isOn` changes. */
  open(onChange: () => void): void {
    this.switch.open(() => {
      this.update(this.switch.isOn, this.hasMajority);
      onChange();
    });
  }

  /** Sets the switch for all kiosks of the site. Outside the demo it does nothing. */
  setOn(isOn: boolean): Promise<void> {
    return this.switch.setOn(isOn);
  }

  /** A kiosk without links to a majority runs at full speed. It has nothing to show, and would take a minute to refuse a sale. */
  setHasMajority(hasMajority: boolean): void {
    if (hasMajority !== this.hasMajority) this.update(this.isOn, hasMajority);
  }

  /** Returns the engine's monotonic clock, in milliseconds. */
  now(real = performance.now()): number {
    return this.changedAt.engine + (real - this.changedAt.real) / (this.isSlow ? SLOW_MOTION_FACTOR : 1);
  }

  /** Calls `deliver` for something that has come from a kiosk: at once, or in slow motion after the delay. The order is kept. */
  receive(from: KioskId, deliver: () => void, isLeadersVote = false): void {
    if (this.isSlow) {
      const arrival: Arrival = { from, deliver, isLeadersVote, timer: setTimeout(() => this.deliver(arrival), SLOW_MOTION_DELAY_MS) };
      this.arrivals.add(arrival);
    } else deliver();
  }

  /** Delivers at once what is on its way from one kiosk, or from all. */
  flush(from?: KioskId): void {
    for (const arrival of this.arrivals) if (from === undefined || arrival.from === from) this.deliver(arrival);
  }

  /**
   * Loses a leader's own votes that are on their way, as if it had crashed between its Accept and its write. That gap lasts a millisecond,
   * and is the only one in which a crash leaves a follower's sale for the next leader to find.
   */
  dropVotes(leader: KioskId): void {
    for (const arrival of this.arrivals) {
      if (arrival.from !== leader || !arrival.isLeadersVote) continue;
      clearTimeout(arrival.timer);
      this.arrivals.delete(arrival);
    }
  }

  /** Loses everything that is on its way. */
  dropAll(): void {
    for (const { timer } of this.arrivals) clearTimeout(timer);
    this.arrivals.clear();
  }

  close(): void {
    this.switch.close();
    this.dropAll();
  }

  private get isSlow(): boolean {
    return this.isOn && this.hasMajority;
  }

  private update(isOn: boolean, hasMajority: boolean): void {
    const real = performance.now();
    if (this.isSlow !== (isOn && hasMajority)) this.changedAt = { real, engine: this.now(real) };
    this.isOn = isOn;
    this.hasMajority = hasMajority;
    if (!this.isSlow) this.flush();
  }

  private deliver(arrival: Arrival): void {
    clearTimeout(arrival.timer);
    this.arrivals.delete(arrival);
    arrival.deliver();
  }
}
