import { useState } from 'react';
import type { KioskView } from '../../../shared/api/service';
import { supports } from '../../../shared/domain/site/features';
import { nameCode } from '../../../shared/i18n/formatters';
import { useEdits, useOverwriteCheck } from '../../features/actions/edits';
import { keepLocalTimes } from '../../features/site-setup/timeZones';
import { ZoneAndRegion } from '../../features/site-setup/ZoneAndRegion';
import { messages } from '../../messages';
import { Checkbox, TextField } from '../../ui/fields';
import { FlowDialog, MajorityWarning, Success, useFlow } from './FlowDialog';

export function toVenueForm({ id, place, timeZone, region, ticketLine = '' }: KioskView['site']) {
  return { place: place || id, timeZone, region, ticketLine };
}

type VenueForm = ReturnType<typeof toVenueForm>;

/** The request has the ticket line only if that was edited, because a site that has not finished its update would refuse it. */
export function toVenueRequest(saved: VenueForm, edits: Partial<VenueForm>) {
  const { place, timeZone, region } = { ...saved, ...edits };
  const ticketLine = edits.ticketLine?.trim();
  return { op: 'site', place: place.trim(), timeZone, region, ...(ticketLine !== undefined && { ticketLine }) } as const;
}

/** Corrects the venue's name, line on tickets, time zone and region, and the times of the events that were typed in the wrong zone. */
export function VenueFlow() {
  const { view, approval, action } = useFlow();
  const texts = messages.flows.venue;
  const { entries, saved, edits, edit } = useEdits(toVenueForm(view.site));
  const { place, timeZone, region, ticketLine } = entries;
  // Once the zone may have changed, the events are moved from their times before that, so that saving again moves none of them twice.
  const [viewBefore, setViewBefore] = useState<KioskView>();
  const { site, events, clockOffMs } = viewBefore ?? view;
  const [keepsTimes, setKeepsTimes] = useState(true);
  const [isDone, setIsDone] = useState(false);
  const moves = keepLocalTimes(events, site.timeZone, timeZone, Date.now() - clockOffMs);
  const save = async () => {
    setViewBefore(viewBefore ?? view);
    const response = await action.run(toVenueRequest(saved, edits), approval);
    if (response === null) return;
    if (!response.ok) return setViewBefore(viewBefore);
    for (const move of keepsTimes ? moves : []) if (!(await action.run({ op: 'event', action: move }, approval))?.ok) return;
    setIsDone(true);
  };
  const { assistant: labels, languageCode } = messages;
  const overwrite = useOverwriteCheck(
    saved,
    {
      place: labels.siteName,
      ticketLine: texts.ticketLine,
      timeZone: labels.timeZone,
      region: [labels.region, (code) => nameCode('region', code, languageCode)],
    },
    save,
  );
  const run = () => overwrite.submit(edits);
  if (isDone)
    return (
      <FlowDialog isDone>
        <Success text={texts.done} />
      </FlowDialog>
    );
  return (
    <>
      <FlowDialog action={{ label: messages.common.save, run, disabled: action.busy || place.trim() === '' }} error={action.error}>
        <TextField label={labels.siteName} autoCapitalize="words" maxLength={120} value={place} onValue={(place) => edit({ place })} />
        {supports(view.update, 'ticketLine') && (
          <TextField
            label={texts.ticketLine}
            hint={texts.ticketLineHint}
            maxLength={120}
            value={ticketLine}
            onValue={(ticketLine) => edit({ ticketLine })}
          />
        )}
        <ZoneAndRegion site={{ ...site, timeZone, region }} onChange={edit} />
        {moves.length > 0 && <Checkbox label={texts.keepTimes(moves.length)} checked={keepsTimes} onChecked={setKeepsTimes} />}
        <MajorityWarning />
      </FlowDialog>
      {overwrite.dialog}
      {action.dialog}
    </>
  );
}
