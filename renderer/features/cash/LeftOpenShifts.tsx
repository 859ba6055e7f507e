import type { KioskView } from '../../../shared/api/service';
import { describeLeftover } from '../../../shared/readiness/leftovers';
import { messages } from '../../messages';

/** Warns about the shifts that were left open. */
export function LeftOpenShifts({ view }: { view: KioskView }) {
  return view.leftovers.map((leftover) => {
    if (leftover.kind !== 'shift') return null;
    const { what, remedy } = describeLeftover(leftover, view, messages);
    return (
      <p key={leftover.shift} className="dialog-warning">
        {what}. {remedy}
      </p>
    );
  });
}
