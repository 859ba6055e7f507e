// The guided flows for rejoining and starting over. Both apply to this machine, and end with a restart.

import { useState } from 'react';
import { localized } from '../../../shared/i18n/messages';
import { isOnlyMember } from '../../../shared/readiness/members';
import { useCall, useRoute } from '../../api/queries';
import { messages, useLanguage } from '../../messages';
import { messageError } from '../../ui/errors';
import { Checkbox } from '../../ui/fields';
import { BlockedStep, FlowDialog, useFlow, Warning } from './FlowDialog';
import { isMajorityDependentOn } from './flow';

export function RejoinFlow() {
  const { view, approval = null } = useFlow();
  const texts = messages.flows.rejoin;
  const { mutate, isPending, isSuccess, error } = useCall('rejoin');
  const [isConfirmed, setIsConfirmed] = useState(false);
  if (isPending || isSuccess) return <RestartingDialog />;
  if (isOnlyMember(view)) return <FlowDialog isDone error={messageError(localized('only_member_rejoins'))} />;
  if (isMajorityDependentOn(view, [view.kiosk.id])) return <BlockedStep reason={texts.majorityAtRisk} />;
  return (
    <FlowDialog action={{ label: texts.confirm, run: () => mutate({ approval }), disabled: !isConfirmed, danger: true }} error={error}>
      <ol className="flow-list">
        <li>{texts.quarantine}</li>
        <li>{texts.load}</li>
        <li>{texts.readmit(view.kiosk.id)}</li>
      </ol>
      <Warning text={view.reserve?.unreported.length ? texts.unreported(view.reserve.unreported.length) : null} />
      <Checkbox label={texts.othersHaveSales} checked={isConfirmed} onChecked={setIsConfirmed} />
    </FlowDialog>
  );
}

/** Stops the kiosk, and shows the assistant's *Start over* screen. Nothing else changes, and *Back* there starts the kiosk again. */
export function StartOverFlow() {
  const { view, approval = null } = useFlow();
  const texts = messages.flows.startOver;
  const language = useLanguage();
  const isInstalled = useRoute('machine').data?.isInstalled;
  const { mutate, isPending, isSuccess, error } = useCall('startOver');
  if (isPending || isSuccess) return <RestartingDialog />;
  if (isInstalled === false) return <BlockedStep reason={texts.notInstalled} />;
  if (view.memberCount > 1 && isMajorityDependentOn(view, [view.kiosk.id])) return <BlockedStep reason={texts.majorityAtRisk} />;
  return (
    <FlowDialog action={{ label: texts.confirm, run: () => mutate({ approval, language }), danger: true }} error={error}>
      <ol className="flow-list">
        <li>{texts.stop}</li>
        <li>{texts.handIn}</li>
        <li>{texts.join}</li>
      </ol>
      <p className="quiet">{texts.restore}</p>
      {view.memberCount === 1 && view.connection === 'selling' && <Warning text={texts.onlyKiosk} />}
    </FlowDialog>
  );
}

function RestartingDialog() {
  return (
    <FlowDialog isDone>
      <p role="status">{messages.flows.restarting}</p>
    </FlowDialog>
  );
}
