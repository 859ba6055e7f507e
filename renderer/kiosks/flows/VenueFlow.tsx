import { useState } from 'react';
import type { MutatingRequest } from '../../../shared/api/requests';
import type { TimeFormat } from '../../../shared/i18n/formatters';
import { keepLocalTimes } from '../../features/site-setup/timeZones';
import { ZoneAndRegion } from '../../features/site-setup/ZoneAndRegion';
import { messages } from '../../messages';
import { Checkbox, TextField } from '../../ui/fields';
import { FlowDialog, MajorityWarning, Success, useFlow } from './FlowDialog';

/** Corrects the venue's name, time zone and region, and the times of the events that were typed in the wrong zone. */
export function VenueFlow() {
  const { view, approval, action } = useFlow();
  const texts = messages.flows.venue;
  // The events are moved from their times when the dialog opened, so that saving again after a failure moves none of them twice.
  const [{ site, events, clockOffMs }] = useState(view);
  const [place, setPlace] = useState(site.place || site.id);
  const [{ timeZone, region }, setZoneAndRegion] = useState<TimeFormat>(site);
  const [keepsTimes, setKeepsTimes] = useState(true);
  const [isDone, setIsDone] = useState(false);
  const moves = keepLocalTimes(events, site.timeZone, timeZone, Date.now() - clockOffMs);
  const run = async () => {
    const requests: MutatingRequest[] = [
      { op: 'site', place: place.trim(), timeZone, region },
      ...(keepsTimes ? moves : []).map((move) => ({ op: 'event', action: move }) as const),
    ];
    for (const request of requests) if (!(await action.run(request, approval))?.ok) return;
    setIsDone(true);
  };
  if (isDone)
    return (
      <FlowDialog isDone>
        <Success text={texts.done} />
      </FlowDialog>
    );
  return (
    <>
      <FlowDialog action={{ label: messages.common.save, run, disabled: action.busy || place.trim() === '' }} error={action.error}>
        <TextField label={messages.assistant.siteName} autoCapitalize="words" maxLength={120} value={place} onValue={setPlace} />
        <ZoneAndRegion site={{ ...site, timeZone, region }} onChange={setZoneAndRegion} />
        {moves.length > 0 && <Checkbox label={texts.keepTimes(moves.length)} checked={keepsTimes} onChecked={setKeepsTimes} />}
        <MajorityWarning />
      </FlowDialog>
      {action.dialog}
    </>
  );
}
