import type { KioskSummary } from '../../../shared/api/service';
import { messages } from '../../messages';

/** Warns that the counts of guests lack the scans of these gates. It shows nothing if there are none. */
export function MissingGates({ gates }: { readonly gates: readonly KioskSummary[] }) {
  if (gates.length === 0) return null;
  return <p className="dialog-warning">{messages.attendance.missingText(gates.map(({ name }) => name).join(', '))}</p>;
}
