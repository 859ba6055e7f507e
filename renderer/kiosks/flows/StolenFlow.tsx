import { useState } from 'react';
import { hasAccess } from '../../../shared/api/access';
import type { KioskSummary } from '../../../shared/api/service';
import { isMember, isOnline } from '../../../shared/readiness/members';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Checkbox } from '../../ui/fields';
import { formatTimestamp } from '../../ui/format';
import { FlowDialog, MajorityWarning, Success, useCheckedKiosks, useFlow, Warning } from './FlowDialog';
import { describeKiosk, isMajorityDependentOn } from './flow';

/**
 * Locks out a stolen kiosk. The manager can also lock out any kiosks that the stolen one invited, because the thief may have added them.
 * The dialog also lists invited kiosks that are discovered after the lockout.
 */
export function StolenFlow({ id }: { id: number }) {
  const { view, approval, action, onFlowChange } = useFlow();
  const texts = messages.flows.stolen;
  const [checkedIds, checkbox] = useCheckedKiosks();
  const [wasLogged, setWasLogged] = useState(false);
  const [isMissing, setIsMissing] = useState(false);
  /** The kiosks invited by the stolen one that the manager saw before confirming the lockout. They are not listed again. */
  const [reviewed, setReviewed] = useState<readonly number[]>([]);
  // A machine that has only just used a code may not be in the list yet.
  const kiosk = view.kiosks.find((other) => other.id === id);
  const [isLeftBehind] = useState(kiosk?.key === 'left_behind');
  const stolen = kiosk?.stolen ?? (wasLogged ? 'logged' : null);
  const name = kiosk === undefined ? messages.common.kiosk(id) : describeKiosk(kiosk);
  const enrolled = view.kiosks.filter(
    (other) => kiosk?.enrolledKiosks.includes(other.id) && (stolen === null || !reviewed.includes(other.id)),
  );
  const kiosks = [...(stolen === null ? [id] : []), ...enrolled.map((other) => other.id).filter((other) => checkedIds.includes(other))];
  const run = async () => {
    if (stolen === null) setReviewed(enrolled.map((other) => other.id));
    if ((await action.run({ op: 'stolen', kiosks }, approval))?.ok) setWasLogged(true);
  };
  const describeEnrolled = (other: KioskSummary) => {
    const at = other.enrolment?.at ?? null;
    return at === null ? describeKiosk(other) : texts.addedAt(describeKiosk(other), formatTimestamp(at, view.site.timeZone));
  };
  const members = view.kiosks.filter((other) => kiosks.includes(other.id) && isMember(other));
  const stopsSales = members.length > 0 && isMajorityDependentOn(view, kiosks);
  const toRetire = stopsSales ? members.find(isOnline) : undefined;
  const disabled = kiosks.length === 0 || (isLeftBehind && stolen === null && !isMissing);
  const doneText = isLeftBehind ? texts.leftBehindDone : stolen === 'logged' ? texts.done : texts.onlyHere;
  const label = stolen === null ? texts.confirm : texts.confirmMore;
  return (
    <FlowDialog
      isDone={stolen !== null}
      action={stolen === null || enrolled.length > 0 ? { label, run, disabled, danger: true } : null}
      error={action.error?.code === 'stolen_only_here' ? null : action.error}
    >
      {stolen === null ? (
        <>
          {isLeftBehind ? <Warning text={texts.leftBehind(name)} /> : <p>{texts.text(name)}</p>}
          <Warning text={texts.irreversible} />
          {isLeftBehind && <Checkbox label={texts.notInPossession} checked={isMissing} onChecked={setIsMissing} />}
        </>
      ) : (
        <>
          <Success text={doneText(name)} />
          {stolen === 'here' ? <MajorityWarning text={texts.beforeConnecting} /> : <MajorityWarning />}
        </>
      )}
      {enrolled.length > 0 && <p>{texts.enrolled}</p>}
      {enrolled.map((other) => (
        <Checkbox key={other.id} label={describeEnrolled(other)} {...checkbox(other.id)} />
      ))}
      {stolen !== null && <NextSteps id={id} />}
      {stopsSales && <Warning text={texts.stopsSales} />}
      {toRetire && (
        <Button onClick={() => onFlowChange({ kind: 'retire', kiosk: toRetire.id, isStolen: true })}>
          {texts.retireFirst(toRetire.id)}
        </Button>
      )}
    </FlowDialog>
  );
}

/** Lists what the manager should do after a theft, such as changing the PINs, with buttons that open the relevant screens. */
function NextSteps({ id }: { id: number }) {
  const { view, onNavigate } = useFlow();
  const texts = messages.flows.stolen;
  const hasClerks = view.session.clerks.length > 0;
  return (
    <>
      <ol className="flow-list">
        <li>{texts.backups(id)}</li>
        {hasClerks && <li>{texts.pins}</li>}
        {hasClerks && <li>{texts.shift}</li>}
      </ol>
      {hasClerks && hasAccess(view.session, ['clerks']) && (
        <div className="cluster">
          <Button onClick={() => onNavigate('clerks')}>{texts.changePins}</Button>
          {hasAccess(view.session, ['reports']) && <Button onClick={() => onNavigate('shift')}>{texts.showShifts}</Button>}
        </div>
      )}
    </>
  );
}
