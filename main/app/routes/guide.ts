import { existsSync, type FSWatcher, watch } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { GROWN_MEMBER_COUNT, GUIDE_STEPS, type GuideStep, type GuideView } from '../../../shared/api/guide';
import type { KioskView } from '../../../shared/api/service';
import type { KioskId } from '../../../shared/ballot';
import type { TraceEvent } from '../../../shared/commands/site/trace';
import type { DemoSwitch } from '../../io/driver/demoSwitch';
import { createDurably } from '../../io/storage/files';

export interface GuideDeps {
  /** The folder of the demo site. */
  readonly folder: string;
  readonly self: KioskId;
  readonly split: Pick<DemoSwitch, 'isOn'>;
  readonly slowMotion: Pick<DemoSwitch, 'setOn'>;
  /** Returns this kiosk's protocol events after the one with the given number. */
  readonly listEvents: (after: number) => readonly TraceEvent[];
  readonly onChange: () => void;
  readonly log: (line: string) => void;
}

/**
 * The demo's guide. Each kiosk ticks off the steps that it sees happen. The story crashes kiosks, so the ticks are files in the site's
 * folder, where every window finds them. `npm start` takes them back, and chooses the guide's window (scripts/start/guide.mjs).
 */
export class Guide {
  private version = 0;
  private lastSeq = 0;
  private readonly watcher: FSWatcher;

  constructor(private readonly deps: GuideDeps) {
    this.watcher = watch(deps.folder, { persistent: false }, (_, name) => {
      if (name !== null && !/^(guide-|split$)/.test(name)) return;
      this.version += 1;
      deps.onChange();
    }).on('error', () => this.close());
  }

  view(): GuideView {
    const done = GUIDE_STEPS.filter((step) => existsSync(this.file(`run-${step}`)));
    const [isHidden, isHere] = [existsSync(this.file('hidden')), existsSync(this.file(`at-${this.deps.self}`))];
    return { version: this.version, isHidden, isHere, isSplit: this.deps.split.isOn, done };
  }

  /** Hides or shows the guide until the next `npm start`. */
  setHidden(isHidden: boolean): Promise<void> {
    return isHidden ? this.save('hidden') : rm(this.file('hidden'), { force: true });
  }

  /** Ticks off what has happened since the last call. Call it with each new view of the kiosk. */
  async onView(view: KioskView): Promise<void> {
    const [steps, isSplit] = [new Set<GuideStep>(), this.deps.split.isOn];
    for (const event of this.deps.listEvents(this.lastSeq)) {
      this.lastSeq = event.seq;
      if (event.kind !== 'chosen' || !event.hasSale) continue;
      if (event.finished?.isSale) steps.add('rescue');
      // A kiosk that catches up has cast no vote, and the sales that it fetches may be old.
      else if (event.voters.length > 0) steps.add(isSplit ? 'outvote' : 'buy');
    }
    const members = listVoters(view);
    const isSelling = view.connection === 'selling';
    // A new leader sells before the others hear of it, when their windows still show the election.
    const isWhole = isSelling && view.role === 'follower' && members.every(({ commitIndex }) => commitIndex === view.applied);
    if (isWhole) steps.add('restart');
    if (isWhole && !isSplit) steps.add('mend');
    if (members.length >= GROWN_MEMBER_COUNT) steps.add('grow');
    if (view.kiosks.some(({ key }) => key === 'retired') && members.length < GROWN_MEMBER_COUNT) steps.add('retire');
    await this.tickOff(steps);
  }

  /** Call this when the visitor has tried to sell here. A sale from the reserve counts too. */
  async onSaleAttempt(view: KioskView): Promise<void> {
    const members = listVoters(view);
    const linkedCount = members.filter(({ isConnected }) => isConnected).length;
    if (2 * linkedCount > members.length) return;
    if (this.deps.split.isOn) await this.tickOff(new Set(['split']));
    // An unplugged kiosk knows nothing about the others, which may well have a majority.
    else if (!view.isUnplugged) await this.tickOff(new Set(['majority']));
  }

  /** Call this when the visitor has pressed *Show*. */
  onShownLog(): Promise<void> {
    return this.tickOff(new Set(['show']));
  }

  close(): void {
    this.watcher.close();
  }

  /** Ticks off steps that have happened, but none before its turn. */
  private async tickOff(steps: ReadonlySet<GuideStep>): Promise<void> {
    const { done } = this.view();
    const open = GUIDE_STEPS.filter((step) => !done.includes(step));
    const due = open.filter((_, index) => open.slice(0, index + 1).every((step) => steps.has(step)));
    await Promise.all(due.map((step) => this.save(`run-${step}`)));
    if (due.includes('rescue')) await this.deps.slowMotion.setOn(false);
  }

  /** Creates a file, unless another kiosk has done so. */
  private async save(name: string): Promise<void> {
    if (existsSync(this.file(name))) return;
    await createDurably(this.file(name), '').catch(({ code, message }: NodeJS.ErrnoException) => {
      if (code !== 'EEXIST') this.deps.log(`the guide could not be saved: ${message}`);
    });
  }

  private file(name: string): string {
    return path.join(this.deps.folder, `guide-${name}`);
  }
}

function listVoters({ kiosks }: KioskView) {
  return kiosks.filter(({ membership }) => membership === 'member');
}
