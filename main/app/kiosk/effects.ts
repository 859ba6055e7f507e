import type { KioskEffect } from '../../io/driver/driver';
import type { Parts } from './assemble';
import type { Healer } from './healing';

/** Passes an effect that the driver does not execute itself to the parts that it concerns. */
export function passOnEffect(effect: KioskEffect, { files, history, links, incidents, log }: Parts, healer: Healer): void {
  switch (effect.type) {
    case 'applied':
      history.add(effect.entry);
      links.onApplied(effect.entry.value);
      return;
    case 'installed': {
      const { slot, hash } = effect.snapshot;
      history.setSnapshotBase({ slot, hash });
      links.learnMemberAddresses();
      log(`this kiosk was far behind and continues from the state of slot ${slot}; older history follows`);
      links.historyExchange.tick();
      return;
    }
    case 'save-keyring':
      void files.saveKeyring();
      links.learnEnrolledAddresses();
      return;
    case 'refused-message':
      links.onRefusedMessage(effect.kiosk);
      return;
    case 'logs-differ':
      incidents.onMeshIncident({ kind: 'refused-message', reason: 'not-allowed', kiosk: effect.kiosk, logsDiffer: true });
      return;
    case 'lost-votes':
      void incidents.onLostVotes();
      return;
    case 'log':
      log(effect.line);
      return;
    case 'stop':
      void healer.onEngineStopped(effect.why);
      return;
  }
}
