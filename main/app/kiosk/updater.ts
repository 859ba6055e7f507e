import { randomUUID } from 'node:crypto';
import type { KioskService, KioskView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';
import type { UpdateRequest } from '../../../shared/commands/site/update.format';
import { COMMANDS_VERSION, SYSTEM_CLERK } from '../../../shared/constants';
import { isOverdue, type PageChoices, type UpdateView } from '../../../shared/domain/site/updates';
import { findNeededRelease, isOlderVersion } from '../../../shared/domain/site/versions';
import { appError } from '../../../shared/i18n/messages';
import { isNonVoter } from '../../../shared/readiness/members';
import { assessSwitchOff } from '../../../shared/readiness/switchOff';
import { assessRestart, isTooOld, toAppVersion } from '../../../shared/readiness/updates';
import { AUTO_ID_PREFIX, type EngineReader } from '../../core/engine';
import { readUpdates } from '../../core/tickets';
import { APP_VERSION } from '../../lib/version';

/** A page that takes no step for this many ticks is broken. */
export const SILENT_TICKS_MAX = 30;

interface UpdaterDeps {
  readonly self: KioskId;
  readonly engine: Pick<EngineReader, 'shop' | 'siteTime'>;
  readonly requests: Pick<KioskService, 'handle'> & {
    view(): Pick<KioskView, 'kiosks' | 'pending' | 'connection' | 'update' | 'notSellingCause'>;
  };
  readonly onChange: () => void;
}

/** What the updater needs from an installed kiosk. */
export interface UpdaterMachine {
  /** Reports whether the kiosk has work that the page may not know of, such as a print job. */
  isBusy(): boolean;
  /** Restarts the program, which then restores `choices`. */
  restart(choices: PageChoices): void;
}

/**
 * Restarts a kiosk whose package was replaced, when it is idle and has the turn. The page drives it, because only the page knows whether a
 * clerk is at work. For the same reason, a kiosk has returned only once its page works.
 */
export class Updater {
  /** Whether a customer's cart is open. It stays open behind a locked screen, where the page does not see it. */
  hasCart = false;
  resumedChoices: PageChoices = {};
  /** The package that has replaced the running one. */
  private replacement: { readonly version: string; readonly machine: UpdaterMachine } | null = null;
  /** The turn that this kiosk may use. It is forgotten before the kiosk asks to end it, because that may take effect at any time. */
  private grantedTurn: Slot | null = null;
  private isSending = false;
  private isRestarting = false;
  private choices: PageChoices = {};
  private silentTicks = 0;

  constructor(private readonly deps: UpdaterDeps) {}

  /** The oldest release that may run the site's log. */
  get neededVersion(): string {
    return findNeededRelease(this.deps.engine.shop.commandsVersion) ?? APP_VERSION;
  }

  /** The version that is installed, if it is too old for the site's log. The kiosk goes on with the program that is running. */
  get oldPackage(): string | undefined {
    const version = this.replacement && toAppVersion(this.replacement.version);
    return version !== null && isOlderVersion(version, this.neededVersion) ? version : undefined;
  }

  /** The package to restart with, or null. */
  private get installed() {
    return this.oldPackage === undefined ? this.replacement : null;
  }

  view(): UpdateView {
    const { shop, siteTime } = this.deps.engine;
    const { turn, failedPackage } = readUpdates(shop);
    const installed = this.installed?.version ?? null;
    return {
      installed,
      hasFailed: installed === failedPackage,
      turn: turn === undefined ? null : { kiosk: turn.kiosk, isOverdue: isOverdue(turn, siteTime) },
      isRestarting: this.isRestarting,
      resumedChoices: this.resumedChoices,
      isUnfinished: shop.applied > 0 && shop.commandsVersion < COMMANDS_VERSION,
      commandsVersion: shop.commandsVersion,
    };
  }

  /** Sets the package that has replaced the running one. `version` is null if there is none, or while dpkg is at work. */
  setInstalled(version: string | null, machine: UpdaterMachine): void {
    if (version === (this.replacement?.version ?? null)) return;
    this.replacement = version === null ? null : { version, machine };
    this.deps.onChange();
  }

  /** The page calls this every second during an update. */
  step({ isIdle, choices }: { readonly isIdle: boolean; readonly choices: PageChoices }): Promise<void> {
    this.choices = choices;
    this.silentTicks = 0;
    return this.advance(isIdle);
  }

  /** Call this every second. A broken page counts as idle, so that the package which broke it can be replaced again. */
  async tick(): Promise<void> {
    this.silentTicks = this.installed === null ? 0 : this.silentTicks + 1;
    if (this.silentTicks >= SILENT_TICKS_MAX) await this.advance(true);
  }

  /** Takes the next step. Everything is checked again once the turn is granted, and the turn is given back if a customer has come. */
  private async advance(isIdle: boolean): Promise<void> {
    if (this.isSending || this.isRestarting) return;
    const { installed } = this;
    const view = this.deps.requests.view();
    if (installed !== null && isTooOld(view)) return this.restart();
    const { turn } = readUpdates(this.deps.engine.shop);
    const isFree = installed !== null && isIdle && !this.hasCart && view.pending.length === 0 && !installed.machine.isBusy();
    const isReady = isFree && assessRestart(view) === 'yes';
    const self = view.kiosks.find(({ isSelf }) => isSelf)!;
    if (turn?.kiosk !== this.deps.self) {
      if (isReady && isNonVoter(self)) this.restart();
      else if (isReady) await this.send({ kind: 'take-turn', package: installed.version });
    } else if (this.silentTicks >= SILENT_TICKS_MAX) {
      // Without a page the kiosk has not returned, so it keeps its turn, and may use it however late.
      if (isFree && assessSwitchOff(view, self).kind === 'yes') this.restart();
    } else if (isReady && turn.slot === this.grantedTurn && turn.package === installed.version) this.restart();
    else if (view.connection === 'selling') await this.send({ kind: 'end-turn', turn: turn.slot });
  }

  /** Restarts at once, with or without the turn. @throws AppError if no other package is completely installed */
  restart(): void {
    if (this.installed === null) throw appError('no_update');
    this.isRestarting = true;
    this.deps.onChange();
    this.installed.machine.restart(this.choices);
  }

  private async send(action: UpdateRequest['action']): Promise<void> {
    this.grantedTurn = null;
    this.isSending = true;
    const request = { op: 'update', action, id: AUTO_ID_PREFIX + randomUUID(), clerk: SYSTEM_CLERK } as const;
    const response = await this.deps.requests.handle(request, { kind: 'operator' }).finally(() => (this.isSending = false));
    if (response.ok && response.op === 'update' && action.kind === 'take-turn') this.grantedTurn = response.slot;
  }
}
