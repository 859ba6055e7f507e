import type { KioskView } from '../../../shared/api/service';
import { messages } from '../../messages';

/** Warns, before this kiosk stops, that other kiosks could then not close their shifts. */
export function DependentShifts({ view: { kiosks, dependentKiosks } }: { view: KioskView }) {
  const names = kiosks.filter(({ id }) => dependentKiosks.includes(id)).map(({ id, name }) => messages.flows.kioskName(id, name));
  return names.length === 0 ? null : <p className="dialog-warning">{messages.exit.openShifts(names.join(', '))}</p>;
}
