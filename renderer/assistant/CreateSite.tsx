import { useState } from 'react';
import type { NewSite, SiteTemplate } from '../../shared/api/assistant';
import { KIOSK_NAME_LENGTH_MAX, MAX_PRICE_CENTS } from '../../shared/constants';
import { OPERATOR } from '../../shared/domain/clerks/clerks';
import { toDateInput } from '../../shared/domain/day';
import { getMachineTimeZone, guessRegion } from '../../shared/domain/site/region';
import type { EventSpec } from '../../shared/domain/site/site';
import { makeSlug } from '../../shared/domain/slug';
import { describeError } from '../../shared/i18n/messages';
import { routeQuery, useCall, useQuery } from '../api/queries';
import { useEntries } from '../features/actions/edits';
import { describeFormError, endsSales, type FormError, toEventAction, toEventForm } from '../features/event-forms/eventForm';
import { EMPTY_MANAGER_FORM, isManagerComplete, ManagerFields } from '../features/site-setup/ManagerFields';
import { ZoneAndRegion } from '../features/site-setup/ZoneAndRegion';
import { DateField } from '../input/DateField';
import { DEFAULT_TIME, stepTime } from '../input/keyboard/DateKeys';
import { messages, setRegion } from '../messages';
import { Button } from '../ui/Button';
import { useLayoutEffect } from '../ui/effects';
import { NameField, TextField } from '../ui/fields';
import { formatFullDate, formatMoney } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { SearchableSelect } from '../ui/SearchableSelect';
import { MachineStep, useMachineSetup } from './MachineStep';
import { bindLastCall, type FlowProps, Step, useSteps } from './Step';
import { guessCurrency, listCurrencies, makeSiteId } from './siteDefaults';

const STEPS = ['site', 'manager', 'event', 'machine'] as const;

/** What the installer's template does not say is guessed from the machine's time zone and locale. */
export function toSiteForm(template: SiteTemplate | null, machineZone: string, locale: string) {
  const timeZone = template?.timeZone ?? machineZone;
  const place = template === null ? '' : template.place || template.site;
  const currency = template?.currency ?? guessCurrency(timeZone, locale);
  const region = template?.region ?? guessRegion({ timeZone, currency });
  return { place, timeZone, currency, region, kioskName: '', manager: EMPTY_MANAGER_FORM };
}

export function toNewSite(template: SiteTemplate | null, entries: ReturnType<typeof toSiteForm>, events: EventSpec[]): NewSite {
  const { name, pin } = entries.manager;
  const manager = { id: makeSlug(name, [OPERATOR], 'manager'), name: name.trim(), pin };
  return { ...entries, site: template?.site ?? makeSiteId(entries.place), place: entries.place.trim(), manager, events };
}

/** Asks for everything that a new site needs. Nothing is saved until the last step. It looks for other kiosks first, and again at the end. */
export function CreateSite({ template, onBack, onJoin, onDone }: FlowProps) {
  const texts = messages.assistant;
  const { step, navigation, goToNext } = useSteps(texts.flows.create.title, STEPS, onBack);
  const [entries, edit] = useEntries(() => toSiteForm(template, getMachineTimeZone(), navigator.language));
  const { kioskName, manager, ...venueSettings } = entries;
  useLayoutEffect(() => void setRegion(venueSettings.region), [venueSettings.region]);
  const [event, setEvent] = useState({ name: '', starts: '', capacity: '100', price: '' });
  const [eventError, setEventError] = useState<FormError | null>(null);
  const [events, setEvents] = useState<EventSpec[]>([]);
  const machine = useMachineSetup(template, venueSettings);
  const create = useCall('createSite');
  const search = useQuery({ ...routeQuery('findOtherMachine'), staleTime: 'static', gcTime: 0 });
  const [isSeparate, setIsSeparate] = useState(false);
  const { place, currency, timeZone } = venueSettings;
  // Use the template's events only if its currency is the chosen one. In any other currency their prices would be wrong.
  const templateEvents = template?.currency === currency ? template.events : [];

  const today = toDateInput(Date.now(), timeZone) + (event.starts.match(/T.*/)?.[0] ?? DEFAULT_TIME);
  const updateEvent = (change: Partial<typeof event>) => {
    setEvent({ ...event, ...change });
    setEventError(null);
  };
  const bindEvent = (field: keyof typeof event, error: FormError) => ({
    value: event[field],
    error: eventError === error ? describeFormError(error, currency) : null,
    onValue: (value: string) => updateEvent({ [field]: value }),
  });
  const acceptEvents = (accepted: EventSpec[]) => {
    setEvents(accepted);
    goToNext();
  };
  const submitEventForm = () => {
    const { price, ...fields } = event;
    const categories = [{ id: 'standard', key: 0, name: texts.category, price, quota: '' }];
    const result = toEventAction({ ...toEventForm(null, venueSettings), ...fields, categories }, null, [], venueSettings);
    if (!result.ok) setEventError(result.error);
    else if (result.action?.kind === 'create') acceptEvents([result.action.event]);
  };
  const submit = () =>
    create.mutate({ site: toNewSite(template, entries, events), choices: machine.choices, isSeparate }, { onSuccess: onDone });

  const progress = texts.flows.create.title;
  if (search.isPending)
    return (
      <Step key="search" title={progress} progress="" onBack={onBack}>
        <p role="status">{texts.looking}</p>
      </Step>
    );
  const refusal = create.error && describeError(create.error);
  const otherHost = refusal?.code === 'site_exists' ? String(refusal.values[0]) : search.data;
  if (otherHost && !isSeparate) {
    const separate = () => {
      setIsSeparate(true);
      create.reset();
    };
    return (
      <Step
        key="found"
        title={texts.found.title}
        progress={progress}
        onBack={onBack}
        actions={<Button onClick={separate}>{texts.found.separate}</Button>}
        nextLabel={texts.flows.join.title}
        onNext={onJoin}
      >
        <p>{texts.found.text(otherHost)}</p>
        <p className="dialog-warning">{texts.found.advice}</p>
      </Step>
    );
  }
  switch (step) {
    case 'site':
      return (
        <Step key="site" {...navigation} title={texts.siteTitle} canContinue={place.trim() !== ''} onNext={goToNext}>
          <NameField label={texts.siteName} maxLength={120} value={place} onValue={(value) => edit({ place: value })} />
          <SearchableSelect
            label={texts.currency}
            value={currency}
            options={listCurrencies(currency, messages.languageCode)}
            onChange={(value) => edit({ currency: value })}
          />
          <p className="hint">{texts.siteHint(formatMoney(MAX_PRICE_CENTS, currency, true))}</p>
          <ZoneAndRegion site={venueSettings} onChange={edit} />
          <NameField
            label={texts.kioskName}
            maxLength={KIOSK_NAME_LENGTH_MAX}
            value={kioskName}
            onValue={(kioskName) => edit({ kioskName })}
          />
          <p className="hint">{texts.kioskNameHint}</p>
        </Step>
      );
    case 'manager':
      return (
        <Step key="manager" {...navigation} title={texts.managerTitle} canContinue={isManagerComplete(manager)} onNext={goToNext}>
          <p className="hint">{texts.managerHint}</p>
          <ManagerFields manager={manager} onChange={(manager) => edit({ manager })} />
        </Step>
      );
    case 'event':
      return templateEvents.length > 0 ? (
        <Step key="events" {...navigation} title={texts.eventsTitle} onNext={() => acceptEvents(templateEvents)}>
          <p className="hint">{texts.eventHint}</p>
          <List>
            {templateEvents.map(({ id, name, starts }) => (
              <ListRow key={id} title={name} detail={starts && formatFullDate(starts, timeZone)} />
            ))}
          </List>
        </Step>
      ) : (
        <Step key="event" {...navigation} title={texts.eventTitle} onNext={submitEventForm}>
          <div className="form-row">
            <NameField maxLength={120} {...bindEvent('name', 'name')} />
            <TextField label={messages.events.capacity} inputMode="numeric" {...bindEvent('capacity', 'capacity')} />
            <TextField label={messages.events.priceIn(currency)} inputMode="decimal" {...bindEvent('price', 'price')} />
          </div>
          <div className="form-row">
            <DateField label={messages.events.times.starts} timeZone={timeZone} {...bindEvent('starts', 'time')} />
            <Button onClick={() => updateEvent({ starts: today })}>{messages.sales.periods.today}</Button>
            <Button onClick={() => updateEvent({ starts: stepTime(today, 'day', 1) })}>{texts.tomorrow}</Button>
          </div>
          {endsSales({ ...toEventForm(null, venueSettings), starts: event.starts }, null, timeZone, Date.now()) ? (
            <p className="text-warn semibold" role="status">
              {messages.events.timePassed}
            </p>
          ) : (
            <p className="hint">{texts.eventHint}</p>
          )}
        </Step>
      );
    case 'machine':
      return <MachineStep {...navigation} {...bindLastCall(create)} machine={machine} nextLabel={texts.create} onNext={submit} />;
  }
}
