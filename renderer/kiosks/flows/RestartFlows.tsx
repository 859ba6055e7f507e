// The guided flows for starting over and restoring. Both apply to this machine, and end with a restart.

import type { ReactNode } from 'react';
import { useCall, useRoute } from '../../api/queries';
import { DependentShifts } from '../../features/cash/DependentShifts';
import { messages, useLanguage } from '../../messages';
import { capitalize } from '../../ui/format';
import { BlockedStep, FlowDialog, LeavingWarnings, StrandedWarning, StrangersWarning, useFlow, Warning } from './FlowDialog';
import { isMajorityDependentOn } from './flow';

/**
 * Stops the kiosk, and shows the assistant's *Start over* screen. Nothing else changes, and *Back* there starts the kiosk again.
 * This kiosk can't know which site is kept, so it only warns about its own majority. The kiosk that gives the code refuses if need be.
 */
export function StartOverFlow() {
  const { view } = useFlow();
  const texts = messages.flows.startOver;
  // The message also says when not to start over, as after a theft.
  const cause = view.remedy === 'start_over' ? view.notSellingCause : null;
  const stopsSales = view.remedy !== 'start_over' && isMajorityDependentOn(view, [view.kiosk.id]);
  return (
    <StopStep notInstalled={texts.notInstalled}>
      {cause !== null && <Warning text={`${capitalize(messages.notSelling(cause, view.kiosk.id))}.`} />}
      <StrangersWarning />
      <StrandedWarning kiosk={view.kiosk.id} />
      {view.remedy !== 'start_over' && <LeavingWarnings kiosk={view.kiosks.find(({ isSelf }) => isSelf)!} />}
      <ol className="flow-list">
        <li>{texts.stop}</li>
        <li>{texts.handIn}</li>
        <li>{texts.join}</li>
      </ol>
      <p className="quiet">{texts.restore}</p>
      {stopsSales && <Warning text={view.memberCount === 1 ? texts.onlyKiosk : texts.majorityAtRisk} />}
    </StopStep>
  );
}

/** Leads to the same screen as `StartOverFlow`, which also offers *Restore*. */
export function RestoreFlow() {
  const texts = messages.flows.restore;
  return (
    <StopStep notInstalled={texts.notInstalled}>
      <ol className="flow-list">
        <li>{texts.stop}</li>
        <li>{texts.choose}</li>
      </ol>
      <Warning text={texts.isFinal} />
    </StopStep>
  );
}

/** Asks whether to stop the kiosk. If it is not installed, it only shows the text `notInstalled`. */
function StopStep({ notInstalled, children }: { notInstalled: string; children: ReactNode }) {
  const { view, approval = null } = useFlow();
  const language = useLanguage();
  const isInstalled = useRoute('machine').data?.isInstalled;
  const { mutate, isPending, isSuccess, error } = useCall('startOver');
  if (isPending || isSuccess)
    return (
      <FlowDialog isDone>
        <p role="status">{messages.flows.restarting}</p>
      </FlowDialog>
    );
  if (isInstalled === false) return <BlockedStep reason={notInstalled} />;
  return (
    <FlowDialog action={{ label: messages.flows.startOver.confirm, run: () => mutate({ approval, language }), danger: true }} error={error}>
      {children}
      <DependentShifts view={view} />
    </FlowDialog>
  );
}
