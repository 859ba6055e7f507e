import { keepPreviousData } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { hasAccess } from '../../../shared/api/access';
import type { EventLoss, LossPlan } from '../../../shared/api/loss';
import { findName } from '../../../shared/api/orderText';
import type { WriteOffResult } from '../../../shared/commands/reserves/writeOff.format';
import { routeQuery, useQuery, useRoute } from '../../api/queries';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Checkbox, SegmentedControl, toOptions } from '../../ui/fields';
import { formatNumber } from '../../ui/format';
import { FlowDialog, Success, useFlow } from './FlowDialog';
import { ImportButtons } from './ImportButtons';

const ANSWERS = ['none', 'some'] as const;
type Answer = (typeof ANSWERS)[number];

/** "None" is proposed only once the sales are handed in, because it would otherwise put sold tickets on sale again. */
function findAnswer({ event, admitted, isHandedIn }: EventLoss, given: ReadonlyMap<string, Answer>): Answer | undefined {
  return admitted > 0 ? 'some' : (given.get(event) ?? (isHandedIn ? 'none' : undefined));
}

/**
 * Asks for each event whether tickets may have been sold unseen. If none were, it puts that event's part of all lost reserves, and of what
 * recoveries have frozen, on sale. If a lost kiosk's data are on a drive, the manager can import them first.
 * @param id the reserve from which the manager has come
 */
export function WriteOffFlow({ id }: { id: string }) {
  const { view, approval, action } = useFlow();
  const { writeOff } = messages.flows;
  // The reserve's state changes while the answer is carried out.
  const [isCorrection] = useState([...view.reserves, ...view.frozen].some((other) => other.id === id && other.state === 'written_off'));
  const [confirmed, setConfirmed] = useState<string | null>(null);
  const [imported, setImported] = useState<ReactNode>(null);
  const [running, setRunning] = useState<LossPlan | null>(null);
  const [outcome, setOutcome] = useState<string | null>(null);
  const question = useRoute('loss', { reserve: id, isCorrection, noneSold: [] });
  const loss = running ?? question.data;
  const [given, setGiven] = useState<ReadonlyMap<string, Answer>>(new Map());
  const listEvents = (chosen: Answer | undefined) =>
    loss?.events.flatMap((row) => (findAnswer(row, given) === chosen ? row.event : [])) ?? [];
  const give = (events: readonly string[], chosen: Answer) =>
    setGiven(new Map([...given, ...events.map((event) => [event, chosen] as const)]));
  const answer = useQuery({
    ...routeQuery('loss', { reserve: id, isCorrection, noneSold: listEvents('none') }),
    placeholderData: keepPreviousData,
  });
  const importButtons = hasAccess(view.session, ['kiosks']) ? <ImportButtons onImported={setImported} /> : <p>{writeOff.signInToImport}</p>;
  if (outcome !== null || !loss?.events.length)
    return (
      <FlowDialog isDone error={question.error ?? action.error}>
        {outcome !== null ? <Success text={outcome} /> : (imported ?? <p>{loss ? writeOff.nothingLeft : messages.common.wait}</p>)}
        {outcome === null && imported !== null && importButtons}
      </FlowDialog>
    );

  const unanswered = listEvents(undefined);
  const plan = running ?? (unanswered.length > 0 ? undefined : answer.data);
  const run = async () => {
    setRunning(plan!);
    let freed = 0;
    for (const request of plan!.requests) {
      const response = await action.run(request, approval);
      if (!response?.ok) return setRunning(null);
      freed += countFreed(response);
    }
    setOutcome(describeCounts(writeOff.done, plan!, freed));
  };
  const others = loss.kiosks.filter((kiosk) => kiosk !== view.kiosk.id);
  // The tick is for the kiosks that it names. It goes if another is lost meanwhile.
  const promise = writeOff.neverSellsAgain(
    [...others.map(messages.common.kiosk), ...(loss.hasRecovery ? [writeOff.leftBehind] : [])].join(', '),
  );
  const needsPromise = others.length > 0 || loss.hasRecovery;
  const freesNothing = plan !== undefined && sum(plan, 'freed') === 0;
  const disabled =
    plan === undefined || answer.isPlaceholderData || (needsPromise && confirmed !== promise) || running !== null || action.busy;
  return (
    <FlowDialog
      step="question"
      action={{ label: freesNothing ? writeOff.keep : writeOff.open, run, disabled, danger: !freesNothing }}
      error={action.error ?? answer.error}
      dialog={action.dialog}
    >
      {needsPromise && loss.events.some(({ isHandedIn }) => !isHandedIn) && <p className="quiet">{writeOff.enterFirst}</p>}
      {importButtons}
      {imported}
      {needsPromise && (
        <Checkbox label={promise} checked={confirmed === promise} onChecked={(isOn) => setConfirmed(isOn ? promise : null)} />
      )}
      <p>{writeOff.question}</p>
      {loss.events.map((row) => (
        <EventQuestion key={row.event} loss={row} answer={findAnswer(row, given)} onAnswer={(chosen) => give([row.event], chosen)} />
      ))}
      {unanswered.length > 0 && loss.events.length > 1 && (
        <Button onClick={() => give(unanswered, 'none')}>{writeOff.noneOfTheRest}</Button>
      )}
      {plan !== undefined && (
        <p className="form-total" role="status">
          {describeCounts(writeOff.preview, plan, sum(plan, 'freed'))}
        </p>
      )}
      {listEvents('some').length > 0 && <p className="quiet">{writeOff.raiseTotal}</p>}
      {isCorrection && listEvents('none').length > 0 && <p className="quiet">{writeOff.lowerTotal}</p>}
    </FlowDialog>
  );
}

function EventQuestion({ loss, answer, onAnswer }: { loss: EventLoss; answer: Answer | undefined; onAnswer: (answer: Answer) => void }) {
  const { writeOff } = messages.flows;
  const name = findName(useFlow().view.events, loss.event);
  const label = writeOff.inDoubt(name, formatNumber(loss.inDoubt));
  if (loss.admitted > 0)
    return (
      <p>
        {label}. {writeOff.admitted(formatNumber(loss.admitted))}
      </p>
    );
  const labels = { none: writeOff.none, some: writeOff.some(formatNumber(loss.inDoubt)) };
  return (
    <div>
      <SegmentedControl label={label} value={answer} options={toOptions(ANSWERS, labels)} onChange={onAnswer} />
      {loss.isHandedIn && <p className="field-hint">{writeOff.handedIn}</p>}
    </div>
  );
}

/** Numbers that only pass from one reserve to another are in neither list of a result, so what stays off sale is the rest of the plan's. */
function describeCounts(text: (freed: string, kept: string) => string, plan: LossPlan, freed: number): string {
  return text(formatNumber(freed), formatNumber(Math.max(0, sum(plan, 'inDoubt') - freed)));
}

function sum({ events }: LossPlan, count: 'inDoubt' | 'freed'): number {
  return events.reduce((total, event) => total + event[count], 0);
}

function countFreed({ counts, freed }: Pick<WriteOffResult, 'counts' | 'freed'>): number {
  return counts?.freed ?? freed.flatMap(({ tickets }) => tickets).length;
}
