import { isNonVoter } from '../../../shared/readiness/members';
import { assessRestart, listKiosksOff, toAppVersion } from '../../../shared/readiness/updates';
import { useCall } from '../../api/queries';
import { DependentShifts } from '../../features/cash/DependentShifts';
import { BackupProgress } from '../../features/feedback/Progress';
import { messages } from '../../messages';
import { BlockedStep, FlowDialog, MajorityWarning, Success, useFlow, Warning } from './FlowDialog';

/** Lets a manager restart a kiosk whose package was replaced, without a turn. */
export function RestartFlow() {
  const { view, approval = null } = useFlow();
  const texts = messages.flows.restart;
  const { mutate, isPending, error } = useCall('restartForUpdate');
  const verdict = assessRestart(view);
  // A kiosk that is cut off can't learn that the other one's turn has ended.
  if (verdict === 'waits' && view.connection === 'selling') return <BlockedStep reason={texts.waits} />;
  const stopsSales = verdict !== 'yes' && !view.kiosks.some((kiosk) => kiosk.isSelf && isNonVoter(kiosk));
  return (
    <FlowDialog action={{ label: texts.confirm, run: () => mutate({ approval }), disabled: isPending, danger: stopsSales }} error={error}>
      {view.update.installed !== null && <p>{texts.text(view.appVersion, toAppVersion(view.update.installed))}</p>}
      {verdict === 'ended' && <Warning text={texts.ended} />}
      {stopsSales && <Warning text={texts.needsKiosk} />}
      <DependentShifts view={view} />
    </FlowDialog>
  );
}

export function FinishUpdateFlow() {
  const { view, approval, action, onFlowChange } = useFlow();
  const texts = messages.flows.finishUpdate;
  if (!view.update.isUnfinished)
    return (
      <FlowDialog isDone>
        <Success text={texts.done} />
      </FlowDialog>
    );
  if (view.backup.target === null)
    return (
      <FlowDialog action={{ label: messages.backups.title, run: () => onFlowChange({ kind: 'backups' }) }}>
        <Warning text={texts.noBackups} />
      </FlowDialog>
    );
  const kiosksOff = listKiosksOff(view);
  const run = () => void action.run({ op: 'update', action: { kind: 'finish' } }, approval);
  return (
    <FlowDialog action={{ label: texts.confirm, run, disabled: action.busy }} error={action.error} dialog={action.dialog}>
      <p>{texts.text(view.appVersion)}</p>
      <Warning text={texts.noWayBack} />
      {kiosksOff.length > 0 && <p>{texts.kiosksOff(kiosksOff.join(', '))}</p>}
      {action.busy && view.backup.isRunning && (
        <>
          <p role="status">{texts.backingUp}</p>
          <BackupProgress />
        </>
      )}
      <MajorityWarning />
    </FlowDialog>
  );
}
