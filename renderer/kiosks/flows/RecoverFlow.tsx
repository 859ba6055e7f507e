import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import type { KioskView } from '../../../shared/api/service';
import type { RecoverRequest, Unseen } from '../../../shared/commands/site/recover';
import { countUnsold } from '../../../shared/domain/events/holds';
import { computeMargin, type UnsoldStock } from '../../../shared/domain/reserves/unseen';
import { isMember, isOnline } from '../../../shared/readiness/members';
import { send } from '../../api/call';
import { FrozenTotal, toUnseenField, useEventFields } from '../../features/event-forms/useEventFields';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { refusalError } from '../../ui/errors';
import { Checkbox } from '../../ui/fields';
import { BlockedStep, FlowDialog, findStrangersWarning, StrangersWarning, Success, useCheckedKiosks, useFlow, Warning } from './FlowDialog';
import { describeKiosk, findKioskWithLongerLog } from './flow';

function toRecoverForm({ events }: KioskView) {
  return events.filter((event) => countUnsold(event) > 0).map((event) => toUnseenField(event, countUnsold(event)));
}

function findStock({ events, memberCount }: KioskView, id: string): UnsoldStock {
  const { capacity, sold, lent = 0, heldBack = 0, keep } = events.find((event) => event.id === id)!;
  return { free: capacity - sold - lent - heldBack, margin: computeMargin(keep, memberCount) };
}

function toRecoverRequest({ site }: KioskView, unseen: Unseen): RecoverRequest {
  return { op: 'recover', site: site.id, unseen };
}

/**
 * Recovers a site that has lost its majority, with this kiosk as the only member. A manager must first confirm that the missing kiosks are
 * off, and say how many tickets of each event may have been sold unseen.
 */
export function RecoverFlow() {
  const { view, approval, onFlowChange } = useFlow();
  const texts = messages.flows.recover;
  const [checkedIds, checkbox] = useCheckedKiosks();
  const [areNotReplaced, setAreNotReplaced] = useState(false);
  const [hasContinued, setHasContinued] = useState(false);
  const { fields, numbers } = useEventFields(toRecoverForm(view));
  const { mutate, data: response, isPending } = useMutation({ mutationFn: (request: RecoverRequest) => send(request, approval) });
  if (response?.ok) return <NextSteps />;

  const kioskAhead = findKioskWithLongerLog(view);
  if (!isPending && view.connection === 'selling') return <BlockedStep reason={texts.notNeeded} />;
  if (!isPending && kioskAhead !== undefined) return <BlockedStep reason={texts.otherKioskAhead(describeKiosk(kioskAhead))} />;

  // Don't ask the manager to confirm that stolen kiosks are switched off. They are out of reach, and already locked out.
  const missing = view.kiosks.filter((kiosk) => isMember(kiosk) && !isOnline(kiosk) && kiosk.stolen === null);
  // Replaced kiosks are off too. But anybody can claim to be selling, so that must not block a recovery.
  const hearsStrangers = findStrangersWarning(view) !== undefined;
  const isConfirmed = missing.every(({ id }) => checkedIds.includes(id)) && (areNotReplaced || !hearsStrangers);
  if (!hasContinued || !isConfirmed)
    return (
      <FlowDialog action={{ label: messages.common.continue, run: () => setHasContinued(true), disabled: !isConfirmed }}>
        <StrangersWarning />
        {hearsStrangers && <Button onClick={() => onFlowChange({ kind: 'startOver' })}>{messages.flows.startOver.open}</Button>}
        {hearsStrangers && <Checkbox label={texts.notReplaced} checked={areNotReplaced} onChecked={setAreNotReplaced} />}
        <p>{texts.text}</p>
        <Warning text={texts.onlyOne} />
        <p>{texts.progress(view.applied)}</p>
        {missing.length > 0 && <Warning text={texts.splitBrainWarning} />}
        {missing.map((kiosk) => (
          <Checkbox key={kiosk.id} label={texts.isOff(describeKiosk(kiosk))} {...checkbox(kiosk.id)} />
        ))}
      </FlowDialog>
    );

  const run = () => mutate(toRecoverRequest(view, numbers!));
  return (
    <FlowDialog
      action={{ label: texts.confirm, run, disabled: numbers === null || isPending, danger: true }}
      error={response === undefined ? null : refusalError(response)}
    >
      <p>{texts.unseenHint}</p>
      {fields}
      <FrozenTotal unseen={numbers} findStock={(event) => findStock(view, event)} />
    </FlowDialog>
  );
}

function NextSteps() {
  const { view, onFlowChange } = useFlow();
  const { events, reserves, frozen } = view;
  const texts = messages.flows.recover;
  const withQuotas = events.filter(({ open, categories }) => open && categories.some(({ left }) => left !== undefined));
  return (
    <FlowDialog isDone focusClose action={{ label: messages.kiosks.add, run: () => onFlowChange({ kind: 'add' }) }}>
      <Success text={texts.done} />
      {frozen.length > 0 && <p>{texts.gates}</p>}
      <ol className="flow-list">
        {withQuotas.length > 0 && <li>{texts.quotas(withQuotas.map(({ name }) => name).join(', '))}</li>}
        <li>{texts.others}</li>
        {(frozen.length > 0 || reserves.some(({ state }) => state === 'lost')) && <li>{texts.reserves}</li>}
        <li>{texts.addKiosks}</li>
      </ol>
    </FlowDialog>
  );
}
