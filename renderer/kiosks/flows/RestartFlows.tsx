// The guided flows for rejoining and leaving the site. Both apply to this machine, and end with a restart.

import { useState } from 'react';
import type { KioskView } from '../../../shared/api/service';
import { localized } from '../../../shared/i18n/messages';
import { isMember, isOnlyMember } from '../../../shared/readiness/members';
import { useCall } from '../../api/queries';
import { messages } from '../../messages';
import { messageError } from '../../ui/errors';
import { Checkbox, SegmentedControl, toOptions } from '../../ui/fields';
import { BlockedStep, FlowDialog, useFlow, Warning } from './FlowDialog';
import { findRemedyFlow, isMajorityDependentOn } from './flow';

const DATA_CHOICES = ['keep', 'erase'] as const;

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
      <Warning text={describeUnreportedSales(view, texts.unreported)} />
      <Checkbox label={texts.othersHaveSales} checked={isConfirmed} onChecked={setIsConfirmed} />
    </FlowDialog>
  );
}

export function LeaveFlow() {
  const { view, approval = null } = useFlow();
  const texts = messages.flows.leave;
  const { mutate, isPending, isSuccess, error } = useCall('leaveSite');
  const [data, setData] = useState<(typeof DATA_CHOICES)[number]>('keep');
  const [isConfirmed, setIsConfirmed] = useState(false);
  if (isPending || isSuccess) return <RestartingDialog />;
  const isStillMember =
    view.memberCount > 0 && findRemedyFlow(view)?.kind !== 'leave' && view.kiosks.some((kiosk) => kiosk.isSelf && isMember(kiosk));
  const membershipWarning = view.memberCount === 1 ? texts.onlyKiosk : texts.member;
  const warnings = [isStillMember ? membershipWarning : null, describeUnreportedSales(view, messages.flows.unreported)].filter(
    (text) => text !== null,
  );
  const run = () => mutate({ erase: data === 'erase', approval });
  return (
    <FlowDialog action={{ label: texts.confirm[data], run, disabled: warnings.length > 0 && !isConfirmed, danger: true }} error={error}>
      <p>{texts.text}</p>
      <SegmentedControl label={texts.data} value={data} options={toOptions(DATA_CHOICES, texts.dataChoices)} onChange={setData} />
      {warnings.map((text) => (
        <Warning key={text} text={text} />
      ))}
      {warnings.length > 0 && <Checkbox label={texts.anyway} checked={isConfirmed} onChecked={setIsConfirmed} />}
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

function describeUnreportedSales({ reserve }: KioskView, describe: (n: number) => string): string | null {
  return reserve?.unreported.length ? describe(reserve.unreported.length) : null;
}
