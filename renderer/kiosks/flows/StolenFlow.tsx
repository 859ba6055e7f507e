import { useState } from 'react';
import type { KioskSummary } from '../../../shared/api/service';
import { messages } from '../../messages';
import { Checkbox } from '../../ui/fields';
import { formatTimestamp } from '../../ui/format';
import { FlowDialog, MajorityWarning, Success, useFlow, useTickedKiosks, Warning } from './FlowDialog';
import { describeKiosk } from './flow';

/** Locks a kiosk out. Before and after, it lists the kiosks that this one has enrolled, because a thief may add more meanwhile. */
export function StolenFlow({ id }: { id: number }) {
  const { view, approval, action } = useFlow();
  const texts = messages.flows.stolen;
  const [ticked, checkbox] = useTickedKiosks();
  const [wasEntered, setWasEntered] = useState(false);
  // A kiosk from before a restore may have no card.
  const kiosk = view.kiosks.find((other) => other.id === id);
  const stolen = kiosk?.stolen ?? (wasEntered ? 'logged' : null);
  const name = kiosk === undefined ? messages.common.kiosk(id) : describeKiosk(kiosk);
  const enrolled = view.kiosks.filter((other) => kiosk?.enrolled.includes(other.id));
  const kiosks = [...(stolen === null ? [id] : []), ...enrolled.map((other) => other.id).filter((other) => ticked.includes(other))];
  const run = async () => {
    if ((await action.run({ op: 'stolen', kiosks }, approval))?.ok) setWasEntered(true);
  };
  const describeEnrolled = (other: KioskSummary) => {
    const at = other.enrolment?.at ?? null;
    return at === null ? describeKiosk(other) : texts.addedAt(describeKiosk(other), formatTimestamp(at, view.site.timeZone));
  };
  const label = stolen === null ? texts.confirm : texts.confirmMore;
  return (
    <FlowDialog
      done={stolen !== null}
      action={stolen === null || enrolled.length > 0 ? { label, run, disabled: kiosks.length === 0, danger: true } : null}
      error={action.error?.code === 'stolen_only_here' ? null : action.error}
    >
      {stolen === null ? (
        <>
          <p>{texts.text(name)}</p>
          <Warning text={texts.final} />
        </>
      ) : (
        <>
          <Success text={stolen === 'logged' ? texts.done(name) : texts.onlyHere(name)} />
          <MajorityWarning />
          <p>{texts.pins}</p>
        </>
      )}
      {enrolled.length > 0 && <p>{texts.enrolled}</p>}
      {enrolled.map((other) => (
        <Checkbox key={other.id} label={describeEnrolled(other)} {...checkbox(other.id)} />
      ))}
    </FlowDialog>
  );
}
