import { ArrowLeft, CircleCheck, Hand, Minus, OctagonAlert, Power, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { Check } from '../../shared/domain/site/findings';
import { assessReadiness, type KioskReadiness } from '../../shared/readiness/readiness';
import { useNow } from '../api/clock';
import { useAction } from '../features/actions/useAction';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { List, ListRow, type RowAction } from '../ui/List';
import { Page, Section, StatusLine } from '../ui/layout';
import { ListAnswers } from './ListAnswers';

/** How often the age of each backup is refreshed on screen. Everything else is refreshed whenever the view changes. */
const BACKUP_AGE_REFRESH_MS = 5_000;
const ICONS = { good: CircleCheck, warning: TriangleAlert, bad: OctagonAlert } as const;
const TONES = { good: 'good', warning: 'waits', bad: 'bad' } as const;

type ReadyCheck = Check<keyof typeof messages.ready.names> & { readonly isLastKnown?: boolean; readonly event?: string };

/** The "Ready for tonight?" screen. It shows an overall verdict for the site, followed by the results of each kiosk's checks. */
export function ReadyScreen({ view, onBack, onPrinters }: { view: KioskView; onBack: () => void; onPrinters: () => void }) {
  const texts = messages.ready;
  const { state, faultCount, site, kiosks } = assessReadiness(view, useNow(BACKUP_AGE_REFRESH_MS), messages);
  const action = useAction();
  const renderSiteCheck = (check: ReadyCheck, index: number) => {
    const { event } = check;
    if (event === undefined || check.state === 'good') return renderCheck(check, index);
    // The buttons are the remedy.
    return renderCheck({ ...check, remedy: null }, index, undefined, <ListAnswers key={event} event={event} view={view} action={action} />);
  };
  return (
    <Page
      tabIndex={0}
      role="region"
      aria-label={texts.title}
      title={texts.title}
      actions={
        <Button icon={ArrowLeft} onClick={onBack}>
          {texts.back}
        </Button>
      }
    >
      <div className="ready">
        <div className="ready-site" data-testid="ready-site" data-state={state}>
          <StatusLine role="status" tone={TONES[state]} icon={ICONS[state]}>
            <h3>{texts.verdicts[state]}</h3>
            <span>{faultCount === 0 ? texts.noFaults : texts.faults(faultCount)}</span>
          </StatusLine>
          <Section title={messages.flows.site}>
            <ErrorLine error={action.error} />
            <List>{site.map(renderSiteCheck)}</List>
          </Section>
        </div>
        {kiosks.map((kiosk) => (
          <KioskChecks key={kiosk.kiosk.id} {...kiosk} onPrinters={hasAccess(view.session, PRINT_ACCESS) ? onPrinters : null} />
        ))}
      </div>
      {action.dialog}
    </Page>
  );
}

function KioskChecks({ kiosk, state, checks, switchOff, onPrinters }: KioskReadiness & { onPrinters: (() => void) | null }) {
  const texts = messages.ready;
  const lastKnown = checks.filter(({ isLastKnown }) => isLastKnown);
  const canSwitchOff = switchOff.kind === 'yes';
  const PowerIcon = canSwitchOff ? Power : Hand;
  const getAction = (check: ReadyCheck) =>
    kiosk.isSelf && onPrinters !== null && check.name === 'printer' && check.state !== 'good'
      ? { label: texts.printer.setUp, onClick: onPrinters }
      : undefined;
  return (
    <div className="ready-kiosk" data-testid={`ready-${kiosk.id}`} data-state={state}>
      <Section title={messages.assistant.kiosk(kiosk.id, kiosk.name)} note={kiosk.isSelf && messages.kiosks.self}>
        <List>
          {checks.filter(({ isLastKnown }) => !isLastKnown).map((check, index) => renderCheck(check, index, getAction(check)))}
          {lastKnown.length > 0 && <li className="list-label label">{texts.lastKnown}</li>}
          {lastKnown.map((check, index) => renderCheck(check, index))}
          <ListRow
            data-switch-off={switchOff.kind}
            tone={canSwitchOff ? 'quiet' : undefined}
            lead={<PowerIcon aria-hidden="true" />}
            title={switchOff.advice}
            detail={!canSwitchOff && switchOff.text}
          />
        </List>
      </Section>
    </div>
  );
}

/** The key is the position, because several checks can have the same name. */
function renderCheck(
  { name, state, what, remedy, isNotApplicable, isLastKnown }: ReadyCheck,
  key: number,
  action?: RowAction,
  footer?: ReactNode,
) {
  const texts = messages.ready;
  const Icon = isNotApplicable ? Minus : ICONS[state];
  const isQuiet = isNotApplicable || isLastKnown;
  return (
    <ListRow
      key={key}
      data-check={name}
      data-state={state}
      tone={isQuiet ? 'quiet' : state === 'good' ? undefined : TONES[state]}
      lead={<Icon role="img" aria-label={isNotApplicable ? texts.notApplicable : texts.states[state]} />}
      title={texts.names[name]}
      detail={
        <>
          {what}
          {remedy !== null && !isLastKnown && <span className="ready-remedy">{remedy}</span>}
        </>
      }
      action={action}
      footer={footer}
    />
  );
}
